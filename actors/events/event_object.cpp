#include "actors/events/event_object.hpp"

#include "messages/seal/digest.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <tuple>

namespace hearth::events {

namespace {

constexpr std::size_t hash_bytes = 16;

/// Consumes `rest` through the first `end`, and returns the text before it. No `end` gives "".
std::string take_until(std::string_view& rest, std::string_view end) {
  const auto at = rest.find(end);
  if (at == std::string_view::npos) {
    return {};
  }
  std::string taken(rest.substr(0, at));
  rest.remove_prefix(at + end.size());
  return taken;
}

std::uint64_t take_number(std::string_view& rest) {
  const auto digits = take_until(rest, "-");
  std::uint64_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return number;
}

bool is_word(std::string_view text) {
  return !text.empty() &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

}  // namespace

std::string hash_of_lines(std::string_view lines) {
  std::array<std::uint8_t, hash_bytes> hash{};
  seal::digest_into(hash, {reinterpret_cast<const std::uint8_t*>(lines.data()), lines.size()});
  return fmt::format("{:02x}", fmt::join(hash, ""));
}

std::string key_of(const ObjectName& name) {
  return fmt::format("{}{}/region={}/{}-{}-{}-{}-{}.ndjson.gz", key_prefix, name.day, name.region,
                     name.node, name.boot, name.first, name.last, name.hash);
}

std::optional<ObjectName> name_in(std::string_view key) {
  auto rest = key.substr(std::min(key.size(), key_prefix.size()));
  ObjectName name;
  name.day = take_until(rest, "/region=");
  name.region = take_until(rest, "/");
  name.node = take_until(rest, "-");
  name.boot = take_number(rest);
  name.first = take_number(rest);
  name.last = take_number(rest);
  name.hash = take_until(rest, ".");
  const bool is_valid = is_word(name.day) && is_word(name.region) && is_word(name.node) &&
                        is_word(name.hash) && name.first <= name.last && key_of(name) == key;
  return is_valid ? std::optional(name) : std::nullopt;
}

Result<void> verify_lines(const ObjectName& name, std::string_view lines) {
  if (hash_of_lines(lines) != name.hash) {
    return Error{ErrorCode::message_malformed, "its content does not match the hash in its name"};
  }
  return {};
}

Coverage coverage_of(std::vector<ObjectName> names) {
  std::sort(names.begin(), names.end(), [](const ObjectName& a, const ObjectName& b) {
    return std::tie(a.node, a.boot, a.first, a.last) < std::tie(b.node, b.boot, b.first, b.last);
  });
  Coverage coverage;
  // The highest event number seen so far in the files of one server process (node and boot).
  std::uint64_t covered = 0;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto& name = names[i];
    const bool is_same_node = i > 0 && names[i - 1].node == name.node;
    const bool is_same_boot = is_same_node && names[i - 1].boot == name.boot;
    if (is_same_node && name.first > covered) {
      coverage.missing += name.first - covered - 1;
    }
    coverage.has_overlap = coverage.has_overlap || (is_same_boot && name.first <= covered);
    covered = is_same_boot ? std::max(covered, name.last) : name.last;
  }
  return coverage;
}

}  // namespace hearth::events
