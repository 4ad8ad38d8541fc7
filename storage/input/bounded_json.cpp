// nlohmann's lexer and SAX parser are linear, but its tree builders are not. The one with a
// callback walks the parent after each object. `ordered_json` searches an object for each new
// name, and copies the members with all that is below them whenever it grows.

#include "storage/input/bounded_json.hpp"

#include "storage/input/nesting.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <nlohmann/json.hpp>
#include <type_traits>
#include <utility>
#include <vector>

namespace hearth::input {
namespace {

// What the parts of a tree take in memory, in bytes, without the characters of their texts.
constexpr std::size_t json_scalar_bytes = 16;
constexpr std::size_t json_name_bytes = 32;
constexpr std::size_t json_allocated_bytes = 64;  // A text, an array or an object.

/// JsonBuilder takes the events of nlohmann's SAX parser. Each returns false to end the parse.
template <class Json>
class JsonBuilder {
 public:
  JsonBuilder(std::string_view text, bool keeps_values)
      : text_(text), keeps_values_(keeps_values) {}

  Result<Json> build() {
    if (!Json::sax_parse(text_, this)) {
      return Error{ErrorCode::value_invalid, std::move(problem_)};
    }
    return std::move(root_);
  }

  bool null() { return add(nullptr, json_scalar_bytes); }
  bool boolean(bool value) { return add(value, json_scalar_bytes); }
  bool number_integer(std::int64_t value) { return add(value, json_scalar_bytes); }
  bool number_unsigned(std::uint64_t value) { return add(value, json_scalar_bytes); }
  bool number_float(double value, const std::string& /*text*/) {
    return add(value, json_scalar_bytes);
  }
  bool string(std::string& value) { return add(value, json_allocated_bytes); }
  bool binary(typename Json::binary_t& /*value*/) { return false; }  // Text has none.

  bool start_object(std::size_t /*size*/) { return open(); }
  bool start_array(std::size_t /*size*/) { return open(); }

  bool key(std::string& name) {
    if (keeps_values_) {
      open_.back().names.push_back(name);
      bytes_ += json_name_bytes;
    }
    return true;
  }

  bool end_array() { return add(close().values, json_allocated_bytes); }

  bool end_object() {
    auto [names, values] = close();
    typename Json::object_t object;
    if constexpr (std::is_same_v<Json, nlohmann::ordered_json>) {
      object.reserve(names.size());
      std::map<std::string_view, Json*> places;
      for (std::size_t i = 0; i < names.size(); ++i) {
        auto*& place = places[names[i]];
        if (place == nullptr) {
          place = &object.emplace_back(names[i], nullptr).second;
        }
        *place = std::move(values[i]);
      }
    } else {
      for (std::size_t i = 0; i < names.size(); ++i) {
        object.insert_or_assign(std::move(names[i]), std::move(values[i]));
      }
    }
    return add(std::move(object), json_allocated_bytes);
  }

  bool parse_error(std::size_t bytes_read, const std::string& /*token*/,
                   const std::exception& /*error*/) {
    const auto before = text_.substr(0, std::max<std::size_t>(bytes_read, 1) - 1);
    problem_ = fmt::format("is not valid JSON at line {}, column {}",
                           std::count(before.begin(), before.end(), '\n') + 1,
                           before.size() - (before.rfind('\n') + 1) + 1);
    return false;
  }

 private:
  struct Container {
    std::vector<std::string> names;
    typename Json::array_t values;
  };

  bool open() {
    if (std::ssize(open_) == nesting_max) {
      problem_ = fmt::format("is nested deeper than the limit of {} levels", nesting_max);
      return false;
    }
    open_.emplace_back();
    return true;
  }

  Container close() {
    auto closed = std::move(open_.back());
    open_.pop_back();
    return closed;
  }

  template <class Value>
  bool add(Value&& value, std::size_t bytes) {
    if (!keeps_values_) {
      return true;
    }
    if (bytes_ += bytes; bytes_ > (std::size_t{32} << 20U) + 10 * text_.size()) {
      problem_ = "has too many values for its size";
      return false;
    }
    (open_.empty() ? root_ : open_.back().values.emplace_back()) = Json(std::forward<Value>(value));
    return true;
  }

  std::string_view text_;
  bool keeps_values_;
  std::vector<Container> open_;  ///< The outermost first.
  Json root_;
  std::size_t bytes_ = 0;
  std::string problem_;
};

/// nlohmann also passes over a byte order mark.
std::string_view trimmed_json(std::string_view text) {
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t\r\n\xEF\xBB\xBF")));
  return text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
}

/// The position of the first comma, colon or closing bracket behind the value that begins `text`.
std::size_t end_of_json_value(std::string_view text) {
  int levels = 0;
  bool is_in_string = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (is_in_string) {
      at += c == '\\' ? 1 : 0;
      is_in_string = c != '"';
    } else if (c == '"') {
      is_in_string = true;
    } else if (c == '[' || c == '{') {
      ++levels;
    } else if (((c == ']' || c == '}') && --levels < 0) ||
               ((c == ',' || c == ':') && levels == 0)) {
      return at;
    }
  }
  return text.size();
}

}  // namespace

template <class Json>
Result<Json> parse_json(std::string_view text) {
  return JsonBuilder<Json>(text, true).build();
}

template <class Json>
Json json_or_null(std::string_view text) {
  auto json = parse_json<Json>(text);
  return json ? std::move(json.value()) : Json();
}

template <class Json>
std::string dump_json(const Json& json, int indent, bool is_ascii) {
  return json.dump(indent, ' ', is_ascii, Json::error_handler_t::replace);
}

template std::string dump_json(const nlohmann::json&, int, bool);
template std::string dump_json(const nlohmann::ordered_json&, int, bool);
template Result<nlohmann::json> parse_json(std::string_view);
template Result<nlohmann::ordered_json> parse_json(std::string_view);
template nlohmann::json json_or_null(std::string_view);
template nlohmann::ordered_json json_or_null(std::string_view);

Result<void> check_json(std::string_view text) {
  HEARTH_TRY(JsonBuilder<nlohmann::json>(text, false).build());
  return {};
}

JsonChildren::JsonChildren(std::string_view text) {
  text = trimmed_json(text);
  if (text.starts_with('[') || text.starts_with('{')) {
    rest_ = text.substr(1);
  }
}

std::optional<JsonChildren::Child> JsonChildren::next() {
  Child child;
  while (!rest_.empty()) {
    const auto end = end_of_json_value(rest_);
    const auto separator = rest_.substr(end, 1);
    child.value = trimmed_json(rest_.substr(0, end));
    rest_ = separator == ":" || separator == "," ? rest_.substr(end + 1) : std::string_view();
    if (separator != ":") {
      return child.value.empty() ? std::nullopt : std::optional(std::move(child));
    }
    child.name = child.value.find('\\') == std::string_view::npos
                     ? std::string(child.value.substr(1, child.value.size() - 2))
                     : json_or_null<nlohmann::json>(child.value).get<std::string>();
  }
  return std::nullopt;
}

}  // namespace hearth::input
