#pragma once
// One history of drawn_operators_test.cpp.

#include "actors/fleet/list_changes.hpp"
#include "nodes/cli/trust/sign_review.hpp"
#include "nodes/cluster/admin/recovery_plan.hpp"
#include "nodes/cluster/admin/server_change.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "tests/nodes/cluster/admin/modelled_cluster.hpp"

#include <array>
#include <functional>
#include <random>
#include <sstream>

namespace hearth::cli::modelled {

namespace fs = std::filesystem;
using trust::Nodes;
using Server = ModelledServer;

/// The first two are the root keys, and the third is the thief's.
inline const seal::Identity& keys_numbered(std::size_t number) {
  static std::deque<seal::Identity> made;
  while (made.size() <= number) {
    const auto byte = static_cast<std::uint8_t>(made.size());
    made.push_back(
        seal::Identity::from_secrets(seal::SecretKey({1, byte}), seal::SecretKey({2, byte})));
  }
  return made[number];
}

inline void save_keys(const fs::path& file, const seal::Identity& keys) {
  fs::create_directories(file.parent_path());
  HEARTH_CHECK(write_file(file, seal::encode_identity(keys), 0600).ok());
}

struct Operator {
  std::string name;
  trust::ListOrder order;
  Nodes nodes_toml = {};
  std::uint64_t highest_serial = 0;
};

/// A command of `admit` or `retire` as it stays in a shell's history.
struct Command {
  const Server* at = nullptr;
  const Server* joins = nullptr;
  const Server* leaves = nullptr;  ///< Null also if the name is mistyped.
  ServerChange change = {};
};

class Story {
 public:
  Story(fs::path folder, bool has_servers) : folder_(std::move(folder)), has_servers_(has_servers) {
    fs::remove_all(folder_);
    state_.roots = {keys_numbered(0).keys.signing, keys_numbered(1).keys.signing};
    for (std::size_t i = 0; i < operators_.size(); ++i) {
      const std::string name = i == 0 ? "ann" : "ben";
      const auto own = folder_ / name;
      operators_.at(i) = {name, {own / "cluster.toml", own / "root.key", own / "node_list"}};
      save_keys(own / "root.key", keys_numbered(i));
    }
    auto order = operators_[0].order;
    order.delegates = true;
    HEARTH_CHECK(save_cluster(order.cluster, {"drawn", state_.roots, {}, 1}).ok());
    const auto nodes = three_new_servers();
    HEARTH_CHECK(trust::sign_nodes(order, nodes, wall_now()).ok());
    cluster_ = load_cluster(order.cluster).value();
    begin_with(operators_[0], nodes);
  }

  /// Returns the rule that the step has broken, or nothing.
  std::string take_step(std::uint32_t seed) {
    static constexpr std::array steps{
        &Story::admit,         &Story::admit,   &Story::retire,
        &Story::retire,        &Story::repeat,  &Story::repeat,
        &Story::mistype,       &Story::renew,   &Story::renew,
        &Story::steal,         &Story::restart, &Story::publish_old_file,
        &Story::sign_old_file, &Story::rebuild, &Story::old_folder_returns};
    dice_.seed(seed);
    const auto before = trust::signed_nodes(state_.in_force, false);
    const auto voters = state_.members;
    may_add_.clear();
    may_remove_ = [](const std::string& /*host*/) { return false; };
    state_.is_offline = false;
    (this->*steps.at(draw(steps.size())))();
    check_changes(before, voters);
    return broken_;
  }

  [[nodiscard]] std::string transcript() const { return told_.str(); }

 private:
  std::size_t draw(std::size_t count) { return dice_() % count; }
  void expect(bool holds, const std::string& rule) {
    broken_ = holds || !broken_.empty() ? broken_ : rule;
  }

  Server* any_server(const std::function<bool(const Server&)>& fits) {
    std::vector<Server*> found;
    for (auto& each : state_.servers) {
      if (fits(each)) {
        found.push_back(&each);
      }
    }
    return found.empty() ? nullptr : found[draw(found.size())];
  }
  Server* running_voter() {
    return any_server([this](auto& each) { return state_.takes_part(each) && state_.votes(each); });
  }
  Server* listed_besides(const Server* other) {
    return any_server([&](auto& each) { return state_.is_listed(each) && &each != other; });
  }

