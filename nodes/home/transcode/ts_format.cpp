// MPEG-TS (ISO/IEC 13818-1), as far as FFmpeg's muxer uses it for H.264 and AAC.

#include "nodes/home/media/byte_writer.hpp"
#include "nodes/home/transcode/segment_format.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace hearth::transcode {

namespace {

constexpr std::size_t ts_packet_bytes = 188;
constexpr std::size_t ts_payload_bytes = 184;
constexpr std::uint8_t ts_sync_byte = 0x47;
constexpr std::uint32_t ts_ticks_per_second = 90'000;
constexpr std::int64_t ts_clock_period = std::int64_t{1} << 33U;
/// How long before its decoding time a frame is said to arrive.
constexpr std::int64_t pcr_lead_ticks = 63'000;
constexpr unsigned continuity_period = 16;

constexpr unsigned pat_pid = 0;
constexpr unsigned pmt_pid = 0x1000;
constexpr unsigned first_stream_pid = 0x100;

constexpr unsigned unit_start_flag = 0x4000;
constexpr unsigned pid_mask = 0x1FFF;
constexpr unsigned has_adaptation_flag = 0x20;
constexpr unsigned has_payload_flag = 0x10;
constexpr unsigned random_access_flag = 0x40;
constexpr unsigned pcr_flag = 0x10;
constexpr unsigned pes_pts_flag = 0x80;
constexpr unsigned pes_dts_flag = 0x40;
constexpr std::size_t pes_fixed_bytes = 9;
constexpr std::size_t pes_time_bytes = 5;

/// Sound frames share a PES packet, because each one is padded to whole TS packets.
constexpr std::size_t shared_pes_frames_max = 10;
constexpr std::size_t shared_pes_bytes_max = 2900;

std::uint64_t on_ts_clock(std::int64_t ticks) {
  return static_cast<std::uint64_t>(ticks) % ts_clock_period;
}

/// A PES timestamp has its bits in groups of 3, 15 and 15, each followed by a marker bit.
void write_pes_time(unsigned prefix, std::int64_t ticks, Bytes& to) {
  const auto time = on_ts_clock(ticks);
  media::ByteWriter(to)
      .big(prefix << 4U | time >> 30U << 1U | 1U, 1)
      .big(time >> 15U << 1U | 1U, 2)
      .big(time << 1U | 1U, 2);
}

std::int64_t pes_time_near(BytesView pes, std::size_t at, std::int64_t near) {
  const auto time = (big_endian_at(pes, at, 1) >> 1U & 7U) << 30U |
                    big_endian_at(pes, at + 1, 2) >> 1U << 15U |
                    big_endian_at(pes, at + 3, 2) >> 1U;
  const auto ahead = static_cast<std::int64_t>(on_ts_clock(static_cast<std::int64_t>(time) - near));
  return near + (ahead < ts_clock_period / 2 ? ahead : ahead - ts_clock_period);
}

Bytes pes_packet(std::span<const Sample> frames, bool is_picture) {
  constexpr unsigned video_start_code = 0x1E0;
  constexpr unsigned audio_start_code = 0x1C0;
  constexpr unsigned marker_bits = 0x80;
  const auto& first = frames.front();
  const bool has_dts = first.dts != first.pts;
  const auto time_bytes = pes_time_bytes * (has_dts ? 2 : 1);
  auto length = 3 + time_bytes;
  for (const auto& frame : frames) {
    length += frame.data.size();
  }
  Bytes pes;
  pes.reserve(length + 6);
  media::ByteWriter(pes)
      .big(is_picture ? video_start_code : audio_start_code, 4)
      .big(is_picture || length > 0xFFFF ? 0 : length, 2)
      .big(marker_bits, 1)
      .big(pes_pts_flag | (has_dts ? pes_dts_flag : 0), 1)
      .big(time_bytes, 1);
  write_pes_time(has_dts ? 3 : 2, first.pts, pes);
  if (has_dts) {
    write_pes_time(1, first.dts, pes);
  }
  for (const auto& frame : frames) {
    media::ByteWriter(pes).bytes(frame.data);
  }
  return pes;
}

/// The adaptation field of a frame's first packet, without its length.
Bytes clock_field(const Sample& frame) {
  constexpr unsigned reserved_bits = 0x7E00;
  Bytes field;
  media::ByteWriter(field)
      .big(pcr_flag | (frame.is_key ? random_access_flag : 0), 1)
      .big(on_ts_clock(frame.dts - pcr_lead_ticks) << 15U | reserved_bits, 6);
  return field;
}

/// How many of the next sound frames go into one PES packet.
std::size_t frames_sharing_a_pes(std::span<const Sample> sounds) {
  std::size_t count = 1;
  auto bytes = sounds.front().data.size();
  while (count < std::min(sounds.size(), shared_pes_frames_max) &&
         (bytes += sounds[count].data.size()) <= shared_pes_bytes_max) {
    ++count;
  }
  return count;
}

/// In each segment, every PID has a multiple of 16 packets. Continuity counters then start at zero
/// and run on through the film, in whatever order its segments were made.
class TsFormat final : public SegmentFormat {
 public:
  TsFormat(bool has_picture, std::int64_t near_ticks)
      : has_picture_(has_picture), near_ticks_(near_ticks) {}

