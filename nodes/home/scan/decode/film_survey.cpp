#include "nodes/home/scan/decode/film_survey.hpp"

#include "nodes/home/scan/decode/timestamp_jumps.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::int64_t survey_whole_bytes_max = 16 << 20;
constexpr std::int64_t survey_head_bytes_max = 4 << 20;
constexpr std::int64_t survey_tail_bytes_max = 48 << 20;
constexpr std::int64_t survey_tail_ms = 3000;
/// Players hide so much of a missing start or end, and of a hole.
constexpr std::int64_t unnoticed_edge_ms = 250;
constexpr std::int64_t unnoticed_hole_ms = 30;
/// A conversion pads every track for longer than this.
constexpr std::int64_t padded_ms = 2000;
constexpr std::int64_t no_time_ms = std::numeric_limits<std::int64_t>::max() / 4;

/// FrameDistance finds the longest time between two frames, which come in the order of decoding.
class FrameDistance {
 public:
  void see(std::int64_t time_ms) {
    constexpr std::size_t reordered_max = 32;
    times_ms_.insert(time_ms);
    measure_until(reordered_max);
  }

  /// Measures the remaining frames. Call it at a seek and at the end.
  void finish() {
    measure_until(1);
    times_ms_.clear();
  }

  [[nodiscard]] std::int64_t longest_ms() const { return longest_ms_; }

 private:
  void measure_until(std::size_t left) {
    while (times_ms_.size() > left) {
      const auto first_ms = *times_ms_.begin();
      longest_ms_ = std::max(longest_ms_, *times_ms_.erase(times_ms_.begin()) - first_ms);
    }
  }

  std::set<std::int64_t> times_ms_;
  std::int64_t longest_ms_ = 0;
};

/// What has been seen of one track.
struct TrackTimes {
  std::int64_t first_ms = no_time_ms;
  std::int64_t end_ms = -no_time_ms;
  std::int64_t frame_ms_max = 0;  ///< For packets that do not state their length.
  std::int64_t hole_ms = 0;       ///< The longest, of a sound.
  std::int64_t key_distance_ms = 0;
  bool has_packets = false;
  std::optional<std::int64_t> next_ms = {};  ///< Unset after a seek, like the next one.
  std::optional<std::int64_t> key_ms = {};
  FrameDistance frames = {};  ///< Unused for MP4, of which only the index is read.

  void see(std::int64_t time_ms, std::int64_t length_ms, bool is_key) {
    first_ms = std::min(first_ms, time_ms);
    end_ms = std::max(end_ms, time_ms + length_ms);
    hole_ms = std::max(hole_ms, time_ms - next_ms.value_or(time_ms));
    next_ms = time_ms + (length_ms > 0 ? length_ms : frame_ms_max);
    key_distance_ms = std::max(key_distance_ms, time_ms - key_ms.value_or(time_ms));
    key_ms = is_key ? time_ms : key_ms;
  }
};

struct FilmTimes {
  std::map<int, TrackTimes> tracks;  ///< The picture and the sounds, by stream index.
  std::int64_t first_ms = no_time_ms;
  std::int64_t end_ms = -no_time_ms;
  bool has_end = false;   ///< Whether the file's last packets were seen.
  bool is_whole = false;  ///< Whether all were.
};

/// It need be exact only for the sounds that HLS may copy.
std::int64_t longest_frame_ms(const AVCodecParameters& codec) {
  constexpr std::int64_t frame_samples_max = 2048;
  const auto id = codec.codec_id;
  return id == AV_CODEC_ID_AAC || id == AV_CODEC_ID_AC3 || id == AV_CODEC_ID_EAC3
             ? frame_samples_max * 1000 / std::max(codec.sample_rate, 8000)
             : padded_ms;
}

bool has_format(const AvInput& film, std::string_view name) {
  return std::string_view(film.get()->iformat->name).starts_with(name);
}

bool is_pes_stream(const AvInput& film) {
  return has_format(film, "mpeg") && !has_format(film, "mpegvideo");
}

