// The account's playlists. Files, the family's playlists and smart ones' entries are read-only.

#include "actors/library/marks/personal_checks.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace hearth::subsonic {

namespace {

/// The home knows when a playlist was edited. Its entries also change when a file goes or a rule
/// has other songs, and that is dated when it is first seen here. Apps get whole seconds, so each
/// change is dated at least a second after the last.
std::int64_t playlist_changed_ms(Call& call, const home::Item& playlist) {
  constexpr std::size_t remembered_max = 20'000;
  const auto& facts = playlist.context.playlist;
  auto& seen = call.user_state().playlists;
  const auto state = facts.digest + static_cast<std::uint64_t>(facts.changed_at_ms);
  const auto edited_ms = facts.changed_at_ms / 1000 * 1000;
  const auto now_ms = unix_now_ms() / 1000 * 1000;
  if (seen.size() > remembered_max) {
    seen.clear();
  }
  const bool is_as_edited = facts.rules.empty() && facts.missing_count == 0;
  auto& [digest, changed_ms] =
      seen.try_emplace(playlist.id, state, is_as_edited ? 0 : now_ms).first->second;
  if (std::exchange(digest, state) != state && edited_ms <= changed_ms) {
    changed_ms = std::max(now_ms, changed_ms + 1000);
  }
  changed_ms = std::max(changed_ms, edited_ms);
  return changed_ms;
}

Element playlist_of(Call& call, const home::Item& playlist, std::size_t song_count) {
  const auto& facts = playlist.context.playlist;
  const auto author = facts.author.empty() ? "Owner" : facts.author;
  auto element = call.element();
  element.text("id", to_text(playlist.id))
      .text("name", playlist.title)
      .optional_text("comment", facts.comment)
      .text("owner", facts.is_foreign ? author : call.caller().user)
      .flag("public", facts.is_shared)
      .number("songCount", song_count)
      .number("duration", seconds_of(playlist.duration_ms))
      .time("created", playlist.added_at_ms)
      .time("changed", playlist_changed_ms(call, playlist))
      .optional_text("coverArt", cover_art_id(playlist))
      .flag("readonly", playlist.collection == home::Collection::playlist_file ||
                            facts.is_foreign || !facts.rules.empty());
  return element;
}

Task<Answer> describe_playlist(Call& call, const home::Item& playlist) {
  auto entries = call.list("entry");
  co_await read_list(call, {playlist.id}, [&](const home::Item& item) {
    if (is_playable(item)) {
      entries.add(child_of(call.format(), item));
    }
  });
  co_return call.ok("playlist", playlist_of(call, playlist, entries.size()).list(entries));
}

enum class PlaylistUse : std::uint8_t { read, write, change_entries };

Task<home::Item> find_playlist(Call& call, std::string_view parameter, PlaylistUse use) {
  const auto id = call.parameters().id(parameter);
  co_await call.check_parameters();
  auto item = co_await call.library().show(id);
  if (!is_playlist(item)) {
    co_return call.refuse(FailureCode::not_found, "No playlist has this id.");
  }
  if (item.collection == home::Collection::playlist_file && use != PlaylistUse::read) {
    co_return call.refuse(FailureCode::not_authorized,
                          "This playlist is a file in the library: edit it on the disk.");
  }
  if (item.context.playlist.is_foreign && use != PlaylistUse::read) {
    co_return call.refuse(FailureCode::not_authorized, "Only its owner can change this playlist.");
  }
  if (!item.context.playlist.rules.empty() && use == PlaylistUse::change_entries) {
    co_return call.refuse(FailureCode::not_authorized,
                          "Rules choose the songs of this playlist: edit them in Hearth's app.");
  }
  co_return item;
}

Task<Answer> get_playlist(Call& call) {
  const auto playlist = co_await find_playlist(call, "id", PlaylistUse::read);
  co_return co_await describe_playlist(call, playlist);
}

/// Checking the name first keeps a bad one from leaving half of an update behind.
std::string playlist_name(Parameters& parameters) {
  std::string name(parameters.text("name"));
  if (const auto checked = name.empty() ? Result<void>() : check_new_name(name); !checked) {
    parameters.reject(FailureCode::generic, checked.error().detail);
  }
  return name;
}

/// Renames the playlist that a change has answered with, unless `name` is empty or its name.
Task<home::Item> rename_changed(Call& call, home::ItemsPage changed, const std::string& name) {
  if (!changed.items.empty() && !name.empty() && name != changed.items.front().title) {
    changed = co_await call.library().record({home::EditPlaylist{changed.items.front().id, name}});
  }
  if (changed.items.empty()) {
    co_return Error{ErrorCode::item_gone, ""};
  }
  co_return changed.items.front();
}

Task<Answer> get_playlists(Call& call) {
  if (const auto user = ascii_lower(call.parameters().text("username"));
      !user.empty() && user != ascii_lower(call.caller().user)) {
    co_return call.refuse(FailureCode::not_authorized, "An app can ask only about its own user.");
  }
  auto playlists = call.list("playlist");
  co_await read_list(call, {home::view_id(home::View::playlists)}, [&](const home::Item& playlist) {
    if (playlist.details.tag("media") != "photos") {
      playlists.add(playlist_of(call, playlist, playlist.context.child_count));
    }
  });
  co_return call.ok("playlists", std::move(playlists));
}

Task<Answer> create_playlist(Call& call) {
  auto& parameters = call.parameters();
  auto name = playlist_name(parameters);
  const auto songs = parameters.ids("songId");
  home::PersonalChange change;
  if (parameters.has("playlistId")) {
    const auto known = co_await find_playlist(call, "playlistId", PlaylistUse::change_entries);
    change.command = home::ReplaceEntries{known.id, songs};
  } else {
    parameters.require("name");
    co_await call.check_parameters();
    change.command = home::CreatePlaylist{std::exchange(name, {}), songs};
  }
  auto changed = co_await call.library().record(change);
  const auto playlist = co_await rename_changed(call, std::move(changed), name);
  co_return co_await describe_playlist(call, playlist);
}

home::PlaylistEdit playlist_edit(Parameters& parameters) {
  home::PlaylistEdit edit{.sets_sharing = parameters.has("public"),
                          .is_shared = parameters.flag("public", false)};
  if (!parameters.texts("comment").empty()) {
    edit.comment = parameters.text("comment");
  }
  if (const auto checked = home::check_edit(edit); !checked) {
    parameters.reject(FailureCode::generic, checked.error().detail);
  }
  return edit;
}

Task<Answer> update_playlist(Call& call) {
  auto& parameters = call.parameters();
  // These are positions among the entries that an app is shown.
  const std::set removed(std::from_range, parameters.numbers("songIndexToRemove"));
  const auto name = playlist_name(parameters);
  const auto added = parameters.ids("songIdToAdd");
  const auto edit = playlist_edit(parameters);
  const auto use =
      added.empty() && removed.empty() ? PlaylistUse::write : PlaylistUse::change_entries;
  const auto playlist = co_await find_playlist(call, "playlistId", use);
  const auto rewrite = [&](const std::vector<home::Item>& entries,
                           home::ReplaceEntries& command) -> Result<void> {
    std::uint32_t shown = 0;
    for (const auto& entry : entries) {
      if (!is_playable(entry) || !removed.contains(shown++)) {
        command.items.push_back(entry.id);
      }
    }
    if (*removed.rbegin() >= shown) {
      return call.refuse(FailureCode::not_found,
                         "The playlist has no entry at this index: refresh it and try again.");
    }
    command.items.append_range(added);
    command.edit = edit;
    return {};
  };
  auto change = removed.empty()
                    ? call.library().record({home::AppendEntries{playlist.id, added, edit}})
                    : call.library().edit_playlist(playlist, rewrite);
  const auto changed = co_await std::move(change).result();
  if (!changed && changed.error().code == ErrorCode::item_changed) {
    co_return call.refuse(FailureCode::generic, "The playlist keeps changing: try again.");
  }
  co_await rename_changed(call, co_await changed, name);
  co_return call.ok();
}

Task<Answer> delete_playlist(Call& call) {
  const auto playlist = co_await find_playlist(call, "id", PlaylistUse::write);
  co_await call.library().record({home::DeletePlaylist{playlist.id}});
  co_return call.ok();
}

}  // namespace

void add_playlist_methods(Methods& methods) {
  methods["getPlaylists"] = get_playlists;
  methods["getPlaylist"] = get_playlist;
  methods["createPlaylist"] = create_playlist;
  methods["updatePlaylist"] = update_playlist;
  methods["deletePlaylist"] = delete_playlist;
}

}  // namespace hearth::subsonic
