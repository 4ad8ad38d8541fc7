#pragma once

#include "messages/base/ids.hpp"
#include "nodes/home/subsonic/credentials.hpp"
#include "nodes/home/subsonic/failure.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::subsonic {

/// Room for two values for each song of the longest playlist.
inline constexpr std::size_t parameters_max = 20'100;

/// Parameters holds the query and the form body of a request. A reader that meets a missing or bad
/// value returns a default and records the failure, so a method reads all its parameters and then
/// checks `failure` once. An empty value counts as absent, because apps send unset options so.
class Parameters {
 public:
  /// Adds the pairs of an application/x-www-form-urlencoded text.
  void parse(std::string_view form);

  /// The first failure that was recorded.
  [[nodiscard]] const std::optional<Failure>& failure() const { return failure_; }
  void reject(FailureCode code, std::string message);

  [[nodiscard]] bool has(std::string_view name) const { return !text(name).empty(); }
  void require(std::string_view name);

  /// The first value. The view lasts until the next `parse`.
  [[nodiscard]] std::string_view text(std::string_view name) const;
  [[nodiscard]] std::vector<std::string_view> texts(std::string_view name) const;
  [[nodiscard]] bool flag(std::string_view name, bool fallback);
  /// A whole number. A fraction is dropped, and a number above 2^32 - 1 becomes that.
  [[nodiscard]] std::uint32_t number(std::string_view name, std::uint32_t fallback);
  /// Like `number`, up to 10^15.
  [[nodiscard]] std::uint64_t large_number(std::string_view name);
  /// Converts seconds, which may have a fraction, to milliseconds.
  [[nodiscard]] std::uint64_t seconds_as_ms(std::string_view name);
  [[nodiscard]] std::vector<std::uint32_t> numbers(std::string_view name);
  /// A required id. A text that cannot be an id fails with `not_found`.
  [[nodiscard]] ItemId id(std::string_view name);
  [[nodiscard]] std::vector<ItemId> ids(std::string_view name);

  [[nodiscard]] Credentials credentials();
  /// Requires `v` and `c`, and rejects a protocol version that 1.16.1 does not cover.
  void check_client();

 private:
  [[nodiscard]] std::uint64_t thousandths(std::string_view name, std::string_view value);
  [[nodiscard]] ItemId parse_id(std::string_view name, std::string_view value);

  std::vector<std::pair<std::string, std::string>> entries_;
  std::optional<Failure> failure_;
};

}  // namespace hearth::subsonic
