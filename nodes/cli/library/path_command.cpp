#include "nodes/cli/library/path_command.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <optional>

namespace hearth::cli {
namespace {

std::optional<double> figure_at(const Json& json, const char* name) {
  return json.contains(name) && json[name].is_number() ? std::optional(json[name].get<double>())
                                                       : std::nullopt;
}

std::string rounded(double value) {
  return fmt::format("{:.{}f}", value, value < 10 ? 1 : 0);
}

std::string rate_in_words(double bytes_per_second) {
  const auto kbit = bytes_per_second * 8 / 1000;
  return kbit < 1000 ? rounded(kbit) + " kbit/s" : rounded(kbit / 1000) + " Mbit/s";
}

void print_path(std::FILE* out, const Json& path) {
  const auto line = [out](const char* label, const std::string& text) {
    fmt::print(out, "  {:<10}  {}\n", label, printable(text));
  };
  const auto name = text_at(path, text_at(path, "name").empty() ? "home" : "name");
  const auto owner = path.contains("owner") ? text_at(path["owner"], "name") : "";
  fmt::print(out, "{}\n", printable(owner.empty() ? name : name + "@" + owner));
  line("path", path_in_words(path));
  line("reason", text_at(path, "reason"));
  if (path.contains("tunnel")) {
    line("tunnel", text_at(path, "tunnel") + ", because the servers' own ports are blocked");
  }
  if (const auto round_trip = figure_at(path, "roundTripMs");
      round_trip && text_at(path, "path") != "local") {
    line("round trip", *round_trip < 0.1 ? "under 0.1 ms" : rounded(*round_trip) + " ms");
    const auto rate = figure_at(path, "bytesPerSecond");
    line("rate", rate ? rate_in_words(*rate) : "not measured yet: play or fetch something");
  }
}

/// The path's fields, after those that say which home it is.
Json with_name(const Json& home, const Json& path) {
  Json named{{"home", text_at(home, "id")}, {"name", text_at(home, "name")}};
  if (home.contains("owner")) {
    named["owner"] = home["owner"];
  }
  if (path.is_object()) {
    named.update(path);
  }
  return named;
}

Json without_path(const Error& why) {
  return {{"path", nullptr},
          {"reason", why.detail},
          {"reasonCode", name_of(why.code)},
          {"roundTripMs", nullptr},
          {"bytesPerSecond", nullptr}};
}

Result<Json> ask_path(const ApiClient& api, const Json& home) {
  if (!flag_at(home, "online")) {
    return Error{ErrorCode::home_offline,
                 "The home is offline, or this device reaches no server. `hearth doctor` tells "
                 "which."};
  }
  return api.get("/homes/" + percent_encoded(text_at(home, "id")) + "/path");
}

}  // namespace

std::string path_in_words(const Json& path) {
  auto kind = text_at(path, "path");
  for (const auto& [name, words] :
       {std::pair{"lan", "direct, on the local network"}, std::pair{"ipv6", "direct, over IPv6"},
        std::pair{"mapped", "direct, through a mapped port"}, std::pair{"relay", "through a relay"},
        std::pair{"local", "local"}, std::pair{"", "none"}}) {
    if (kind == name) {
      return words;
    }
  }
  return kind;
}

Result<void> show_paths(const ApiClient& api, const LibraryOptions& options) {
  HEARTH_TRY_VALUE(answer, api.get("/homes"));
  const auto homes = list_at(answer, "homes");
  const bool wants_all = options.home.empty() && !homes.empty();
  HEARTH_TRY_VALUE(chosen, wants_all ? Result(std::string()) : choose_home(homes, options.home));
  auto paths = Json::array();
  Result<void> outcome;
  for (const auto& home : homes) {
    if (!wants_all && text_at(home, "id") != chosen) {
      continue;
    }
    const auto path = ask_path(api, home);
    if (!path && kind_of(path.error().code) != ErrorKind::transient) {
      return path.error();
    }
    if (!path && !wants_all) {
      outcome = path.error();
    }
    paths.push_back(with_name(home, path ? path.value() : without_path(path.error())));
  }
  if (options.json) {
    const auto shown = wants_all ? Json{{"homes", paths}} : paths.front();
    fmt::print(options.out, "{}\n", escape_json_controls(input::dump_json(shown)));
  }
  if (options.json || !outcome) {
    return outcome;
  }
  for (const auto& path : paths) {
    print_path(options.out, path);
  }
  return {};
}

}  // namespace hearth::cli
