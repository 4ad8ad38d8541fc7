#pragma once

#include "messages/home/film_streams.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

extern "C" {
#include <libavcodec/avcodec.h>
#include <libavformat/avformat.h>
#include <libswscale/swscale.h>
}

namespace hearth::home {

struct AvFree {
  void operator()(AVIOContext* io) const;
  void operator()(AVFormatContext* context) const { avformat_close_input(&context); }
  void operator()(AVCodecContext* context) const { avcodec_free_context(&context); }
  void operator()(AVPacket* packet) const { av_packet_free(&packet); }
  void operator()(AVFrame* frame) const { av_frame_free(&frame); }
  void operator()(SwsContext* scaler) const { sws_freeContext(scaler); }
};

template <class Object>
using AvPtr = std::unique_ptr<Object, AvFree>;

struct ByteStretch {
  std::uint64_t first = 0;
  std::uint64_t end = UINT64_MAX;
};

/// A demuxer that reads `source` and may open nothing else.
class AvInput final {
 public:
  /// The content chooses the demuxer, unless `demuxer` names one. It sees only `stretch`.
  explicit AvInput(const ByteSource& source, const char* demuxer = nullptr,
                   ByteStretch stretch = {});
  AvInput(const AvInput&) = delete;
  AvInput& operator=(const AvInput&) = delete;

  /// Null if the source could not be opened. The other methods must not be called then.
  [[nodiscard]] AVFormatContext* get() const { return context_.get(); }
  /// The first stream of `type` that is no cover, or null.
  [[nodiscard]] AVStream* first_stream(AVMediaType type) const;
  /// Lets the demuxer skip the data of all other streams.
  void select(const AVStream& stream) const;
  /// The next packet of `stream`, valid until the next call. Null at the end.
  [[nodiscard]] AVPacket* next_packet(const AVStream& stream);

 private:
  static int read(void* self, std::uint8_t* to, int bytes);
  static std::int64_t seek(void* self, std::int64_t offset, int whence);

  ByteSource source_;
  std::uint64_t first_;
  std::uint64_t size_;
  std::uint64_t position_ = 0;  ///< From `first_`.
  AvPtr<AVIOContext> io_;
  AvPtr<AVFormatContext> context_;
  AvPtr<AVPacket> packet_{av_packet_alloc()};
};

/// A decoder with one thread and a limit on pixels, or null. If `stream` is null, `setup` may have
/// the codec's parameter sets.
[[nodiscard]] AvPtr<AVCodecContext> open_decoder(AVCodecID codec, const AVStream* stream,
                                                 std::string_view setup = {});
/// Empty for null.
[[nodiscard]] std::string_view bytes_of(const AVPacket* packet);
/// The type of the stream's sample entry in an MP4 file, such as "hvc1".
[[nodiscard]] std::string fourcc_of(const AVStream& stream);
/// Empty if there is no such tag.
[[nodiscard]] std::string tag_of(const AVDictionary* tags, const char* key);
/// Rounded down, and far from overflowing whatever the file states.
[[nodiscard]] std::int64_t bounded_time_ms(std::int64_t time, AVRational base);
/// The display matrix of a video stream as an EXIF orientation.
[[nodiscard]] int orientation_of(const AVStream& video);
/// Whether the picture is Dolby Vision without a base layer that other decoders show rightly.
[[nodiscard]] bool needs_dolby_vision(const AVStream& video);
[[nodiscard]] Transfer transfer_of(AVColorTransferCharacteristic curve);
/// The stream's codec, also where FFmpeg does not know Matroska's name for WebVTT.
[[nodiscard]] AVCodecID codec_of(const AVStream& stream);
[[nodiscard]] bool is_text_subtitle(const AVStream& stream);

}  // namespace hearth::home
