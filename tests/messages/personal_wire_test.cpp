#include "messages/home/personal_wire.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/link/frame.hpp"
#include "tests/support/drawn_fields.hpp"

#include <gtest/gtest.h>

#include <set>

namespace hearth::home {
namespace {

using testing::DrawnFields;
using enum PersonalAction;

PlaylistEdit draw_edit(DrawnFields& draw) {
  PlaylistEdit edit;
  if (draw.flag()) {
    edit = {draw.text(), std::nullopt, draw.flag(), draw.flag()};
  }
  return edit;
}

std::vector<Item> draw_described(DrawnFields& draw) {
  std::vector<Item> items(draw.below(3));
  for (auto& item : items) {
    item.id = draw.id();
    item.title = draw.text();
    item.context.marks = {draw.below(9), draw.below(9), draw.below(9), draw.below(9)};
  }
  return items;
}

/// One of each type, in the order of the variant.
std::vector<PersonalCommand> draw_personal_commands(DrawnFields& draw) {
  const auto origin = static_cast<PlaylistOrigin>(draw.below(3));
  const auto since_ms = draw.flag() ? std::optional<std::int64_t>(draw.below(9)) : std::nullopt;
  const FileProgress progress{draw.id(), draw.below(9), draw.below(9), draw.below(9)};
  return {AddFavourite{draw.id(), since_ms},
          RemoveFavourite{draw.id()},
          CountPlay{draw.id(), draw.flag(), static_cast<PlayTime>(draw.below(2))},
          SetPosition{draw.id(), draw.below(9), draw.flag()},
          SetRating{draw.id(), draw.below(9)},
          SetWatched{draw.id()},
          SetUnwatched{draw.id()},
          RestoreProgress{draw.id(), std::vector(1 + draw.below(2), progress)},
          HideSeries{draw.id()},
          UnhideSeries{draw.id()},
          UndoChange{draw.id(), ChangeId{draw.id().bytes}},
          ForgetHistory{std::vector(draw.below(3), ChangeId{draw.id().bytes}), draw.flag()},
          CreatePlaylist{draw.text(), draw.ids(), draw_edit(draw)},
          EditPlaylist{draw.id(), draw.text(), draw_edit(draw)},
          ReplaceEntries{draw.id(), draw.ids(), draw_edit(draw), draw.flag(), draw.below(9)},
          AppendEntries{draw.id(), draw.ids(), draw_edit(draw), origin},
          DeletePlaylist{draw.id()},
          SaveQueue{draw.ids(), draw.below(9), draw.below(9), draw.text(), draw.id()},
          SetLanguages{{draw.text(), draw.text()}},
          ImportMarks{draw_described(draw), draw.flag()},
          ImportPlaylist{draw.text(), draw_described(draw), draw.below(9), draw.below(9),
                         draw_edit(draw), origin, draw.flag()},
          ImportQueue{draw_described(draw), draw.below(9), draw.below(9), draw.below(9),
                      draw.below(9), draw.flag()},
          ImportNfoMarks{draw.flag()}};
}

TEST(PersonalWire, EveryCommandComesBackFromItsBytes) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    DrawnFields draw(seed);
    std::set<std::size_t> types;
    for (const auto& command : draw_personal_commands(draw)) {
      types.insert(command.index());
      PersonalChange change{command, {draw.id().bytes}, 0, draw.text()};
      change.made_at_ms = change.is<ImportPlaylist, ImportQueue>() ? 0 : draw.below(9);
      ASSERT_EQ(from_wire(to_wire(change)), change) << seed << ' ' << command.index();
      const auto back = unpack_question(ChangePersonal::kind, pack_question({}, change));
      ASSERT_EQ(std::get<PersonalChange>(back.value()), change) << seed << ' ' << command.index();
    }
    ASSERT_EQ(types.size(), std::variant_size_v<PersonalCommand::variant>);
  }
}

ChangePersonal draw_personal_wire(DrawnFields& draw) {
  return {static_cast<PersonalAction>(draw.below(20)),
          draw.id(),
          draw.text(),
          draw.ids(),
          draw.below(3),
          draw.below(9),
          {draw.id().bytes},
          draw.flag(),
          draw.flag(),
          draw_described(draw),
          draw.below(9),
          draw.below(9),
          {draw.text(), draw.text()},
          draw_edit(draw),
          draw.text(),
          draw.flag(),
          draw.below(9)};
}

/// Of `imported`, an undo states only some marks.
std::vector<Item> undo_in(const ChangePersonal& wire) {
  std::vector<Item> stated;
  for (const auto& each : wire.imported) {
    auto& item = stated.emplace_back();
    const auto& marks = each.context.marks;
    if (wire.action == favourite) {
      item.context.marks.favourite_at_ms = marks.favourite_at_ms;
      break;
    }
    item.id = each.id;
    item.context.marks = {0, marks.play_count, marks.played_at_ms, marks.position_ms};
  }
  return stated;
}

