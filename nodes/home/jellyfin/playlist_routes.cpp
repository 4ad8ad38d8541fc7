// An app edits its person's playlists. The id of an entry is that of its item, as in Jellyfin.

#include "messages/home/personal_commands.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/item_query.hpp"
#include "nodes/home/jellyfin/routes.hpp"

#include <algorithm>

namespace hearth::jellyfin {
namespace {

struct ListEntry {
  ItemId id;
  ItemId card;
  bool is_shown = false;  ///< Apps are not shown photos, and an edit must keep them.
};
using Entries = std::vector<ListEntry>;

Call::OnPage then_done(const CallPtr& call) {
  return [call](const home::ItemsPage& /*page*/) { call->send_text(""); };
}

void with_playlist(const CallPtr& call, const Call::OnItem& then) {
  call->show(call->id("id"), [call, then](const home::Item& item) {
    if (type_of(item) == "Playlist") {
      then(item);
    } else {
      call->fail({ErrorCode::item_unknown, ""});
    }
  });
}

void with_entries(const CallPtr& call,
                  const std::function<void(const home::Item&, Entries&)>& then) {
  with_playlist(call, [call, then](const home::Item& playlist) {
    const auto entries = std::make_shared<Entries>();
    const auto add = [entries](const home::Item& item) {
      entries->push_back({item.id, item.card, !type_of(item).empty()});
    };
    const home::ListOptions brief{.form = {.is_brief = true}};
    read_list(call, {playlist.id, "", answer_items_max, brief}, add,
              [then, playlist, entries](std::size_t /*total*/) { then(playlist, *entries); });
  });
}

/// Replaces the entries by what `edit` makes of them. If another device was quicker, it starts
/// again.
void rewrite(const CallPtr& call, const std::function<void(Entries&)>& edit, int attempt = 1) {
  with_entries(call, [call, edit, attempt](const home::Item& playlist, Entries& entries) {
    edit(entries);
    if (call->refuses_parameters()) {
      return;
    }
    home::ReplaceEntries command{.playlist = playlist.id,
                                 .revision = home::revision_of(playlist.context.playlist)};
    std::ranges::transform(entries, std::back_inserter(command.items), &ListEntry::id);
    const auto answer = [call, edit, attempt](const Result<home::ItemsPage>& saved) {
      if (saved) {
        call->send_text("");
      } else if (saved.error().code == ErrorCode::item_changed &&
                 attempt < home::playlist_edit_attempts_max) {
        rewrite(call, edit, attempt + 1);
      } else {
        call->fail(saved.error());
      }
    };
    call->app->source.record(call->server.home, change_by_app(std::move(command)), answer);
  });
}

/// Where the entry lies that the app is shown at `index`, or the end.
Entries::iterator place_of(Entries& entries, std::uint32_t index) {
  return std::ranges::find_if(
      entries, [&index](const ListEntry& entry) { return entry.is_shown && index-- == 0; });
}

/// A public playlist is shown to the family, who cannot edit it.
home::PlaylistEdit read_sharing(Call& call) {
  for (const auto& share : member_of(call.in.body(), "Users")) {
    auto user = text_of(member_of(share, "UserId"));
    std::erase(user, '-');
    if (user != to_text(call.app->grant.id)) {
      call.in.reject("Hearth shares a playlist with the whole family, and not with single users");
    }
  }
  const auto is_public = call.in.flag("IsPublic");
  return {.sets_sharing = is_public.has_value(), .is_shared = is_public == true};
}

void create_playlist(const CallPtr& call) {
  const auto answer = [call](const home::ItemsPage& page) {
    const auto& id = page.items.at(0).id;
    // The playlist exists in any case. Without this note, only Hearth's own app can delete it.
    static_cast<void>(call->keep(creation_key(id), true));
    call->send({{"Id", call->app->sealed(id)}});
  };
  call->record(home::CreatePlaylist{call->in.text("Name"), call->ids("Ids"), read_sharing(*call)},
               answer);
}

/// The name comes first, because a refusal of it must not leave the entries changed.
void update_playlist(const CallPtr& call) {
  const home::EditPlaylist edit{call->id("id"), call->in.text("Name"), read_sharing(*call)};
  const auto replace = [call, ids = call->ids("Ids")](const home::ItemsPage& /*page*/) {
    if (member_of(call->in.body(), "Ids").is_null()) {
      call->send_text("");
      return;
    }
    rewrite(call, [ids](Entries& entries) {
      std::erase_if(entries, [](const ListEntry& entry) { return entry.is_shown; });
      std::ranges::transform(ids, std::back_inserter(entries), [](const ItemId& id) {
        return ListEntry{id, {}};
      });
    });
  };
  if (edit.name.empty() && !edit.edit.sets_sharing) {
    replace({});
  } else {
    call->record(edit, replace);
  }
}

void add_entries(const CallPtr& call) {
  const auto ids = call->ids("Ids");
  if (ids.empty()) {
    call->in.reject("Ids is missing");
  }
  if (call->in.text("position").empty()) {
    call->record(home::AppendEntries{call->id("id"), ids}, then_done(call));
    return;
  }
  rewrite(call, [ids, index = call->in.count("position")](Entries& entries) {
    auto at = place_of(entries, index);
    for (const auto& id : ids) {
      at = entries.insert(at, {id, {}}) + 1;
    }
  });
}

void remove_entries(const CallPtr& call) {
  rewrite(call, [ids = call->ids("entryIds")](Entries& entries) {
    std::erase_if(entries, [&ids](const ListEntry& entry) {
      return std::ranges::count(ids, entry.id) + std::ranges::count(ids, entry.card) != 0;
    });
  });
}

void move_entry(const CallPtr& call) {
  rewrite(call, [call, id = call->id("entry"), index = call->in.count("index")](Entries& entries) {
    const auto from = std::ranges::find(entries, id, &ListEntry::id);
    if (from == entries.end()) {
      call->in.reject("the playlist has no such entry: refresh it");
      return;
    }
    const auto moved = *from;
    entries.erase(from);
    entries.insert(place_of(entries, index), moved);
  });
}

void send_playlist(const CallPtr& call) {
  with_entries(call, [call](const home::Item& playlist, const Entries& entries) {
    Words ids;
    for (const auto& entry : entries) {
      if (entry.is_shown) {
        ids.push_back(call->app->sealed(entry.id));
      }
    }
    call->send({{"OpenAccess", playlist.context.playlist.is_shared},
                {"Shares", Json::array()},
                {"ItemIds", ids}});
  });
}

/// Apps offer only the playlists that they may edit.
void send_rights(const CallPtr& call) {
  with_playlist(call, [call](const home::Item& playlist) {
    const auto& facts = playlist.context.playlist;
    const bool is_own = playlist.collection == home::Collection::playlist && !facts.is_foreign &&
                        facts.rules.empty();
    call->app->source.record(call->server.home, change_by_app(home::AppendEntries{playlist.id}),
                             [call, is_own](const Result<home::ItemsPage>& allowed) {
                               call->send({{"UserId", to_text(call->app->grant.id)},
                                           {"CanEdit", is_own && static_cast<bool>(allowed)}});
                             });
  });
}

void delete_item(const CallPtr& call) {
  call->show(call->id("id"), [call](const home::Item& item) {
    if (may_delete(*call->app, item)) {
      call->record(home::DeletePlaylist{item.id}, then_done(call));
    } else {
      call->fail({ErrorCode::not_allowed, "an app deletes only the playlists that it has created"});
    }
  });
}

}  // namespace

Routes playlist_routes() {
  return {
      {"POST Playlists", create_playlist},
      {"GET Playlists/{id}", send_playlist},
      {"POST Playlists/{id}", update_playlist},
      {"POST Playlists/{id}/Items", add_entries},
      {"DELETE Playlists/{id}/Items", remove_entries},
      {"POST Playlists/{id}/Items/{entry}/Move/{index}", move_entry},
      {"GET Playlists/{id}/Users/{user}", send_rights},
      {"DELETE Items/{id}", delete_item},
  };
}

}  // namespace hearth::jellyfin