  bool read(BytesView output, SampleQueues& samples) override {
    if (output.empty()) {
      end_pes(0, samples);
      end_pes(1, samples);
    }
    rest_.insert(rest_.end(), output.begin(), output.end());
    BytesView left(rest_);
    for (; left.size() >= ts_packet_bytes; left = left.subspan(ts_packet_bytes)) {
      if (!read_packet(left.first(ts_packet_bytes), samples)) {
        return false;
      }
    }
    rest_ = Bytes(left.begin(), left.end());
    return true;
  }

  [[nodiscard]] BytesView header() const override { return {}; }

  void write(const SampleBatch& batch, Bytes& to) override {
    // A packet's header takes a 47th of it, and the last packet of each frame is padded.
    std::size_t bytes = 4 * ts_packet_bytes * continuity_period;
    for (const auto track : {batch.pictures, batch.sounds}) {
      for (const auto& sample : track) {
        bytes += sample.data.size() + sample.data.size() / 46 + 2 * ts_packet_bytes;
      }
    }
    to.reserve(to.size() + bytes);
    if (batch.begins_segment) {
      write_tables(0, to);
    }
    auto pictures = batch.pictures;
    auto sounds = batch.sounds;
    while (!pictures.empty() || !sounds.empty()) {
      const bool is_picture =
          sounds.empty() || (!pictures.empty() && pictures.front().dts <= sounds.front().dts);
      auto& track = is_picture ? pictures : sounds;
      const auto frames = track.first(is_picture ? 1 : frames_sharing_a_pes(track));
      track = track.subspan(frames.size());
      write_pes(frames, is_picture, batch.ends_segment && track.empty(), to);
    }
    for (unsigned counter = 1; batch.ends_segment && counter < continuity_period; ++counter) {
      write_tables(counter, to);
    }
  }

 private:
  struct Stream {
    Bytes pes;  ///< What has been read of the current one.
    bool is_key = false;
    unsigned counter = 0;  ///< Of the next packet that is written.
  };

  bool read_packet(BytesView packet, SampleQueues& samples) {
    const auto address = big_endian_at(packet, 1, 2);
    const auto pid = address & pid_mask;
    const std::size_t field_bytes = (packet[3] & has_adaptation_flag) != 0 ? 1U + packet[4] : 0U;
    if (packet[0] != ts_sync_byte || field_bytes > ts_payload_bytes) {
      return false;
    }
    if (pid == pat_pid || pid == pmt_pid) {
      std::ranges::copy(packet, tables_.at(pid == pat_pid ? 0 : 1).begin());
    } else if (const auto index = pid - first_stream_pid; index < streams_.size()) {
      auto& stream = streams_.at(index);
      if ((address & unit_start_flag) != 0) {
        end_pes(index, samples);
        stream.is_key = field_bytes > 1 && (packet[5] & random_access_flag) != 0;
      }
      const auto payload = packet.last(ts_payload_bytes - field_bytes);
      stream.pes.insert(stream.pes.end(), payload.begin(), payload.end());
      // Sound states its length, so the frame before a pause need not wait for the next one.
      if (const auto length = big_endian_at(stream.pes, 4, 2);
          length != 0 && stream.pes.size() == 6 + length) {
        end_pes(index, samples);
      }
    }
    return true;
  }

