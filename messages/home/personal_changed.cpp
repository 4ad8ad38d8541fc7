#include "messages/home/personal_changed.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/home/personal_wire.hpp"

#include <utility>

namespace hearth::home {

namespace {

/// RecordEncoder puts one event into `record`, which begins as the removal of the favourite with
/// the id zero. No item has that id, so a record can carry other events in its other fields.
struct RecordEncoder {
  PersonalRecord& record;
  std::int64_t made_at_ms;

  void operator()(const LoggedCommand auto& command) const {
    record.change = to_wire({command, {}, made_at_ms});
  }
  void operator()(const MarksReplaced& event) const {
    record.replaced = event.marks;
    record.succession = event.succession;
  }
  void operator()(const MarksImported& event) const { record.imported = event.marks; }
  void operator()(const ItemsRelinked& event) const { record.relinks = event.relinks; }
  void operator()(const LanguagesSet& event) const {
    record.sets_languages = true;
    record.change.languages = event.languages;
  }
  void operator()(const PlaylistFollowed& event) const { record.followed = event.playlist; }
  void operator()(const AccountErased& /*event*/) const { record.erases = true; }
  void operator()(const OneOf<NothingChanged, HistoryForgotten> auto& /*event*/) const {}
};

/// Returns the event that a record's action states. It counts only if the record has no other.
PersonalEvent event_of_action(const ChangePersonal& wire) {
  if (!wire.forgotten.empty()) {
    return HistoryForgotten{};
  }
  if (wire.action == PersonalAction::unfavourite && wire.item.is_zero()) {
    return NothingChanged{};
  }
  return std::visit(
      []<class Command>(Command&& command) -> PersonalEvent {
        if constexpr (LoggedCommand<Command>) {
          return std::forward<Command>(command);
        } else {
          return NothingChanged{};
        }
      },
      from_wire(wire).command);
}

/// Moves the events out of `record`, in the order in which they take effect. There is at least one.
std::vector<PersonalEvent> take_events(PersonalRecord& record) {
  if (record.erases) {
    return {AccountErased{}};
  }
  if (!record.followed.id.is_zero()) {
    return {PlaylistFollowed{std::move(record.followed)}};
  }
  std::vector<PersonalEvent> events;
  if (!record.replaced.empty()) {
    events.emplace_back(MarksReplaced{std::move(record.replaced), std::move(record.succession)});
  }
  if (record.sets_languages) {
    events.emplace_back(LanguagesSet{record.change.languages});
  }
  if (!record.imported.empty()) {
    events.emplace_back(MarksImported{std::move(record.imported)});
  }
  if (!record.relinks.empty()) {
    events.emplace_back(ItemsRelinked{std::move(record.relinks)});
  }
  if (events.empty()) {
    events.push_back(event_of_action(record.change));
  }
  return events;
}

}  // namespace

HEARTH_DEFINE_SPECIAL_MEMBERS(PersonalEvent);

PersonalEvent event_for_marks(std::vector<MarkedItem> marks) {
  return marks.empty() ? PersonalEvent(NothingChanged{}) : MarksReplaced{std::move(marks)};
}

Bytes encode_record(const PersonalChanged& event) {
  PersonalRecord record{.account = event.account,
                        .at_ms = event.at_ms,
                        .change = {PersonalAction::unfavourite},
                        .stamps = event.stamps,
                        .noted = event.noted};
  const RecordEncoder encoder{record, event.made_at_ms};
  std::visit(encoder, event.what);
  for (const auto& each : event.further) {
    std::visit(encoder, each);
  }
  record.change.id = event.id;
  record.change.forgotten = event.forgotten;
  return encode(record);
}

Result<PersonalChanged> decode_record(BytesView bytes) {
  HEARTH_TRY_VALUE(record, decode<PersonalRecord>(bytes));
  auto events = take_events(record);
  auto first = std::move(events.front());
  events.erase(events.begin());
  return PersonalChanged{.account = record.account,
                         .at_ms = record.at_ms,
                         .what = std::move(first),
                         .id = record.change.id,
                         .made_at_ms = record.change.at_ms,
                         .stamps = std::move(record.stamps),
                         .noted = std::move(record.noted),
                         .forgotten = std::move(record.change.forgotten),
                         .further = std::move(events)};
}

}  // namespace hearth::home
