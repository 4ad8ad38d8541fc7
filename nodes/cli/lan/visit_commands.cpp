#include "nodes/cli/lan/commands.hpp"
#include "nodes/cli/lan/item_lookup.hpp"
#include "nodes/cli/lan/lan_command.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <map>
#include <memory>

namespace hearth::cli {

namespace {

struct VisitFlags {
  std::vector<std::string> folders;
  bool has_everything = false;
  std::string length = "12h";
  std::string interface = "auto";
  std::string name;
  std::vector<std::string> devices;
};

LanLines visit_lines(const Json& visit) {
  if (!flag_at(visit, "active")) {
    std::map<std::string, std::string> endings{
        {"command", " The last one was ended by command."},
        {"expired", " The time of the last one ran out."},
        {"revoked", " The last one ended because this device, a home or a share was revoked."},
        {"network_changed", " The last one ended because this computer joined another network."}};
    return {"No visit is running." + endings[text_at(visit, "ended")]};
  }
  LanLines lines{fmt::format("Devices on {} ({}) see \"{}\" until {}.", text_at(visit, "interface"),
                             visit.value("address", "disconnected"), text_at(visit, "name"),
                             text_at(visit, "endsAt"))};
  for (const auto& folder : list_at(visit, "folders")) {
    lines.push_back(fmt::format("  shows    {}{}", text_at(folder, "path"),
                                folder.contains("id") ? "" : " (everything)"));
  }
  bool somebody_waits = false;
  for (const auto& device : list_at(visit, "devices")) {
    const bool is_allowed = flag_at(device, "allowed");
    somebody_waits = somebody_waits || !is_allowed;
    lines.push_back(fmt::format("  {}  {:<15}  {}", is_allowed ? "allowed" : "waiting",
                                text_at(device, "address"), text_at(device, "name")));
  }
  if (somebody_waits) {
    lines.emplace_back("Let a device in with `hearth visit allow ADDRESS`.");
  } else if (list_at(visit, "devices").empty()) {
    lines.emplace_back("Open it on the TV or radio, then run `hearth visit status`.");
  }
  return lines;
}

LanLines end_lines(const Json& visit) {
  return text_at(visit, "ended") == "command" ? LanLines{"The visit has ended."}
                                              : visit_lines(visit);
}

Result<Json> start_visit(const ApiClient& api, const VisitFlags& flags) {
  HEARTH_TRY_VALUE(seconds, duration_seconds("--for", flags.length));
  HEARTH_TRY_VALUE(homes, flags.folders.empty() ? Json::object() : api.get("/homes"));
  auto folders = Json::array();
  for (const auto& typed : flags.folders) {
    HEARTH_TRY_VALUE(found, locate_folder(api, list_at(homes, "homes"), typed));
    const auto& [home, item] = found;
    folders.push_back(item.empty() ? home : fmt::format("{}:{}", home, item));
  }
  return api.send("POST", "/visit",
                  {{"folders", folders},
                   {"everything", flags.has_everything},
                   {"seconds", seconds},
                   {"interface", flags.interface},
                   {"name", flags.name},
                   {"allow", flags.devices}});
}

Result<Json> allow_devices(const ApiClient& api, const VisitFlags& flags) {
  const std::vector others(flags.devices.begin() + 1, flags.devices.end());
  return api.send("POST", "/visit/allow", {{"device", flags.devices.front()}, {"others", others}});
}

}  // namespace

void add_visit_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("visit", "Show chosen folders to the TV at a friend's place");
  group->require_subcommand(1);
  const auto flags = std::make_shared<VisitFlags>();
  const auto add = [&](const char* name, const char* help,
                       Result<Json> (*request)(const ApiClient&, const VisitFlags&),
                       LanLines (*describe)(const Json&) = visit_lines) {
    const auto ask = [flags, request](const ApiClient& api, const LibraryOptions& /*options*/) {
      return request(api, *flags);
    };
    return add_lan_command(*group, invocation, {name, help, false}, ask, describe);
  };
  auto* start = add("start", "Appear as a DLNA server in this network", start_visit);
  auto* folders = start->add_option("folders", flags->folders, "HOME:FOLDER, HOME or FOLDER");
  start->add_flag("--everything", flags->has_everything, "Show the whole of all your homes")
      ->excludes(folders);
  start->add_option("--for", flags->length, "How long, up to 30d")->capture_default_str();
  start->add_option("--interface", flags->interface, "Network interface")->capture_default_str();
  start->add_option("--name", flags->name, "The name that devices show");
  start->add_option("--allow", flags->devices, "Address of a device to allow; may be given again")
      ->allow_extra_args(false);
  add("status", "Show the visit and the devices that wait",
      [](const ApiClient& api, const VisitFlags& /*flags*/) { return api.get("/visit"); });
  add("allow", "Let devices browse and play until the visit ends", allow_devices)
      ->add_option("devices", flags->devices, "Their addresses or names")
      ->required();
  add(
      "end", "End the visit and everything that plays",
      [](const ApiClient& api, const VisitFlags& /*flags*/) {
        return api.send("DELETE", "/visit");
      },
      end_lines);
}

}  // namespace hearth::cli
