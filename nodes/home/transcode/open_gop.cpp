// The syntax is that of ITU-T H.264, 7.3. Comments name the fields that are passed over.

#include "nodes/home/transcode/open_gop.hpp"

#include "nodes/home/media/byte_writer.hpp"
#include "nodes/home/transcode/nal_editor.hpp"

#include <range/v3/view/filter.hpp>
#include <range/v3/view/take.hpp>

#include <algorithm>
#include <string_view>
#include <vector>

namespace hearth::transcode {

namespace {

enum NalType : unsigned { nal_slice = 1, nal_idr = 5, nal_sei, nal_sequence, nal_picture };
enum SliceType : unsigned { p_slice = 0, b_slice = 1, i_slice = 2 };
constexpr unsigned nal_type_mask = 0x1F;
constexpr unsigned nal_reference_mask = 0x60;
constexpr std::uint32_t list_entries_max = 32;

unsigned nal_type_of(BytesView unit) {
  return unit.front() & nal_type_mask;
}

/// Where `marker` first occurs, or else the size of `bytes`.
std::size_t offset_of(BytesView bytes, std::string_view marker) {
  const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  return std::min(text.find(marker), bytes.size());
}

BytesView bytes_after(BytesView bytes, std::string_view marker) {
  return bytes.subspan(std::min(offset_of(bytes, marker) + marker.size(), bytes.size()));
}

/// Empty if the sample is malformed.
std::vector<BytesView> nal_units_of(BytesView sample, bool is_annex_b) {
  constexpr std::string_view start_code("\0\0\1", 3);
  std::vector<BytesView> units;
  while (!sample.empty()) {
    std::size_t size = 0;
    if (is_annex_b) {
      sample = bytes_after(sample, start_code);
      size = offset_of(sample, start_code);
      while (size != 0 && sample[size - 1] == 0) {
        --size;
      }
    } else if (size = big_endian_at(sample, 0, 4); size + 4 <= sample.size()) {
      sample = sample.subspan(4);
    } else {
      return {};
    }
    if (size != 0) {
      units.push_back(sample.first(size));
    }
    sample = sample.subspan(size);
  }
  return units;
}

/// Replaces each NAL unit for which `edit` returns another. An empty one removes it.
template <class Edit>
void edit_units(Sample& picture, bool is_annex_b, Edit edit) {
  Bytes data;
  data.reserve(picture.data.size() + 32);
  bool is_changed = false;
  for (const auto unit : nal_units_of(picture.data, is_annex_b)) {
    const std::optional<Bytes> edited = edit(unit);
    if (const auto kept = edited ? BytesView(*edited) : unit; !kept.empty()) {
      media::ByteWriter(data).big(is_annex_b ? 1 : kept.size(), 4).bytes(kept);
    }
    is_changed = is_changed || edited;
  }
  if (is_changed) {
    picture.data = std::move(data);
  }
}

struct RecoveryPoint {
  std::uint32_t frames = 0;  ///< After so many, the pictures are right.
  Bytes unit;                ///< If `frames` is zero, the unit with one in its place.
};

/// Broadcasters' encoders leave exact_match_flag at zero although their pictures match, so it is
/// not read.
std::optional<RecoveryPoint> recovery_point_in(BytesView unit) {
  constexpr std::uint32_t recovery_point = 6;
  constexpr std::uint32_t goes_on = 255;
  NalEditor sei(unit);
  while (nal_type_of(unit) == nal_sei && sei.has_more()) {
    auto type = sei.bits(8);
    if (type == recovery_point) {
      sei.bits(8);  // The size.
      const auto frames = sei.take_code();
      sei.put_code(1);
      sei.bits(5);  // The flags, and the bit that ends the message.
      sei.take(2);  // The padding, whose room the longer code has taken.
      return RecoveryPoint{frames, sei.finish()};
    }
    while (type == goes_on) {
      type = sei.bits(8);
    }
    std::size_t size = 0;
    for (auto part = goes_on; part == goes_on; size += part) {
      part = sei.bits(8);
    }
    while (size-- > 0 && sei.has_more()) {
      sei.bits(8);
    }
  }
  return std::nullopt;
}

std::int64_t signed_code(std::int64_t code) {
  return code % 2 == 1 ? (code + 1) / 2 : -code / 2;
}

std::optional<GopCloser::Sequence> read_sequence(NalEditor in) {
  constexpr std::uint32_t high_profile = 100;
  GopCloser::Sequence sequence;
  const auto profile = in.bits(8);
  in.bits(16);  // The constraints and the level.
  in.code();    // The id.
  if (profile >= high_profile) {
    const auto chroma_format = in.code();
    if (chroma_format > 2) {
      return std::nullopt;
    }
    sequence.has_chroma = chroma_format != 0;
    in.codes(2);  // The bit depths.
    in.flag();    // The transform bypass.
    for (int list = in.flag() ? 0 : 8; list < 8; ++list) {
      std::int64_t scale = 8;
      for (int left = !in.flag() ? 0 : (list < 6 ? 16 : 64); left > 0 && scale != 0; --left) {
        scale = (scale + signed_code(in.code())) % 256;
      }
    }
  }
  sequence.frame_num_bits = std::min(in.code(), 12U) + 4;
  const auto order_type = in.code();
  sequence.order_bits = order_type == 0 ? std::min(in.code(), 12U) + 4 : 0;
  in.code();    // The number of reference frames.
  in.flag();    // Gaps in frame_num.
  in.codes(2);  // The size.
  sequence.may_have_fields = !in.flag();
  return order_type == 1 ? std::nullopt : std::optional(sequence);
}

/// It follows the id.
std::optional<GopCloser::Picture> read_picture(NalEditor& in) {
  GopCloser::Picture picture;
  in.code();  // The sequence's id.
  picture.is_cabac = in.flag();
  picture.has_bottom_order = in.flag();
  const bool has_slice_groups = in.code() != 0;
  picture.references[0] = in.code() + 1;
  picture.references[1] = in.code() + 1;
  picture.has_weights[p_slice] = in.flag();
  picture.has_weights[b_slice] = in.bits(2) == 1;
  in.codes(3);  // The quantisers.
  picture.has_deblocking = in.flag();
  in.flag();  // Constrained intra prediction.
  const bool has_redundant_slices = in.flag();
  return has_slice_groups || has_redundant_slices ? std::nullopt : std::optional(picture);
}

/// A slice names another picture by how far back it is, in frames or in fields.
struct Distances {
  GopCloser::Origin& origin;
  unsigned frame_num_bits;
  std::uint32_t per_frame;

