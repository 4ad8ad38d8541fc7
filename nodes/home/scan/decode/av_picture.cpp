#include "nodes/home/scan/decode/av_picture.hpp"

#include "nodes/common/sandbox/work_timer.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/jxl_file.hpp"
#include "nodes/home/scan/decode/tone_map.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <optional>
#include <utility>

extern "C" {
#include <libavutil/pixdesc.h>
}

namespace hearth::home {

namespace {

constexpr std::size_t still_bytes_max = 256U << 20U;

constexpr std::pair<std::string_view, AVCodecID> still_codecs[] = {
    {"jpg", AV_CODEC_ID_MJPEG},  {"png", AV_CODEC_ID_PNG},
    {"tif", AV_CODEC_ID_TIFF},   {"gif", AV_CODEC_ID_GIF},
    {"webp", AV_CODEC_ID_WEBP},  {"bmp dib", AV_CODEC_ID_BMP},
    {"jxl", AV_CODEC_ID_JPEGXL}, {"jp2 jpf jpx j2k", AV_CODEC_ID_JPEG2000},
    {"psd", AV_CODEC_ID_PSD},    {"tga", AV_CODEC_ID_TARGA},
    {"pcx", AV_CODEC_ID_PCX},    {"pbm pgm ppm pnm pam", AV_CODEC_ID_PAM},
    {"exr", AV_CODEC_ID_EXR},    {"qoi", AV_CODEC_ID_QOI},
    {"sgi", AV_CODEC_ID_SGI},    {"ras", AV_CODEC_ID_SUNRAST},
    {"dpx", AV_CODEC_ID_DPX},    {"pcd", AV_CODEC_ID_PHOTOCD},
    {"pfm", AV_CODEC_ID_PFM},    {"xwd", AV_CODEC_ID_XWD}};

AvPtr<AVCodecContext> still_decoder(std::string_view extension) {
  for (const auto& [extensions, codec] : still_codecs) {
    if (is_one_of(extension, extensions)) {
      return open_decoder(codec, nullptr);
    }
  }
  return nullptr;
}

/// Nothing if the frame's values need no change, or if its ICC profile will do that.
std::optional<ToneMap> tone_map_for(const AVFrame& frame, bool has_profile) {
  const auto transfer = transfer_of(frame.color_trc);
  auto primaries = Primaries::bt709;
  if (frame.color_primaries == AVCOL_PRI_SMPTE432) {
    primaries = Primaries::display_p3;
  } else if (frame.color_primaries == AVCOL_PRI_BT2020 ||
             (transfer != Transfer::sdr && frame.color_primaries != AVCOL_PRI_BT709)) {
    primaries = Primaries::bt2020;
  }
  if (transfer == Transfer::sdr && (has_profile || primaries == Primaries::bt709)) {
    return std::nullopt;
  }
  return ToneMap(transfer, primaries);
}

/// Null after an error.
AvPtr<AVFrame> scaled_to_rgb(const AVFrame& frame, PictureSize size, AVPixelFormat format) {
  const AvPtr<SwsContext> scaler(sws_getContext(
      frame.width, frame.height, static_cast<AVPixelFormat>(frame.format),
      static_cast<int>(size.width), static_cast<int>(size.height), format,
      SWS_BICUBIC | SWS_ACCURATE_RND | SWS_FULL_CHR_H_INT, nullptr, nullptr, nullptr));
  AvPtr<AVFrame> rgb(av_frame_alloc());
  if (!scaler) {
    return nullptr;
  }
  constexpr int unchanged = 1 << 16;
  const auto* matrix = sws_getCoefficients(frame.colorspace);
  if (frame.colorspace != AVCOL_SPC_UNSPECIFIED && frame.colorspace != AVCOL_SPC_RGB) {
    sws_setColorspaceDetails(scaler.get(), matrix, frame.color_range == AVCOL_RANGE_JPEG ? 1 : 0,
                             matrix, 1, 0, unchanged, unchanged);
  }
  return sws_scale_frame(scaler.get(), rgb.get(), &frame) >= 0 ? std::move(rgb) : nullptr;
}

/// Higher for more contrast. Of two blank frames, the one that is not black is higher.
double interest_of(const AVFrame& frame) {
  const auto small = to_pixels(frame, {1, 1}, {32, 32});
  const auto& rgb = small.data;
  double count = 0;
  double sum = 0;
  double squares = 0;
  for (std::size_t i = 0; i < rgb.size(); i += static_cast<std::size_t>(small.bands)) {
    const auto grey = (rgb[i] + rgb[i + 1] + rgb[i + 2]) / 3.0;
    count += 1;
    sum += grey;
    squares += grey * grey;
  }
  if (count == 0) {
    return -1;
  }
  const auto mean = sum / count;
  return std::sqrt(std::max(0.0, squares / count - mean * mean)) + std::min(mean, 255 - mean) / 32;
}

/// Keeps the most interesting of the frames that it decodes.
class FramePicker {
 public:
  FramePicker(AvInput& input, const AVStream& video, AVCodecContext& decoder)
      : input_(input), video_(video), decoder_(decoder) {}