/// How far to read.
struct SurveyReach {
  std::int64_t bytes_max = 0;
  std::int64_t enough_ms = no_time_ms;  ///< From the start of the picture.
  bool ends_at_key_frame = false;       ///< The first one after `enough_ms`.
};

/// Returns whether it got to the end of the file.
bool read_times(AvInput& film, SurveyReach reach, FilmTimes& times) {
  const auto* video = film.first_stream(AVMEDIA_TYPE_VIDEO);
  const AvPtr<AVPacket> packet(av_packet_alloc());
  for (auto& [index, track] : times.tracks) {
    track.next_ms = track.key_ms = std::nullopt;
    track.frames.finish();
  }
  // Empty packets count too, so that the loop is bounded.
  for (std::int64_t bytes = 0; bytes <= reach.bytes_max; bytes += packet->size + 8) {
    av_packet_unref(packet.get());
    if (const auto status = av_read_frame(film.get(), packet.get()); status < 0) {
      return status == AVERROR_EOF;
    }
    const auto found = times.tracks.find(packet->stream_index);
    const auto time = packet->pts != AV_NOPTS_VALUE ? packet->pts : packet->dts;
    if (found == times.tracks.end()) {
      continue;
    }
    auto& track = found->second;
    track.has_packets = true;
    if (time == AV_NOPTS_VALUE) {
      track.next_ms.reset();
      continue;
    }
    const auto* stream = film.get()->streams[packet->stream_index];
    const auto time_ms = bounded_time_ms(time, stream->time_base);
    const bool is_key = (packet->flags & AV_PKT_FLAG_KEY) != 0;
    track.see(time_ms, bounded_time_ms(packet->duration, stream->time_base), is_key);
    track.frames.see(time_ms);
    if (stream == video && time_ms - track.first_ms > reach.enough_ms &&
        (is_key || !reach.ends_at_key_frame)) {
      break;
    }
  }
  return false;
}

void read_mp4_times(AVStream& stream, TrackTimes& track) {
  track.has_packets = avformat_index_get_entries_count(&stream) != 0 || stream.duration > 0;
  for (int index = 0; index < avformat_index_get_entries_count(&stream); ++index) {
    track.see(
        bounded_time_ms(avformat_index_get_entry(&stream, index)->timestamp, stream.time_base), 0,
        true);
  }
  // The index has decoding times, and also lists what an edit hides.
  if (stream.start_time != AV_NOPTS_VALUE && stream.duration > 0) {
    track.first_ms = bounded_time_ms(stream.start_time, stream.time_base);
    track.end_ms = track.first_ms + bounded_time_ms(stream.duration, stream.time_base);
  }
}

/// The position of a tag a few seconds before the end. Each tag is followed by its size.
std::optional<std::int64_t> flv_tail(const ByteSource& file) {
  constexpr std::uint64_t header_bytes = 11;
  constexpr int tags_max = 2000;
  auto position = file.size();
  std::uint64_t end_ms = 0;
  for (int count = 0; count < tags_max && position > header_bytes; ++count) {
    const auto size = number_at(file.read(position - 4, 4), 0, 4);
    position -= std::min(position, size + 4);
    const auto header = file.read(position, header_bytes);
    if (number_at(header, 1, 3) + header_bytes != size) {
      break;
    }
    const auto time_ms = number_at(header, 7, 1) << 24U | number_at(header, 4, 3);
    end_ms = std::max(end_ms, time_ms);
    if (time_ms + survey_tail_ms < end_ms) {
      return static_cast<std::int64_t>(position);
    }
  }
  return std::nullopt;
}