  [[nodiscard]] std::uint32_t wrapped(std::uint32_t back) const {
    return back % (per_frame << frame_num_bits);
  }
  [[nodiscard]] std::uint32_t to_key_frame() const {
    return (origin.steps - origin.leading) * per_frame;
  }
  /// The distance without the leading pictures. Unset for those, and for all before the key frame.
  [[nodiscard]] std::optional<std::uint32_t> shortened(std::uint32_t back) const {
    if (back / per_frame == origin.steps) {
      return to_key_frame() + back % per_frame;
    }
    return back < to_key_frame() ? std::optional(back) : std::nullopt;
  }
};

/// Each entry is stated relative to the one before. A list may name a picture that is gone, but
/// after a key frame no block uses it, so the key frame can stand in.
void renumber_list(NalEditor& slice, const Distances& distances) {
  enum Command : std::uint32_t { further_back, nearer, long_term, end };
  std::uint32_t old_back = 0;
  std::uint32_t new_back = 0;
  for (auto command = slice.code(); command < end && slice.has_more(); command = slice.code()) {
    if (command == long_term) {
      slice.code();
      continue;
    }
    const auto step = slice.take_code() + 1;
    old_back = distances.wrapped(command == further_back ? old_back + step : old_back - step);
    const auto back = distances.shortened(old_back).value_or(distances.to_key_frame());
    const auto new_step = command == further_back ? back - new_back : new_back - back;
    slice.put_code(distances.wrapped(new_step - 1));
    new_back = back;
  }
}

/// All that a P or B slice says of its reference lists.
void renumber_lists(NalEditor& slice, unsigned type, GopCloser::Picture picture, bool has_chroma,
                    const Distances& distances) {
  const auto lists = std::span(picture.references).first(type == b_slice ? 2 : 1);
  slice.bits(type == b_slice ? 1 : 0);  // Spatial direct prediction.
  if (slice.flag()) {
    std::ranges::generate(lists, [&slice] { return slice.code() + 1; });
  }
  for (std::size_t list = 0; list < lists.size(); ++list) {
    if (slice.flag()) {
      renumber_list(slice, distances);
    }
  }
  if (!picture.has_weights[type]) {
    return;
  }
  slice.codes(has_chroma ? 2 : 1);  // The denominators.
  for (const auto length : lists) {
    for (std::uint32_t entry = 0; entry < std::min(length, list_entries_max); ++entry) {
      slice.codes(slice.flag() ? 2 : 0);
      slice.codes(has_chroma && slice.flag() ? 4 : 0);
    }
  }
}

/// Leaves out the commands for pictures that are gone.
void renumber_markings(NalEditor& slice, const Distances& distances, bool becomes_idr) {
  enum Command : std::uint32_t { end = 0, forget = 1, make_long_term = 3, reset = 5 };
  std::vector<std::uint32_t> kept;
  for (auto command = slice.take(1) == 0 ? end : slice.take_code();
       command != end && slice.has_more(); command = slice.take_code()) {
    const auto size = kept.size();
    kept.push_back(command);
    std::optional<std::uint32_t> back = 0;
    if (command == forget || command == make_long_term) {
      back = distances.shortened(slice.take_code() + 1);
      kept.push_back(back.value_or(1) - 1);
    }
    if (command != forget && command != reset) {
      kept.push_back(slice.take_code());  // A number among the long-term pictures.
    }
    kept.resize(back ? kept.size() : size);
    distances.origin.is_reset |= command == reset;
  }
  if (becomes_idr) {
    slice.put(0, 2);  // Earlier pictures are still shown, and this is no long-term one.
  } else if (slice.put(kept.empty() ? 0 : 1, 1) != 0) {
    kept.push_back(end);
    std::ranges::for_each(kept, [&slice](std::uint32_t code) { slice.put_code(code); });
  }
}

}  // namespace

GopCloser::GopCloser(BytesView mp4_header) : is_annex_b_(mp4_header.empty()) {
  // After five bytes, the decoder record has a list of sequence and one of picture parameter sets.
  const auto record = bytes_after(mp4_header, "avcC");
  std::size_t at = 5;
  for (int list = 0; list < 2; ++list) {
    for (auto count = big_endian_at(record, at++, 1) & nal_type_mask; count > 0; --count) {
      const std::size_t size = big_endian_at(record, at, 2);
      if (size != 0 && at + 2 + size <= record.size()) {
        note_parameters(record.subspan(at + 2, size));
      }
      at += 2 + size;
    }
  }
}

void GopCloser::note_parameters(BytesView unit) {
  constexpr std::uint32_t picture_ids = 256;
  if (nal_type_of(unit) == nal_sequence) {
    sequence_ = read_sequence(NalEditor(unit));
    sequence_unit_.assign(unit.begin(), unit.end());
  } else if (nal_type_of(unit) == nal_picture) {
    NalEditor in(unit);
    const auto id = in.code() % picture_ids;
    pictures_.erase(id);
    if (const auto picture = read_picture(in)) {
      pictures_[id] = *picture;
    }
  }
}

bool GopCloser::opens_gop(const Sample& picture) const {
  auto trial = *this;  // The picture's parameter sets do not hold for those that wait before it.
  bool has_slices = false;
  for (const auto unit : nal_units_of(picture.data, is_annex_b_)) {
    trial.note_parameters(unit);
    if (const auto point = recovery_point_in(unit); point && point->frames != 0) {
      return false;
    }
    if (nal_type_of(unit) == nal_slice) {
      if (!trial.renumbered(unit, true)) {
        return false;
      }
      has_slices = true;
    }
  }
  return has_slices;
}

/// Chromium begins only at a recovery point of zero frames. Firefox begins at any I frame, and its
/// decoder shows nothing unless it meets some recovery point. hls.js takes an I frame behind a
/// sequence parameter set for a key frame, so a repeated set goes.
void GopCloser::hide_key_frame(Sample& picture) const {
  picture.is_key = false;
  edit_units(picture, is_annex_b_, [this](BytesView unit) -> std::optional<Bytes> {
    if (std::ranges::equal(unit, sequence_unit_)) {
      return Bytes();
    }
    auto point = recovery_point_in(unit);
    return point ? std::optional(std::move(point->unit)) : std::nullopt;
  });
}

std::optional<std::size_t> GopCloser::split(std::deque<Sample>& pictures, std::size_t key,
                                            bool has_ended) const {
  auto end = key + 1;
  while (end < pictures.size() && pictures[end].pts < pictures[key].pts) {
    ++end;
  }
  const bool is_known = end < pictures.size() || has_ended;
  if ((is_known && end == key + 1) || !opens_gop(pictures[key])) {
    return key;
  }
  if (!is_known) {
    return std::nullopt;
  }
  // The key frame takes the last picture's turn to be decoded, and the others move together.
  auto entry = pictures[key];
  entry.dts = pictures[end - 1].dts;
  entry.duration = pictures[end - 1].duration;
  const auto first_dts = pictures[key].dts;
  const auto step = (entry.dts - first_dts) / static_cast<std::int64_t>(end - key);
  auto next_dts = entry.dts;
  for (auto index = end; index-- > key;) {
    auto& moved = pictures[index];
    moved.dts = std::min(moved.dts, first_dts + step * static_cast<std::int64_t>(index - key));
    moved.duration = static_cast<std::uint32_t>(std::exchange(next_dts, moved.dts) - moved.dts);
  }
  // H.264 cannot hide a picture. The copy is shown for 0.5 ms, which no screen notices.
  pictures[key].pts -= entry.ticks_per_second / 2000;
  auto ahead = *this;  // The pictures that wait before the copy have not passed `rewrite` yet.
  for (const auto& earlier :
       pictures | ranges::views::take(key) | ranges::views::filter(&Sample::is_key)) {
    for (const auto unit : nal_units_of(earlier.data, is_annex_b_)) {
      ahead.note_parameters(unit);
    }
  }
  ahead.hide_key_frame(pictures[key]);
  pictures.insert(pictures.begin() + static_cast<std::ptrdiff_t>(end), std::move(entry));
  return end;
}

void GopCloser::rewrite(Sample& picture, bool begins_segment) {
  if (!picture.is_key && !origin_) {
    return;
  }
  const bool is_open = picture.is_key && opens_gop(picture);
  if (is_open && !begins_segment) {
    hide_key_frame(picture);
  }
  edit_units(picture, is_annex_b_, [&, becomes_idr = is_open && begins_segment](BytesView unit) {
    note_parameters(unit);
    origin_ = nal_type_of(unit) == nal_idr ? std::nullopt : origin_;
    return nal_type_of(unit) == nal_slice && (origin_ || becomes_idr)
               ? renumbered(unit, becomes_idr)
               : std::nullopt;
  });
  if (origin_ && origin_->is_reset) {
    origin_.reset();
  }
}

std::optional<Bytes> GopCloser::renumbered(BytesView unit, bool becomes_idr) {
  NalEditor slice(unit);
  slice.code();  // The first macroblock.
  const auto type = slice.code() % 5;
  const auto found = pictures_.find(slice.code());
  const bool is_reference = (unit.front() & nal_reference_mask) != 0;
  if (!sequence_ || found == pictures_.end() || type > i_slice) {
    return std::nullopt;
  }
  const auto& [frame_num_bits, order_bits, may_have_fields, has_chroma] = *sequence_;
  const auto& picture = found->second;
  const auto frame_num = slice.take(frame_num_bits);
  origin_ = becomes_idr ? Origin{.frame_num = frame_num} : origin_;
  auto& origin = origin_.value();
  const auto step =
      (frame_num - std::exchange(origin.frame_num, frame_num)) % (1U << frame_num_bits);
  origin.leading = origin.steps == 0 && step != 0 ? step - 1 : origin.leading;
  origin.steps += step;
  slice.put(origin.steps - origin.leading, frame_num_bits);
  const bool is_field = may_have_fields && slice.flag();
  if (becomes_idr && (type != i_slice || !is_reference || is_field)) {
    return std::nullopt;
  }
  slice.bits(is_field ? 1 : 0);  // Which field.
  if (becomes_idr) {
    slice.put_code(0);  // Its id.
  }
  const bool has_bottom = order_bits != 0 && picture.has_bottom_order && !is_field;
  const auto order = slice.take(order_bits);
  const auto bottom = has_bottom ? slice.take_code() : 0;
  if (becomes_idr) {  // Its earlier field must count as zero.
    origin.order =
        static_cast<std::uint32_t>(order + std::min<std::int64_t>(signed_code(bottom), 0));
  }
  slice.put(order - origin.order, order_bits);
  if (has_bottom) {
    slice.put_code(bottom);
  }
  const Distances distances{origin, frame_num_bits, is_field ? 2U : 1U};
  if (type != i_slice) {
    renumber_lists(slice, type, picture, has_chroma, distances);
  }
  if (is_reference) {
    renumber_markings(slice, distances, becomes_idr);
  }
  if (picture.is_cabac) {
    slice.codes(type == i_slice ? 1 : 2);  // CABAC's table, and the quantiser.
    slice.codes(picture.has_deblocking && slice.code() != 1 ? 2 : 0);
    slice.align();
  }
  auto edited = slice.finish();
  edited.front() |= becomes_idr ? nal_idr : nal_slice;
  return edited;
}

}  // namespace hearth::transcode
