#include "messages/home/personal_wire.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

/// PersonalWriter puts one command into `wire`. No other code knows which field carries what.
struct PersonalWriter {
  using enum PersonalAction;
  ChangePersonal& wire;

  void name(PersonalAction action, const ItemId& item = {}) const {
    wire.action = action;
    wire.item = item;
  }

  void operator()(const AddFavourite& command) const {
    name(favourite, command.item);
    if (command.since_ms) {
      wire.imported.emplace_back().context.marks.favourite_at_ms = *command.since_ms;
    }
  }
  void operator()(const RemoveFavourite& command) const { name(unfavourite, command.item); }
  void operator()(const CountPlay& command) const {
    name(count_play, command.item);
    wire.keeps_position = command.keeps_position;
    wire.index = static_cast<std::uint32_t>(command.time);
  }
  void operator()(const SetPosition& command) const {
    name(set_position, command.item);
    wire.position_ms = command.position_ms;
    wire.keeps_position = command.is_bookmark;
  }
  void operator()(const SetRating& command) const {
    name(set_rating, command.item);
    wire.index = command.stars;
  }
  void operator()(const SetWatched& command) const { name(set_watched, command.item); }
  void operator()(const SetUnwatched& command) const { name(set_unwatched, command.item); }
  void operator()(const RestoreProgress& command) const {
    name(set_unwatched, command.item);
    for (const auto& each : command.files) {
      auto& stated = wire.imported.emplace_back();
      stated.id = each.file;
      stated.context.marks = {.play_count = each.play_count,
                              .played_at_ms = each.played_at_ms,
                              .position_ms = each.position_ms};
    }
    // Without any file it would read as "mark all as unwatched". No file has the id zero.
    wire.imported.resize(std::max<std::size_t>(wire.imported.size(), 1));
  }
  void operator()(const HideSeries& command) const { name(hide_series, command.item); }
  void operator()(const UnhideSeries& command) const { name(unhide_series, command.item); }
  void operator()(const UndoChange& command) const {
    name(undo, command.item);
    wire.undone = command.change;
  }
  void operator()(const ForgetHistory& command) const {
    name(command.is_all ? clear_history : forget_history);
    wire.forgotten = command.changes;
  }

  void operator()(const CreatePlaylist& command) const {
    name(create_playlist);
    wire.name = command.name;
    wire.items = command.items;
    wire.edit = command.edit;
  }
  void operator()(const EditPlaylist& command) const {
    name(rename_playlist, command.playlist);
    wire.name = command.name;
    wire.edit = command.edit;
  }
  void operator()(const ReplaceEntries& command) const {
    name(replace_playlist, command.playlist);
    wire.items = command.items;
    wire.edit = command.edit;
    wire.with_missing = command.with_missing;
    wire.revision = command.revision;
  }
  void operator()(const AppendEntries& command) const {
    name(extend_playlist, command.playlist);
    wire.items = command.items;
    wire.edit = command.edit;
    wire.index = static_cast<std::uint32_t>(command.origin);
  }
  void operator()(const DeletePlaylist& command) const { name(delete_playlist, command.playlist); }
  void operator()(const SaveQueue& command) const {
    name(set_queue);
    wire.items = command.items;
    wire.index = command.index;
    wire.position_ms = command.position_ms;
    wire.name = command.app;
    wire.list = command.list;
  }
  void operator()(const SetLanguages& command) const {
    name(set_languages);
    wire.languages = command.languages;
  }

  void operator()(const ImportMarks& command) const {
    name(import_marks);
    wire.imported = command.described;
    wire.is_preview = command.is_preview;
  }
  void operator()(const ImportPlaylist& command) const {
    name(import_playlist);
    wire.name = command.name;
    wire.imported = command.described;
    wire.offset = command.offset;
    wire.at_ms = command.created_at_ms;
    wire.edit = command.edit;
    wire.index = static_cast<std::uint32_t>(command.origin);
    wire.is_preview = command.is_preview;
  }
  void operator()(const ImportQueue& command) const {
    name(import_queue);
    wire.imported = command.described;
    wire.offset = command.offset;
    wire.index = command.index;
    wire.position_ms = command.position_ms;
    wire.at_ms = command.changed_at_ms;
    wire.is_preview = command.is_preview;
  }
  void operator()(const ImportNfoMarks& command) const {
    name(import_watched);
    wire.is_preview = command.is_preview;
  }
};