/// In another file without an index, a seek to the end could read all of it.
bool seek_to_tail(const ByteSource& file, AvInput& film, bool has_index) {
  auto& context = *film.get();
  if (has_format(film, "flv")) {
    const auto position = flv_tail(file);
    return position && av_seek_frame(&context, -1, *position, AVSEEK_FLAG_BYTE) >= 0;
  }
  const auto start = is_pes_stream(film) ? std::max<std::int64_t>(context.start_time, 0) : 0;
  const auto near_end = av_sat_add64(start, context.duration - survey_tail_ms * 1000);
  return (has_index || has_format(film, "avi") || is_pes_stream(film)) && context.duration > 0 &&
         av_seek_frame(&context, -1, near_end, AVSEEK_FLAG_BACKWARD) >= 0;
}

/// Encoders limit the frames between two key frames. So if one distance in the index is much longer
/// than all others, a frame may stay there.
void read_longest_gop(AvInput& film, FilmTimes& times) {
  constexpr std::int64_t excess_min_ms = 500;
  auto& video = *film.first_stream(AVMEDIA_TYPE_VIDEO);
  const auto time_ms_at = [&video](int index) {
    return bounded_time_ms(avformat_index_get_entry(&video, index)->timestamp, video.time_base);
  };
  std::int64_t longest_ms = 0;
  std::int64_t second_ms = 0;
  int longest = 0;
  for (int index = 0; index + 1 < avformat_index_get_entries_count(&video); ++index) {
    const auto length_ms = time_ms_at(index + 1) - time_ms_at(index);
    second_ms = std::max(second_ms, std::min(length_ms, longest_ms));
    longest = length_ms > longest_ms ? index : longest;
    longest_ms = std::max(longest_ms, length_ms);
  }
  if (longest_ms > second_ms + excess_min_ms &&
      av_seek_frame(film.get(), video.index, avformat_index_get_entry(&video, longest)->timestamp,
                    AVSEEK_FLAG_BACKWARD) >= 0) {
    const auto enough_ms = time_ms_at(longest) + longest_ms - times.tracks[video.index].first_ms;
    read_times(film, {survey_whole_bytes_max, enough_ms - 1}, times);
  }
}

void sample_times(const ByteSource& file, AvInput& film, bool has_index, FilmTimes& times) {
  // A seek in a stream must know how far apart its key frames are.
  const bool is_stream = is_pes_stream(film) || has_format(film, "flv");
  read_times(
      film, {is_stream ? survey_whole_bytes_max : survey_head_bytes_max, survey_tail_ms, is_stream},
      times);
  // A second language may be sent only during the programme itself.
  const auto is_empty = [](const auto& track) { return !track.second.has_packets; };
  if (has_format(film, "mpegts") && std::ranges::any_of(times.tracks, is_empty) &&
      av_seek_frame(film.get(), -1, avio_size(film.get()->pb) / 2, AVSEEK_FLAG_BYTE) >= 0) {
    read_times(film, {survey_head_bytes_max}, times);
  }
  times.has_end =
      seek_to_tail(file, film, has_index) && read_times(film, {survey_tail_bytes_max}, times);
  if (has_index) {
    read_longest_gop(film, times);
  }
}

/// `film` must be at its start.
FilmTimes times_of(const ByteSource& file, AvInput& film, bool has_index) {
  auto& context = *film.get();
  FilmTimes times;
  for (const auto* stream : std::span(context.streams, context.nb_streams)) {
    if (stream == film.first_stream(AVMEDIA_TYPE_VIDEO) ||
        stream->codecpar->codec_type == AVMEDIA_TYPE_AUDIO) {
      times.tracks[stream->index].frame_ms_max = longest_frame_ms(*stream->codecpar);
    }
  }
  if (has_format(film, "mov")) {
    times.has_end = times.is_whole = true;
    for (auto& [index, track] : times.tracks) {
      read_mp4_times(*context.streams[index], track);
    }
  } else if (avio_size(context.pb) <= survey_whole_bytes_max) {
    times.has_end = times.is_whole = read_times(film, {2 * survey_whole_bytes_max}, times);
  } else {
    sample_times(file, film, has_index, times);
  }
  for (auto& [index, track] : times.tracks) {
    track.frames.finish();
    times.first_ms = std::min(times.first_ms, track.first_ms);
    times.end_ms = std::max(times.end_ms, track.end_ms);
  }
  times.has_end = times.has_end && times.first_ms < times.end_ms;
  return times;
}

