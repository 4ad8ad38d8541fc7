#include "nodes/home/https/stored_state.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <nlohmann/json.hpp>

namespace hearth::https {

namespace {

constexpr std::uint32_t state_version = 1;
constexpr const char* state_file = "state.json";
constexpr std::size_t state_bytes_max = 64U << 10U;

WallTime stored_time(const nlohmann::json& millis) {
  constexpr std::int64_t year_9999 = 253'370'764'800'000;
  return WallTime(Millis(std::clamp<std::int64_t>(millis.get<std::int64_t>(), 0, year_9999)));
}

StoredState state_from(const nlohmann::json& json) {
  StoredState state;
  if (const auto& choice = json.at("choice"); !choice.is_null()) {
    state.choice = {choice.at("enabled").get<bool>(), choice.at("setting").get<bool>()};
  }
  json.at("url").get_to(state.url);
  json.at("issuer").get_to(state.issuer);
  state.is_from_service = json.value("fromService", false);
  state.is_renewal_asked = json.value("renewalAsked", false);
  state.obtained_at = stored_time(json.at("obtainedAtMs"));
  const auto& failure = json.at("failure");
  failure.at("order").get_to(state.failed_order);
  failure.at("outages").get_to(state.retry.outages);
  failure.at("refusals").get_to(state.retry.refusals);
  state.retry.retry_at = stored_time(failure.at("retryAtMs"));
  failure.at("rateLimited").get_to(state.retry.is_rate_limited);
  failure.at("summary").get_to(state.problem.summary);
  failure.at("detail").get_to(state.problem.detail);
  return state;
}

}  // namespace

std::string encode_state(const StoredState& state) {
  using Json = nlohmann::ordered_json;
  Json json{{"version", state_version},
            {"choice", state.choice ? Json{{"enabled", state.choice->is_enabled},
                                           {"setting", state.choice->setting}}
                                    : Json()},
            {"url", state.url},
            {"issuer", state.issuer},
            {"obtainedAtMs", state.obtained_at.time_since_epoch().count()},
            {"failure",
             {{"order", state.failed_order},
              {"outages", state.retry.outages},
              {"refusals", state.retry.refusals},
              {"retryAtMs", state.retry.retry_at.time_since_epoch().count()},
              {"rateLimited", state.retry.is_rate_limited},
              {"summary", state.problem.summary},
              {"detail", state.problem.detail}}}};
  if (state.is_from_service) {
    json["fromService"] = true;
  }
  if (state.is_renewal_asked) {
    json["renewalAsked"] = true;
  }
  return input::dump_json(json) + "\n";
}

Result<StoredState> decode_state(std::string_view text) {
  try {
    const auto json = input::json_or_null<nlohmann::json>(text);
    const auto version = tolerant::number_in(json, "version");
    if (version == 0) {
      return Error{ErrorCode::value_invalid, "it is damaged"};
    }
    if (version > state_version) {
      return Error{ErrorCode::format_newer, "it was written by a newer version of Hearth"};
    }
    return state_from(json);
  } catch (const nlohmann::json::exception&) {
    return Error{ErrorCode::value_invalid, "it is damaged"};
  }
}

Result<StoredState> load_state(const std::filesystem::path& folder) {
  const auto text = read_json_text(folder / state_file, state_bytes_max);
  if (!text) {
    return text.error().code == ErrorCode::not_found ? Result(StoredState()) : text.error();
  }
  return decode_state(text.value());
}

Result<void> save_state(const std::filesystem::path& folder, const StoredState& state) {
  return save_choice(folder / state_file, encode_state(state));
}

}  // namespace hearth::https
