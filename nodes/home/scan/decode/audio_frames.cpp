// TagLib and FFmpeg both estimate the length of a file without a Xing header from its first
// frames, which is far off for a variable bit rate.

#include "nodes/home/scan/decode/audio_frames.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

namespace hearth::home {

namespace {

/// The length of what follows is extrapolated, so that a slow disk stays within the timeout.
constexpr std::uint64_t counted_bytes_max = 128U << 20U;

struct AudioFrame {
  std::uint64_t at = 0;
  std::uint32_t bytes = 0;  ///< Zero: there is no frame.
  std::uint32_t layer = 0;  ///< Zero: ADTS.
  std::uint32_t samples = 0;
  std::uint32_t rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint32_t kbps = 0;

  [[nodiscard]] double seconds() const { return static_cast<double>(samples) / rate_hz; }
};

/// `header` is the first eight bytes, big-endian.
AudioFrame parse_audio_frame(std::uint64_t header) {
  const auto bits = [header](unsigned first, unsigned count) {
    return static_cast<std::uint32_t>(header << first >> (64 - count));
  };
  AudioFrame frame;
  frame.layer = (4 - bits(13, 2)) % 4;
  if (bits(0, 12) == 0xFFF && frame.layer == 0 && bits(18, 4) < 13 && bits(30, 13) > 7) {
    static constexpr std::uint32_t adts_rates[] = {96000, 88200, 64000, 48000, 44100, 32000, 24000,
                                                   22050, 16000, 12000, 11025, 8000,  7350};
    frame.rate_hz = adts_rates[bits(18, 4)];
    frame.channels = bits(23, 3) == 7 ? 8 : bits(23, 3);
    frame.bytes = bits(30, 13);
    frame.samples = 1024 * (bits(54, 2) + 1);
    return frame;
  }
  const auto version = bits(11, 2);  // 3 is MPEG-1, 2 is MPEG-2 and 0 is MPEG-2.5.
  if (bits(0, 11) != 0x7FF || version == 1 || frame.layer == 0 || bits(16, 4) % 15 == 0 ||
      bits(20, 2) == 3) {
    return {};
  }
  static constexpr std::uint32_t rates[] = {44100, 48000, 32000};
  static constexpr std::uint32_t bit_rates[5][14] = {
      {32, 64, 96, 128, 160, 192, 224, 256, 288, 320, 352, 384, 416, 448},
      {32, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 384},
      {32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320},
      {32, 48, 56, 64, 80, 96, 112, 128, 144, 160, 176, 192, 224, 256},
      {8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160}};
  frame.kbps =
      bit_rates[version == 3 ? frame.layer - 1 : std::min(frame.layer + 2, 4U)][bits(16, 4) - 1];
  frame.rate_hz = rates[bits(20, 2)] / (4 - version);
  frame.channels = bits(24, 2) == 3 ? 1 : 2;
  frame.samples = frame.layer == 1 ? 384 : (frame.layer == 3 && version != 3 ? 576 : 1152);
  const std::uint32_t slot = frame.layer == 1 ? 4 : 1;
  frame.bytes = (frame.samples * frame.kbps * 125 / frame.rate_hz / slot + bits(22, 1)) * slot;
  return frame;
}

/// Finds frames through a small window on the file.
class AudioFrameReader {
 public:
  explicit AudioFrameReader(const ByteSource& file) : file_(file), end_(end_of_audio(file)) {}

  [[nodiscard]] std::uint64_t end() const { return end_; }

  AudioFrame frame_at(std::uint64_t at) {
    if (at < window_at_ || at + 8 > window_at_ + window_.size()) {
      window_ = file_.read(at, 8192);
      window_at_ = at;
    }
    auto frame = parse_audio_frame(number_at(window_, at - window_at_, 8));
    frame.at = at;
    return frame;
  }

  /// The first frame from `from` to `last` that is followed by more of its kind.
  std::optional<AudioFrame> find(std::uint64_t from, std::uint64_t last) {
    for (auto at = from; at <= last && at < end_; ++at) {
      if (const auto frame = frame_at(at); frame.bytes > 0 && starts_run(frame)) {
        return frame;
      }
    }
    return std::nullopt;
  }

 private:
  bool starts_run(const AudioFrame& first) {
    auto at = first.at + first.bytes;
    for (int i = 0; i < 3 && (i == 0 || at + 4 < end_); ++i) {
      const auto next = frame_at(at);
      if (next.layer != first.layer || next.rate_hz != first.rate_hz) {
        return false;
      }
      at += next.bytes;
    }
    return true;
  }

