#include "nodes/home/lan/lan_choice.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/home/dlna/lan_interface.hpp"
#include "nodes/home/lan/vpn.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <climits>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <sstream>
#include <unistd.h>

namespace hearth::lan {

namespace {

constexpr std::size_t interface_list_bytes_max = 255;

}  // namespace

void LanChoice::recall() {
  const auto names = interface_names(choice_or_fallback(file));
  if (fixed_by.empty() && !names.empty()) {
    interface = fmt::format("{}", fmt::join(names, ","));
  }
}

std::vector<std::string> interface_names(const std::string& list) {
  auto spaced = list;
  std::ranges::replace(spaced, ',', ' ');
  std::istringstream words(spaced);
  std::vector<std::string> names;
  for (std::string name; words >> name;) {
    if (std::ranges::count(names, name) == 0) {
      names.push_back(name);
    }
  }
  return names;
}

Result<std::string> read_interfaces(const std::string& typed, const std::string& served) {
  if (typed.size() > interface_list_bytes_max) {
    return Error{ErrorCode::value_invalid, "the list of interfaces has more than 255 bytes"};
  }
  const auto names = interface_names(typed);
  auto list = fmt::format("{}", fmt::join(names, ","));
  if (list == LanChoice::off) {
    return list;
  }
  if (names.empty() || std::ranges::count(names, LanChoice::off) != 0) {
    return Error{ErrorCode::value_invalid, "give off, or interfaces such as auto,tailscale0"};
  }
  const bool is_plausible = std::ranges::any_of(names, [&served](const std::string& name) {
    return std::ranges::count(interface_names(served), name) != 0 || is_vpn_name(name) ||
           dlna::check_interface(name).ok() || !addresses_of(name).empty();
  });
  if (const auto known = dlna::check_interface(names.front()); !known && !is_plausible) {
    return Error{ErrorCode::value_invalid, known.error().detail};
  }
  return list;
}

std::string served_interfaces(const std::filesystem::path& file) {
  const auto known = choice_or_fallback(file.string() + "_address.json");
  return tolerant::text_in(input::json_or_null<nlohmann::json>(known), "interfaces");
}

std::string local_name() {
  std::array<char, HOST_NAME_MAX + 1> host{};
  ::gethostname(host.data(), host.size() - 1);
  const auto name = ascii_lower(host.data());
  return name.substr(0, name.find('.')) + ".local";
}

}  // namespace hearth::lan
