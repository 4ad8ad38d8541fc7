#include "nodes/cluster/fleet/join_client.hpp"

#include "messages/seal/edge_permit.hpp"
#include "messages/seal/join_token.hpp"
#include "messages/seal/root_changes.hpp"
#include "messages/seal/ticket.hpp"
#include "nodes/cluster/fleet/join_tokens.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/files/files.hpp"

#include <condition_variable>
#include <fmt/format.h>
#include <future>
#include <mutex>
#include <optional>
#include <utility>

namespace hearth::cli {
namespace {

/// The machine ends by itself, unless many directories connect and then stay silent.
constexpr Millis request_patience{10'000};

Result<seal::SecretKey> first_token(const TokenSource& source) {
  const auto keys = read_join_tokens(source);
  if (keys && keys.value().empty()) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} has no join token: write one of the directories' tokens there",
                             source.file.empty() ? join_token_variable : source.file.string())};
  }
  return keys ? Result<seal::SecretKey>(keys.value().front()) : keys.error();
}

std::vector<seal::ListedNode> listed_directories_of(const seal::NodeList& list) {
  auto nodes = list.nodes.get();
  std::erase_if(nodes, [](const auto& node) { return node.role != Role::directory; });
  return nodes;
}

Result<fleet::Joined> run_request(const seal::Identity& client, fleet::JoinMachine::Config config,
                                  const std::stop_token& stop) {
  std::mutex mutex;
  std::condition_variable_any answered;
  std::optional<Result<fleet::Joined>> outcome;
  const auto take = [&](Result<fleet::Joined> joined) {
    const std::lock_guard lock(mutex);
    outcome.emplace(std::move(joined));
    answered.notify_one();
  };
  const auto nodes = config.nodes;
  const ShortNode node(client, Role::client, nodes,
                       {node_actor<fleet::JoinMachine>(
                           std::make_shared<fleet::JoinMachine>(std::move(config)), take)});
  std::unique_lock lock(mutex);
  answered.wait_for(lock, stop, request_patience, [&outcome] { return outcome.has_value(); });
  return outcome.value_or(Error{ErrorCode::unreachable, "no directory answered"});
}

}  // namespace

Result<JoinClient> JoinClient::open(const NodeOptions& node, MemberOptions options, Role role) {
  HEARTH_TRY(first_token(options.tokens));
  HEARTH_TRY_VALUE(cluster, load_cluster(node.cluster));
  HEARTH_TRY_VALUE(configured, load_node_list(node.node_list, cluster));
  JoinClient client;
  client.cluster_ = std::move(cluster);
  client.known_ = newest_node_list(std::move(configured), node.data, client.cluster_);
  if (!client.known_.list.is_delegated()) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} is not delegated, so no directory can admit this node: sign it "
                             "with `hearth cluster sign --delegate`",
                             node.node_list.string())};
  }
  HEARTH_TRY_VALUE(self,
                   init_node_folder(node.data, role == Role::super_peer ? "super-peer" : "edge"));
  HEARTH_TRY(follow_node_list(node.data, client.cluster_, client.known_.list,
                              seal::generation_of(client.known_.bytes)));
  if (auto permit = read_file(options.permit, limits::ticket_bytes_max)) {
    client.permit_ = std::move(permit.value());
  }
  client.self_ = std::move(self);
  client.options_ = std::move(options);
  client.role_ = role;
  client.region_ = node.region;
  client.cluster_folder_ = node.cluster.parent_path();
  client.list_file_ = node.node_list;
  // It may have stopped before it had proven its token under the list that it stored.
  if (role == Role::super_peer && client.has_place()) {
    client.unproven_ = listed_directories_of(client.known_.list);
  }
  return client;
}

void JoinClient::learn(const Bytes& signed_list) {
  if (signed_list == known_.bytes) {
    return;
  }
  auto list = seal::verify_node_list(signed_list, cluster_.roots, WallTime{});
  if (list && supersedes({signed_list, list.value()}, known_)) {
    if (list.value().serial != known_.list.serial) {
      unproven_ = listed_directories_of(list.value());
    }
    known_ = {signed_list, std::move(list.value())};
  }
}

void JoinClient::reread_file() {
  if (const auto filed = load_node_list(list_file_, cluster_)) {
    learn(filed.value().bytes);
  }
}

bool JoinClient::has_place() const {
  if (role_ != Role::super_peer) {
    const auto permit = seal::verify_edge_permit(permit_, self_.id, known_.list);
    return permit && permit.value().service == options_.service;
  }
  const seal::ListedNode entry{self_.keys, role_, region_, options_.control, options_.data};
  const auto& nodes = known_.list.nodes;
  return std::find(nodes.begin(), nodes.end(), entry) != nodes.end();
}