  Server& new_server(const std::string& host = {}) {
    const auto number = state_.servers.size();
    const auto& directory = keys_numbered(3 + 2 * number);
    const auto own = folder_ / std::to_string(number);
    const ServerEntry entry{{host.empty() ? "s" + std::to_string(number) : host, 24372},
                            "eu",
                            directory.keys,
                            keys_numbered(4 + 2 * number).keys};
    auto& server = state_.servers.emplace_back(
        Server{entry, directory, own, has_servers_ ? own / "directory" : own});
    save_keys(server.data / "identity", directory);
    if (has_servers_) {
      save_keys(own / "super-peer" / "identity", keys_numbered(4 + 2 * number));
      HEARTH_CHECK(write_file(own / "role", "role = \"server\"\nformat = 1\n", 0644).ok());
    }
    return server;
  }

  Nodes three_new_servers() {
    Nodes nodes;
    state_.members = {};
    for (int i = 0; i < 3; ++i) {
      const auto& server = new_server();
      state_.members.members.push_back({server.directory.id, true, 0});
      std::ranges::copy(server.entry.nodes(), std::back_inserter(nodes));
    }
    return nodes;
  }

  /// New servers start with the list of `signer`, whose folder the other operator copies.
  void begin_with(Operator& signer, const Nodes& nodes) {
    state_.in_force = load_node_list(signer.order.list, cluster_).value();
    auto& other = operators_.at(&signer == operators_.data() ? 1 : 0);
    const auto key = seal::decode_identity(read_file(other.order.root, 4096).value()).value();
    fs::remove_all(other.order.list.parent_path());
    fs::copy(signer.order.list.parent_path(), other.order.list.parent_path());
    save_keys(other.order.root, key);
    other.highest_serial = signer.highest_serial;
    signer.nodes_toml = other.nodes_toml = nodes;
  }

  void check_changes(const Nodes& before, const replication::Configuration& voters) {
    const auto after = trust::signed_nodes(state_.in_force, false);
    for (const auto& node : after) {
      expect(trust::has_entry(before, node) || trust::has_entry(may_add_, node),
             "a root key has listed " + trust::node_text(node) + ", which nobody named");
    }
    for (const auto& node : trust::without(before, after)) {
      expect(may_remove_(node.control.front().host),
             "a root key has removed " + trust::node_text(node) + ", which nobody named");
    }
    for (auto& each : state_.servers) {
      const bool is_member = state_.members.find(each.directory.id) != nullptr;
      expect(is_member || voters.find(each.directory.id) == nullptr || may_remove_(each.host()),
             "the voter " + each.host() + " was removed, which nobody named");
      expect(!is_member || each.term == 0 || !each.is_lost, each.host() + " is back with its log");
      each.term = is_member ? state_.term : each.term;
    }
  }

  // ---- admit and retire ----

  Result<Nodes> run(const Command& command) {
    const auto& [at, joins, leaves, change] = command;
    may_add_ = change.named.joining;
    may_remove_ = [old = leaves](const auto& host) {
      return old != nullptr && old->host() == host;
    };
    HEARTH_CHECK(store_node_list(at->data, state_.in_force).ok());
    const LocalDirectory directory{at->folder, at->data, cluster_, state_.in_force, &port_};
    auto done = change_servers(directory, change);
    told_ << "at " << at->host() << ": "
          << (joins == nullptr ? "retire " : "admit " + joins->host())
          << (joins == nullptr || change.named.leaving.empty() ? "" : " --replace ")
          << change.named.leaving << (change.named.is_stolen ? " --stolen" : "")
          << (change.offline.empty() ? "" : " --offline request") << " -> "
          << (done ? "ok" : name_of(done.error().code)) << "\n";
    return done;
  }

  void sign_request(const std::string& file) {
    auto& who = operators_.at(draw(2));
    state_.is_offline = draw(2) == 0;
    const auto review = trust::SignReview::open(who.order, {}, file, port_).value();
    const auto done = review->sign_request(file, true);
    told_ << who.name << ": sign request --yes -> " << (done ? "ok" : done.error().detail) << "\n";
    state_.is_offline = false;
    if (done && done.value()) {
      note_serial(who, done.value()->list.serial);
    }
  }

  void note_serial(Operator& who, std::uint64_t serial) {
    expect(serial > std::exchange(who.highest_serial, serial), "a folder's serial has not risen");
  }