/// Keeps the fields that release 0.6 reads for the action.
ChangePersonal without_strays(const ChangePersonal& wire) {
  ChangePersonal kept{.action = wire.action, .id = wire.id, .at_ms = wire.at_ms};
  kept.person = wire.person;
  const auto is = [&](const std::set<PersonalAction>& actions) {
    return actions.contains(wire.action);
  };
  const auto keep = [&](auto field, bool is_read) {
    kept.*field = is_read ? wire.*field : kept.*field;
  };
  const bool is_import = is({import_marks, import_playlist, import_queue, import_watched});
  const bool has_entries = is({create_playlist, replace_playlist, extend_playlist});
  keep(&ChangePersonal::item, !is_import && !is({create_playlist, set_queue, set_languages}));
  keep(&ChangePersonal::name, is({create_playlist, rename_playlist, set_queue, import_playlist}));
  keep(&ChangePersonal::items, has_entries || is({set_queue}));
  keep(&ChangePersonal::index,
       is({extend_playlist, set_queue, import_playlist, import_queue, set_rating}));
  keep(&ChangePersonal::position_ms, is({set_position, set_queue, import_queue}));
  keep(&ChangePersonal::keeps_position, is({count_play, set_position}));
  keep(&ChangePersonal::with_missing, is({replace_playlist}));
  keep(&ChangePersonal::imported, is({import_marks, import_playlist, import_queue}));
  keep(&ChangePersonal::offset, is({import_playlist, import_queue}));
  keep(&ChangePersonal::languages, is({set_languages}));
  keep(&ChangePersonal::edit, has_entries || is({rename_playlist, import_playlist}));
  keep(&ChangePersonal::is_preview, is_import);
  keep(&ChangePersonal::revision, is({replace_playlist}));
  kept.index = is({count_play}) && wire.index != 0 ? 1 : kept.index;
  kept.imported = is({favourite, set_unwatched}) ? undo_in(wire) : kept.imported;
  return kept;
}

TEST(PersonalWire, AChangeKeepsEveryFieldThatItsActionReadsAndNoOther) {
  for (unsigned seed = 0; seed < 4000; ++seed) {
    DrawnFields draw(seed);
    const auto wire = draw_personal_wire(draw);
    ASSERT_EQ(to_wire(from_wire(wire)), without_strays(wire)) << seed;
  }
}

/// One of each type, in the order of the variant.
std::vector<PersonalEvent> draw_personal_events(DrawnFields& draw) {
  const std::vector<MarkedItem> marks{{draw.id(), {draw.below(9)}}};
  return {NothingChanged{},
          AddFavourite{draw.id()},
          RemoveFavourite{draw.id()},
          CountPlay{draw.id(), draw.flag()},
          SetPosition{draw.id(), draw.below(9), draw.flag()},
          CreatePlaylist{draw.text(), draw.ids(), draw_edit(draw)},
          EditPlaylist{draw.id(), draw.text(), draw_edit(draw)},
          ReplaceEntries{draw.id(), draw.ids(), draw_edit(draw), draw.flag()},
          AppendEntries{draw.id(), draw.ids(), draw_edit(draw)},
          DeletePlaylist{draw.id()},
          SaveQueue{draw.ids(), draw.below(9), draw.below(9), draw.text(), draw.id()},
          MarksReplaced{marks, {draw.id_or_zero()}},
          MarksImported{marks},
          ItemsRelinked{{{draw.id(), draw.id()}}},
          LanguagesSet{{draw.text(), draw.text()}},
          PlaylistFollowed{{draw.id(), draw.text(), draw.ids()}},
          HistoryForgotten{},
          AccountErased{}};
}

TEST(PersonalRecords, EveryEventComesBackFromItsBytes) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    DrawnFields draw(seed);
    std::set<std::size_t> types;
    for (const auto& what : draw_personal_events(draw)) {
      types.insert(what.index());
      PersonalChanged event{AccountId{{1}}, 2, what, ChangeId{draw.id_or_zero().bytes}};
      event.stamps = {{.at_ms = draw.below(9)}};
      event.noted.step.id = ChangeId{draw.id_or_zero().bytes};
      event.forgotten.resize(event.is<HistoryForgotten>() ? 1 : 0, ChangeId{{3}});
      ASSERT_TRUE(decode_record(encode_record(event)).value() == event) << seed;
    }
    ASSERT_EQ(types.size(), std::variant_size_v<PersonalEvent::variant>);
  }
}

TEST(PersonalRecords, OneThatCombinesEventsLosesNoneOfThem) {
  const auto bytes = encode(
      PersonalRecord{.change = {.action = PersonalAction::unfavourite, .languages = {"de", "en"}},
                     .imported = {{ItemId{{3}}}},
                     .relinks = {{ItemId{{4}}, ItemId{{5}}}},
                     .replaced = {{ItemId{{6}}}},
                     .sets_languages = true,
                     .succession = {ItemId{{9}}}});
  EXPECT_EQ(decode_record(bytes).value().further.size(), 3U);
  EXPECT_EQ(encode_record(decode_record(bytes).value()), bytes);
}

TEST(PersonalWire, RestoringNoFilesIsNeverReadAsMarkingAllUnwatched) {
  EXPECT_TRUE(from_wire(to_wire({RestoreProgress{ItemId{{1}}}})).is<RestoreProgress>());
}

TEST(ListWire, TheFlagsTravelAsIdsOfViews) {
  for (const auto& [options, like] : {std::pair(ListOptions{.only_music = true}, View::songs),
                                      {ListOptions{.only_photo_folders = true}, View::photos}}) {
    const auto sent = pack_question({}, BrowseItems{{}, "", 1, {.subject = view_id(like)}});
    const auto read = unpack_question(BrowseItems::kind, sent);
    EXPECT_EQ(std::get<BrowseItems>(read.value()).options, options);
    EXPECT_EQ(like_of(options), view_id(like));
  }
}

}  // namespace
}  // namespace hearth::home
