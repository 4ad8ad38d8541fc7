#include "nodes/home/transcode/picture_filters.hpp"

#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/scan/decode/tone_curve.hpp"
#include "nodes/home/transcode/ffmpeg_command.hpp"
#include "nodes/home/transcode/ffmpeg_input.hpp"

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
std::string tone_map_filters(const home::PictureTraits& picture) {
  return fmt::format(
      ",zscale=tin={}:pin=bt2020:min={}:p=bt2020:t=linear:npl={},format=gbrpf32le"
      ",zscale=p=bt709,tonemap=mobius:param={}:peak={}:desat=0"
      ",zscale=t=bt709:m=bt709:r=tv,format=yuv420p,sidedata=mode=delete",
      picture.transfer == home::Transfer::pq ? "smpte2084" : "arib-std-b67",
      picture.states_only_transfer ? "470bg" : "bt2020nc", home::tone_white_nits, home::tone_knee,
      home::tone_peak);
}

/// An economical HDR picture above 720p is tone-mapped at two thirds of its size, and enlarged
/// again.
std::string size_and_colour_filters(const home::PictureTraits& picture,
                                    const media::Encoding& encoding, bool is_economical) {
  if (picture.transfer == home::Transfer::sdr) {
    return scale_filter(encoding);
  }
  if (!is_economical || encoding.width * encoding.height <= 1280 * 720) {
    return scale_filter(encoding) + tone_map_filters(picture);
  }
  return fmt::format("scale={}:{}:flags=area{},scale={}:{}:flags=fast_bilinear,setsar=1",
                     encoding.width / 3 * 2, encoding.height / 3 * 2, tone_map_filters(picture),
                     encoding.width, encoding.height);
}

/// Drops the frames before `start_s`, except the last, which `fps` picks from those that are given
/// one time. That frame is put 0.2 s before the start, so it is seen only if `repeat_filters` finds
/// no other. If the picture begins later, its first frame stands in, 0.24 s before the start.
std::string start_filters(double start_s) {
  return fmt::format(
      "split[before][after];[before]settb=AVTB,setpts='if(lt(T,{0:.3f}),0,N+1)*100000+1'"
      ",fps=10:round=down:eof_action=pass,trim=end_frame=1,settb=AVTB"
      ",setpts='({0:.3f}-if(PTS,0.24,0.2))/TB'[current];[after]trim=start={0:.3f}[rest]"
      ";[current][rest]interleave",
      start_s);
}

/// yadif puts a second field halfway to the next frame, even if that comes much later. Frames get
/// even and odd times in turn, so that the second fields are known by their odd times. That of a
/// stand-in is dropped, because the first field is still to come.
std::string deinterlace_filters(const media::Encoding& encoding, double start_s) {
  if (!encoding.shows_fields) {
    return ",yadif=deint=interlaced";
  }
  return fmt::format(
      ",setpts='2*floor(PTS/2)+mod(N,2)',yadif=mode=send_field:deint=interlaced"
      ",setpts='if(mod(PTS,2),min(PTS,PREV_INPTS+0.021/TB),PTS)'"
      ",select='not(between({:.3f}-t,0.21,0.23))'",
      start_s);
}

/// Keeps every frame at its time. The current frame is repeated at each tenth of a second that is
/// 0.25 s or more after it. A frame's time is an even number of microseconds, and a tick's is odd.
/// `fps` gets odd times too, because it would lose a last frame that lies exactly on a tick.
/// For the same reason, the picture's end must not come before its last field.
/// The last frame may last as long as the gap between two key frames.
std::string repeat_filters(const home::Item& film) {
  const auto& picture = film.details.picture;
  const auto end = film.duration_ms == 0
                       ? ""
                       : fmt::format(",trim=end={}ms", film.duration_ms + timeline_start_ms);
  return fmt::format(
      ",settb=AVTB,setpts=2*floor(PTS/2),split[frames][more];[more]"
      "setpts='max(PREV_INPTS,PTS)+1'"
      ",fps=10:round=down:eof_action=pass,tpad=stop_mode=clone:stop_duration={}ms"
      ",settb=AVTB,setpts=PTS+100001{}[ticks]"
      ";[frames][ticks]interleave,select='if(mod(pts,2),gte(t,ld(0)+0.25),1+0*st(0,t))'",
      picture.ends_early ? film.duration_ms : usual_padding_ms + picture.key_frame_gap_ms, end);
}

