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
#include <memory>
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

void send_playlist(const CallPtr& call, const home::Item& playlist) {
  const auto entries = std::make_shared<ElementList>(call->list("entry"));
  const auto add = [call, entries](const home::Item& item) {
    if (is_playable(item)) {
      entries->add(child_of(call->format(), item));
    }
  };
  read_list(call, {playlist.id}, {Span{}}, add, [call, entries, playlist] {
    call->succeed("playlist", playlist_of(*call, playlist, entries->size()).list(*entries));
  });
}

enum class PlaylistUse : std::uint8_t { read, write, change_entries };

void with_playlist(const CallPtr& call, std::string_view parameter, PlaylistUse use,
                   Call::OnItem on_playlist) {
  const auto id = call->parameters().id(parameter);
  if (!call->check_parameters()) {
    return;
  }
  call->show(id, [call, use, found = std::move(on_playlist)](const home::Item& item) {
    const bool is_file = item.collection == home::Collection::playlist_file;
    if (!is_playlist(item)) {
      call->fail(Failure{FailureCode::not_found, "No playlist has this id."});
    } else if (is_file && use != PlaylistUse::read) {
      call->fail(Failure{FailureCode::not_authorized,
                         "This playlist is a file in the library: edit it on the disk."});
    } else if (item.context.playlist.is_foreign && use != PlaylistUse::read) {
      call->fail(Failure{FailureCode::not_authorized, "Only its owner can change this playlist."});
    } else if (!item.context.playlist.rules.empty() && use == PlaylistUse::change_entries) {
      call->fail(Failure{FailureCode::not_authorized,
                         "Rules choose the songs of this playlist: edit them in Hearth's app."});
    } else {
      found(item);
    }
  });
}

/// Checking the name first keeps a bad one from leaving half of an update behind.
std::string playlist_name(Parameters& parameters) {
  std::string name(parameters.text("name"));
  if (const auto checked = name.empty() ? Result<void>() : check_new_name(name); !checked) {
    parameters.reject(FailureCode::generic, checked.error().detail);
  }
  return name;
}

/// Makes `change`, and then renames the playlist unless `name` is empty or already its name. If
/// the change's revision is stale, `again` is called instead.
void change_playlist(const CallPtr& call, const home::PersonalCommand& change,
                     const std::string& name, const Call::OnItem& done, const Done& again = {}) {
  const auto on_changed = [call, name, done, again](const Result<home::ItemsPage>& page) {
    if (!page && page.error().code == ErrorCode::item_changed && again) {
      again();
    } else if (!page) {
      call->fail(page.error());
    } else if (page.value().items.empty()) {
      call->fail(Error{ErrorCode::item_gone, ""});
    } else if (const auto& playlist = page.value().items.front();
               name.empty() || name == playlist.title) {
      done(playlist);
    } else {
      change_playlist(call, home::EditPlaylist{playlist.id, name}, {}, done);
    }
  };
  call->caller().source->record(call->caller().home, {change}, on_changed);
}

void get_playlists(const CallPtr& call) {
  if (const auto user = ascii_lower(call->parameters().text("username"));
      !user.empty() && user != ascii_lower(call->caller().user)) {
    call->fail(Failure{FailureCode::not_authorized, "An app can ask only about its own user."});
    return;
  }
  const auto playlists = std::make_shared<ElementList>(call->list("playlist"));
  const auto add = [call, playlists](const home::Item& playlist) {
    if (playlist.details.tag("media") != "photos") {
      playlists->add(playlist_of(*call, playlist, playlist.context.child_count));
    }
  };
  read_list(call, {home::view_id(home::View::playlists)}, {Span{}}, add,
            [call, playlists] { call->succeed("playlists", call->element().list(*playlists)); });
}

