#include "nodes/home/scan/decode/closed_captions.hpp"

#include "nodes/home/scan/decode/av_input.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <span>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// CaptionDecoder takes the frames in the order of the file, and decodes their captions in the
/// order in which they are shown.
class CaptionDecoder {
 public:
  explicit CaptionDecoder(std::int64_t start_ms) : last_ms_(start_ms), shift_ms_(-start_ms) {}

  void add(std::int64_t time_ms, std::string_view data) {
    constexpr std::size_t reordered_frames_max = 32;
    constexpr std::int64_t jump_ms = 10'000;
    // A recording whose timestamps jump is played without the gap.
    if (const auto step_ms = time_ms - std::exchange(last_ms_, time_ms);
        std::abs(step_ms) > jump_ms) {
      shift_ms_ -= step_ms;
    }
    waiting_.emplace(time_ms + shift_ms_, data);
    if (waiting_.size() > reordered_frames_max) {
      decode_first();
    }
  }

  std::vector<Cue> finish() {
    // The decoder gives a caption when that is erased, so the last one needs this command too.
    waiting_.emplace(last_ms_ + shift_ms_ + 1000, "\xFC\x94\x2C");
    while (!waiting_.empty()) {
      decode_first();
    }
    return std::move(cues_);
  }

 private:
  void decode_first() {
    auto frame = waiting_.extract(waiting_.begin());
    if (!decoder_ || frame.mapped().empty()) {
      return;
    }
    decoder_->pkt_timebase = {1, 1000};
    packet_->data = reinterpret_cast<std::uint8_t*>(frame.mapped().data());
    packet_->size = static_cast<int>(frame.mapped().size());
    packet_->pts = frame.key();
    AVSubtitle subtitle{};
    int got = 0;
    avcodec_decode_subtitle2(decoder_.get(), &subtitle, &got, packet_.get());
    for (const auto* part : std::span(subtitle.rects, subtitle.num_rects)) {
      const auto start_ms = std::max<std::int64_t>(subtitle.pts / 1000, 0);
      cues_.push_back({start_ms, start_ms + subtitle.end_display_time,
                       without_positions(part->ass != nullptr ? part->ass : "")});
    }
    avsubtitle_free(&subtitle);
  }

  /// Each row of a caption has its own place on a grid, which one cue cannot have.
  static std::string without_positions(std::string event) {
    for (const auto* code : {"{\\an", "{\\pos("}) {
      for (auto at = event.find(code); at != std::string::npos; at = event.find(code, at)) {
        event.erase(at, std::min(event.find('}', at), event.size()) - at + 1);
      }
    }
    return event;
  }

  AvPtr<AVCodecContext> decoder_ = open_decoder(AV_CODEC_ID_EIA_608, nullptr);
  AvPtr<AVPacket> packet_{av_packet_alloc()};
  std::multimap<std::int64_t, std::string> waiting_;
  std::int64_t last_ms_;
  std::int64_t shift_ms_;
  std::vector<Cue> cues_;
};

}  // namespace

std::string_view caption_data_in(std::string_view frame) {
  // The user data precedes the slices. Its marker bits rule out H.264's emulation prevention.
  constexpr std::size_t reach = 8192;
  constexpr std::string_view mark = "GA94\3";
  constexpr std::size_t head_bytes = 2;
  const auto at = frame.substr(0, reach).find(mark);
  if (at == std::string_view::npos || frame.size() < at + mark.size() + head_bytes) {
    return {};
  }
  const auto count = number_at(frame, at + mark.size(), 1) & 0x1FU;
  const auto data = frame.substr(at + mark.size() + head_bytes, 3 * count);
  return data.size() == 3 * count ? data : std::string_view();
}

std::vector<Cue> decode_captions(const ByteSource& film, std::uint32_t stream) {
  AvInput input(film);
  if (input.get() == nullptr) {
    return {};
  }
  input.get()->flags |= AVFMT_FLAG_GENPTS;
  const auto* video = avformat_find_stream_info(input.get(), nullptr) < 0
                          ? nullptr
                          : input.first_stream(AVMEDIA_TYPE_VIDEO);
  if (video == nullptr || std::cmp_not_equal(video->index, stream)) {
    return {};
  }
  input.select(*video);
  CaptionDecoder captions(std::max<std::int64_t>(input.get()->start_time, 0) / 1000);
  while (const auto* packet = input.next_packet(*video)) {
    if (packet->pts != AV_NOPTS_VALUE) {
      captions.add(bounded_time_ms(packet->pts, video->time_base),
                   caption_data_in(bytes_of(packet)));
    }
  }
  // Half of a track must not pass for the whole.
  return input.get()->pb->error == AVERROR(EIO) ? std::vector<Cue>() : captions.finish();
}

}  // namespace hearth::home
