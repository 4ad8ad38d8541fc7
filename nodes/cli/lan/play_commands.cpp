#include "messages/base/outside_text.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/lan/commands.hpp"
#include "nodes/cli/lan/item_lookup.hpp"
#include "nodes/cli/lan/lan_command.hpp"
#include "nodes/home/renderer/clock_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <charconv>
#include <cstdint>
#include <fmt/format.h>
#include <future>
#include <memory>
#include <optional>
#include <utility>

namespace hearth::cli {

namespace {

constexpr auto sound_help = "A language like de, or the number of a sound track";
constexpr auto subtitles_help = "A language, the number of a subtitle track, or off";

struct PlayFlags {
  std::vector<std::string> words;
  std::string on;
  std::string interface;
  std::string value;
  std::string sound;
  std::string subtitles;
  bool resumes = false;

  [[nodiscard]] std::string what() const { return fmt::format("{}", fmt::join(words, " ")); }
  [[nodiscard]] Json with_tracks(Json body) const {
    if (!sound.empty()) {
      body["sound"] = sound;
    }
    if (!subtitles.empty()) {
      body["subtitles"] = subtitles;
    }
    return body;
  }
  [[nodiscard]] std::string query() const {
    return interface.empty() ? "" : "?interface=" + percent_encoded(interface);
  }
  [[nodiscard]] std::string path(const std::string& tail = {}) const {
    return "/renderers/" + (on.empty() ? "current" : percent_encoded(on)) + tail + query();
  }
};

LanLines renderer_lines(const Json& answer) {
  LanLines lines;
  for (const auto& each : list_at(answer, "renderers")) {
    lines.push_back(fmt::format("{:<24}  {:<15}  {}", text_at(each, "name"),
                                text_at(each, "address"), text_at(each, "model")));
  }
  if (lines.empty()) {
    lines.emplace_back(
        "No renderer answers. Switch it on, or choose the network with --interface.");
  }
  return lines;
}

LanLines playback_lines(const Json& playback) {
  auto state = text_at(playback, "state");
  std::ranges::replace(state, '_', ' ');
  LanLines lines{fmt::format("{}: {}", text_at(playback.value("renderer", Json()), "name"), state)};
  if (playback.contains("item")) {
    const auto& item = playback["item"];
    const auto artist = text_at(item, "artist");
    lines.push_back(fmt::format("  {} of {}{}  {}{}  {} / {}{}", number_at(playback, "index") + 1,
                                number_at(playback, "length"),
                                flag_at(playback, "collecting") ? "+" : "", text_at(item, "title"),
                                artist.empty() ? "" : " - " + artist,
                                renderer::clock_text(Millis(number_at(playback, "positionMs"))),
                                renderer::clock_text(Millis(number_at(item, "durationMs"))),
                                flag_at(playback, "transcoded") ? "  (transcoded)" : ""));
  }
  for (const auto* track : {"sound", "subtitles"}) {
    if (playback.contains(track)) {
      lines.push_back(fmt::format("  {}: {}", track, text_at(playback, track)));
    }
  }
  if (flag_at(playback, "asksIfWatching")) {
    lines.emplace_back("  Are you still watching? `hearth renderer resume` goes on.");
  }
  if (playback.contains("error")) {
    lines.push_back("  " + text_at(playback, "error"));
  }
  return lines;
}

Result<Json> start_playing(const ApiClient& api, const std::string& home, const PlayFlags& flags) {
  // The search in the LAN and the look-up at the home may each take a second, so they overlap.
  auto search = std::async(std::launch::async, [&] { return api.get(flags.path()); });
  HEARTH_TRY_VALUE(found, locate_item(api, home, flags.what()));
  if (found.item.empty() && !flags.resumes) {
    return Error{ErrorCode::value_invalid,
                 "name what to play, or give --resume for the saved queue"};
  }
  HEARTH_TRY_VALUE(target, search.get());
  Json body{{"home", found.home}, {"resume", flags.resumes}};
  if (!found.item.empty()) {
    body["item"] = found.item;
  }
  const auto id = text_at(target["renderer"], "id");
  return api.send("POST", "/renderers/" + percent_encoded(id) + "/play", flags.with_tracks(body));
}

/// A typed value, which is relative to the present one if it has a sign.
struct Adjustment {
  explicit Adjustment(const std::string& typed) : amount(normalize_typed(typed)) {
    if (amount.starts_with('+') || amount.starts_with('-')) {
      sign = amount.front() == '+' ? 1 : -1;
      amount.erase(0, 1);
    }
  }

  [[nodiscard]] std::int64_t applied(std::uint64_t present, std::int64_t size) const {
    return sign == 0 ? size
                     : std::max<std::int64_t>(static_cast<std::int64_t>(present) + sign * size, 0);
  }

  std::string amount;
  int sign = 0;
};

Result<Json> seek_renderer(const ApiClient& api, const PlayFlags& flags) {
  Adjustment wanted(flags.value);
  if (wanted.amount.ends_with('s')) {
    wanted.amount.pop_back();
  }
  const auto time = renderer::parse_clock(wanted.amount);
  if (!time) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("\"{}\" is not a valid position: write it like 90, 1:30, 1:02:03, +30 or -10",
                    flags.value)};
  }
  HEARTH_TRY_VALUE(present, wanted.sign == 0 ? Json::object() : api.get(flags.path()));
  const auto position = wanted.applied(number_at(present, "positionMs"), time->count());
  return api.send("POST", flags.path("/seek"), {{"positionMs", position}});
}

