#include "nodes/cluster/admin/cluster_client.hpp"

#include "actors/replication/group_health.hpp"
#include "messages/directory/group_map.hpp"
#include "messages/envelope/codec.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <algorithm>
#include <poll.h>
#include <sstream>
#include <utility>

namespace hearth::cli {

namespace {

namespace fs = std::filesystem;
using replication::OperatorAnswer;

/// Longer than a directory takes to hear that the others are silent.
constexpr Millis survey_patience{6000};
/// The pauses of one survey, for all its groups. They outlast an election, except on slow lines.
constexpr int leader_pauses_max = 10;
constexpr int leader_pause_ms = 200;

/// Whether the group lacks a leader although enough voters take part to elect one.
bool is_electing(const replication::ClusterSurvey& survey) {
  const auto group = replication::health_of(survey);
  return group.leader == nullptr && group.voters_living >= group.quorum;
}

Error nobody_runs() {
  return {ErrorCode::unreachable,
          "no directory of yours runs here: start one, or name its folder with --data"};
}

Result<std::vector<fs::path>> running_directories() {
  const auto running = running_nodes("directory");
  if (!running) {
    return running.error();
  }
  const auto& nodes = running.value();
  const bool is_of_one = std::all_of(nodes.begin(), nodes.end(), [&nodes](const auto& node) {
    return node.cluster == nodes.front().cluster;
  });
  if (!is_of_one) {
    return Error{ErrorCode::value_invalid,
                 "directories of several clusters run here, name the folder of one with --data: " +
                     folders_of(nodes)};
  }
  std::vector<fs::path> sockets;
  for (const auto& node : nodes) {
    sockets.push_back(node.data / OperatorSocket::name);
  }
  return sockets.empty() ? Result<std::vector<fs::path>>(nobody_runs()) : std::move(sockets);
}

template <class Wanted>
Result<Wanted> expect(Result<OperatorAnswer> answer) {
  if (!answer) {
    return answer.error();
  }
  if (auto* wanted = std::get_if<Wanted>(&answer.value().what)) {
    return std::move(*wanted);
  }
  if (auto* error = std::get_if<Error>(&answer.value().what)) {
    return std::move(*error);
  }
  return Error{ErrorCode::message_malformed, "the directory answers something else"};
}

}  // namespace

Result<ClusterClient> ClusterClient::find(const fs::path& data) {
  if (!data.empty()) {
    return ClusterClient({role_folder(data, "directory") / OperatorSocket::name});
  }
  auto running = running_directories();
  if (!running) {
    return running.error();
  }
  return ClusterClient(std::move(running.value()));
}

Result<OperatorAnswer> ClusterClient::ask(const replication::OperatorOrder& order) const {
  const auto bytes = encode(order);
  const auto answer = send({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
  if (!answer) {
    return answer.error();
  }
  const auto& said = answer.value();
  return decode<OperatorAnswer>({reinterpret_cast<const std::uint8_t*>(said.data()), said.size()});
}

Result<std::vector<health::Finding>> ClusterClient::problems() const {
  constexpr auto order = OperatorSocket::checks_order;
  HEARTH_TRY_VALUE(answer, send(order));
  std::vector<health::Finding> found;
  std::istringstream lines(answer.starts_with(order) ? answer.substr(order.size()) : "");
  for (std::string name, text; std::getline(lines, name, '\t') && std::getline(lines, text);) {
    found.push_back({health::check_named(name), text});
  }
  return found;
}

std::vector<fs::path> ClusterClient::folders() const {
  std::vector<fs::path> found(sockets_.size());
  std::transform(sockets_.begin(), sockets_.end(), found.begin(),
                 [](const auto& socket) { return socket.parent_path(); });
  return found;
}

Result<std::string> ClusterClient::send(std::string_view text) const {
  Error last = nobody_runs();
  for (const auto& socket : sockets_) {
    auto answer = give_order(socket, text, survey_patience);
    if (answer) {
      return answer;
    }
    last = {ErrorCode::unreachable, "no directory answers: " + answer.error().detail};
  }
  return last;
}

Result<replication::ClusterSurvey> ClusterClient::survey(GroupId group,
                                                         const NodeId& nominee) const {
  return expect<replication::ClusterSurvey>(ask({replication::SurveyGroup{group, nominee}}));
}

Result<std::vector<replication::ClusterSurvey>> ClusterClient::survey_all() const {
  std::vector<replication::ClusterSurvey> all;
  std::uint32_t groups = 1;
  int pauses_left = leader_pauses_max;
  for (std::uint32_t group = 0; group < groups; ++group) {
    auto found = survey(GroupId{group});
    for (; found && pauses_left > 0 && is_electing(found.value()); --pauses_left) {
      ::poll(nullptr, 0, leader_pause_ms);
      found = survey(GroupId{group});
    }
    if (!found) {
      return found.error();
    }
    groups = std::min(found.value().groups, directory::GroupMap::groups_max);
    all.push_back(std::move(found.value()));
  }
  return all;
}

Result<replication::MembersProposed> ClusterClient::change(
    const replication::ChangeMembers& change) const {
  return expect<replication::MembersProposed>(ask({change}));
}

Result<directory::UsageShown> ClusterClient::change(const directory::AccountQuota& change) const {
  return expect<directory::UsageShown>(ask({change}));
}

Result<void> ClusterClient::change(const directory::EraseAccount& erasure) const {
  HEARTH_TRY(expect<Accepted>(ask({erasure})));
  return {};
}

Result<directory::SupportAnswer> ClusterClient::ask_support(
    directory::SupportQuestion question) const {
  auto answered =
      expect<directory::SupportAnswered>(ask({directory::AskSupport{std::move(question)}}));
  if (!answered && answered.error().code == ErrorCode::message_malformed) {
    return Error{ErrorCode::version_unsupported,
                 "the running directory is of another release than this command: restart it"};
  }
  HEARTH_TRY(answered);
  if (answered.value().is_stale && !std::exchange(was_stale_, true)) {
    write_stderr(
        "warning: this directory does not hear the leaders, so what it knows may be out of date: "
        "run `hearth cluster check`\n");
  }
  return std::move(answered.value().answer);
}

}  // namespace hearth::cli
