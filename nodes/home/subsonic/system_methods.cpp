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

Task<Answer> get_user(Call& call) {
  const auto name = ascii_lower(http::trimmed(call.parameters().text("username")));
  if (!name.empty() && name != ascii_lower(call.caller().user)) {
    co_return call.refuse(FailureCode::not_authorized, "An app can ask only about its own user.");
  }
  co_return call.ok("user", user_of(call, co_await list_music_folders(call)));
}

Task<Answer> get_users(Call& call) {
  const auto user = user_of(call, co_await list_music_folders(call));
  co_return call.ok("users", call.list("user").add(user));
}

/// The count is that of the files looked at during a scan, and otherwise that of the songs.
Task<Answer> describe_scan(Call& call, home::ScanShown scan) {
  const bool is_scanning =
      scan.progress.state == home::ScanState::scanning || scan.finished < scan.run;
  std::uint64_t count = scan.progress.done;
  if (!is_scanning) {
    count = (co_await read_page(call, {home::view_id(home::View::tracks)}, {0, 1})).total;
  }
  co_return call.ok("scanStatus",
                    call.element().flag("scanning", is_scanning).number("count", count));
}

bool is_refused(const Result<home::ScanShown>& scan) {
  return !scan && scan.error().code == ErrorCode::not_allowed;
}

/// A home tells friends nothing about its scans. Apps ask at start, so they hear that none runs.
Task<Answer> get_scan_status(Call& call) {
  auto scan = co_await call.library().show_scan().result();
  if (is_refused(scan)) {
    scan = home::ScanShown{};
  }
  co_return co_await describe_scan(call, co_await scan);
}

Task<Answer> start_scan(Call& call) {
  const auto scan = co_await call.library().start_scan().result();
  if (is_refused(scan)) {
    co_return call.refuse(FailureCode::not_authorized,
                          "Only the owner of this library can start a scan. New files in the "
                          "share appear without one.");
  }
  co_return co_await describe_scan(call, co_await scan);
}

}  // namespace

Task<Answer> get_extensions(Call& call) {
  auto extensions = call.list("openSubsonicExtensions");
  for (const auto* name : {"apiKeyAuthentication", "formPost", "indexBasedQueue", "songLyrics",
                           "topSongsByArtistId", "transcodeOffset", "transcoding"}) {
    extensions.add(call.element().text("name", name).list(call.list("versions").add(1)));
  }
  co_return Answer(call.ok()->list(extensions));
}

void add_system_methods(Methods& methods) {
  methods["ping"] = [](Call& call) -> Task<Answer> { co_return call.ok(); };
  methods["getLicense"] = [](Call& call) -> Task<Answer> {
    co_return call.ok("license", call.element().flag("valid", true));
  };
  methods["tokenInfo"] = [](Call& call) -> Task<Answer> {
    co_return call.ok("tokenInfo", call.element().text("username", call.caller().user));
  };
  methods["getUser"] = get_user;
  methods["getUsers"] = get_users;
  methods["getScanStatus"] = get_scan_status;
  methods["startScan"] = start_scan;
}

}  // namespace hearth::subsonic