Result<Json> change_volume(const ApiClient& api, const PlayFlags& flags) {
  const auto path = flags.path("/volume");
  if (flags.value.empty()) {
    return api.get(path);
  }
  const Adjustment wanted(flags.value);
  const auto* end =
      wanted.amount.data() + wanted.amount.size() - (wanted.amount.ends_with('%') ? 1 : 0);
  unsigned size = 0;
  const auto read = std::from_chars(wanted.amount.data(), end, size);
  if (read.ec != std::errc{} || read.ptr != end || size > 100) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("\"{}\" is not a valid volume: give 0 to 100, or a step like +5", flags.value)};
  }
  HEARTH_TRY_VALUE(present, wanted.sign == 0 ? Json::object() : api.get(path));
  const auto level = wanted.applied(number_at(present, "volume"), size);
  return api.send("PUT", path, {{"volume", std::min<std::int64_t>(level, 100)}});
}

void add_renderer_choice(CLI::App& command, PlayFlags& flags) {
  if (command.get_name() != "ls") {
    command.add_option("--on", flags.on, "Name, address or id of the renderer [the one in use]");
  }
  command.add_option("--interface", flags.interface,
                     command.get_name() == "ls" ? "Network interface to search"
                                                : "Network interface to search from now on");
}

void add_renderer_group(CLI::App& app, Invocation& invocation,
                        const std::shared_ptr<PlayFlags>& flags) {
  auto* group =
      app.add_subcommand("renderer", "Find and control the TVs and radios in this network");
  group->require_subcommand(1);
  using Request = std::function<Result<Json>(const ApiClient&, const PlayFlags&)>;
  const auto add = [&](const char* name, const char* help, const Request& request,
                       LanLines (*describe)(const Json&) = playback_lines) {
    const auto ask = [flags, request](const ApiClient& api, const LibraryOptions& /*options*/) {
      return request(api, *flags);
    };
    auto* added = add_lan_command(*group, invocation, {name, help, false}, ask, describe);
    add_renderer_choice(*added, *flags);
    return added;
  };
  const auto post = [](const char* tail) {
    return
        [tail](const ApiClient& api, const PlayFlags& given) { return api.post(given.path(tail)); };
  };
  const auto list = [](const ApiClient& api, const PlayFlags& given) {
    return api.get("/renderers" + given.query());
  };
  add("ls", "List the devices that Hearth can play to", list, renderer_lines);
  add("status", "Show what is playing",
      [](const ApiClient& api, const PlayFlags& given) { return api.get(given.path()); });
  add("pause", "Pause the track", post("/pause"));
  add("resume", "Continue after a pause or a stop", post("/resume"));
  add("next", "Play the next track, or the next chapter of a book", post("/next"));
  add("previous", "Play the previous track, or go back a chapter in a book", post("/previous"));
  add("stop", "Stop, and save the position at the home", post("/stop"));
  add("seek", "Go to a position in the track", seek_renderer)
      ->add_option("position", flags->value, "Like 90, 1:30, +30 or -10")
      ->required();
  const auto choose = [](const ApiClient& api, const PlayFlags& given) {
    return api.send("POST", given.path("/tracks"), given.with_tracks(Json::object()));
  };
  add("sound", "Choose the film's sound track", choose)
      ->add_option("track", flags->sound, sound_help)
      ->required();
  add("subtitles", "Choose the film's subtitles", choose)
      ->add_option("track", flags->subtitles, subtitles_help)
      ->required();
  const auto volume_line = [](const Json& answer) {
    return LanLines{std::to_string(number_at(answer, "volume"))};
  };
  add("volume", "Show or set the volume", change_volume, volume_line)
      ->add_option("level", flags->value, "0 to 100, or a step like +5 or -5");
}

}  // namespace

void add_play_commands(CLI::App& app, Invocation& invocation) {
  const auto flags = std::make_shared<PlayFlags>();
  const auto start = [flags](const ApiClient& api, const LibraryOptions& options) {
    return start_playing(api, options.home, *flags);
  };
  auto* play = add_lan_command(app, invocation,
                               {"play", "Play a file, album, playlist or folder on a TV or radio"},
                               start, playback_lines);
  play->add_option("what", flags->words, "Its title, path or id");
  play->add_flag("--resume", flags->resumes,
                 "Continue where it stopped; alone: the last queue or film");
  play->add_option("--sound", flags->sound, sound_help);
  play->add_option("--subtitles", flags->subtitles, subtitles_help);
  add_renderer_choice(*play, *flags);

  add_renderer_group(app, invocation, flags);

  const auto make_url = [flags](const ApiClient& api,
                                const LibraryOptions& options) -> Result<Json> {
    const auto found = locate_item(api, options.home, flags->what());
    if (!found || found.value().item.empty()) {
      return found ? Error{ErrorCode::value_invalid, "name an album, playlist or folder"}
                   : found.error();
    }
    return api.post(fmt::format("/homes/{}/items/{}/m3u", found.value().home, found.value().item));
  };
  const auto url_line = [](const Json& answer) { return LanLines{text_at(answer, "url")}; };
  add_lan_command(app, invocation, {"m3u", "Print a short URL of an album or playlist for a radio"},
                  make_url, url_line)
      ->add_option("what", flags->words, "Its title, path or id")
      ->required();
}

}  // namespace hearth::cli
