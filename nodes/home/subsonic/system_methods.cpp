// The server, the user and the scan.

#include "messages/base/text.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/music_folders.hpp"

namespace hearth::subsonic {

namespace {

Element user_of(const Call& call, const std::vector<MusicFolder>& folders) {
  auto user = call.element();
  user.text("username", call.caller().user).flag("scrobblingEnabled", true);
  for (const auto* role : {"downloadRole", "playlistRole", "streamRole"}) {
    user.flag(role, true);
  }
  for (const auto* role : {"adminRole", "settingsRole", "uploadRole", "coverArtRole", "commentRole",
                           "podcastRole", "jukeboxRole", "videoConversionRole"}) {
    user.flag(role, false);
  }
  auto numbers = call.list("folder");
  for (const auto& folder : folders) {
    numbers.add(folder.number);
  }
  user.flag("shareRole", call.caller().may_share).list(numbers);
  return user;
}

void get_user(const CallPtr& call) {
  const auto name = ascii_lower(http::trimmed(call->parameters().text("username")));
  if (name.empty() || name == ascii_lower(call->caller().user)) {
    list_music_folders(call, [call](auto& all) { call->succeed("user", user_of(*call, all)); });
  } else {
    call->fail(Failure{FailureCode::not_authorized, "An app can ask only about its own user."});
  }
}

/// The count is that of the files looked at during a scan, and otherwise that of the songs.
void answer_scan(const CallPtr& call, const Result<home::ScanShown>& scan) {
  const auto answer = [call](bool is_scanning, std::uint64_t count) {
    call->succeed("scanStatus",
                  call->element().flag("scanning", is_scanning).number("count", count));
  };
  if (!scan) {
    call->fail(scan.error());
  } else if (const auto& shown = scan.value();
             shown.progress.state == home::ScanState::scanning || shown.finished < shown.run) {
    answer(true, shown.progress.done);
  } else {
    call->ask(page_question(*call, {home::view_id(home::View::tracks)}, {0, 1}),
              [answer](const home::ItemsPage& page) { answer(false, page.total); });
  }
}

bool is_refused(const Result<home::ScanShown>& scan) {
  return !scan && scan.error().code == ErrorCode::not_allowed;
}

/// A home tells friends nothing about its scans. Apps ask at start, so they hear that none runs.
void get_scan_status(const CallPtr& call) {
  call->caller().source->show_scan(
      call->caller().home, [call](const Result<home::ScanShown>& scan) {
        answer_scan(call, is_refused(scan) ? Result<home::ScanShown>(home::ScanShown{}) : scan);
      });
}

void start_scan(const CallPtr& call) {
  call->caller().source->start_scan(
      call->caller().home, [call](const Result<home::ScanShown>& scan) {
        if (is_refused(scan)) {
          call->fail(Failure{FailureCode::not_authorized,
                             "Only the owner of this library can start a scan. New files in the "
                             "share appear without one."});
        } else {
          answer_scan(call, scan);
        }
      });
}

}  // namespace

void get_extensions(const CallPtr& call) {
  auto extensions = call->list("openSubsonicExtensions");
  for (const auto* name : {"apiKeyAuthentication", "formPost", "indexBasedQueue", "songLyrics",
                           "topSongsByArtistId", "transcodeOffset", "transcoding"}) {
    extensions.add(call->element().text("name", name).list(call->list("versions").add(1)));
  }
  call->succeed(extensions);
}

void add_system_methods(Methods& methods) {
  methods["ping"] = [](const CallPtr& call) { call->succeed(); };
  methods["getLicense"] = [](const CallPtr& call) {
    call->succeed("license", call->element().flag("valid", true));
  };
  methods["tokenInfo"] = [](const CallPtr& call) {
    call->succeed("tokenInfo", call->element().text("username", call->caller().user));
  };
  methods["getUser"] = get_user;
  methods["getUsers"] = [](const CallPtr& call) {
    list_music_folders(call, [call](const auto& all) {
      call->succeed("users", call->element().list(call->list("user").add(user_of(*call, all))));
    });
  };
  methods["getScanStatus"] = get_scan_status;
  methods["startScan"] = start_scan;
}

}  // namespace hearth::subsonic