/// Frames are dropped by their distance, so a variable rate keeps its slow parts whole.
std::string rate_filter(const media::Encoding& encoding) {
  const auto rate_mhz = encoding.frame_rate_mhz;
  if (rate_mhz != 0 && encoding.frame_step == 1) {
    return "";
  }
  return fmt::format(",select='not(lt(t-prev_selected_t,{:.6f}))'",
                     rate_mhz == 0 ? 0.9 / media::converted_frame_rate_max
                                   : (1 - 0.5 / encoding.frame_step) * 1000 / rate_mhz);
}

/// Drops most repetitions of the subtitles' canvas, because scaling them is expensive. FFmpeg makes
/// one for each packet of sound, and TrueHD has 1,200 packets a second. If a canvas with a new line
/// is dropped, the next repetition that is kept shows that line.
std::string canvas_rate_filter(double start_s) {
  // Variable 0 counts the canvases since the last pause of 0.1 s. Fewer than 16 may all be changes,
  // as in a film without sound, where no repetition would follow.
  const auto* count_run = "st(0,if(lt(t-prev_t,0.1),ld(0)+1))";
  const auto* is_short_run = "lt(ld(0),16)";
  // A change usually comes within 1.5 ms of a repetition (variable 2), but so do TrueHD's packets.
  // Variable 1 counts such canvases, and each longer step subtracts the 5 packets of a PGS change.
  // So only dense sound keeps the count above 8.
  const auto* count_close = "st(1,if(st(2,lt(t-prev_t,0.0015)),ld(1)+1,max(ld(1)-5,0)))";
  const auto* is_likely_change = "ld(2)*lte(ld(1),8)";
  // Ten repetitions a second are kept, from just before the first frame that is shown.
  const auto is_due = fmt::format("gte(t,max(prev_selected_t+0.1,{:.3f}))", start_s - 0.1);
  return fmt::format("select='{};{};{}+{}+{}'", count_run, count_close, is_short_run,
                     is_likely_change, is_due);
}

/// A disc's subtitles keep their canvas when the film's black bars are cropped, so the canvas is
/// fitted into the picture. It has square pixels, unless it is the film's own frame or a TV's.
std::string subtitle_filters(const home::Item& film, const media::Encoding& encoding, int input,
                             std::uint32_t track, double start_s) {
  const auto& lines = film.details.picture_subtitles.at(track);
  const auto shape = fmt::format(
      "if(eq(iw,{0})*eq(ih,{1}),{2}/{3},"
      "if(between(iw,704,720)*(eq(ih,480)+eq(ih,576)),if(gt({2},1.5*{3}),16/9,4/3),iw/ih))",
      film.width, film.height, encoding.width, encoding.height);
  return fmt::format(
      "[film];[{0}:{1}]{5},scale=w='min({2},{3}*{4})':h='min({3},{2}/{4})'[lines]"
      ";[film][lines]overlay=x=(W-w)/2:y=(H-h)/2:eof_action=pass",
      input,
      lines.file == 0 ? stream_specifier(film, lines.stream) : fmt::format("i:{}", lines.stream),
      encoding.width, encoding.height, shape, canvas_rate_filter(start_s));
}

}  // namespace

std::string picture_filter_options(const home::Item& film, const home::Rendition& rendition,
                                   const media::Encoding& encoding, int subtitle_input,
                                   bool is_economical) {
  const auto& picture = film.details.picture;
  const auto start_s = static_cast<double>(rendition.start_ms + timeline_start_ms) / 1000;
  const bool is_hdr = picture.transfer != home::Transfer::sdr;
  // The capital V leaves out cover pictures. FFmpeg turns the picture before these filters.
  // Frames are repeated after the dear filters, where a repetition costs no time and no memory.
  auto graph =
      fmt::format("[0:V:0]{}{}{},{},format=yuv420p{}", start_filters(start_s),
                  rate_filter(encoding), deinterlace_filters(encoding, start_s),
                  size_and_colour_filters(picture, encoding, is_economical), repeat_filters(film));
  if (rendition.burnt_subtitle) {
    graph += subtitle_filters(film, encoding, subtitle_input, *rendition.burnt_subtitle, start_s);
  }
  return fmt::format(
      " -filter_complex {},trim=start={:.3f}[picture] -map [picture] -pix_fmt yuv420p{}", graph,
      start_s, is_hdr ? " -color_primaries bt709 -color_trc bt709 -colorspace bt709" : "");
}

}  // namespace hearth::transcode
