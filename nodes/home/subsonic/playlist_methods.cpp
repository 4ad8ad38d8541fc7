// The account's playlists, and playlist files, which are read-only.

#include "messages/base/names.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <memory>
#include <set>
#include <utility>

namespace hearth::subsonic {

namespace {

using home::ChangePersonal;
using home::PersonalAction;

Element playlist_of(Call& call, const home::Item& playlist, std::size_t song_count) {
  const auto& picture = playlist.context.picture;
  auto element = call.element();
  element.text("id", to_text(playlist.id))
      .text("name", playlist.title)
      .text("owner", call.caller().user)
      .flag("public", false)
      .number("songCount", song_count)
      .number("duration", seconds_of(playlist.duration_ms))
      .time("created", playlist.added_at_ms)
      .time("changed", call.unchanged_since_ms())
      .optional_text("coverArt", picture.is_zero() ? "" : to_text(picture))
      .flag("readonly", playlist.collection == home::Collection::playlist_file);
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

enum class PlaylistUse : std::uint8_t { read, write };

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
    } else if (is_file && use == PlaylistUse::write) {
      call->fail(Failure{FailureCode::not_authorized,
                         "This playlist is a file in the library: edit it on the disk."});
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

/// Makes `change`, and then renames the playlist unless `name` is empty or already its name.
void change_playlist(const CallPtr& call, const ChangePersonal& change, const std::string& name,
                     const Call::OnItem& done) {
  call->ask(change, [call, name, done](const home::ItemsPage& page) {
    if (page.items.empty()) {
      call->fail(Error{ErrorCode::item_gone, ""});
    } else if (const auto& playlist = page.items.front(); name.empty() || name == playlist.title) {
      done(playlist);
    } else {
      change_playlist(call, {PersonalAction::rename_playlist, playlist.id, name}, {}, done);
    }
  });
}

void get_playlists(const CallPtr& call) {
  const auto playlists = std::make_shared<ElementList>(call->list("playlist"));
  const auto add = [call, playlists](const home::Item& playlist) {
    playlists->add(playlist_of(*call, playlist, playlist.context.child_count));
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
    with_playlist(call, "playlistId", PlaylistUse::write, [call, name, songs, send](auto& known) {
      change_playlist(call, {PersonalAction::replace_playlist, known.id, {}, songs}, name, send);
    });
    return;
  }
  parameters.require("name");
  if (call->check_parameters()) {
    change_playlist(call, {PersonalAction::create_playlist, {}, name, songs}, {}, send);
  }
}

struct PlaylistUpdate {
  std::string name;
  std::vector<ItemId> added;
  std::set<std::uint32_t> removed;  ///< Positions among the entries that an app is shown.
};

void remove_entries(const CallPtr& call, const ItemId& playlist, const PlaylistUpdate& update) {
  const auto kept = std::make_shared<std::vector<ItemId>>();
  const auto shown = std::make_shared<std::uint32_t>(0);
  const auto keep = [kept, shown, removed = update.removed](const home::Item& item) {
    if (!is_playable(item) || !removed.contains((*shown)++)) {
      kept->push_back(item.id);
    }
  };
  read_list(call, {playlist}, {Span{}}, keep, [call, playlist, update, kept, shown] {
    if (*update.removed.rbegin() >= *shown) {
      call->fail(Failure{FailureCode::not_found,
                         "The playlist has no entry at this index: refresh it and try again."});
      return;
    }
    kept->insert(kept->end(), update.added.begin(), update.added.end());
    change_playlist(call, {PersonalAction::replace_playlist, playlist, {}, *kept}, update.name,
                    [call](const home::Item& /*playlist*/) { call->succeed(); });
  });
}

void update_playlist(const CallPtr& call) {
  auto& parameters = call->parameters();
  const auto removed = parameters.numbers("songIndexToRemove");
  const PlaylistUpdate update{
      playlist_name(parameters), parameters.ids("songIdToAdd"), {removed.begin(), removed.end()}};
  with_playlist(call, "playlistId", PlaylistUse::write, [call, update](const home::Item& known) {
    if (update.removed.empty()) {
      change_playlist(call, {PersonalAction::extend_playlist, known.id, {}, update.added},
                      update.name, [call](const home::Item& /*playlist*/) { call->succeed(); });
    } else {
      remove_entries(call, known.id, update);
    }
  });
}

void delete_playlist(const CallPtr& call) {
  with_playlist(call, "id", PlaylistUse::write, [call](const home::Item& playlist) {
    call->ask(ChangePersonal{PersonalAction::delete_playlist, playlist.id},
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
