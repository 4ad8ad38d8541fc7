#pragma once

#include "nodes/common/support/network/outside_port.hpp"
#include "nodes/home/outside/service_json.hpp"

#include <cstdint>
#include <string>

namespace hearth::outside {

inline constexpr const char* tmdb_fallback_language = "en-US";

struct TmdbAccess {
  std::string key = {};  ///< An API key or a read access token. Empty: the lookup is off.
  std::string language = tmdb_fallback_language;
};

/// TmdbClient asks version 3 of TMDB's API, on one thread. Every call blocks.
///
/// Errors: those of `AskOutside`, `not_allowed` (the key), `not_found`, `overloaded` (see
/// `retry_after`) and `message_malformed`. A detail has neither the key nor a title.
class TmdbClient final {
 public:
  /// Each request takes at most `budget`.
  TmdbClient(AskOutside ask, TmdbAccess access, std::stop_token stop, Millis budget);

  /// `path` follows "/3/", and may have a query. The default language is the chosen one.
  [[nodiscard]] Result<Json> get(const std::string& path, const std::string& language = {});
  /// Returns the bytes of a picture, which nothing has decoded, or none if TMDB has no usable one.
  /// `kind` is "poster", "backdrop" or "still".
  [[nodiscard]] Result<std::string> picture(const std::string& path, const std::string& kind);

  /// Set after repeated failures, so that a picture that never comes does not hold back a plot.
  bool may_skip_pictures = false;

  [[nodiscard]] const std::string& language() const { return access_.language; }
  [[nodiscard]] bool speaks_english() const { return access_.language.starts_with("en"); }
  /// How long the last answer asked to wait.
  [[nodiscard]] Millis retry_after() const { return retry_after_; }

 private:
  [[nodiscard]] Result<std::string> fetch(OutsideRequest request);

  AskOutside ask_;
  TmdbAccess access_;
  std::stop_token stop_;
  Millis budget_;
  std::shared_ptr<void> connection_;
  Json configuration_;
  Instant next_request_at_{};
  Millis retry_after_{0};
};

}  // namespace hearth::outside
