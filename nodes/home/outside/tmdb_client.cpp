#include "nodes/home/outside/tmdb_client.hpp"

#include "actors/library/names/name_pattern.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/bounded_json.hpp"

#include <condition_variable>
#include <fmt/format.h>
#include <mutex>
#include <utility>

namespace hearth::outside {

namespace {

/// TMDB allows about 40 requests a second.
constexpr Millis tmdb_request_gap{30};
constexpr std::size_t tmdb_picture_bytes_max = std::size_t{8} << 20U;

/// The widest of `sizes`, such as "w500", that is at most `width_max`.
std::string tmdb_size(const Json& sizes, std::uint32_t width_max) {
  static const home::NamePattern width(R"(^w(\d{2,4})$)");
  std::uint32_t best = 0;
  for (const auto& size : sizes) {
    const auto text = size.is_string() ? size.get<std::string>() : "";
    if (const auto found = width.find(text); found && found->number(1) <= width_max) {
      best = std::max(best, found->number(1));
    }
  }
  return best == 0 ? "original" : fmt::format("w{}", best);
}

void wait_for_turn(Instant turn, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_until(lock, stop, turn, [] { return false; });
}

bool starts_like_a_picture(std::string_view bytes) {
  return bytes.starts_with("\xFF\xD8\xFF") || bytes.starts_with("\x89PNG") ||
         bytes.starts_with("RIFF");
}

}  // namespace

TmdbClient::TmdbClient(AskOutside ask, TmdbAccess access, std::stop_token stop, Millis budget)
    : ask_(std::move(ask)), access_(std::move(access)), stop_(std::move(stop)), budget_(budget) {}

Result<std::string> TmdbClient::fetch(OutsideRequest request) {
  wait_for_turn(next_request_at_, stop_);
  next_request_at_ = steady_now() + tmdb_request_gap;
  request.budget = budget_;
  request.stop = stop_;
  request.kept_connection = &connection_;
  auto answer = stop_.stop_requested() ? Error{ErrorCode::stopping, ""} : ask_(request);
  retry_after_ = answer ? answer.value().retry_after : Millis{0};
  if (!answer) {
    return Error{answer.error().code, "TMDB cannot be reached: " + answer.error().detail};
  }
  const auto status = answer.value().status;
  if (status == 200) {
    return std::move(answer.value().body);
  }
  if (status == 401) {
    return Error{ErrorCode::not_allowed,
                 "TMDB refuses this key: copy the API key or the read access token from your "
                 "settings at themoviedb.org"};
  }
  if (status == 404) {
    return Error{ErrorCode::not_found, "TMDB has nothing with this id"};
  }
  return Error{status == 429 ? ErrorCode::overloaded : ErrorCode::message_malformed,
               fmt::format("TMDB has answered with the status {}", status)};
}

Result<Json> TmdbClient::get(const std::string& path, const std::string& language) {
  OutsideRequest request;
  request.url = fmt::format("https://api.themoviedb.org/3/{}{}language={}", path,
                            path.find('?') == std::string::npos ? '?' : '&',
                            language.empty() ? access_.language : language);
  // Each of the two credentials works in one place only. The token is a JWT, and so has dots.
  constexpr std::size_t api_key_bytes = 32;
  if (access_.key.size() > api_key_bytes || access_.key.find('.') != std::string::npos) {
    request.authorization = "Bearer " + access_.key;
  } else {
    request.url += "&api_key=" + percent_encoded(access_.key);
  }
  HEARTH_TRY_VALUE(body, fetch(std::move(request)));
  auto json = input::json_or_null<Json>(body);
  if (!json.is_object()) {
    return Error{ErrorCode::message_malformed, "TMDB has answered with something that is no JSON"};
  }
  return json;
}

Result<std::string> TmdbClient::picture(const std::string& path, const std::string& kind) {
  static const home::NamePattern file_name(R"(^/[a-z0-9_-][a-z0-9._-]{0,99}$)");
  if (!file_name.find(path)) {
    return std::string();
  }
  if (configuration_.is_null()) {
    const auto configuration = get("configuration");
    if (!configuration && configuration.error().code != ErrorCode::not_found) {
      return configuration.error();
    }
    configuration_ = configuration ? configuration.value() : Json::object();
  }
  const auto& images = member_of(configuration_, "images");
  const auto base = text_in(images, "secure_base_url");
  const auto size = tmdb_size(list_in(images, kind + "_sizes"), kind == "backdrop" ? 1280 : 500);
  auto bytes = fetch(
      {.url = (base.starts_with("https://") ? base : "https://image.tmdb.org/t/p/") + size + path,
       .bytes_max = tmdb_picture_bytes_max});
  const bool is_unusable = bytes ? !starts_like_a_picture(bytes.value())
                                 : bytes.error().code == ErrorCode::not_found ||
                                       bytes.error().code == ErrorCode::limit_reached;
  if (is_unusable) {
    return std::string();
  }
  return bytes;
}

}  // namespace hearth::outside
