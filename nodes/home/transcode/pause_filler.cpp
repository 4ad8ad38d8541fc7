#include "nodes/home/transcode/pause_filler.hpp"

#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/transcode/ffmpeg_command.hpp"
#include "nodes/home/transcode/silent_frame.hpp"

#include <cmath>
#include <iterator>
#include <utility>
#include <vector>

namespace hearth::transcode {

namespace {

/// A shorter hole may be a rough timestamp, and is not noticed.
constexpr double pause_min_s = 0.04;
/// FFmpeg writes in the order of time. If the picture is this far ahead, the sound has paused.
constexpr double picture_lead_s = 0.5;
/// About ten minutes. It bounds what a wild timestamp costs.
constexpr std::size_t added_frames_max = 30'000;

double decoded_at_s(const Sample& sample) {
  return static_cast<double>(sample.dts) / sample.ticks_per_second;
}

}  // namespace

std::optional<PauseFiller> PauseFiller::make(const home::Item& item, const home::Rendition& first) {
  const auto sound = media::sound_of(item, first.sound);
  const bool is_transport_stream = first.format == home::RenditionFormat::hls_segment;
  auto frame = silent_frame_for(sound, is_transport_stream);
  if (item.kind != home::ItemKind::video || !media::encoding_of(item, first).copies_audio ||
      frame.data.empty()) {
    return std::nullopt;
  }
  PauseFiller filler;
  filler.silence_ = {.ticks_per_second = is_transport_stream ? 90'000 : sound.sample_rate_hz,
                     .duration = frame.samples,
                     .is_key = true,
                     .data = std::move(frame.data)};
  filler.frame_s_ = static_cast<double>(frame.samples) / sound.sample_rate_hz;
  if (first.start_ms != 0) {  // A seek may lead into a pause.
    filler.end_s_ =
        static_cast<double>(first.start_ms + timeline_start_ms) / 1000 - 2 * pause_min_s;
  }
  return filler;
}

std::size_t PauseFiller::fill(SampleQueues& samples, std::size_t first_new) {
  auto& sounds = samples.sounds;
  const auto begin = sounds.begin() + static_cast<std::ptrdiff_t>(first_new);
  std::vector<Sample> fresh(std::make_move_iterator(begin), std::make_move_iterator(sounds.end()));
  sounds.resize(first_new);
  added_frames_ = 0;
  for (auto& sound : fresh) {
    const auto time_s = decoded_at_s(sound);
    // FFmpeg's MP4 muxer may date the first frame after a pause back to its start.
    if (is_in_pause_ && time_s + frame_s_ < end_s_) {
      continue;
    }
    silence_.ticks_per_second = sound.ticks_per_second;
    fill_until(time_s, sounds);
    is_in_pause_ = false;
    append(std::move(sound), sounds);
  }
  if (!samples.pictures.empty()) {
    fill_until(decoded_at_s(samples.pictures.back()) - picture_lead_s, sounds);
  }
  return added_frames_ * (sizeof(Sample) + silence_.data.size());
}

void PauseFiller::fill_until(double time_s, std::deque<Sample>& sounds) {
  if (!end_s_ || (!is_in_pause_ && time_s - *end_s_ < pause_min_s)) {
    return;
  }
  for (auto frame = std::llround(*end_s_ / frame_s_);
       frame < std::llround(time_s / frame_s_) && added_frames_ < added_frames_max; ++frame) {
    silence_.dts = silence_.pts =
        std::llround(static_cast<double>(frame) * frame_s_ * silence_.ticks_per_second);
    append(silence_, sounds);
    is_in_pause_ = true;
    ++added_frames_;
  }
}

/// MP4 states times by durations, and FFmpeg has stretched the frame before a pause over it.
void PauseFiller::append(Sample sound, std::deque<Sample>& sounds) {
  if (!sounds.empty() && sound.dts > sounds.back().dts) {
    sounds.back().duration = static_cast<std::uint32_t>(sound.dts - sounds.back().dts);
  }
  end_s_ = decoded_at_s(sound) + frame_s_;
  sounds.push_back(std::move(sound));
}

}  // namespace hearth::transcode
