#include "nodes/drills/live/live_cluster.hpp"

#include "actors/replication/group_health.hpp"
#include "messages/envelope/codec.hpp"
#include "nodes/common/support/network/order_socket.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace hearth::drill {
namespace {

using Json = nlohmann::ordered_json;

constexpr const char* process_socket = "drills.sock";
constexpr const char* network_socket = "network.sock";
constexpr const char* operator_socket = "operator.sock";
constexpr Millis patience{5000};

std::string text_at(const Json& json, const char* name) {
  const auto found = json.find(name);
  return found != json.end() && found->is_string() ? found->get<std::string>() : std::string{};
}

std::uint64_t number_at(const Json& json, const char* name) {
  const auto found = json.find(name);
  return found != json.end() && found->is_number_unsigned() ? found->get<std::uint64_t>() : 0;
}

Error no_cluster(const std::filesystem::path& data, ErrorCode code) {
  return {code, fmt::format("no cluster that takes drills runs in {}: start one with hearth up "
                            "--drills --data {}",
                            data.string(), data.string())};
}

GiveOrder orders_at(const std::filesystem::path& data, const char* socket) {
  return [data, socket](const std::string& order) -> Result<std::string> {
    auto answer = give_order(data / socket, order, patience);
    if (!answer) {
      const auto code = answer.error().code;
      return code == ErrorCode::not_found || code == ErrorCode::unreachable ? no_cluster(data, code)
                                                                            : answer.error();
    }
    const auto json = input::json_or_null<Json>(answer.value());
    if (!json.is_object() || json.contains("error")) {
      return Error{ErrorCode::value_invalid,
                   json.is_object() ? text_at(json, "error") : "the cluster did not answer JSON"};
    }
    return answer;
  };
}

/// As the directory in `folder` sees the group; nothing: it does not answer.
std::optional<replication::ClusterSurvey> survey_of(const std::filesystem::path& folder,
                                                    std::uint32_t group) {
  const auto order = encode(replication::OperatorOrder{replication::SurveyGroup{GroupId{group}}});
  const auto text =
      give_order(folder / operator_socket,
                 {reinterpret_cast<const char*>(order.data()), order.size()}, patience);
  const auto answer =
      text ? decode<replication::OperatorAnswer>(
                 {reinterpret_cast<const std::uint8_t*>(text.value().data()), text.value().size()})
           : text.error();
  const auto* survey =
      answer ? std::get_if<replication::ClusterSurvey>(&answer.value().what) : nullptr;
  return survey == nullptr ? std::nullopt : std::optional(*survey);
}

Result<std::string> leader_of(const std::filesystem::path& data, std::uint32_t group) {
  const auto status = status_of(orders_to(data));
  const auto& processes = status ? status.value().processes : std::vector<LiveProcess>{};
  for (const auto& process : processes) {
    const auto survey = process.role == "directory" && process.serves
                            ? survey_of(data / process.name, group)
                            : std::nullopt;
    const auto* leader = survey ? replication::leader_of(*survey) : nullptr;
    for (const auto& other : processes) {
      if (leader != nullptr && other.id == leader->node) {
        return other.name;
      }
    }
  }
  return Error{ErrorCode::no_quorum, fmt::format("nobody leads group {} of the accounts", group)};
}

}  // namespace

bool ClusterStatus::all_serve() const {
  return std::all_of(processes.begin(), processes.end(),
                     [](const LiveProcess& process) { return process.serves; });
}

Result<ClusterStatus> parse_status(std::string_view answer) {
  const auto json = input::json_or_null<Json>(answer);
  ClusterStatus status;
  const auto list = json.is_object() ? json.find("processes") : json.end();
  if (json.is_object() && list != json.end() && list->is_array()) {
    status.gateway = text_at(json, "gateway");
    status.token = text_at(json, "token");
    status.link = text_at(json, "link");
    status.trusted_root = text_at(json, "trusted_root");
    status.error_lines = number_at(json, "error_lines");
    status.network = json.contains("network") && json["network"] == true;
    for (const auto& entry : *list) {
      if (entry.is_object()) {
        status.processes.push_back({text_at(entry, "name"), text_at(entry, "role"),
                                    text_at(entry, "region"), text_at(entry, "state") == "serving",
                                    NodeId::parse(text_at(entry, "id")).value_or(NodeId{})});
      }
    }
  }
  if ((status.gateway.empty() && status.link.empty()) || status.processes.empty()) {
    return Error{ErrorCode::message_malformed, "the cluster does not say what runs there"};
  }
  return status;
}

ClusterOrders orders_to(const std::filesystem::path& data) {
  return {orders_at(data, process_socket), orders_at(data, network_socket),
          [data](std::uint32_t group) { return leader_of(data, group); }};
}

Result<ClusterStatus> status_of(const ClusterOrders& cluster) {
  const auto answer = cluster.processes(R"({"order":"status"})");
  return answer ? parse_status(answer.value()) : answer.error();
}

}  // namespace hearth::drill
