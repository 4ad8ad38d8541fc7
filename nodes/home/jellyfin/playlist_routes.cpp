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

Task<home::Item> find_playlist(Call& call) {
  auto item = co_await call.show(call.id("id"));
  if (type_of(item) != "Playlist") {
    co_return Error{ErrorCode::item_unknown, ""};
  }
  co_return item;
}

/// Replaces the entries by what `edit` makes of them, unless it rejects a parameter.
Task<Answer> rewrite(Call& call, std::function<void(Entries&)> edit) {
  const auto fill = [&](const std::vector<home::Item>& items, home::ReplaceEntries& command) {
    Entries entries;
    for (const auto& item : items) {
      entries.push_back({item.id, item.card, !type_of(item).empty()});
    }
    edit(entries);
    std::ranges::transform(entries, std::back_inserter(command.items), &ListEntry::id);
    return call.check_parameters();
  };
  auto playlist = co_await find_playlist(call);
  co_await call.library().edit_playlist(std::move(playlist), fill, /*spares_links=*/true);
  co_return no_content();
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

Task<Answer> create_playlist(Call& call) {
  const home::CreatePlaylist command{call.in.text("Name"), call.ids("Ids"), read_sharing(call)};
  const auto page = co_await call.record(command);
  const auto& id = page.items.at(0).id;
  // The playlist exists in any case. Without this note, only Hearth's own app can delete it.
  static_cast<void>(call.keep(creation_key(id), true));
  co_return json_answer({{"Id", call.app->sealed(id)}});
}

/// The name comes first, because a refusal of it must not leave the entries changed.
Task<Answer> update_playlist(Call& call) {
  const home::EditPlaylist edit{call.id("id"), call.in.text("Name"), read_sharing(call)};
  const auto ids = call.ids("Ids");
  if (!edit.name.empty() || edit.edit.sets_sharing) {
    co_await call.record(edit);
  }
  if (member_of(call.in.body(), "Ids").is_null()) {
    co_return no_content();
  }
  co_return co_await rewrite(call, [&ids](Entries& entries) {
    std::erase_if(entries, [](const ListEntry& entry) { return entry.is_shown; });
    for (const auto& id : ids) {
      entries.push_back({id, {}});
    }
  });
}

Task<Answer> add_entries(Call& call) {
  const auto ids = call.ids("Ids");
  if (ids.empty()) {
    call.in.reject("Ids is missing");
  }
  if (call.in.text("position").empty()) {
    const home::AppendEntries command{call.id("id"), ids};
    co_await call.record(command);
    co_return no_content();
  }
  const auto index = call.in.count("position");
  co_return co_await rewrite(call, [&ids, index](Entries& entries) {
    auto at = place_of(entries, index);
    for (const auto& id : ids) {
      at = entries.insert(at, {id, {}}) + 1;
    }
  });
}

Task<Answer> remove_entries(Call& call) {
  return rewrite(call, [ids = call.ids("entryIds")](Entries& entries) {
    std::erase_if(entries, [&ids](const ListEntry& entry) {
      return std::ranges::count(ids, entry.id) + std::ranges::count(ids, entry.card) != 0;
    });
  });
}

Task<Answer> move_entry(Call& call) {
  const auto id = call.id("entry");
  return rewrite(call, [&call, id, index = call.in.count("index")](Entries& entries) {
    const auto from = std::ranges::find(entries, id, &ListEntry::id);
    if (from == entries.end()) {
      call.in.reject("the playlist has no such entry: refresh it");
      return;
    }
    const auto moved = *from;
    entries.erase(from);
    entries.insert(place_of(entries, index), moved);
  });
}

Task<Answer> send_playlist(Call& call) {
  const auto playlist = co_await find_playlist(call);
  const home::BrowseItems brief{playlist.id, "", answer_items_max, {.form = {.is_brief = true}}};
  Words ids;
  co_await read_list(call, brief, [&](const home::Item& item) {
    if (!type_of(item).empty()) {
      ids.push_back(call.app->sealed(item.id));
    }
  });
  co_return json_answer({{"OpenAccess", playlist.context.playlist.is_shared},
                         {"Shares", Json::array()},
                         {"ItemIds", ids}});
}

/// Apps offer only the playlists that they may edit.
Task<Answer> send_rights(Call& call) {
  const auto playlist = co_await find_playlist(call);
  const auto& facts = playlist.context.playlist;
  const bool is_own =
      playlist.collection == home::Collection::playlist && !facts.is_foreign && facts.rules.empty();
  const auto allowed = co_await call.record(home::AppendEntries{playlist.id}).result();
  co_return json_answer(
      {{"UserId", to_text(call.app->grant.id)}, {"CanEdit", is_own && allowed.ok()}});
}

Task<Answer> delete_item(Call& call) {
  const auto item = co_await call.show(call.id("id"));
  if (!may_delete(*call.app, item)) {
    co_return Error{ErrorCode::not_allowed,
                    "an app deletes only the playlists that it has created"};
  }
  co_await call.record(home::DeletePlaylist{item.id});
  co_return no_content();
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
