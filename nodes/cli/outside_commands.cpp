#include "nodes/cli/outside_commands.hpp"

#include "messages/base/text.hpp"
#include "nodes/cli/account/secret_input.hpp"
#include "nodes/cli/api_command.hpp"
#include "nodes/cli/lan/item_lookup.hpp"
#include "nodes/cli/lan/lan_command.hpp"

#include <cstdint>
#include <fmt/format.h>
#include <memory>

namespace hearth::cli {

namespace {

constexpr const char* sent_to_tmdb =
    "Hearth sends the titles, years and season numbers of films and series without an NFO file to "
    "TMDB (themoviedb.org), with your key and from your IP address.";

struct OutsideFlags {
  std::string secret_file;
  std::string word;  ///< A language, an address or words to search for.
  std::string what;
  std::string person;
  std::uint32_t id = 0;
};

using OutsideCall = std::function<Result<Json>(const ApiClient&, const OutsideFlags&)>;

std::string title_and_year(const Json& title) {
  const auto year = number_at(title, "year");
  return text_at(title, "title") + (year == 0 ? "" : fmt::format(" ({})", year));
}

LanLines with_problem(LanLines lines, const Json& status) {
  if (status.contains("problem")) {
    lines.push_back(text_at(status, "problem"));
  }
  return lines;
}

LanLines tmdb_lines(const Json& status) {
  if (!flag_at(status, "enabled")) {
    return {"The lookup is off. Nothing is sent to TMDB."};
  }
  LanLines lines{
      fmt::format("The lookup is on, in {}. {}", text_at(status, "language"), sent_to_tmdb),
      "This product uses TMDB and the TMDB APIs but is not endorsed, certified, or "
      "otherwise approved by TMDB.",
      fmt::format("Matched: {}. Waiting: {}. Undone: {}. Without a sure match: {}.",
                  number_at(status, "matched"), number_at(status, "waiting"),
                  number_at(status, "undone"), number_at(status, "unmatched"))};
  for (const auto& name : list_at(status, "unmatchedNames")) {
    lines.push_back("  " + title_and_year(name));
  }
  return with_problem(std::move(lines), status);
}

LanLines match_lines(const Json& status) {
  const auto state = text_at(status, "state");
  if (status.contains("match")) {
    return {fmt::format("{} {}, which has the id {} at TMDB.",
                        flag_at(status, "picked") ? "You have picked" : "It is matched to",
                        title_and_year(status["match"]), number_at(status["match"], "tmdbId"))};
  }
  for (const auto& [name, line] :
       {std::pair{"off", "The lookup is off: see `hearth tmdb on`."},
        {"waiting", "It waits for TMDB's answer."},
        {"unmatched", "It has no sure match: see `hearth tmdb search` and `hearth tmdb pick`."},
        {"undone", "It is left alone, until `hearth tmdb pick` or `hearth tmdb auto`."}}) {
    if (state == name) {
      return {line};
    }
  }
  return {"It is not looked up: it has an NFO file, or is no film or episode."};
}

LanLines candidate_lines(const Json& answer) {
  LanLines lines;
  for (const auto& each : list_at(answer, "candidates")) {
    lines.push_back(fmt::format("{:>8}  {}  {:.60}", number_at(each, "tmdbId"),
                                title_and_year(each), text_at(each, "plot")));
  }
  return lines.empty() ? LanLines{"TMDB has found nothing. Try other words."} : lines;
}

LanLines scrobble_lines(const Json& status) {
  const auto server = text_at(status, "server");
  if (!flag_at(status, "enabled")) {
    return {fmt::format("Scrobbling is off. With a token, plays go to {}.", server)};
  }
  const auto user = text_at(status, "user");
  return with_problem(
      {fmt::format("Plays go to {}{}. Waiting: {}.", server, user.empty() ? "" : " as " + user,
                   number_at(status, "waiting"))},
      status);
}

Result<Json> send_secret(const ApiClient& api, const std::string& path, const char* name,
                         const Result<std::string>& secret, Json body) {
  HEARTH_TRY(secret);
  body[name] = secret.value().substr(0, secret.value().find_last_not_of("\r\n") + 1);
  return api.send("PUT", path, body);
}

Result<Json> turn_tmdb_on(const ApiClient& api, const OutsideFlags& flags) {
  const auto key = account::read_secret(
      flags.secret_file, {"typing the key", "TMDB API key or read access token: ", "--key-file"});
  return send_secret(api, "/manage/tmdb", "key", key,
                     flags.word.empty() ? Json::object() : Json{{"language", flags.word}});
}

Result<Json> ask_match(const ApiClient& api, const OutsideFlags& flags, const char* method,
                       const std::string& tail, const Json& body) {
  HEARTH_TRY_VALUE(found, locate_item(api, "", flags.what));
  return api.send(method, fmt::format("/homes/{}/items/{}/match{}", found.home, found.item, tail),
                  body);
}

std::string scrobble_path(const OutsideFlags& flags) {
  return "/scrobbling" + (flags.person.empty() ? "" : "?person=" + percent_encoded(flags.person));
}

/// OutsideGroup adds commands that only a home can answer, and no gateway.
struct OutsideGroup {
  CLI::App& group;
  Invocation& invocation;
  std::shared_ptr<OutsideFlags> flags = std::make_shared<OutsideFlags>();

