#pragma once
// Records of personal data in their stored form. A golden snapshot depends on each draw.

#include "actors/library/marks/event_subjects.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/personal_wire.hpp"
#include "tests/support/drawn_fields.hpp"

#include <cstdint>
#include <vector>

namespace hearth::home::drawn_records {

using testing::DrawnFields;

inline ItemId one_of_few(DrawnFields& draw) {
  return {{static_cast<std::uint8_t>(1 + draw.below(6))}};
}

inline std::vector<MarkedItem> draw_marks(DrawnFields& draw) {
  return {{one_of_few(draw), {draw.below(3), draw.below(3), draw.below(9), draw.below(3)}}};
}

/// The parts are drawn independently, so some records combine several that no release combines.
inline PersonalRecord draw_record(DrawnFields& draw, const AccountId& account,
                                  const ItemId& playlist) {
  const auto sometimes = [&draw] { return draw.below(9) == 0; };
  PersonalRecord record{account, draw.below(9)};
  auto& change = record.change;
  change.action = static_cast<PersonalAction>(draw.below(10));
  change.item = change.action > PersonalAction::create_playlist ? playlist : one_of_few(draw);
  change.name = "List" + draw.text();
  change.items = {one_of_few(draw), one_of_few(draw)};
  change.position_ms = draw.below(3);
  change.at_ms = draw.below(2);
  change.id = {sometimes() ? ItemId{}.bytes : draw.id().bytes};
  if (sometimes()) {
    change.action = PersonalAction::unfavourite;
    change.item = {};
  }
  if (sometimes()) {
    record.replaced = draw_marks(draw);
    record.succession = {one_of_few(draw), 5, {Heir{one_of_few(draw)}}};
    record.succession.heirs.resize(draw.below(2));
  }
  record.sets_languages = sometimes();
  change.languages = {draw.text(), draw.text()};
  record.imported = sometimes() ? draw_marks(draw) : std::vector<MarkedItem>();
  if (sometimes()) {
    record.relinks = {{one_of_few(draw), draw.id(), static_cast<RelinkKind>(1 + draw.below(3))}};
  }
  if (sometimes()) {
    record.followed = {one_of_few(draw), "File", draw.ids()};
  }
  record.erases = draw.below(60) == 0;
  record.stamps = {{MarkAspect::rating, one_of_few(draw), draw.below(9)}};
  if (sometimes()) {
    record.noted = {{ChangeId{one_of_few(draw).bytes}}, draw_marks(draw)};
  } else if (sometimes() && record.imported.empty() && record.relinks.empty()) {
    change.forgotten = {ChangeId{one_of_few(draw).bytes}};
  }
  return record;
}

/// Forty records for each of 24 accounts.
inline std::vector<Bytes> draw_log() {
  std::vector<Bytes> records;
  for (std::uint8_t seed = 0; seed < 24; ++seed) {
    DrawnFields draw(seed);
    ItemId playlist = draw.id();
    for (int count = 0; count < 40; ++count) {
      const auto record = draw_record(draw, {{seed}}, playlist);
      if (record.change.action == PersonalAction::create_playlist) {
        playlist = subject_of(from_wire(record.change));
      }
      records.push_back(encode(record));
    }
  }
  return records;
}

}  // namespace hearth::home::drawn_records