std::uint32_t as_stored_ms(std::int64_t time_ms) {
  return static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(time_ms, 0, std::numeric_limits<std::uint32_t>::max()));
}

/// `stretch` is `film` or one of its parts, whose streams are matched by their ids. Returns the
/// streams of the sounds that have packets.
std::set<std::uint32_t> note_gaps(const AvInput& film, const AvInput& stretch,
                                  const FilmTimes& times, ItemDetails& details) {
  std::set<std::uint32_t> heard;
  auto& picture = details.picture;
  // Sound that is never copied into segments is only affected by a long absence.
  const bool may_be_copied = picture.key_frame_gap_ms != 0;
  const auto edge_ms = may_be_copied ? unnoticed_edge_ms : padded_ms;
  const auto missing_ms = [&times](const TrackTimes& track) {
    return times.has_end ? times.end_ms - track.end_ms : 0;
  };
  for (const auto& [index, track] : times.tracks) {
    const auto& stream = *stretch.get()->streams[index];
    if (stream.codecpar->codec_type == AVMEDIA_TYPE_VIDEO) {
      picture.ends_early |= missing_ms(track) > padded_ms;
      // With an index, the distance is that of any two frames, which tells of a still picture.
      const bool is_mp4 = has_format(film, "mov");
      const auto last_ms =
          times.has_end && track.key_ms && !is_mp4 ? times.end_ms - *track.key_ms : 0;
      const auto seen_ms = may_be_copied && !is_mp4 ? track.frames.longest_ms()
                                                    : std::max(track.key_distance_ms, last_ms);
      picture.key_frame_search_ms = std::max(picture.key_frame_search_ms, as_stored_ms(seen_ms));
      continue;
    }
    for (auto& sound : details.sounds) {
      const bool is_it = has_format(film, "mpeg")
                             ? film.get()->streams[sound.stream]->id == stream.id
                             : std::cmp_equal(sound.stream, index);
      sound.has_gaps |=
          is_it && (track.first_ms - times.first_ms > edge_ms || missing_ms(track) > edge_ms ||
                    track.hole_ms > (may_be_copied ? unnoticed_hole_ms : padded_ms));
      if (is_it && track.has_packets) {
        heard.insert(sound.stream);
      }
    }
  }
  return heard;
}

/// A broadcast announces tracks that it does not send. If the film was only sampled, a track is
/// kept whose format is known.
void drop_empty_sounds(const std::set<std::uint32_t>& heard, bool is_whole, ItemDetails& details) {
  std::erase_if(details.sounds, [&](const SoundTrack& sound) {
    return !heard.contains(sound.stream) && (is_whole || sound.channels == 0);
  });
}

void survey_parts(const ByteSource& file, const AvInput& film,
                  std::span<const std::uint64_t> first_bytes, ProbeAnswer& answer) {
  auto& parts = answer.details.picture.parts;
  std::uint64_t duration_ms = 0;
  std::set<std::uint32_t> heard;
  for (std::size_t index = 0; index < first_bytes.size(); ++index) {
    const auto end = index + 1 < first_bytes.size() ? first_bytes[index + 1] : file.size();
    AvInput part(file, nullptr, {first_bytes[index], end});
    if (part.get() == nullptr || avformat_find_stream_info(part.get(), nullptr) < 0 ||
        part.get()->start_time == AV_NOPTS_VALUE) {
      continue;  // It is too short to be recognised, and stays with the part before it.
    }
    // FFmpeg joins the parts at their `start_time`.
    const auto start_ms = bounded_time_ms(part.get()->start_time, {1, AV_TIME_BASE});
    const auto stated_ms = bounded_time_ms(part.get()->duration, {1, AV_TIME_BASE});
    const auto times = times_of(file, part, false);
    heard.merge(note_gaps(film, part, times, answer.details));
    parts.push_back(
        {first_bytes[index], as_stored_ms(times.has_end ? times.end_ms - start_ms : stated_ms)});
    duration_ms += parts.back().duration_ms;
  }
  if (parts.empty()) {
    return;
  }
  answer.duration_ms = duration_ms;
  drop_empty_sounds(heard, false, answer.details);
  if (answer.details.container == "mpeg") {
    const auto use_id = [&film](auto& track) {
      track.stream = static_cast<std::uint32_t>(film.get()->streams[track.stream]->id);
    };
    std::ranges::for_each(answer.details.sounds, use_id);
    std::ranges::for_each(answer.details.picture_subtitles, use_id);
  }
}

