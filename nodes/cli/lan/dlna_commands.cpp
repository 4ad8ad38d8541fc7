#include "messages/base/result.hpp"
#include "nodes/cli/access/grant_requests.hpp"
#include "nodes/cli/lan/commands.hpp"
#include "nodes/cli/lan/lan_command.hpp"
#include "nodes/cli/up/edge_tasks.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <memory>

namespace hearth::cli {

namespace {

struct DlnaFlags {
  ConnectionOptions connection;
  bool json = false;
  std::string home;
  std::vector<std::string> folders;
  bool has_everything = false;
};

using DlnaRequest = Result<Json> (*)(const ApiClient&, const DlnaFlags&);

/// A gateway has these routes only if it runs with --dlna. Otherwise the home is meant.
Result<Json> ask_dlna_server(DlnaFlags flags, DlnaRequest request) {
  std::string asked;
  for (const bool prefers_home : {false, true}) {
    flags.connection.prefers_home = prefers_home;
    HEARTH_TRY_VALUE(connection, find_connection(flags.connection, process_environment));
    const auto known = ApiClient(connection).get("/manage/dlna");
    if (known || known.error().code != ErrorCode::not_found) {
      return known ? request(ApiClient(connection), flags) : known;
    }
    asked = connection.gateway;
  }
  if (const auto home = up::home_behind(asked)) {
    return request(ApiClient(home.value()), flags);
  }
  return Error{ErrorCode::not_found,
               "this needs a home, or a gateway that runs with --dlna: run it on that computer, or "
               "name one with --to"};
}

Result<Json> turn_dlna_on(const ApiClient& api, const DlnaFlags& flags) {
  Json body{{"enabled", true}};
  if (flags.has_everything) {
    body["everything"] = true;
  } else if (!flags.folders.empty()) {
    HEARTH_TRY_VALUE(home, choose_home(api, flags.home));
    HEARTH_TRY_VALUE(folders, folder_ids(api, home, flags.folders));
    body["folders"] = folders;
  }
  return api.send("PUT", "/manage/dlna", body);
}

LanLines dlna_lines(const Json& status) {
  if (!flag_at(status, "enabled")) {
    return {"DLNA is off."};
  }
  if (status.contains("problem")) {
    return {"DLNA is on, but needs attention.", text_at(status, "problem")};
  }
  if (!status.contains("folders") || flag_at(status, "everything")) {
    return {"DLNA is on, and shows the whole library."};
  }
  const auto count = list_at(status, "folders").size();
  return {fmt::format("DLNA is on, and shows {} folder{}.", count, count == 1 ? "" : "s")};
}

Result<Json> change_networks(const ApiClient& api, const char* method) {
  HEARTH_TRY(api.send(method, "/manage/networks"));
  return api.get("/manage/dlna");
}

}  // namespace

void add_dlna_commands(CLI::App& app, Invocation& invocation) {
  const auto flags = std::make_shared<DlnaFlags>();
  const auto add = [&](CLI::App* group, const char* name, const char* help, DlnaRequest request,
                       LanLines (*describe)(const Json&)) {
    auto* command = group->require_subcommand(1)->add_subcommand(name, help);
    add_gateway_choice(*command, flags->connection);
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback([&invocation, flags, request, describe] {
      if (const auto answer = ask_dlna_server(*flags, request)) {
        print_answer(stdout, answer.value(), flags->json ? nullptr : describe);
      } else {
        report(invocation, answer.error());
      }
    });
    return command;
  };
  auto* server = app.add_subcommand("dlna", "Show the library to the TVs and radios at home");
  add(
      server, "status", "Say whether DLNA is on, and what it shows",
      [](const auto& api, const auto& /*flags*/) { return api.get("/manage/dlna"); }, dlna_lines);
  auto* on = add(server, "on", "Turn it on, or choose its folders", turn_dlna_on, dlna_lines);
  auto* folder = on->add_option("--folder", flags->folders, "A folder to show. Repeat it for more");
  folder->allow_extra_args(false);
  on->add_flag("--everything", flags->has_everything, "Show the whole library")->excludes(folder);
  on->add_option("--home", flags->home, "At a gateway, the home of those folders")->needs(folder);
  add(
      server, "off", "Turn it off",
      [](const auto& api, const auto& /*flags*/) {
        return api.send("PUT", "/manage/dlna", {{"enabled", false}});
      },
      dlna_lines);

  auto* networks = app.add_subcommand("network", "Choose the networks in which TVs find Hearth");
  add(
      networks, "approve", "Approve the network that this computer is in",
      [](const auto& api, const auto& /*flags*/) { return change_networks(api, "POST"); },
      [](const Json& /*status*/) { return LanLines{"This network is approved."}; });
  add(
      networks, "forget", "Withdraw the approval of every network",
      [](const auto& api, const auto& /*flags*/) { return change_networks(api, "DELETE"); },
      [](const Json& /*status*/) {
        return LanLines{"No network is approved. At home, run `hearth network approve`."};
      });
}

}  // namespace hearth::cli