  [[nodiscard]] AVFrame& best() const { return *best_; }

  /// Looks at up to `frames` frames, from the key frame before `percent` of the film.
  void look_at(int percent, int frames) {
    auto* context = input_.get();
    if (is_done() || (percent > 0 && context->duration <= 0)) {
      return;
    }
    if (context->duration > 0) {
      const auto time = av_sat_add64(std::max<std::int64_t>(context->start_time, 0),
                                     context->duration / 100 * percent);
      // In an MPEG transport stream, a seek to the first timestamp can miss the first key frame.
      const bool rewinds = percent == 0 && (context->iformat->flags & AVFMT_TS_DISCONT) != 0;
      av_seek_frame(context, -1, rewinds ? 0 : time,
                    rewinds ? AVSEEK_FLAG_BYTE : AVSEEK_FLAG_BACKWARD);
      avcodec_flush_buffers(&decoder_);
    }
    bool has_key_frame = percent == 0;
    for (bool more = true; more && frames > 0 && !is_done();) {
      const auto* packet = input_.next_packet(video_);
      more = packet != nullptr;
      has_key_frame = has_key_frame || (more && (packet->flags & AV_PKT_FLAG_KEY) != 0);
      if (has_key_frame) {
        avcodec_send_packet(&decoder_, packet);  // Null drains the decoder.
        frames -= take_frames();
      }
    }
  }

 private:
  [[nodiscard]] bool is_done() const {
    constexpr double interesting = 12;
    const std::chrono::seconds patience(interest_ < 0 ? 15 : 3);
    return interest_ >= interesting || timer_.has_worked(patience);
  }

  int take_frames() {
    int taken = 0;
    for (; avcodec_receive_frame(&decoder_, next_.get()) >= 0; ++taken) {
      if (const auto interest = interest_of(*next_); interest > interest_) {
        interest_ = interest;
        std::swap(best_, next_);
      }
    }
    return taken;
  }