  /// The command may be interrupted, and a signed request may stay on its stick.
  void type(Command command) {
    command.change.root = operators_.at(draw(2)).order.root;
    const bool is_offline = draw(3) == 0;
    if (is_offline) {
      command.change.offline = folder_ / ("request-" + std::to_string(history_.size()));
    }
    history_.push_back(command);
    if (is_offline) {
      if (run(command) || !is_there(command.change.offline)) {
        return;
      }
      sign_request(command.change.offline);
      if (draw(2) == 0) {
        return;
      }
    }
    state_.calls_left = draw(4) == 0 ? static_cast<int>(1 + draw(3)) : -1;
    const bool is_done = run(command).ok();
    state_.calls_left = -1;
    if (command.change.named.is_stolen && !is_offline) {
      expect(!state_.is_listed(*command.leaves), "the stolen server is still listed");
      expect(!has_servers_ ||
                 !trust::has_keys(state_.in_force.list.nodes, command.leaves->entry.nodes().back()),
             "the stolen server's super-peer is still listed");
      expect(state_.in_force.list.find(keys_numbered(2).id) == nullptr, "the thief is listed");
    }
    if (is_done && command.joins != nullptr) {
      const auto serial = state_.in_force.list.serial;
      expect(run(command) && state_.in_force.list.serial == serial, "a repetition does something");
    }
  }

  void name_leaving(Command& command) {
    const auto& old = *command.leaves;
    const bool is_only = std::ranges::count(state_.servers, old.host(), &Server::host) == 1;
    command.change.named.leaving =
        is_only && draw(2) == 0 ? old.host() : to_text(old.directory.id).substr(0, 8);
    command.change.named.is_stolen = draw(3) == 0;
  }

  void admit() {
    Command command{running_voter()};
    if (command.at == nullptr) {
      return;
    }
    auto* old = draw(3) == 0 ? nullptr : listed_besides(command.at);
    command.leaves = old;
    if (old != nullptr) {
      name_leaving(command);
    }
    const bool takes_address = old != nullptr && has_servers_ && draw(3) == 0;
    if (takes_address) {
      old->runs = false;
    }
    command.joins = &new_server(takes_address ? old->host() : "");
    command.change.named.joining = command.joins->entry.nodes();
    type(command);
  }

  void retire() {
    Command command{running_voter()};
    command.leaves = listed_besides(command.at);
    if (command.at != nullptr && command.leaves != nullptr) {
      name_leaving(command);
      type(command);
    }
  }

  void repeat() {
    if (history_.empty()) {
      return;
    }
    const auto& command =
        history_[history_.size() - 1 - draw(std::min<std::size_t>(history_.size(), 3))];
    if (state_.takes_part(*command.at) && !command.at->is_lost) {
      static_cast<void>(run(command));
    }
  }

  void mistype() {
    Command command{running_voter()};
    if (command.at == nullptr) {
      return;
    }
    command.joins = draw(2) == 0 ? nullptr : listed_besides(command.at);
    command.change = {{command.joins == nullptr ? Nodes() : command.joins->entry.nodes(),
                       draw(2) == 0 ? "typo" : "0123abcd", draw(2) == 0},
                      operators_[0].order.root};
    const auto before = std::pair(state_.in_force.bytes, state_.members);
    expect(!run(command), "a name that matches nothing is a success");
    expect(before == std::pair(state_.in_force.bytes, state_.members), "a typo changes something");
  }

  void old_folder_returns() {
    auto* old = any_server([this](auto& each) { return each.term > 0 && !state_.is_listed(each); });
    const auto* at = running_voter();
    if (old != nullptr && at != nullptr) {
      old->runs = true;
      const auto done = run(
          {at, old, nullptr, {{old->entry.nodes(), "", false, true}, operators_[0].order.root}});
      expect(done || old->is_lost || done.error().code != ErrorCode::wrong_role ||
                 old->term < state_.term,
             "a folder that is merely behind is refused");
    }
  }

  // ---- cluster sign ----

