// Apps ask for these features when they start, so lists of them are empty instead of errors.

#include "nodes/home/subsonic/methods.hpp"

#include <initializer_list>

namespace hearth::subsonic {

namespace {

/// `member` is the name of the list in `root`, or empty if it has none.
Method empty_answer(std::string_view root, std::string_view member) {
  return [root, member](const CallPtr& call) {
    auto body = call->element();
    call->succeed(root, member.empty() ? body : body.list(call->list(member)));
  };
}

/// Runs `method` only if the item `id` exists.
Method for_item(const Method& method) {
  return [method](const CallPtr& call) {
    const auto id = call->parameters().id("id");
    if (call->check_parameters()) {
      call->show(id, [call, method](const home::Item& /*item*/) { method(call); });
    }
  };
}

void add_refusals(Methods& methods) {
  const auto refuse = [&methods](std::initializer_list<std::string_view> names, FailureCode code,
                                 const char* message) {
    for (const auto name : names) {
      methods[name] = [code, message](const CallPtr& call) { call->fail(Failure{code, message}); };
    }
  };
  refuse({"setRating"}, FailureCode::generic, "Hearth keeps no ratings: use a star instead.");
  refuse({"search"}, FailureCode::generic, "This method is obsolete: use search2 or search3.");
  refuse({"hls", "hls.m3u8", "getCaptions", "getVideoInfo"}, FailureCode::generic,
         "Hearth serves films to apps only by stream. Its web app has HLS and subtitles.");
  refuse({"getAvatar"}, FailureCode::not_found, "Hearth keeps no avatars.");
  refuse({"createShare", "updateShare", "deleteShare"}, FailureCode::not_authorized,
         "Apps cannot manage links: use the web app or `hearth link`.");
  refuse({"createUser", "updateUser", "deleteUser", "changePassword"}, FailureCode::not_authorized,
         "Apps cannot manage users: use the web app or `hearth app-password`.");
  refuse({"refreshPodcasts", "createPodcastChannel", "deletePodcastChannel", "deletePodcastEpisode",
          "downloadPodcastEpisode"},
         FailureCode::not_authorized, "Hearth has no podcasts.");
  refuse({"createInternetRadioStation", "updateInternetRadioStation", "deleteInternetRadioStation"},
         FailureCode::not_authorized, "Hearth has no internet radio.");
  refuse({"addChatMessage"}, FailureCode::not_authorized, "Hearth has no chat.");
  refuse({"jukeboxControl"}, FailureCode::not_authorized,
         "Hearth has no jukebox: use \"Play on\" in the web app.");
}

}  // namespace

void add_unsupported_methods(Methods& methods) {
  methods["getArtistInfo"] = for_item(empty_answer("artistInfo", "similarArtist"));
  methods["getArtistInfo2"] = for_item(empty_answer("artistInfo2", "similarArtist"));
  methods["getAlbumInfo"] = for_item(empty_answer("albumInfo", {}));
  methods["getAlbumInfo2"] = for_item(empty_answer("albumInfo", {}));
  methods["getSimilarSongs"] = for_item(empty_answer("similarSongs", "song"));
  methods["getSimilarSongs2"] = for_item(empty_answer("similarSongs2", "song"));
  methods["getLyricsBySongId"] = for_item(empty_answer("lyricsList", "structuredLyrics"));
  methods["getTopSongs"] = empty_answer("topSongs", "song");
  methods["getPodcasts"] = empty_answer("podcasts", "channel");
  methods["getNewestPodcasts"] = empty_answer("newestPodcasts", "episode");
  methods["getInternetRadioStations"] =
      empty_answer("internetRadioStations", "internetRadioStation");
  methods["getShares"] = empty_answer("shares", "share");
  methods["getChatMessages"] = empty_answer("chatMessages", "chatMessage");
  methods["getLyrics"] = [](const CallPtr& call) {
    call->succeed("lyrics", call->element().content(""));
  };
  add_refusals(methods);
}

}  // namespace hearth::subsonic