  void end_pes(std::size_t index, SampleQueues& samples) {
    auto& stream = streams_.at(index);
    const BytesView pes(stream.pes);
    const auto flags = big_endian_at(pes, 7, 1);
    const auto header_bytes = pes_fixed_bytes + big_endian_at(pes, 8, 1);
    if (pes.size() > header_bytes && (flags & pes_pts_flag) != 0) {
      const auto pts = pes_time_near(pes, pes_fixed_bytes, near_ticks_);
      near_ticks_ = pts;
      const auto data = pes.subspan(header_bytes);
      (index == 0 && has_picture_ ? samples.pictures : samples.sounds)
          .push_back({.dts = (flags & pes_dts_flag) != 0
                                 ? pes_time_near(pes, pes_fixed_bytes + pes_time_bytes, pts)
                                 : pts,
                      .pts = pts,
                      .ticks_per_second = ts_ticks_per_second,
                      .is_key = stream.is_key,
                      .data = {data.begin(), data.end()}});
    }
    stream.pes.clear();
  }

  void write_tables(unsigned counter, Bytes& to) {
    for (auto& table : tables_) {
      table[3] = static_cast<std::uint8_t>(has_payload_flag | counter);
      media::ByteWriter(to).bytes(table);
    }
  }

  /// The last PES packet of a segment is spread over as many packets as the counter needs.
  void write_pes(std::span<const Sample> frames, bool is_picture, bool is_last, Bytes& to) {
    const unsigned index = is_picture || !has_picture_ ? 0 : 1;
    auto& counter = streams_.at(index).counter;
    const auto pes = pes_packet(frames, is_picture);
    auto field = index == 0 ? clock_field(frames.front()) : Bytes();
    const auto room = [&field] {
      return ts_payload_bytes - (field.empty() ? 0 : 1 + field.size());
    };
    auto packets =
        (pes.size() + ts_payload_bytes - room() + ts_payload_bytes - 1) / ts_payload_bytes;
    while (is_last && (counter + packets) % continuity_period != 0 && packets < pes.size()) {
      ++packets;
    }
    media::ByteWriter out(to);
    for (BytesView left(pes); packets-- > 0; field.clear()) {
      const auto taken = std::min(room(), left.size() - packets);
      const auto field_bytes = ts_payload_bytes - taken;
      out.big(ts_sync_byte, 1)
          .big((left.size() == pes.size() ? unit_start_flag : 0) | (first_stream_pid + index), 2)
          .big((field_bytes != 0 ? has_adaptation_flag : 0) | has_payload_flag | counter, 1);
      if (field_bytes != 0) {
        field.resize(std::max<std::size_t>(field.size(), 1));  // The flags come before stuffing.
        field.resize(field_bytes - 1, 0xFF);
        out.big(field.size(), 1).bytes(field);
      }
      out.bytes(left.first(taken));
      left = left.subspan(taken);
      counter = (counter + 1) % continuity_period;
    }
  }

  bool has_picture_;
  std::int64_t near_ticks_;
  Bytes rest_;                                                         ///< Less than a packet.
  std::array<std::array<std::uint8_t, ts_packet_bytes>, 2> tables_{};  ///< FFmpeg's PAT and PMT.
  std::array<Stream, 2> streams_;
};

}  // namespace

std::unique_ptr<SegmentFormat> make_ts_format(bool has_picture, std::int64_t near_ticks) {
  return std::make_unique<TsFormat>(has_picture, near_ticks);
}

}  // namespace hearth::transcode
