// The person's languages, which all their players share, and the settings of one app.

#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "messages/home/personal_commands.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"
#include "nodes/home/jellyfin/source_dto.hpp"
#include "storage/input/bounded_json.hpp"

namespace hearth::jellyfin {
namespace {

// The Kotlin SDK rejects a whole answer that lacks one of these members.
constexpr const char* user_constants = R"({
  "HasPassword": true, "HasConfiguredPassword": true, "HasConfiguredEasyPassword": false,
  "Configuration": {
    "PlayDefaultAudioTrack": true, "DisplayMissingEpisodes": false, "GroupedFolders": [],
    "SubtitleMode": "Default", "DisplayCollectionsView": false, "EnableLocalPassword": false,
    "OrderedViews": [], "LatestItemsExcludes": [], "MyMediaExcludes": [],
    "HidePlayedInLatest": false, "RememberAudioSelections": true,
    "RememberSubtitleSelections": true, "EnableNextEpisodeAutoPlay": true},
  "Policy": {
    "IsAdministrator": false, "IsHidden": true, "IsDisabled": false, "SyncPlayAccess": "None",
    "EnableCollectionManagement": false, "EnableSubtitleManagement": false,
    "EnableLyricManagement": false, "EnableUserPreferenceAccess": false,
    "EnableRemoteControlOfOtherUsers": false, "EnableSharedDeviceControl": false,
    "EnableRemoteAccess": true, "EnableLiveTvManagement": false, "EnableLiveTvAccess": false,
    "EnableMediaPlayback": true, "EnableAudioPlaybackTranscoding": true,
    "EnableVideoPlaybackTranscoding": true, "EnablePlaybackRemuxing": true,
    "ForceRemoteSourceTranscoding": false, "EnableContentDeletion": false,
    "EnableContentDownloading": true, "EnableSyncTranscoding": false,
    "EnableMediaConversion": false, "EnableAllDevices": true, "EnableAllChannels": false,
    "EnableAllFolders": true, "InvalidLoginAttemptCount": 0, "LoginAttemptsBeforeLockout": -1,
    "MaxActiveSessions": 0, "EnablePublicSharing": false, "RemoteClientBitrateLimit": 0,
    "AuthenticationProviderId": "Hearth", "PasswordResetProviderId": "Hearth"}})";

constexpr const char* display_preferences = R"({
  "Id": "usersettings", "Client": "emby", "SortBy": "SortName", "SortOrder": "Ascending",
  "RememberIndexing": false, "RememberSorting": false, "PrimaryImageHeight": 250,
  "PrimaryImageWidth": 250, "CustomPrefs": {}, "ScrollDirection": "Horizontal",
  "ShowBackdrop": true, "ShowSidebar": false, "ViewType": null, "IndexBy": null})";

/// The members of the configuration that only the app itself acts on.
constexpr std::array own_members{"EnableNextEpisodeAutoPlay", "LatestItemsExcludes"};

Task<home::Languages> find_languages(const Call& call) {
  auto films = co_await call.show(home::view_id(home::View::films), /*follows_heirs=*/false);
  co_return std::move(films.context.languages);
}

Json user_dto(const App& app, const home::Languages& languages) {
  auto user = input::json_or_null<Json>(user_constants);
  user["Id"] = to_text(app.grant.id);
  user["ServerId"] = app.server_id;
  user["Name"] = app.grant.person.empty() ? app.grant.name : app.grant.person;
  auto& configuration = user["Configuration"];
  if (const auto& own = app.store.get("configuration"); own.is_object()) {
    configuration.update(own);
  }
  // A Roku chooses the sound itself, by these two.
  configuration["PlayDefaultAudioTrack"] = languages.sound.empty();
  configuration["AudioLanguagePreference"] = language_code(languages.sound);
  configuration["SubtitleLanguagePreference"] = language_code(languages.subtitles);
  configuration["SubtitleMode"] = languages.subtitles.empty() ? "Default" : "Always";
  return user;
}