  AvInput& input_;
  const AVStream& video_;
  AVCodecContext& decoder_;
  AvPtr<AVFrame> best_{av_frame_alloc()};
  AvPtr<AVFrame> next_{av_frame_alloc()};
  double interest_ = -1;
  sandbox::WorkTimer timer_;
};

}  // namespace

bool send_still(AVCodecContext& decoder, std::string bytes) {
  const AvPtr<AVPacket> packet(av_packet_alloc());
  packet->data = reinterpret_cast<std::uint8_t*>(bytes.data());
  packet->size = static_cast<int>(bytes.size());
  return avcodec_send_packet(&decoder, packet.get()) >= 0;  // It copies and pads the data.
}

Pixels to_pixels(const AVFrame& frame, AVRational pixel_aspect, PictureSize box) {
  const auto* stored = av_pix_fmt_desc_get(static_cast<AVPixelFormat>(frame.format));
  if (frame.width <= 0 || frame.height <= 0 || stored == nullptr) {
    return {};
  }
  const double wide =
      frame.width * (pixel_aspect.num > 0 && pixel_aspect.den > 0 ? av_q2d(pixel_aspect) : 1);
  const double high = frame.height;
  const auto shrunk = [scale = std::min({1.0, box.width / wide, box.height / high})](double side) {
    return static_cast<std::uint32_t>(std::max(1L, std::lround(side * scale)));
  };
  const bool has_alpha = (stored->flags & AV_PIX_FMT_FLAG_ALPHA) != 0;
  Pixels pixels{{shrunk(wide), shrunk(high)}, has_alpha ? 4 : 3};
  if (const auto* profile = av_frame_get_side_data(&frame, AV_FRAME_DATA_ICC_PROFILE)) {
    pixels.profile.assign(profile->data, profile->data + profile->size);
  }
  const auto tone_map = tone_map_for(frame, !pixels.profile.empty());
  auto format = has_alpha ? AV_PIX_FMT_RGBA : AV_PIX_FMT_RGB24;
  if (tone_map) {
    format = has_alpha ? AV_PIX_FMT_RGBA64 : AV_PIX_FMT_RGB48;
    pixels.profile.clear();
  }
  const auto rgb = scaled_to_rgb(frame, pixels.size, format);
  const auto bands = static_cast<std::size_t>(pixels.bands);
  const auto row_values = bands * pixels.size.width;
  pixels.data.reserve(row_values * pixels.size.height);
  for (std::ptrdiff_t y = 0; rgb && y < rgb->height; ++y) {
    const auto* row = rgb->data[0] + y * rgb->linesize[0];
    if (tone_map) {
      tone_map->append({reinterpret_cast<const std::uint16_t*>(row), row_values}, bands,
                       pixels.data);
    } else {
      pixels.data.insert(pixels.data.end(), row, row + row_values);
    }
  }
  return pixels;
}

PictureSize still_size(const ByteSource& picture, std::string_view extension) {
  auto decoder = still_decoder(extension);
  if (decoder && decoder->codec_id == AV_CODEC_ID_JPEGXL) {
    // This decoder ignores `skip_frame`, but knows the size before it runs out of data.
    send_still(*decoder, jxl_codestream_head(picture));
    decoder = decoder->width == 0 ? still_decoder(extension) : std::move(decoder);
  }
  if (!decoder) {
    return {};
  }
  decoder->skip_frame = AVDISCARD_ALL;
  if (decoder->width == 0 && !send_still(*decoder, picture.read(0, still_bytes_max))) {
    return {};
  }
  return {static_cast<std::uint32_t>(decoder->width), static_cast<std::uint32_t>(decoder->height)};
}

Pixels decode_still(const ByteSource& picture, std::string_view extension, PictureSize box) {
  const auto decoder = still_decoder(extension);
  const AvPtr<AVFrame> frame(av_frame_alloc());
  if (!decoder || !send_still(*decoder, picture.read(0, still_bytes_max)) ||
      avcodec_receive_frame(decoder.get(), frame.get()) < 0) {
    return {};
  }
  return to_pixels(*frame, {1, 1}, box);
}

Bytes film_jpeg(const ByteSource& film, PictureSize box) {
  AvInput input(film);
  if (input.get() == nullptr || avformat_find_stream_info(input.get(), nullptr) < 0) {
    return {};
  }
  auto* video = input.first_stream(AVMEDIA_TYPE_VIDEO);
  const auto decoder = video != nullptr ? open_decoder(video->codecpar->codec_id, video) : nullptr;
  if (video == nullptr || !decoder) {
    return {};
  }
  input.select(*video);
  FramePicker picker(input, *video, *decoder);
  for (const int percent : {10, 30, 50, 75}) {
    picker.look_at(percent, 1);
  }
  picker.look_at(0, 300);  // For a clip with one key frame, or one that cannot seek.
  if (auto& frame = picker.best();
      needs_dolby_vision(*video) && frame.format == AV_PIX_FMT_YUV420P10LE) {
    // Only its first plane means what it does in other films, so the picture is black and white.
    frame.format = AV_PIX_FMT_GRAY10LE;
    frame.color_trc = AVCOL_TRC_SMPTE2084;
  }
  const auto orientation = orientation_of(*video);
  const auto aspect = av_guess_sample_aspect_ratio(input.get(), video, &picker.best());
  return shrink_to_jpeg(to_pixels(picker.best(), aspect, box.oriented(orientation)), orientation,
                        box);
}

}  // namespace hearth::home
