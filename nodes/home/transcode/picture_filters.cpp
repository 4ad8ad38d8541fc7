#include "nodes/home/transcode/picture_filters.hpp"

#include "nodes/home/scan/decode/tone_curve.hpp"

#include <fmt/format.h>

namespace hearth::transcode {

namespace {

std::string scale_filter(const media::Encoding& encoding) {
  if (encoding.width != 0) {
    return fmt::format("scale={}:{},setsar=1", encoding.width, encoding.height);
  }
  return fmt::format(
      "scale=w='min(iw,{})':h='min(ih,{})':force_original_aspect_ratio=decrease"
      ":force_divisible_by=2",
      encoding.width_max, encoding.height_max);
}

/// It follows the scaling, because it works on floating-point pixels and is the dearest filter.
std::string tone_map_filters(home::Transfer transfer) {
  return fmt::format(
      ",zscale=tin={}:pin=bt2020:min=bt2020nc:t=linear:npl={},format=gbrpf32le"
      ",zscale=p=bt709,tonemap=mobius:param={}:peak={}:desat=0"
      ",zscale=t=bt709:m=bt709:r=tv,format=yuv420p,sidedata=mode=delete",
      transfer == home::Transfer::pq ? "smpte2084" : "arib-std-b67", home::tone_white_nits,
      home::tone_knee, home::tone_peak);
}

}  // namespace

std::string picture_filter_options(const home::Item& film, const home::Rendition& rendition,
                                   const media::Encoding& encoding, std::string_view trim,
                                   int subtitle_input) {
  const auto& picture = film.details.picture;
  // The capital V leaves out cover pictures. FFmpeg turns the picture before these filters.
  std::string graph = "[0:V:0]";
  if (encoding.frame_step > 1) {
    graph += fmt::format("fps={}/{},", picture.frame_rate_mhz, 1000 * encoding.frame_step);
  }
  graph += fmt::format("{}yadif=deint=interlaced,{}", trim, scale_filter(encoding));
  const bool is_hdr = picture.transfer != home::Transfer::sdr;
  if (is_hdr) {
    graph += tone_map_filters(picture.transfer);
  }
  if (rendition.burnt_subtitle) {
    // A disc's subtitles keep their canvas when the film's black bars are cropped.
    graph += fmt::format("[film];[{}:{}]scale={}:{}[lines];[film][lines]overlay=eof_action=pass",
                         subtitle_input,
                         film.details.picture_subtitles.at(*rendition.burnt_subtitle).stream,
                         encoding.width, encoding.height);
  }
  return fmt::format(" -filter_complex {}[picture] -map [picture] -pix_fmt yuv420p{}", graph,
                     is_hdr ? " -color_primaries bt709 -color_trc bt709 -colorspace bt709" : "");
}

}  // namespace hearth::transcode