PlaylistOrigin wire_origin(const ChangePersonal& wire, PlaylistOrigin if_unknown) {
  const bool is_known = wire.index <= static_cast<std::uint32_t>(PlaylistOrigin::read_only);
  return is_known ? static_cast<PlaylistOrigin>(wire.index) : if_unknown;
}

AddFavourite wire_favourite(const ChangePersonal& wire) {
  AddFavourite command{wire.item};
  if (!wire.imported.empty()) {
    command.since_ms = wire.imported.front().context.marks.favourite_at_ms;
  }
  return command;
}

RestoreProgress wire_progress(const ChangePersonal& wire) {
  RestoreProgress command{wire.item};
  for (const auto& stated : wire.imported) {
    const auto& marks = stated.context.marks;
    command.files.push_back({stated.id, marks.play_count, marks.played_at_ms, marks.position_ms});
  }
  return command;
}

PersonalCommand wire_command(const ChangePersonal& wire) {
  using enum PersonalAction;
  switch (wire.action) {
    case favourite: return wire_favourite(wire);
    case unfavourite: return RemoveFavourite{wire.item};
    case count_play:
      return CountPlay{wire.item, wire.keeps_position,
                       wire.index == 0 ? PlayTime::began : PlayTime::counted};
    case set_position: return SetPosition{wire.item, wire.position_ms, wire.keeps_position};
    case set_rating: return SetRating{wire.item, wire.index};
    case set_watched: return SetWatched{wire.item};
    case set_unwatched:
      if (wire.imported.empty()) {
        return SetUnwatched{wire.item};
      }
      return wire_progress(wire);
    case hide_series: return HideSeries{wire.item};
    case unhide_series: return UnhideSeries{wire.item};
    case undo: return UndoChange{wire.item, wire.undone};
    case forget_history:
    case clear_history: return ForgetHistory{wire.forgotten, wire.action == clear_history};
    case create_playlist: return CreatePlaylist{wire.name, wire.items, wire.edit};
    case rename_playlist: return EditPlaylist{wire.item, wire.name, wire.edit};
    case replace_playlist:
      return ReplaceEntries{wire.item, wire.items, wire.edit, wire.with_missing, wire.revision};
    case extend_playlist:
      return AppendEntries{wire.item, wire.items, wire.edit,
                           wire_origin(wire, PlaylistOrigin::elsewhere)};
    case delete_playlist: return DeletePlaylist{wire.item};
    case set_queue:
      return SaveQueue{wire.items, wire.index, wire.position_ms, wire.name, wire.list};
    case set_languages: return SetLanguages{wire.languages};
    case import_marks: return ImportMarks{wire.imported, wire.is_preview};
    case import_playlist:
      return ImportPlaylist{wire.name,      wire.imported, wire.offset,
                            wire.at_ms,     wire.edit,     wire_origin(wire, PlaylistOrigin::own),
                            wire.is_preview};
    case import_queue:
      return ImportQueue{wire.imported,    wire.offset, wire.index,
                         wire.position_ms, wire.at_ms,  wire.is_preview};
    case import_watched: break;
  }
  return ImportNfoMarks{wire.is_preview};
}

}  // namespace

ChangePersonal to_wire(const PersonalChange& change) {
  ChangePersonal wire{.id = change.id, .at_ms = change.made_at_ms, .person = change.person};
  std::visit(PersonalWriter{wire}, change.command);
  return wire;
}

PersonalChange from_wire(const ChangePersonal& wire) {
  PersonalChange change{wire_command(wire), wire.id, wire.at_ms, wire.person};
  if (change.is<ImportPlaylist, ImportQueue>()) {
    change.made_at_ms = 0;  // These carry a time of their own in that field.
  }
  return change;
}

}  // namespace hearth::home
