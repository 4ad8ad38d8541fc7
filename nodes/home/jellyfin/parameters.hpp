#pragma once
// What a request says. Apps write names and keywords in any case, and numbers also as texts.

#include "messages/base/result.hpp"
#include "nodes/common/http/message.hpp"

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::jellyfin {

using Json = nlohmann::ordered_json;
using Words = std::vector<std::string>;

/// Reads a header such as `MediaBrowser Client="Roku", Token=abc`. The names are in lower case.
/// Another scheme gives nothing.
[[nodiscard]] std::map<std::string, std::string> read_authorization(std::string_view header);

/// The member with this name in any case, or null.
[[nodiscard]] const Json& member_of(const Json& object, std::string_view name);
/// A text as it is, a number or flag as JSON writes it, and nothing for null.
[[nodiscard]] std::string text_of(const Json& value);
/// A finite decimal number.
[[nodiscard]] std::optional<double> number_of(std::string_view text);
/// The parts between commas or bars, trimmed and in lower case.
[[nodiscard]] Words words_of(std::string_view text);
[[nodiscard]] bool has_word(const Words& words, std::string_view word);

/// Parameters holds the values of a request's query and JSON body. An empty value counts as absent.
/// Read all values, and then check `error`, which is the first one that was found.
class Parameters {
 public:
  explicit Parameters(const http::Request& request);

  void set(std::string_view name, std::string value);

  [[nodiscard]] std::string text(std::string_view name) const;
  /// The values of a repeated parameter, or of a list in the body, are joined.
  [[nodiscard]] Words words(std::string_view name) const { return words_of(text(name)); }
  [[nodiscard]] std::optional<std::int64_t> number(std::string_view name);
  /// A number that may not be negative.
  [[nodiscard]] std::uint32_t count(std::string_view name, std::uint32_t otherwise = 0);
  [[nodiscard]] std::optional<bool> flag(std::string_view name);
  [[nodiscard]] const Json& body() const { return body_; }

  /// A value of the authorisation header. "token" also finds the token's other places.
  [[nodiscard]] const std::string& client(const std::string& name) { return client_[name]; }

  void reject(std::string why);
  [[nodiscard]] const std::optional<Error>& error() const { return error_; }

 private:
  void read_query(std::string query);

  std::map<std::string, std::string> values_;
  std::map<std::string, std::string> client_;
  Json body_;
  std::optional<Error> error_;
};

}  // namespace hearth::jellyfin