Result<void> JoinClient::join(const std::stop_token& stop) {
  learn(refresh_node_list(known_, cluster_, cluster_folder_, Refresh::quick, stop).bytes);
  if (has_place()) {
    return {};
  }
  if (role_ == Role::super_peer) {
    return ask(fleet::Action::add_super_peer, stop);
  }
  const auto permitted = ask(fleet::Action::permit_edge, stop);
  return permitted ? write_file(options_.permit, permit_, 0644) : permitted;
}

Result<void> JoinClient::prove(const std::stop_token& stop) {
  // A refusal is final. The member then loses its place when the directories decide so.
  const auto is_settled = [](const Result<fleet::Joined>& answer) {
    return answer || answer.error().code != ErrorCode::unreachable;
  };
  const auto directories = std::exchange(unproven_, {});
  std::vector<std::future<Result<fleet::Joined>>> answers;
  answers.reserve(directories.size());
  for (const auto& directory : directories) {
    answers.push_back(
        std::async(role_ == Role::super_peer ? std::launch::async : std::launch::deferred,
                   [this, directory, &stop] { return ask_one(directory, stop); }));
  }
  for (std::size_t i = 0; i < directories.size(); ++i) {
    auto answer = answers[i].get();
    if (!is_settled(answer)) {
      unproven_.push_back(directories[i]);
    } else if (answer && role_ != Role::super_peer) {
      permit_ = std::move(answer.value().permit);
      // The last directory may be about to leave, so those that did not answer are asked again.
      if (i + 1 < directories.size()) {
        unproven_.clear();
      }
      return write_file(options_.permit, permit_, 0644);
    }
  }
  return {};
}

Result<fleet::Joined> JoinClient::ask_one(const seal::ListedNode& directory,
                                          const std::stop_token& stop) const {
  // Any amendment of the new list will do, because the directories exchange those only now.
  const seal::NodeList asked{known_.list.serial, {}, std::vector{directory}};
  return request(
      role_ == Role::super_peer ? fleet::Action::add_super_peer : fleet::Action::permit_edge, asked,
      stop);
}

Result<void> JoinClient::leave() {
  return ask(fleet::Action::remove_super_peer, {});
}

Result<fleet::Joined> JoinClient::request(fleet::Action action, const seal::NodeList& asked,
                                          const std::stop_token& stop) const {
  const auto client = seal::Identity::generate();
  fleet::ChangeFleet change{.action = action,
                            .keys = self_.keys,
                            .key_proof = seal::prove_member(self_, client.id),
                            .region = region_,
                            .control = options_.control,
                            .data = options_.data,
                            .service = options_.service};
  if (action != fleet::Action::remove_super_peer) {
    HEARTH_TRY_VALUE(token, first_token(options_.tokens));
    change.token_proof = seal::prove_token(token, client.id);
  }
  const auto roots = seal::root_history(known_.bytes, cluster_.roots).back();
  auto joined = run_request(client, {client.id, roots, asked, std::move(change)}, stop);
  return joined ? std::move(joined) : explained(joined.error());
}

Result<void> JoinClient::ask(fleet::Action action, const std::stop_token& stop) {
  HEARTH_TRY_VALUE(joined, request(action, known_.list, stop));
  known_ = {seal::with_root_changes(joined.signed_list, known_.bytes), std::move(joined.list)};
  permit_ = std::move(joined.permit);
  return {};
}

/// The link carries only the code of a refusal.
Error JoinClient::explained(const Error& error) const {
  const auto& file = options_.tokens.file;
  switch (error.code) {
    case ErrorCode::not_allowed:
      return {error.code,
              fmt::format("the directories refuse the join token in {}: give this node one that "
                          "they have",
                          file.empty() ? join_token_variable : file.string())};
    case ErrorCode::actor_unknown:
      return {ErrorCode::not_allowed,
              "no directory accepts join tokens: upgrade them, and start them with "
              "--join-token-file. Those of `hearth serve` and `hearth up` take none"};
    case ErrorCode::wrong_role:
      return {error.code,
              "only a root key can make this change: the node list is not delegated, or a root key "
              "has listed this node, which then needs no join token"};
    case ErrorCode::already_exists:
      return {error.code,
              "another listed node has this public address: give each super-peer its own --public"};
    case ErrorCode::limit_reached:
      return {error.code, "the node list is full: stop super-peers that are not needed"};
    case ErrorCode::value_invalid:
      return {error.code, "the directories refuse the region, the public address or the domain"};
    case ErrorCode::sequence_moved:
      return {ErrorCode::unreachable,
              "the directories have an older node list than this node: publish the new one there"};
    default:
      return {ErrorCode::unreachable,
              "no directory answered: check the network, and that the directories run"};
  }
}

}  // namespace hearth::cli
