#include "nodes/home/transcode/segment_cutter.hpp"

#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/scan/decode/key_frame_slack.hpp"
#include "nodes/home/transcode/ffmpeg_command.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace hearth::transcode {

namespace {

constexpr std::uint64_t unused_bytes_max = 128U << 20U;
/// Small batches let a player begin early, and each costs a few hundred bytes.
constexpr std::size_t batch_samples = 30;
/// AC-3's first frame begins 5 ms before the sound that it encodes.
constexpr std::int64_t first_sound_lead_ms = 10;
/// FFmpeg writes in the order of time. If the picture is this far ahead, there is no more sound.
constexpr std::int64_t sound_wait_ms = 1000;
/// The last segment also takes what follows the film's stated end by so little.
constexpr std::int64_t overrun_ms = 2000;

bool is_shown_from(const Sample& sample, std::int64_t film_ms) {
  return sample.pts * 1000 >= (film_ms + timeline_start_ms) * sample.ticks_per_second;
}

template <class Condition>
std::size_t count_before(const std::deque<Sample>& track, Condition is_first) {
  return static_cast<std::size_t>(std::ranges::find_if(track, is_first) - track.begin());
}

std::vector<Sample> take_first(std::deque<Sample>& track, std::size_t count) {
  const auto end = track.begin() + static_cast<std::ptrdiff_t>(count);
  std::vector<Sample> taken(std::make_move_iterator(track.begin()), std::make_move_iterator(end));
  track.erase(track.begin(), end);
  return taken;
}

}  // namespace

SegmentCutter::SegmentCutter(const home::Item& item, const home::Rendition& first)
    : duration_ms_(item.duration_ms),
      has_picture_(item.kind == home::ItemKind::video),
      has_sound_(!has_picture_ || !media::sound_of(item, first.sound).codec.empty()),
      key_slack_ms_(media::encoding_of(item, first).copies_video ? home::key_frame_slack_ms : 0),
      format_(first.format == home::RenditionFormat::hls_segment
                  ? make_ts_format(has_picture_, static_cast<std::int64_t>(first.start_ms) * 90)
                  : make_mp4_format(has_picture_)),
      copies_h264_(key_slack_ms_ != 0 && item.details.video_codec == "h264"),
      filler_(PauseFiller::make(item, first)),
      segments_{{first}} {}

Result<void> SegmentCutter::feed(BytesView output) {
  has_ended_ = output.empty();
  unused_bytes_ += output.size();
  const auto known_sounds = samples_.sounds.size();
  if (unused_bytes_ > unused_bytes_max || !format_->read(output, samples_)) {
    return Error{ErrorCode::not_convertible,
                 "FFmpeg's output cannot be cut into segments: use the original"};
  }
  if (copies_h264_ && !closer_ && !samples_.pictures.empty()) {
    closer_.emplace(format_->header());
  }
  unused_bytes_ += filler_ ? filler_->fill(samples_, known_sounds) : 0;
  return {};
}

Bytes SegmentCutter::take() {
  Bytes bytes;
  for (; current_ < segments_.size() && cut(segments_[current_].rendition, bytes); ++current_) {
    segments_[current_].end_byte = taken_bytes_ + bytes.size();
    batches_ = 0;
    has_written_picture_ = false;
  }
  taken_bytes_ += bytes.size();
  return bytes;
}

std::uint64_t SegmentCutter::first_byte(std::size_t segment) const {
  return segment == 0 ? 0 : segments_.at(segment - 1).end_byte.value_or(taken_bytes_);
}

bool SegmentCutter::cut(const home::Rendition& segment, Bytes& to) {
  if (segment.format == home::RenditionFormat::hls_header) {
    const auto header = format_->header();
    to.insert(to.end(), header.begin(), header.end());
    return !header.empty() || has_ended_;
  }
  drop_before(static_cast<std::int64_t>(segment.start_ms));
  const auto stated_end_ms = segment.start_ms + segment.length_ms;
  const auto end_ms = static_cast<std::int64_t>(stated_end_ms) +
                      (duration_ms_ != 0 && stated_end_ms >= duration_ms_ ? overrun_ms : 0);
  if (!has_key_frame_ && !samples_.pictures.empty()) {
    return false;  // It is not yet known which pictures lead up to the first key frame.
  }
  const auto [pictures, has_all_pictures] = pictures_before(end_ms);
  const auto sounds = count_before(
      samples_.sounds, [end_ms](const Sample& sound) { return is_shown_from(sound, end_ms); });
  const bool has_all_sounds = !has_sound_ || sounds < samples_.sounds.size() ||
                              (has_all_pictures && !filler_ &&
                               is_shown_from(samples_.pictures.back(), end_ms + sound_wait_ms));
  if (has_ended_ || ((has_all_pictures || !has_picture_) && has_all_sounds)) {
    write(pictures, sounds, true, to);
    return true;
  }
  if (pictures + sounds >= batch_samples) {
    // One sample of each track is kept for the last batch.
    write(std::max<std::size_t>(pictures, 1) - 1, std::max<std::size_t>(sounds, 1) - 1, false, to);
  }
  return false;
}

/// A key frame decides for the frames that follow it, whose own times may be earlier. Without a
/// time, the cut is at the first key frame.
std::pair<std::size_t, bool> SegmentCutter::pictures_before(std::optional<std::int64_t> time_ms) {
  const auto key = count_before(samples_.pictures, [&](const Sample& picture) {
    return picture.is_key && (!time_ms || is_shown_from(picture, *time_ms - key_slack_ms_));
  });
  if (key == samples_.pictures.size()) {
    return {key, false};
  }
  const auto moved = closer_ ? closer_->split(samples_.pictures, key, has_ended_) : key;
  return {moved.value_or(key), moved.has_value()};
}

/// FFmpeg starts a little early, so that its decoders and encoders have settled by the start.
void SegmentCutter::drop_before(std::int64_t start_ms) {
  std::size_t early_pictures = 0;
  if (!has_key_frame_) {
    std::tie(early_pictures, has_key_frame_) =
        pictures_before(start_ms == 0 ? std::nullopt : std::optional(start_ms));
  }
  const auto early_sounds = count_before(samples_.sounds, [start_ms](const Sample& sound) {
    return is_shown_from(sound, start_ms == 0 ? -first_sound_lead_ms : start_ms);
  });
  take_first(samples_.pictures, early_pictures);
  take_first(samples_.sounds, early_sounds);
  if (early_pictures + early_sounds != 0) {
    unused_bytes_ = 0;
  }
}

void SegmentCutter::write(std::size_t pictures, std::size_t sounds, bool is_last, Bytes& to) {
  if (pictures + sounds == 0) {
    return;
  }
  const auto start_ms = segments_[current_].rendition.start_ms;
  auto taken = take_first(samples_.pictures, pictures);
  for (auto& picture : taken) {
    if (closer_) {
      closer_->rewrite(picture, !std::exchange(has_written_picture_, true));
    }
  }
  format_->write({.pictures = taken,
                  .sounds = take_first(samples_.sounds, sounds),
                  .sequence = static_cast<std::uint32_t>(start_ms / 10) + batches_ + 1,
                  .begins_segment = batches_ == 0,
                  .ends_segment = is_last},
                 to);
  ++batches_;
  unused_bytes_ = 0;
}

}  // namespace hearth::transcode
