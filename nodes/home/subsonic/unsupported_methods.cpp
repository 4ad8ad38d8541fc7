// Apps ask for these features when they start, so lists of them are empty instead of errors.

#include "nodes/home/subsonic/methods.hpp"

#include <functional>
#include <initializer_list>

namespace hearth::subsonic {

namespace {

/// `member` is the name of the list in `root`.
Task<Answer> empty_answer(Call& call, std::string_view root, std::string_view member) {
  co_return call.ok(root, call.list(member));
}

Task<Answer> refusal(Call& call, FailureCode code, const char* message) {
  co_return call.refuse(code, message);
}

void add_refusals(Methods& methods) {
  const auto refuse = [&methods](std::initializer_list<std::string_view> names, FailureCode code,
                                 const char* message) {
    for (const auto name : names) {
      methods[name] = std::bind_back(refusal, code, message);
    }
  };
  refuse({"getAvatar"}, FailureCode::not_found, "A home keeps no avatars.");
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
  methods["getPodcasts"] = std::bind_back(empty_answer, "podcasts", "channel");
  methods["getNewestPodcasts"] = std::bind_back(empty_answer, "newestPodcasts", "episode");
  methods["getInternetRadioStations"] =
      std::bind_back(empty_answer, "internetRadioStations", "internetRadioStation");
  methods["getChatMessages"] = std::bind_back(empty_answer, "chatMessages", "chatMessage");
  add_refusals(methods);
}

}  // namespace hearth::subsonic