  CLI::App* add(const char* name, const char* help, LanLines (*describe)(const Json&),
                const OutsideCall& call) const {
    const auto request = [given = flags, call](const ApiClient& api, const LibraryOptions&) {
      if (const auto known = api.get("/scrobbling"); !known) {
        return Result<Json>(known.error().code != ErrorCode::not_found
                                ? known.error()
                                : Error{ErrorCode::not_found,
                                        "only a home does this: run the command on its computer, "
                                        "or name its folder with --data"});
      }
      return call(api, *given);
    };
    return add_lan_command(group, invocation, {name, help, false, [] { return true; }}, request,
                           describe);
  }
};

void add_match_commands(const OutsideGroup& tmdb) {
  auto& flags = *tmdb.flags;
  const auto add = [&](const char* name, const char* help, LanLines (*describe)(const Json&),
                       const OutsideCall& call) {
    auto* command = tmdb.add(name, help, describe, call);
    command->add_option("what", flags.what, "The title, path or id of a film or series")
        ->required();
    return command;
  };
  add("show", "Show what a film or series is matched to", match_lines,
      [](const auto& api, const auto& given) { return ask_match(api, given, "GET", "", {}); });
  add("search", "List what TMDB has for a film or series", candidate_lines,
      [](const auto& api, const auto& given) {
        return ask_match(api, given, "GET", "/candidates?q=" + percent_encoded(given.word), {});
      })
      ->add_option("words", flags.word, "Another title, an IMDb id, or an address at TMDB");
  add("pick", "Choose the match of a film or series", match_lines,
      [](const auto& api, const auto& given) {
        return ask_match(api, given, "PUT", "", Json{{"tmdbId", given.id}});
      })
      ->add_option("id", flags.id, "As `hearth tmdb search` lists it")
      ->required();
  add("undo", "Remove the match of a film or series, and leave it alone", match_lines,
      [](const auto& api, const auto& given) { return ask_match(api, given, "DELETE", "", {}); });
  add("auto", "Forget your pick or undo, and let Hearth find the match", match_lines,
      [](const auto& api, const auto& given) {
        return ask_match(api, given, "PUT", "", Json::object());
      });
}

void add_tmdb_commands(const OutsideGroup& tmdb) {
  auto& flags = *tmdb.flags;
  constexpr const char* language_help = "Of titles and plots, such as de or pt-BR";
  auto* on = tmdb.add("on", "Turn the lookup on with your key", tmdb_lines, turn_tmdb_on);
  on->footer(sent_to_tmdb);
  on->add_option("--key-file", flags.secret_file, "File with the key, or - for stdin [ask]");
  on->add_option("--language", flags.word, language_help);
  tmdb.add("off", "Turn it off, and delete the key and all of TMDB's answers", tmdb_lines,
           [](const auto& api, const auto&) { return api.send("DELETE", "/manage/tmdb"); });
  tmdb.add("status", "Show how far it is, and what has no sure match", tmdb_lines,
           [](const auto& api, const auto&) { return api.get("/manage/tmdb"); });
  tmdb.add("language", "Fetch everything again in another language", tmdb_lines,
           [](const auto& api, const auto& given) {
             return api.send("PUT", "/manage/tmdb", Json{{"language", given.word}});
           })
      ->add_option("language", flags.word, language_help)
      ->required();
  add_match_commands(tmdb);
}

void add_scrobble_commands(const OutsideGroup& scrobble) {
  auto& flags = *scrobble.flags;
  auto* on =
      scrobble.add("on", "Send the title, artist, album and time of each song that you play",
                   scrobble_lines, [](const auto& api, const auto& given) {
                     const auto token = account::read_secret(
                         given.secret_file,
                         {"typing the token", "ListenBrainz user token: ", "--user-token-file"});
                     return send_secret(api, scrobble_path(given), "token", token, Json::object());
                   });
  on->add_option("--user-token-file", flags.secret_file,
                 "File with the ListenBrainz token, or - for stdin [ask]");
  auto* off = scrobble.add(
      "off", "Delete the token, and the plays that wait", scrobble_lines,
      [](const auto& api, const auto& given) { return api.send("DELETE", scrobble_path(given)); });
  auto* status = scrobble.add(
      "status", "Show where plays go, and how many wait", scrobble_lines,
      [](const auto& api, const auto& given) { return api.get(scrobble_path(given)); });
  for (auto* command : {on, off, status}) {
    add_person_option(*command, flags.person, "A member of the family [the owner]");
  }
  scrobble
      .add("server", "Name a compatible server. Everybody then gives a token for it",
           scrobble_lines,
           [](const auto& api, const auto& given) {
             return api.send("PUT", "/manage/scrobbling", Json{{"server", given.word}});
           })
      ->add_option("address", flags.word, "Of its API, or listenbrainz.org")
      ->required();
}

}  // namespace

void add_outside_commands(CLI::App& app, Invocation& invocation) {
  auto* tmdb = app.add_subcommand("tmdb", "Fetch posters and plots for films and series");
  auto* scrobble = app.add_subcommand("scrobble", "Send your plays to ListenBrainz");
  add_tmdb_commands({*tmdb->require_subcommand(1), invocation});
  add_scrobble_commands({*scrobble->require_subcommand(1), invocation});
}

}  // namespace hearth::cli
