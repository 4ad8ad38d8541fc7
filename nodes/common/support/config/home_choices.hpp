#pragma once
// The one owner of the small files in which a home remembers its owner's choices. A new choice is
// a row of `home_choices`. docs/dev/formats/choices.md has the rules.

#include "messages/base/result.hpp"

#include <array>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth {

struct HomeChoice {
  enum Form : std::uint8_t {
    paths,        ///< Absolute paths, each followed by a NUL byte.
    path,         ///< One absolute path, or nothing.
    line,         ///< One line, with its line feed.
    switch_line,  ///< A line of "on" or "off", a space and a name.
    json,         ///< An object of version 1 that fits `shape`.
  };
  enum Backup : std::uint8_t {
    left_out,
    moves,  ///< It comes back only when the home moves, because an old value may grant more.
    mends,  ///< A restore also replaces a damaged file with it.
  };

  const char* file;  ///< Below the data folder.
  Form form;
  Backup backup;
  const char* fallback;  ///< Read in place of a file that cannot be used. It grants nothing.
  const char* effect;    ///< What the owner notices then.
  /// The setting whose repeated flag yields to a later choice in the app (repeated_flag.hpp).
  std::string_view setting = {};
  /// An example with the types of the members. "NAME?" may be missing or null, "*" is every member,
  /// and null is any value.
  const char* shape = "{}";

  /// Whether its member "value" is the text of `setting`. Only the app writes such a file, so the
  /// setting's flag lasts for one start.
  [[nodiscard]] constexpr bool is_app_setting() const { return form == json && !setting.empty(); }
};

inline constexpr auto home_choices = std::to_array<HomeChoice>({
    {"media_folders", HomeChoice::paths, HomeChoice::mends, "",
     "the home cannot tell its media folders", "home.media"},
    {"added_folders", HomeChoice::paths, HomeChoice::mends, "",
     "a start with --media may drop folders that the app added"},
    {"media_roots", HomeChoice::paths, HomeChoice::moves, "", "phones may add no folders",
     "home.media_roots"},
    // --lan chooses at each start. Scripts rely on that, and it may be the only way into a
    // container.
    {"lan", HomeChoice::line, HomeChoice::moves, "off\n", "phones are served only with --lan"},
    {"lan_last", HomeChoice::line, HomeChoice::moves, "off\n",
     "the switch for phones has forgotten its interfaces"},
    {"dlna", HomeChoice::switch_line, HomeChoice::moves, "off auto\n", "DLNA starts switched off",
     "home.dlna"},
    {"dlna_networks.json", HomeChoice::json, HomeChoice::moves, "",
     "no network is approved for DLNA", "", R"({"interfaces":"","networks":[""]})"},
    {"lan_networks.json", HomeChoice::json, HomeChoice::moves, "",
     "TV apps do not find the home by themselves", "", R"({"interfaces":"","networks":[""]})"},
    {"dlna_folders.json", HomeChoice::json, HomeChoice::moves, R"({"folders":[]})",
     "DLNA shows nothing", "", R"({"everything":true,"folders":[""]})"},
    {"backup_folder", HomeChoice::path, HomeChoice::mends, "", "backups go to the data folder",
     "home.backup_folder"},
    {"follow_symlinks.json", HomeChoice::json, HomeChoice::moves, R"({"value":"false"})",
     "linked folders are not served", "home.follow_symlinks", R"({"value":""})"},
    {"public_url.json", HomeChoice::json, HomeChoice::moves, R"({"value":""})",
     "the port for your reverse proxy is closed", "home.public_url", R"({"value":""})"},
    {"lan_address.json", HomeChoice::json, HomeChoice::moves, "", "the port for phones may change",
     "", R"({"interfaces":"","address":"","port":0})"},
    {"screens.json", HomeChoice::json, HomeChoice::moves, "",
     "the short address and playing on TVs from phones are off", "",
     R"({"shortAddress?":true,"phonesUseRenderers?":true})"},
    {"https/state.json", HomeChoice::json, HomeChoice::moves, "", "HTTPS starts switched off", "",
     R"({"choice":null,"choice?":{"enabled":true,"setting":true},"url":"","issuer":"",
         "obtainedAtMs":0,"fromService?":true,"renewalAsked?":true,"failure":{"order":"",
         "outages":0,"refusals":0,"retryAtMs":0,"rateLimited":true,"summary":"","detail":""}})"},
    {"tmdb_picks.json", HomeChoice::json, HomeChoice::mends, "",
     "the matches that you picked at TMDB are not used", "", R"({"picks":{"*":0}})"},
    {"scrobble_server.json", HomeChoice::json, HomeChoice::mends, "",
     "a backup lacks the address of your scrobble server", "", R"({"server":""})"},
    {"outside/tmdb.json", HomeChoice::json, HomeChoice::left_out, "",
     "nothing is looked up at TMDB", "", R"({"key":"","language":""})"},
    {"outside/listenbrainz.json", HomeChoice::json, HomeChoice::left_out, "",
     "no plays are sent to ListenBrainz", "",
     R"({"server":"","tokens":[{"account":"","server":"","token":"","user":""}]})"},
});

/// The row whose name `file` ends with, or null. The functions below take a file without a row for
/// any text.
[[nodiscard]] const HomeChoice* find_choice(const std::filesystem::path& file);

/// A missing file is empty. Errors: `message_malformed` if it is damaged, `format_newer`, and
/// `not_readable`. Their detail is "cause: remedy".
[[nodiscard]] Result<std::string> read_choice(const std::filesystem::path& file);
/// As `read_choice`, with the row's fallback in place of an error.
[[nodiscard]] std::string choice_or_fallback(const std::filesystem::path& file);
[[nodiscard]] bool is_choice_damaged(const std::filesystem::path& file);

/// First moves a file that cannot be used to `replaced-NAME` in the data folder. Errors: those of
/// `write_file`, and those of `read_choice` for a file that is or may be of a newer version.
[[nodiscard]] Result<void> save_choice(const std::filesystem::path& file, std::string_view text);

/// ChoiceWatch hears of each choice that is saved in a data folder while it lives. `saved` gets the
/// row's `file` on the thread of `save_choice`, and a call that has begun may outlast the watch.
class ChoiceWatch {
 public:
  ChoiceWatch(std::filesystem::path data, std::function<void(const char* file)> saved);
  ChoiceWatch(const ChoiceWatch&) = delete;
  ChoiceWatch& operator=(const ChoiceWatch&) = delete;
  ~ChoiceWatch();

 private:
  std::filesystem::path data_;
};

/// "cause: remedy" for each file in `data` that cannot be used, or that was moved aside.
[[nodiscard]] std::vector<std::string> choice_problems(const std::filesystem::path& data);

}  // namespace hearth