/// Apps know no regions, so a language that stays keeps its own.
void take_language(const Json& given, std::string& language) {
  if (const auto code = text_of(given); !is_same_language(code, language)) {
    language = language_tag(code);
  }
}

/// Apps send the whole configuration. A member that has changed is either followed or refused.
Task<Answer> take_configuration(Call& call) {
  auto languages = co_await find_languages(call);
  auto& in = call.in;
  const auto before = user_dto(*call.app, languages)["Configuration"];
  const auto had = languages;
  auto own = Json::object();
  for (const auto& [name, value] : before.items()) {
    const auto& given = member_of(in.body(), name);
    const bool has_changed = !given.is_null() && given != value;
    if (std::ranges::count(own_members, name) != 0 &&
        (!has_changed || given.type() == value.type())) {
      own[name] = has_changed ? given : value;
    } else if (has_changed && name == "AudioLanguagePreference") {
      take_language(given, languages.sound);
    } else if (has_changed && name == "SubtitleLanguagePreference") {
      take_language(given, languages.subtitles);
    } else if (has_changed && name != "PlayDefaultAudioTrack" && name != "SubtitleMode") {
      in.reject("Hearth cannot change the setting " + name);
    }
  }
  if (in.flag("PlayDefaultAudioTrack") == true && languages.sound == had.sound) {
    languages.sound.clear();
  }
  if (const auto mode = ascii_lower(in.text("SubtitleMode")); mode == "onlyforced") {
    languages.subtitles.clear();
  } else if (!has_word({"", "default", "always"}, mode)) {
    in.reject("Hearth's modes for subtitles are Default, Always and OnlyForced");
  }
  co_await call.check_parameters();
  if (languages != had) {
    co_await call.record(home::SetLanguages{languages});
  }
  co_await call.keep("configuration", std::move(own));
  co_return no_content();
}

Task<Answer> send_user(Call& call) {
  co_return json_answer(co_await describe_user(call));
}

/// An app's menus of languages offer these. One that lacked the person's would unset it.
Task<Answer> send_cultures(Call& /*call*/) {
  auto cultures = Json::array();
  for (const auto& language : all_languages()) {
    cultures.push_back({{"Name", language.name},
                        {"DisplayName", language.name},
                        {"TwoLetterISOLanguageName", language.code},
                        {"ThreeLetterISOLanguageName", language.bibliographic},
                        {"ThreeLetterISOLanguageNames", Json::array({language.bibliographic})}});
  }
  co_return json_answer(cultures);
}

std::string display_key(const Parameters& in) {
  return "display " + in.text("client") + " " + in.text("name");
}

/// The defaults, with those members of `given` that have their types.
Json display_dto(const Json& given) {
  const auto defaults = input::json_or_null<Json>(display_preferences);
  auto json = Json::object();
  for (const auto& [name, value] : defaults.items()) {
    const auto& own = member_of(given, name);
    if (value.is_null() ? own.is_string() : own.type() == value.type()) {
      json[name] = own;
    } else if (!value.is_null()) {
      json[name] = value;
    }
  }
  return json;
}

Task<Answer> send_display(Call& call) {
  co_return json_answer(display_dto(call.app->store.get(display_key(call.in))));
}

Task<Answer> save_display(Call& call) {
  co_await call.keep(display_key(call.in), display_dto(call.in.body()));
  co_return no_content();
}

}  // namespace

Task<Json> describe_user(const Call& call) {
  const auto languages = co_await find_languages(call);
  co_return user_dto(*call.app, languages);
}

Routes settings_routes() {
  return {
      {"GET Users/Me", send_user},
      {"GET Users/{id}", send_user},
      {"POST Users/Configuration", take_configuration},
      {"POST UserConfiguration", take_configuration},
      {"GET Localization/Cultures", send_cultures},
      {"GET DisplayPreferences/{name}", send_display},
      {"POST DisplayPreferences/{name}", save_display},
  };
}

}  // namespace hearth::jellyfin
