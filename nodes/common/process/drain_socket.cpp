#include "nodes/common/process/drain_socket.hpp"

#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace hearth::cli {

namespace {

using Json = nlohmann::json;

/// Longer than the desk waits for its actors.
constexpr Millis answer_patience{5000};

Error refused(std::string detail) {
  return {ErrorCode::value_invalid, std::move(detail)};
}

std::string text_at(const Json& json, const char* name) {
  const auto found = json.find(name);
  return found != json.end() && found->is_string() ? found->get<std::string>() : std::string{};
}

Result<relay::DrainAsked> read_order(std::uint64_t id, std::string_view text) {
  const auto json = input::json_or_null<Json>(text);
  const auto order = json.is_object() ? text_at(json, "order") : std::string{};
  if (order == "status" || order == "undrain") {
    return relay::DrainAsked{id, order == "status" ? std::nullopt : std::optional(false)};
  }
  if (order != "drain") {
    return refused("an order is a JSON object with the order drain, undrain or status");
  }
  const auto within = json.find("within_ms");
  if (within == json.end() || !within->is_number_unsigned() ||
      within->get<std::uint64_t>() > static_cast<std::uint64_t>(DrainSocket::within_max.count())) {
    return refused(fmt::format("within_ms has to be 0 to {}", DrainSocket::within_max.count()));
  }
  return relay::DrainAsked{id, true, Millis(within->get<std::int64_t>())};
}

std::string order_text(const relay::DrainAsked& asked) {
  if (!asked.draining) {
    return R"({"order":"status"})";
  }
  return *asked.draining
             ? fmt::format(R"({{"order":"drain","within_ms":{}}})", asked.within.count())
             : R"({"order":"undrain"})";
}

Result<relay::DrainShown> read_answer(std::string_view text) {
  const auto json = input::json_or_null<Json>(text);
  const auto count = [&json](const char* name) {
    return json.is_object() ? json.value(name, std::size_t{0}) : 0;
  };
  if (json.is_object() && json.contains("draining") && json["draining"].is_boolean()) {
    return relay::DrainShown{0,
                             json["draining"].get<bool>(),
                             {.homes = count("homes"),
                              .clients = count("clients"),
                              .tunnels = count("tunnels"),
                              .streams = count("streams"),
                              .bills = count("bills"),
                              .streams_cut = count("cut")}};
  }
  const auto error = json.is_object() ? text_at(json, "error") : std::string{};
  return refused(error.empty() ? "the super-peer answers something else" : error);
}

}  // namespace

Result<std::unique_ptr<DrainSocket>> DrainSocket::serve(
    const std::filesystem::path& data, std::function<void(relay::DrainAsked)> post) {
  const auto read = [post = std::move(post)](
                        std::uint64_t id,
                        std::string_view text) -> Result<std::optional<std::string>> {
    const auto asked = read_order(id, text);
    if (!asked) {
      return asked.error();
    }
    post(asked.value());
    return std::optional<std::string>();
  };
  auto desk = OrderDesk::serve(
      data, {read, [](const Error& why) { return order_answer(Result<void>(why)); }});
  if (!desk) {
    return desk.error();
  }
  return std::unique_ptr<DrainSocket>(new DrainSocket(std::move(desk.value())));
}

void DrainSocket::answer(const relay::DrainShown& shown) {
  const auto& counts = shown.counts;
  desk_->answer(shown.id,
                fmt::format(R"({{"draining":{},"homes":{},"clients":{},"tunnels":{},"streams":{},)"
                            R"("bills":{},"cut":{}}})",
                            shown.draining, counts.homes, counts.clients, counts.tunnels,
                            counts.streams, counts.bills, counts.streams_cut));
}

Result<relay::DrainShown> ask_super_peer(const std::filesystem::path& data,
                                         const relay::DrainAsked& asked) {
  const auto answer = give_order(data / OrderDesk::socket_name, order_text(asked), answer_patience);
  return answer ? read_answer(answer.value()) : answer.error();
}

}  // namespace hearth::cli
