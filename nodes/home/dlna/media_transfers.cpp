#include "nodes/home/dlna/media_transfers.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/byte_range.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/dlna/didl_writer.hpp"
#include "nodes/home/dlna/services.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/key_frames.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <utility>

namespace hearth::dlna {

namespace {

/// A byte range takes precedence over a time range and a speed, where bytes can be sought.
bool asks_for_bytes(const http::Fields& asked, const Resource& resource) {
  return asked.count("range") != 0 && !media::is_transcoded(resource.rendition.format);
}

/// Adds the headers that every transfer has, or returns the refusal that DLNA prescribes.
std::optional<http::Response> negotiate(const DeviceRequest& request, const Resource& resource,
                                        http::Fields& fields) {
  const auto& asked = request.exchange->request().fields;
  const std::string usual = resource.is_streamed ? "Streaming" : "Interactive";
  const auto mode = ascii_lower(asked.find("transfermode.dlna.org").value_or(usual));
  if (asked.find("getcontentfeatures.dlna.org").value_or("1") != "1") {
    return http::problem(400, "request_malformed", "getcontentFeatures.dlna.org must be 1.");
  }
  // Samsung TVs ask for the wrong mode, and DLNA defines none for subtitles.
  if (mode != ascii_lower(usual) && mode != "background" && !request.profile.samsung_extensions &&
      resource.variant.form != Form::subtitle) {
    return http::problem(406, "mode_unsupported",
                         fmt::format("The transfer mode must be {} or Background.", usual));
  }
  if (asked.find("playspeed.dlna.org").value_or("speed=1") != "speed=1" &&
      !asks_for_bytes(asked, resource)) {
    return http::problem(406, "speed_unsupported", "Media is served only at its normal speed.");
  }
  fields.add("Content-Type", resource.mime);
  fields.add("Server", server_product);
  fields.add("contentFeatures.dlna.org", resource.features);
  fields.add("transferMode.dlna.org", mode == "background" ? "Background" : usual);
  fields.add("realTimeInfo.dlna.org", "DLNA.ORG_TLAG=*");
  return std::nullopt;
}

/// Narrows the rendition to the time range that was asked for, or returns a refusal. A byte range
/// in a converted film continues a transfer that was cut.
std::optional<http::Response> apply_seek(const http::Fields& asked, Resource& resource,
                                         media::ServeOptions& options) {
  constexpr std::uint64_t film_bytes_max = std::uint64_t{1} << 40U;
  const bool is_transcoded = media::is_transcoded(resource.rendition.format);
  const auto header = asked.find("timeseekrange.dlna.org");
  if (!header || asks_for_bytes(asked, resource)) {
    const auto bytes = http::choose_range(asked.find("range").value_or(""), home::size_unknown);
    const auto* part = std::get_if<http::ByteRange>(&bytes);
    if (part == nullptr || part->first == 0 ||
        resource.rendition.format != home::RenditionFormat::mpegts) {
      return std::nullopt;
    }
    if (part->first > film_bytes_max || part->length < film_bytes_max) {
      return http::problem(406, "seek_unsupported",
                           "Seek in a transcode with TimeSeekRange.dlna.org.");
    }
    options.continues_at = part->first;
    return std::nullopt;
  }
  const auto duration_ms = resource.duration_ms;
  if (!is_transcoded || duration_ms == 0) {
    return http::problem(406, "seek_unsupported", "This resource does not seek by time.");
  }
  const auto range = parse_time_range(*header);
  if (!range) {
    return http::problem(400, "request_malformed",
                         "TimeSeekRange.dlna.org must be npt=START-[END].");
  }
  if (range->start_ms >= duration_ms) {
    return http::problem(416, "range_invalid", "The time range starts after the end.");
  }
  const auto end_ms = range->end_ms == 0 ? duration_ms : std::min(range->end_ms, duration_ms);
  resource.rendition.start_ms += range->start_ms;
  resource.rendition.length_ms = end_ms == duration_ms ? 0 : end_ms - range->start_ms;
  return std::nullopt;
}

/// The answer to a time range, in the times of a resource that begins at `origin_ms`.
std::string time_range_text(const home::Rendition& rendition, std::uint64_t origin_ms,
                            std::uint64_t true_start_ms, std::uint64_t duration_ms) {
  const auto end_ms =
      rendition.length_ms == 0 ? duration_ms : rendition.start_ms + rendition.length_ms - origin_ms;
  return fmt::format("npt={}-{}/{}", duration_text(std::max(true_start_ms, origin_ms) - origin_ms),
                     duration_text(end_ms), duration_text(duration_ms));
}

}  // namespace

void MediaTransfers::abort_all() {
  for (const auto& weak : std::exchange(transfers_, {})) {
    if (const auto transfer = weak.lock()) {
      transfer->abort();
    }
  }
}

Task<> MediaTransfers::handle(DeviceRequest request) {
  const auto address = signer_.verify(request.exchange->request().path);
  if (!address) {
    request.exchange->respond(http::problem(404, "not_found", "This URL is wrong or has expired."));
    co_return {};
  }
  const DeviceRequest device{request.exchange, profiles_.named(address->profile), request.base_url};
  const auto home = co_await library_.homes().resolve(address->home);
  const auto item =
      co_await media::with_deadline(library_.loop(), library_.of(home).show_to_play(address->item));
  co_await serve(device, home, item, address->variant);
  co_return {};
}

Task<> MediaTransfers::serve(const DeviceRequest& request, const NodeId& home,
                             const home::Item& item, Variant variant) {
  const auto& asked = request.exchange->request();
  // An Xbox 360 asks for a cover by adding this to the URL of the track.
  auto resource = resource_of(item, request.profile,
                              asked.query == "albumArt=true" ? thumbnail_picture : variant);
  media::ServeOptions options;
  options.avoids_chunks = true;
  options.item = item;
  const auto subtitle = preferred_subtitle(item, resource);
  auto refusal = negotiate(request, resource, options.fields);
  if (!refusal) {
    refusal = apply_seek(asked.fields, resource, options);
  }
  if (refusal) {
    request.exchange->respond(std::move(*refusal));
    co_return {};
  }
  if (subtitle && asked.fields.count("getcaptioninfo.sec") != 0) {
    const DidlWriter writer(signer_, request.profile, request.base_url);
    options.fields.add("CaptionInfo.sec",
                       writer.url(home, item.id, resource_of(item, request.profile, *subtitle)));
  }
  if (asked.fields.count("getmediainfo.sec") != 0) {
    options.fields.add("MediaInfo.sec", fmt::format("SEC_Duration={};", resource.duration_ms));
  }
  if (fetched_ && asked.method == "GET" &&
      (variant.form == Form::main || item.kind == home::ItemKind::image)) {
    fetched_->insert(item.id);
  }
  media::Fetch fetch;
  fetch.home = home;
  fetch.item = item.id;
  fetch.rendition = resource.rendition;
  const auto library = library_.of(home);
  if (asked.fields.count("timeseekrange.dlna.org") != 0 &&
      !asks_for_bytes(asked.fields, resource)) {
    // The device sets its clock, and so its subtitles, by the start that the answer states.
    auto& part = fetch.rendition;
    const auto start_ms = co_await media::find_true_start(library, item, part);
    options.fields.add("TimeSeekRange.dlna.org", time_range_text(part, resource.variant.number,
                                                                 start_ms, resource.duration_ms));
    part.length_ms += part.length_ms == 0 ? 0 : part.start_ms - start_ms;
    part.start_ms = start_ms;
  }
  has_served_ = true;
  std::erase_if(transfers_, [](const auto& each) { return each.expired(); });
  transfers_.push_back(media::serve_media(library_.loop(), library.source(), fetch,
                                          request.exchange, std::move(options)));
  co_return {};
}

}  // namespace hearth::dlna
