#include "nodes/common/account/usage_text.hpp"

#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/quantity.hpp"

#include <array>
#include <fmt/format.h>

namespace hearth::cli {

namespace {

constexpr std::uint64_t thousand = 1000;
constexpr std::array<std::string_view, 5> units{"B", "kB", "MB", "GB", "TB"};

std::string used_text(const directory::UsageBytes& used, directory::UsageMonth month) {
  return fmt::format("{} to players, {} to homes, in {}", bytes_text(used.to_clients),
                     bytes_text(used.to_homes), month_text(month));
}

std::string before_json(const directory::UsageShown& shown) {
  return shown.month_before == 0
             ? "null"
             : json_object({{"month", json_text(month_text(shown.month_before))},
                            {"toPlayers", std::to_string(shown.used_before.to_clients)},
                            {"toHomes", std::to_string(shown.used_before.to_homes)}});
}

}  // namespace

std::string month_text(directory::UsageMonth month) {
  constexpr directory::UsageMonth of_a_year = 12;
  return fmt::format("{:04}-{:02}", month / of_a_year, month % of_a_year + 1);
}

std::string bytes_text(std::uint64_t bytes) {
  if (bytes < thousand) {
    return fmt::format("{} B", bytes);
  }
  auto amount = static_cast<double>(bytes);
  std::size_t unit = 0;
  while (amount >= static_cast<double>(thousand) && unit + 1 < units.size()) {
    amount /= static_cast<double>(thousand);
    ++unit;
  }
  return fmt::format("{:.1f} {}", amount, units[unit]);
}

Result<std::uint64_t> read_quota(std::string_view text) {
  const Error refused{ErrorCode::value_invalid,
                      fmt::format("\"{}\" is no amount: say for instance 500GB or 1.5TB, or "
                                  "none for no limit; 1B stops it",
                                  text)};
  const auto bytes = parse_bytes(text).value_or(0);
  return bytes == 0 ? refused : Result<std::uint64_t>(bytes);
}

std::string usage_text(const directory::UsageShown& shown) {
  const auto quota = shown.quota == 0 ? std::string("no limit") : bytes_text(shown.quota);
  return fmt::format(
      "used      {}\n{}quota     {}{}\n{}", used_text(shown.used, shown.month),
      shown.month_before == 0
          ? std::string()
          : fmt::format("before    {}\n", used_text(shown.used_before, shown.month_before)),
      quota, shown.is_used_up() ? ", used up" : "",
      shown.is_suspended ? "suspended by the operator of the service\n" : "");
}

std::string usage_json(const directory::UsageShown& shown) {
  return json_object({{"month", json_text(month_text(shown.month))},
                      {"toPlayers", std::to_string(shown.used.to_clients)},
                      {"toHomes", std::to_string(shown.used.to_homes)},
                      {"quota", shown.quota == 0 ? "null" : std::to_string(shown.quota)},
                      {"usedUp", json_bool(shown.is_used_up())},
                      {"suspended", json_bool(shown.is_suspended)},
                      {"before", before_json(shown)}});
}

}  // namespace hearth::cli