  Result<void> sign(Operator& who, const std::optional<Nodes>& file,
                    const trust::Decisions& decisions) {
    const auto review = trust::SignReview::open(who.order, decisions, {}, port_).value();
    const auto nodes = file ? review->nodes_for_file(*file) : review->present_nodes();
    const auto done =
        nodes ? review->sign(nodes.value(), nodes.value() == file, {}) : nodes.error();
    told_ << who.name << (state_.is_offline ? ", offline" : "") << ": sign"
          << (file ? " nodes.toml" : "") << (decisions.kept.empty() ? "" : " --keep others")
          << (decisions.removed.empty() ? "" : " --remove others") << " -> "
          << (done ? "ok" : name_of(done.error().code)) << "\n";
    HEARTH_TRY(done);
    note_serial(who, done.value().list.serial);
    return {};
  }

  void publish(const Operator& who) {
    told_ << who.name << " publishes node_list\n";
    state_.offer(read_file(who.order.list, 1U << 20U).value());
  }

  void renew() {
    auto& who = operators_.at(draw(2));
    state_.is_offline = draw(2) == 0;
    auto done = sign(who, {}, {});
    done = done ? done : sign(who, {}, {{"others"}});
    if (!done && draw(2) == 0) {
      told_ << who.name << " copies node_list_newest over node_list\n";
      HEARTH_CHECK(write_file(who.order.list, state_.in_force.bytes, 0644).ok());
      done = sign(who, {}, {{"others"}});
    }
    if (done) {
      publish(who);
    }
  }

  void sign_old_file() {
    auto& who = operators_.at(draw(2));
    state_.is_offline = draw(2) == 0;
    if (sign(who, who.nodes_toml, {})) {
      publish(who);
    }
  }

  void publish_old_file() { publish(operators_.at(draw(2))); }

  // ---- what happens to servers ----

  void restart() {
    if (auto* server = listed_besides(nullptr)) {
      server->runs = !server->runs;
      told_ << server->host() << (server->runs ? " starts\n" : " stops\n");
    }
  }

  /// The thief gives a super-peer his own keys, or hides one.
  void steal() {
    const auto* stolen = running_voter();
    const auto* victim = listed_besides(nullptr);
    if (stolen == nullptr || state_.in_force.list.find(keys_numbered(2).id) != nullptr) {
      return;
    }
    auto amended = state_.in_force.list;
    auto entry = victim->entry.nodes().back();
    std::erase(amended.nodes.edit(), entry);
    const bool plants = draw(3) > 0;
    if (plants) {
      entry.keys = keys_numbered(2).keys;
      amended.nodes.push_back(entry);
    }
    told_ << "a thief at " << stolen->host() << (plants ? " replaces" : " hides")
          << " the super-peer of " << victim->host() << "\n";
    state_.offer(seal::amend_node_list(state_.in_force.bytes,
                                       fleet::next_revision(amended, stolen->directory.id),
                                       stolen->directory)
                     .value());
  }

  void rebuild() {
    auto* survivor = has_servers_ ? running_voter() : nullptr;
    if (state_.has_quorum() && draw(3) > 0) {
      return;
    }
    for (auto& each : state_.servers) {
      each.runs = &each == survivor;
      each.is_lost = !each.runs;
    }
    state_.term += replication::recovery_terms_skipped;
    may_remove_ = [](const std::string& /*host*/) { return true; };
    if (survivor != nullptr) {
      told_ << "at " << survivor->host() << ": recover --root\n";
      const auto& entry = survivor->entry;
      state_.offer(recovery::list_of_survivor(state_.in_force, entry.id(), entry.super_peer,
                                              keys_numbered(0), wall_now())
                       .value()
                       .bytes);
      state_.members = {{{entry.id(), true, 0}}};
      expect(trust::same_entries(state_.in_force.list.nodes, entry.nodes()), "others are listed");
      return;
    }
    told_ << "all servers are lost, and three new ones are restored\n";
    auto& who = operators_.at(draw(2));
    may_add_ = three_new_servers();
    expect(sign(who, may_add_, {{}, {"others"}}).ok(), "the restore's list is not signed");
    begin_with(who, may_add_);
  }

  fs::path folder_;
  bool has_servers_;
  ModelledState state_;
  ModelledCluster port_{state_};
  Cluster cluster_;
  std::array<Operator, 2> operators_;
  std::vector<Command> history_;
  std::minstd_rand dice_{1};
  Nodes may_add_;
  std::function<bool(const std::string&)> may_remove_;
  std::ostringstream told_;
  std::string broken_;
};

}  // namespace hearth::cli::modelled
