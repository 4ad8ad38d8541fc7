// A Jellyfin app's authorisation header, query and body, and the plan for its device profile.

#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/jellyfin/device_profile.hpp"
#include "nodes/home/media/encoding.hpp"

#include <cstdint>
#include <string>

namespace fuzz_jellyfin {

using namespace hearth;

int test_one_input(const std::uint8_t* data, std::size_t size) {
  http::Request request;
  request.body.assign(reinterpret_cast<const char*>(data), size);
  request.query = request.body.substr(0, 16'384);  // The server takes no longer head.
  request.fields.add("authorization", request.query);
  jellyfin::Parameters in(request);
  HEARTH_CHECK(in.count("limit") <= INT32_MAX && is_utf8(in.text("sortBy")));

  auto header = jellyfin::read_authorization("MediaBrowser Device=\"" +
                                             percent_encoded(request.query) + "\", Token=abc");
  HEARTH_CHECK(header["device"] == request.query && header["token"] == "abc");

  const auto profile = jellyfin::read_profile(jellyfin::member_of(in.body(), "DeviceProfile"));
  if (profile) {
    home::Item film;
    film.kind = home::ItemKind::video;
    film.width = 1920;
    film.height = 1080;
    film.duration_ms = 60'000;
    film.details = {.container = "matroska",
                    .audio_codec = "ac3",
                    .video_codec = "h264",
                    .bitrate_kbps = 9000,
                    .channels = 6};
    auto plan = jellyfin::plan_for(profile.value(), film, {});
    plan.rendition.length_ms = 4000;  // Its first segment.
    HEARTH_CHECK(plan.method == media::PlaybackMethod::original ||
                 media::check_transcode(film, plan.rendition).ok());
  }
  return 0;
}

}  // namespace fuzz_jellyfin