/// The packet's NAL units have lengths of four bytes, as nearly all files write them.
bool is_idr_frame(const AVPacket& packet, bool is_hevc) {
  const auto data = bytes_of(&packet);
  for (std::uint64_t at = 0; at + 4 < data.size(); at += 4 + number_at(data, at, 4)) {
    const auto header = number_at(data, at + 4, 1);
    const auto type = is_hevc ? header >> 1U & 63U : header & 31U;
    if (is_hevc ? type == 19 || type == 20 : type == 5) {
      return true;
    }
  }
  return false;
}

}  // namespace

void survey_film(const ByteSource& file, const AvInput& film, ProbeAnswer& answer) {
  const auto& container = answer.details.container;
  // The script that joins a program stream's parts names the usual id of its picture.
  if (container == "mpegts" ||
      (container == "mpeg" && film.first_stream(AVMEDIA_TYPE_VIDEO)->id == 0x1E0)) {
    if (const auto first_bytes = find_parts(file, film); first_bytes.size() > 1) {
      survey_parts(file, film, first_bytes, answer);
      return;
    }
  }
  // The header of Matroska and MP4 lists their streams. Only an index is read of MP4.
  AvInput again(file);
  if (again.get() == nullptr ||
      (again.get()->ctx_flags != 0 && avformat_find_stream_info(again.get(), nullptr) < 0)) {
    return;
  }
  const auto times = times_of(file, again, answer.details.picture.key_frame_gap_ms != 0);
  drop_empty_sounds(note_gaps(film, again, times, answer.details), times.is_whole, answer.details);
  // Matroska and FLV state their end, which is their length only if they start at zero. That end
  // may also be a subtitle's. AVI states the length of its picture.
  const auto true_ms = times.end_ms - times.first_ms;
  const auto stated_ms = static_cast<std::int64_t>(answer.duration_ms);
  const bool may_be_wrong = has_format(film, "matroska") || container == "flv" ||
                            (container == "avi" && true_ms > stated_ms);
  if (times.has_end && may_be_wrong && stated_ms != 0 &&
      std::abs(true_ms - stated_ms) > unnoticed_edge_ms) {
    answer.duration_ms = static_cast<std::uint64_t>(true_ms);
  }
}

bool has_closed_gops(AvInput& film) {
  constexpr int samples = 6;
  auto* video = film.first_stream(AVMEDIA_TYPE_VIDEO);
  const auto codec = video->codecpar->codec_id;
  if (codec != AV_CODEC_ID_H264 && codec != AV_CODEC_ID_HEVC) {
    return codec == AV_CODEC_ID_VP9 || codec == AV_CODEC_ID_AV1;
  }
  const auto count = avformat_index_get_entries_count(video);
  for (int sample = 1; sample <= samples && count != 0; ++sample) {
    const auto index = static_cast<int>(std::int64_t{count - 1} * sample / samples);
    av_seek_frame(film.get(), video->index, avformat_index_get_entry(video, index)->timestamp,
                  AVSEEK_FLAG_BACKWARD);
    const auto* packet = film.next_packet(*video);
    if (packet == nullptr || !is_idr_frame(*packet, codec == AV_CODEC_ID_HEVC)) {
      return false;
    }
  }
  return count != 0;
}

}  // namespace hearth::home