void create_playlist(const CallPtr& call) {
  auto& parameters = call->parameters();
  const auto name = playlist_name(parameters);
  const auto songs = parameters.ids("songId");
  const auto send = [call](const home::Item& playlist) { send_playlist(call, playlist); };
  if (parameters.has("playlistId")) {
    with_playlist(call, "playlistId", PlaylistUse::change_entries,
                  [call, name, songs, send](auto& known) {
                    change_playlist(call, home::ReplaceEntries{known.id, songs}, name, send);
                  });
    return;
  }
  parameters.require("name");
  if (call->check_parameters()) {
    change_playlist(call, home::CreatePlaylist{name, songs}, {}, send);
  }
}

struct PlaylistUpdate {
  std::string name;
  std::vector<ItemId> added;
  std::set<std::uint32_t> removed;  ///< Positions among the entries that an app is shown.
  home::PlaylistEdit edit;
  int attempt = 1;
};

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

void remove_entries(const CallPtr& call, const home::Item& playlist, const PlaylistUpdate& update) {
  const auto again = [call, id = playlist.id, next = update]() mutable {
    if (next.attempt++ == home::playlist_edit_attempts_max) {
      call->fail(Failure{FailureCode::generic, "The playlist keeps changing: try again."});
    } else {
      call->show(id, [call, next](const home::Item& now) { remove_entries(call, now, next); });
    }
  };
  const auto kept = std::make_shared<std::vector<ItemId>>();
  const auto shown = std::make_shared<std::uint32_t>(0);
  const auto keep = [kept, shown, removed = update.removed](const home::Item& item) {
    if (!is_playable(item) || !removed.contains((*shown)++)) {
      kept->push_back(item.id);
    }
  };
  const Listing entries{.parent = playlist.id, .form = {.is_brief = true}};
  read_list(call, entries, {Span{}}, keep, [call, playlist, update, kept, shown, again] {
    if (*update.removed.rbegin() >= *shown) {
      call->fail(Failure{FailureCode::not_found,
                         "The playlist has no entry at this index: refresh it and try again."});
      return;
    }
    kept->insert(kept->end(), update.added.begin(), update.added.end());
    change_playlist(
        call,
        home::ReplaceEntries{.playlist = playlist.id,
                             .items = *kept,
                             .edit = update.edit,
                             .revision = home::revision_of(playlist.context.playlist)},
        update.name, [call](const home::Item& /*playlist*/) { call->succeed(); }, again);
  });
}

void update_playlist(const CallPtr& call) {
  auto& parameters = call->parameters();
  const auto removed = parameters.numbers("songIndexToRemove");
  const PlaylistUpdate wanted{playlist_name(parameters),
                              parameters.ids("songIdToAdd"),
                              {removed.begin(), removed.end()},
                              playlist_edit(parameters)};
  const auto use =
      wanted.added.empty() && removed.empty() ? PlaylistUse::write : PlaylistUse::change_entries;
  with_playlist(call, "playlistId", use, [call, wanted](const home::Item& known) {
    if (wanted.removed.empty()) {
      change_playlist(call, home::AppendEntries{known.id, wanted.added, wanted.edit}, wanted.name,
                      [call](const home::Item& /*playlist*/) { call->succeed(); });
    } else {
      remove_entries(call, known, wanted);
    }
  });
}

void delete_playlist(const CallPtr& call) {
  with_playlist(call, "id", PlaylistUse::write, [call](const home::Item& playlist) {
    call->ask(home::PersonalChange{home::DeletePlaylist{playlist.id}},
              [call](const home::ItemsPage& /*page*/) { call->succeed(); });
  });
}

}  // namespace

void add_playlist_methods(Methods& methods) {
  methods["getPlaylists"] = get_playlists;
  methods["getPlaylist"] = [](const CallPtr& call) {
    with_playlist(call, "id", PlaylistUse::read,
                  [call](const home::Item& playlist) { send_playlist(call, playlist); });
  };
  methods["createPlaylist"] = create_playlist;
  methods["updatePlaylist"] = update_playlist;
  methods["deletePlaylist"] = delete_playlist;
}

}  // namespace hearth::subsonic
