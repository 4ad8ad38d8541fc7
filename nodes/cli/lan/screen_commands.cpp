#include "actors/access/persons.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "nodes/cli/access/grant_requests.hpp"
#include "nodes/cli/lan/commands.hpp"
#include "nodes/cli/lan/lan_command.hpp"
#include "nodes/cli/up/edge_tasks.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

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
  bool is_household = false;
  std::string person{home::tv_person};
  std::vector<std::string> folders;
  bool has_everything = false;
  bool is_same_person = false;
};

using ScreenRequest = Result<Json> (*)(const ApiClient&, const ScreenFlags&);

/// Screens belong to a home, also where other commands go through a gateway.
Result<Json> ask_screens(ScreenFlags flags, ScreenRequest request) {
  flags.connection.prefers_home = true;
  HEARTH_TRY_VALUE(connection, find_connection(flags.connection, process_environment));
  const auto known = ApiClient(connection).get("/screens");
  if (known || known.error().code != ErrorCode::not_found) {
    return known ? request(ApiClient(connection), flags) : known;
  }
  const auto home = up::home_behind(connection.gateway);
  if (!home) {
    return Error{ErrorCode::not_found,
                 "only a home has screens: run this on its computer, or name it with --to"};
  }
  return request(ApiClient(home.value()), flags);
}

LanLines screen_line(const Json& screen) {
  if (flag_at(screen, "household")) {
    return {fmt::format("{:<20}  {:<6}  the household's TV, which browses as {}",
                        text_at(screen, "name"), flag_at(screen, "online") ? "online" : "off",
                        text_at(screen, "person"))};
  }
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

Result<Json> approve_household_tv(const ApiClient& api, const ScreenFlags& flags) {
  Json body{
      {"code", flags.word}, {"name", flags.name}, {"household", true}, {"person", flags.person}};
  if (flags.has_everything || !flags.folders.empty()) {
    HEARTH_TRY_VALUE(home, choose_home(api, ""));
    HEARTH_TRY_VALUE(folders, folder_ids(api, home, flags.folders));
    body["folders"] = folders;
  }
  if (flags.has_everything) {
    body["everything"] = true;
  }
  if (flags.is_same_person) {
    body["samePerson"] = true;
  }
  return api.send("POST", "/screens", body);
}

Result<Json> approve_screen(const ApiClient& api, const ScreenFlags& flags) {
  if (flags.is_household) {
    return approve_household_tv(api, flags);
  }
  HEARTH_TRY_VALUE(seconds, duration_seconds("--for", flags.length));
  return api.send("POST", "/screens",
                  {{"code", flags.word}, {"name", flags.name}, {"expiresInS", seconds}});
}

Result<Json> end_screens(const ApiClient& api, const ScreenFlags& flags) {
  HEARTH_TRY_VALUE(all, api.get("/screens"));
  auto ended = Json::array();
  for (const auto& screen : list_at(all, "screens")) {
    const auto id = text_at(screen, "id");
    if (id != flags.word && name_key(text_at(screen, "name")) != name_key(flags.word)) {
      continue;
    }
    HEARTH_TRY(api.send("DELETE", "/screens/" + id));
    ended.push_back(screen);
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

/// Also finds what to type on a TV, if the home has a name at the service's edge.
Result<Json> switch_short_address(const ApiClient& api, const ScreenFlags& flags) {
  auto settings = switch_setting(api, "shortAddress", flags.word);
  if (!settings || !flag_at(settings.value(), "shortAddress")) {
    return settings;
  }
  const auto https = api.get("/https");
  if (!https || text_at(https.value(), "mode") != "edge" || text_at(https.value(), "url").empty()) {
    return settings;
  }
  const auto url = text_at(https.value(), "url");
  const auto account = api.get("/account");
  settings.value()["address"] = fmt::format("{}/{}", url.substr(url.find('.') + 1),
                                            account ? text_at(account.value(), "name") : "NAME");
  const auto host = host_and_port_of(url).first;
  // If the home's own name has no address here either, this machine's name server is at fault.
  if (const auto domain = host.substr(host.find('.') + 1);
      look_up({domain, 80}).empty() && !look_up({host, 443}).empty()) {
    settings.value()["warning"] = fmt::format(
        "{} has no DNS record, so a TV will not find it. Ask the service's operator for one, and "
        "type {}/tv meanwhile.",
        domain, url);
  }
  return settings;
}

LanLines short_address_lines(const Json& settings) {
  if (!flag_at(settings, "shortAddress")) {
    return {"The short address is off."};
  }
  const auto address = text_at(settings, "address");
  if (address.empty()) {
    return {
        "The short address is on, but it needs HTTPS through the service's edge: run `hearth "
        "https on`, and this command again."};
  }
  if (settings.contains("warning")) {
    return {"The short address is on, but " + text_at(settings, "warning")};
  }
  // Only a home with a manager beside it can ask for its account's name.
  return {"The short address is on. Type this on the TV: " + address +
          (address.ends_with("/NAME") ? ", where NAME is your account's name" : "")};
}

void add_approval_flags(CLI::App& approve, ScreenFlags& flags) {
  approve.add_option("code", flags.word, "The code on the screen")->required();
  approve.add_option("--name", flags.name, "Its name for `hearth play --on` [TV]");
  auto* length = approve.add_option("--for", flags.length, "How long, up to 24h");
  auto* household = approve.add_flag("--household", flags.is_household,
                                     "Keep it as the household's own TV, which can browse");
  length->capture_default_str()->excludes(household);
  approve.add_option("--person", flags.person, "Whose folders and history that TV uses")
      ->capture_default_str()
      ->needs(household);
  auto* folder = approve.add_option("--folder", flags.folders,
                                    "A folder of that person, if they are new. Repeat it for more");
  folder->allow_extra_args(false)->needs(household);
  approve
      .add_flag("--everything,--all-folders", flags.has_everything,
                "That new person sees the whole library")
      ->needs(household)
      ->excludes(folder);
  approve
      .add_flag("--same-person", flags.is_same_person,
                "That person was removed, and gets their playlists and history back")
      ->needs(household);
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
      [](const auto& api, const auto& /*flags*/) { return api.get("/screens"); }, screen_lines);
  auto* approve = add("approve", "Add the screen that shows a code", approve_screen, screen_line);
  add_approval_flags(*approve, *flags);
  add("end", "End a screen and its streams, or remove the household's TV", end_screens,
      [](const Json& answer) {
        return LanLines{fmt::format("Screens ended: {}", list_at(answer, "screens").size())};
      })
      ->add_option("screen", flags->word, "Its name or id")
      ->required();

  auto* address = add("address", "Let DOMAIN/ACCOUNT lead to this home's screen page",
                      switch_short_address, short_address_lines);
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
