#include "messages/base/names.hpp"
#include "nodes/cli/lan/commands.hpp"
#include "nodes/cli/lan/lan_command.hpp"
#include "nodes/cli/up/edge_tasks.hpp"
#include "nodes/common/support/typed_duration.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <memory>

namespace hearth::cli {

namespace {

struct ScreenFlags {
  ConnectionOptions connection;
  bool json = false;
  std::string word;
  std::string name;
  std::string length = "4h";
};

using ScreenRequest = Result<Json> (*)(const ApiClient&, const ScreenFlags&);

/// Screens belong to a home, also where other commands go through a gateway.
Result<Json> ask_screens(ScreenFlags flags, ScreenRequest request) {
  flags.connection.prefers_home = true;
  auto connection = find_connection(flags.connection, process_environment);
  const auto known =
      connection ? ApiClient(connection.value()).get("/screens") : connection.error();
  if (known || !connection || known.error().code != ErrorCode::not_found) {
    return known ? request(ApiClient(connection.value()), flags) : known;
  }
  connection = up::home_behind(connection.value().gateway);
  if (!connection) {
    return Error{ErrorCode::not_found,
                 "only a home has screens: run this on its computer, or name it with --to"};
  }
  return request(ApiClient(connection.value()), flags);
}

LanLines screen_line(const Json& screen) {
  const auto login = text_at(screen, "login");
  return {fmt::format("{:<20}  {:<6}  until {}  {}", text_at(screen, "name"),
                      flag_at(screen, "online") ? "online" : "gone", text_at(screen, "expiresAt"),
                      login.empty() ? "" : "approved by " + login)};
}

LanLines screen_lines(const Json& answer) {
  LanLines lines;
  for (const auto& screen : list_at(answer, "screens")) {
    lines.push_back(screen_line(screen).front());
  }
  return lines.empty() ? LanLines{"There is no screen. Open the home's address with /tv on one."}
                       : lines;
}

Result<Json> approve_screen(const ApiClient& api, const ScreenFlags& flags) {
  const auto seconds = duration_seconds("--for", flags.length);
  if (!seconds) {
    return seconds.error();
  }
  return api.send("POST", "/screens",
                  {{"code", flags.word}, {"name", flags.name}, {"expiresInS", seconds.value()}});
}

Result<Json> end_screens(const ApiClient& api, const ScreenFlags& flags) {
  auto all = api.get("/screens");
  if (!all) {
    return all;
  }
  auto ended = Json::array();
  for (const auto& screen : list_at(all.value(), "screens")) {
    const auto id = text_at(screen, "id");
    if (id == flags.word || name_key(text_at(screen, "name")) == name_key(flags.word)) {
      if (auto done = api.send("DELETE", "/screens/" + id); !done) {
        return done;
      }
      ended.push_back(screen);
    }
  }
  if (ended.empty()) {
    return Error{ErrorCode::not_found, "no screen has this name or id: see `hearth screen ls`"};
  }
  return Json{{"screens", ended}};
}

Result<Json> switch_setting(const ApiClient& api, const char* name, const std::string& word) {
  return word.empty() ? api.get("/screen-settings")
                      : api.send("PUT", "/screen-settings", {{name, word == "on"}});
}

}  // namespace

void add_screen_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("screen", "Play on the browser of any TV, console or computer");
  group->require_subcommand(1);
  const auto flags = std::make_shared<ScreenFlags>();
  const auto add = [&](const char* name, const char* help, ScreenRequest request,
                       LanLines (*describe)(const Json&)) {
    auto* command = group->add_subcommand(name, help);
    add_gateway_choice(*command, flags->connection);
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback([&invocation, flags, request, describe] {
      const auto answer = ask_screens(*flags, request);
      answer ? print_answer(stdout, answer.value(), flags->json ? nullptr : describe)
             : report(invocation, answer.error());
    });
    return command;
  };
  add(
      "ls", "List the screens of all logins",
      [](const auto& api, const auto& /*flags*/) { return api.get("/screens"); },
      screen_lines);
  auto* approve = add("approve", "Add the screen that shows a code", approve_screen, screen_line);
  approve->add_option("code", flags->word, "The code on the screen")->required();
  approve->add_option("--name", flags->name, "Its name for `hearth play --on` [TV]");
  approve->add_option("--for", flags->length, "How long, up to 24h")->capture_default_str();
  add("end", "End a screen and its streams", end_screens, [](const Json& answer) {
    return LanLines{fmt::format("Screens ended: {}", list_at(answer, "screens").size())};
  })->add_option("screen", flags->word, "Its name or id")->required();

  auto* address = add(
      "address", "Let DOMAIN/ACCOUNT lead to this home's screen page",
      [](const auto& api, const auto& given) {
        return switch_setting(api, "shortAddress", given.word);
      },
      [](const Json& settings) {
        return LanLines{flag_at(settings, "shortAddress")
                            ? "The short address is on. While HTTPS is on, type the service's "
                              "domain, a slash and your account's name on the TV."
                            : "The short address is off."};
      });
  auto* phones = add(
      "phones", "Let signed-in phones play on the DLNA devices in the home's network",
      [](const auto& api, const auto& given) {
        return switch_setting(api, "phonesUseRenderers", given.word);
      },
      [](const Json& settings) {
        return LanLines{fmt::format("Phones {} play on the TVs and speakers in the home's network.",
                                    flag_at(settings, "phonesUseRenderers") ? "may" : "may not")};
      });
  for (auto* command : {address, phones}) {
    command->add_option("choice", flags->word, "on or off [show it]")
        ->check(CLI::IsMember({"on", "off"}));
  }
}

}  // namespace hearth::cli