  const ByteSource& file_;
  std::uint64_t end_;
  std::string window_;
  std::uint64_t window_at_ = 0;
};

/// Zero without a header, or if the file was cut or joined after the header was written.
double stated_seconds(const ByteSource& file, const AudioFrame& first, std::uint64_t bytes) {
  const auto head = file.read(first.at, 64);
  std::uint64_t frames = 0;
  auto stated_bytes = bytes;
  if (const auto at = std::min(head.find("Xing"), head.find("Info")); at != std::string::npos) {
    const auto flags = number_at(head, at + 4, 4);
    frames = (flags & 1U) != 0 ? number_at(head, at + 8, 4) : 0;
    stated_bytes = (flags & 2U) != 0 ? number_at(head, at + 12, 4) : bytes;
  } else if (has_at(head, 36, "VBRI")) {
    stated_bytes = number_at(head, 46, 4);
    frames = number_at(head, 50, 4);
  }
  const bool matches = std::max(bytes, stated_bytes) - std::min(bytes, stated_bytes) <= bytes / 50;
  return matches ? static_cast<double>(frames) * first.seconds() : 0;
}

/// At a constant bit rate, every frame starts at a multiple of the mean frame size.
bool has_constant_rate(AudioFrameReader& reader, const AudioFrame& first) {
  constexpr std::uint64_t places = 4;
  constexpr std::uint64_t reach = 4096;
  const auto bytes = reader.end() - first.at;
  if (first.kbps == 0 || bytes < 4 * places * reach) {
    return false;
  }
  const auto mean_bytes = first.seconds() * first.kbps * 125;
  for (std::uint64_t place = 1; place <= places; ++place) {
    const auto from = first.at + bytes / places * place - reach;
    const auto frame = reader.find(from, from + reach);
    if (!frame || frame->kbps != first.kbps ||
        std::abs(std::remainder(static_cast<double>(frame->at - first.at), mean_bytes)) > 2) {
      return false;
    }
  }
  return true;
}

double counted_seconds(AudioFrameReader& reader, const AudioFrame& first) {
  const auto last = std::min(reader.end(), first.at + counted_bytes_max);
  double seconds = 0;
  for (std::optional frame = first; frame && frame->at < last;) {
    seconds += frame->seconds();
    const auto next = reader.frame_at(frame->at + frame->bytes);
    frame = next.rate_hz == frame->rate_hz ? next : reader.find(next.at, last);
  }
  return seconds * static_cast<double>(reader.end() - first.at) /
         static_cast<double>(last - first.at);
}

}  // namespace

std::uint64_t end_of_audio(const ByteSource& file) {
  auto end = file.size();
  if (end >= 128 && file.read(end - 128, 3) == "TAG") {
    end -= 128;
  }
  if (const auto footer = file.read(end - 32, 32); footer.starts_with("APETAGEX")) {
    const auto bytes =
        number_at(footer, 12, 4, false) + (number_at(footer, 23, 1) >= 0x80 ? 32 : 0);
    end -= bytes < end ? bytes : 0;
  }
  return end;
}

std::uint64_t id3v2_bytes(const ByteSource& file, std::uint64_t offset) {
  const auto head = file.read(offset, 10);
  std::uint64_t bytes = 0;
  for (std::size_t i = 6; i < 10; ++i) {
    bytes = bytes << 7U | (number_at(head, i, 1) & 0x7FU);
  }
  const bool has_footer = (number_at(head, 5, 1) & 0x10U) != 0;
  return head.starts_with("ID3") ? bytes + (has_footer ? 20 : 10) : 0;
}

std::uint64_t skip_id3v2(const ByteSource& file) {
  std::uint64_t at = 0;
  while (const auto bytes = id3v2_bytes(file, at)) {
    at += bytes;
  }
  return at;
}

ProbeAnswer probe_audio_frames(const ByteSource& file, std::uint64_t start,
                               std::uint64_t junk_max) {
  AudioFrameReader reader(file);
  const auto first = reader.find(start, start + junk_max);
  if (!first) {
    return {};
  }
  const auto bytes = reader.end() - first->at;
  auto seconds = stated_seconds(file, *first, bytes);
  if (seconds == 0) {
    seconds = has_constant_rate(reader, *first) ? static_cast<double>(bytes) / 125 / first->kbps
                                                : counted_seconds(reader, *first);
  }
  constexpr const char* containers[] = {"adts", "mp2", "mp2", "mp3"};
  constexpr const char* codecs[] = {"aac", "mp1", "mp2", "mp3"};
  ProbeAnswer answer;
  answer.readable = true;
  answer.duration_ms = static_cast<std::uint64_t>(std::llround(seconds * 1000));
  answer.details.container = containers[first->layer];
  answer.details.audio_codec = codecs[first->layer];
  answer.details.sample_rate_hz = first->rate_hz;
  answer.details.channels = first->channels;
  return answer;
}

}  // namespace hearth::home
