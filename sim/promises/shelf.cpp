#include "sim/promises/shelf.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/seal/folder_id.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

void Shelf::refresh(SimNode& home) {
  key_.emplace(seal::folder_key(home.member().self.signing_seed));
  const auto roots = home.media().roots();
  for (const auto& root : roots) {
    for (auto& file : home.media().files_in(root)) {
      const auto id = home::item_id_of(root, file.path);
      if (entries_.contains(id)) {
        continue;
      }
      std::vector<ItemId> line;
      if (roots.size() > 1) {  // Only then are the media folders items themselves.
        line.push_back(add_folder(root, "", line));
      }
      for (const auto& path : folders_above(file.path)) {
        line.push_back(add_folder(root, path, line));
      }
      line.push_back(id);
      if (file.is_spare) {
        spare_ = id;
      } else if (file.playlist.empty()) {
        media_.push_back(id);
      }
      entries_.emplace(id, Entry{std::move(line), root, std::move(file), false});
    }
  }
}

ItemId Shelf::add_folder(const std::string& root, const std::string& path,
                         std::vector<ItemId> line) {
  const auto id = home::item_id_of(root, path);
  line.push_back(id);
  if (entries_.emplace(id, Entry{std::move(line), root, {.path = path}, true}).second) {
    folders_.push_back(id);
    folder_by_share_id_.emplace(share_id_of(id), id);
  }
  return id;
}

FolderId Shelf::share_id_of(const ItemId& folder) const {
  return seal::folder_id(*key_, folder);
}

std::optional<ItemId> Shelf::folder_with(const FolderId& id) const {
  const auto found = folder_by_share_id_.find(id);
  return found == folder_by_share_id_.end() ? std::nullopt : std::optional(found->second);
}

bool Shelf::has(const Portion& portion, const ItemId& item) const {
  const auto found = entries_.find(item);
  const auto is_top = [&portion](const ItemId& id) { return portion.tops.contains(id); };
  return portion.is_all ||
         (found != entries_.end() && std::ranges::any_of(found->second.line, is_top));
}

/// A file that was chosen by itself comes with its cover, wherever that is.
bool Shelf::has_cover(const Portion& portion, const Entry& entry) const {
  const auto& cover = entry.file.cover;
  return portion.tops.contains(entry.line.back()) ||
         has(portion, home::item_id_of(entry.root, cover.substr(0, cover.rfind('/'))));
}

std::string Shelf::leak_in(const home::ItemsPage& page, const Portion& portion) const {
  if (portion.is_all) {
    return {};
  }
  for (const auto& item : page.items) {
    if (auto leak = leak_in(item, portion); !leak.empty()) {
      return leak;
    }
  }
  return page.next.empty() && page.total > page.items.size() ? "a count of items" : "";
}

std::string Shelf::leak_in(const home::Item& item, const Portion& portion) const {
  const auto is_outside = [&](const ItemId& id) {
    return entries_.contains(id) && !has(portion, id);
  };
  if (is_outside(item.id) ||
      (item.collection == home::Collection::folder && !entries_.contains(item.id))) {
    return "an item";
  }
  if (is_outside(item.parent)) {
    return "the id of a folder";
  }
  if (is_outside(item.context.picture)) {
    return "the id of a picture";
  }
  if (item.collection != home::Collection::folder) {
    return leak_in_list(item, portion);
  }
  const bool shows_cover = !item.art_extension.empty();
  return shows_cover && !has_cover(portion, entries_.at(item.id)) ? "a cover" : "";
}

/// Albums, artists, views and playlists reach across folders.
std::string Shelf::leak_in_list(const home::Item& list, const Portion& portion) const {
  std::size_t visible = 0;
  std::size_t tagged = 0;
  std::size_t tagged_visible = 0;
  for (const auto& [id, entry] : entries_) {
    const bool is_tagged = entry.file.album == list.title || entry.file.artist == list.title;
    visible += has(portion, id) ? 1U : 0U;
    tagged += is_tagged ? 1U : 0U;
    tagged_visible += is_tagged && has(portion, id) ? 1U : 0U;
  }
  if (tagged > 0 && tagged_visible == 0) {
    return "the name of an album or artist";
  }
  // A person's own playlists and queue may name a file twice, and are counted in a view.
  const bool is_of_files = list.collection == home::Collection::album ||
                           list.collection == home::Collection::playlist_file;
  const auto most = tagged > 0 ? tagged_visible : visible;
  return is_of_files && list.context.child_count > most ? "a count of tracks" : "";
}

std::string Shelf::leak_in(const home::StreamSource& source, const Portion& portion) const {
  if (!has(portion, source.item.id)) {
    return "bytes";
  }
  return source.art_file && !portion.is_all && !has_cover(portion, entries_.at(source.item.id))
             ? "the bytes of a cover"
             : "";
}

std::string Shelf::leak_in(const home::FolderFound& found, const Portion& portion) const {
  if (portion.is_all) {
    return {};
  }
  const auto folder = folder_with(found.folder);
  if (!folder || !has(portion, *folder)) {
    return "the path of a folder";
  }
  const auto visible = std::ranges::count_if(entries_.at(*folder).line,
                                             [&](const ItemId& id) { return has(portion, id); });
  return std::ranges::count(found.path, '/') >= visible ? "the name of a folder" : "";
}

}  // namespace hearth::sim
