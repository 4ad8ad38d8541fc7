#include "actors/library/marks/known_items.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/works/recording.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::home {

Result<void> KnownItems::recover(const storage::LogReader& log, storage::StreamId stream) {
  constexpr std::size_t checked_rows_max = 2000;
  if (store_.size() > checked_rows_max) {
    return {};
  }
  auto read = log.rows(stream, "k", [this](std::string_view, BytesView value) -> Result<void> {
    HEARTH_TRY_VALUE(row, decode<CatalogueSnapshot>(value));
    for (const auto& entry : row.entries) {
      store_.put(entry);
    }
    return {};
  });
  static_cast<void>(store_.take_changes());
  return read;
}

void KnownItems::put(CatalogueEntry entry) {
  auto& details = entry.item.details;
  // The release tells two albums in one folder apart. An imported item has no folder.
  std::erase_if(details.tags, [&entry](const auto& tag) {
    return tag.first != recording_id_tag &&
           (tag.first != "musicbrainz_albumid" || entry.folder.empty());
  });
  details.subtitles.clear();
  details.sounds.clear();
  details.picture_subtitles.clear();
  details.picture = {};
  details.film.plot.clear();
  details.film.credits = {};
  details.film.viewing = {};
  details.film.motion = {};
  entry.series = {entry.series.path, entry.series.title, entry.series.year};
  details.chapters.clear();
  details.has_lyrics = false;
  entry.item.art_extension.clear();
  entry.art_path.clear();
  entry.keywords.clear();
  entry.subtitle_paths.clear();
  entry.playlist.clear();
  entry.cue = {};
  entry.cut = {};
  if (entry.item.kind != ItemKind::container ||
      entry.item.collection == Collection::playlist_file) {
    entry.item.parent = {};
  }
  store_.put(entry);
  changed_.push_back(entry.item.id);
}

void KnownItems::erase(const ItemId& id) {
  changed_.push_back(id);
  store_.erase(changed_.back());
}

std::vector<storage::Row> KnownItems::take_rows() {
  static_cast<void>(store_.take_changes());
  std::ranges::sort(changed_);
  changed_.erase(std::unique(changed_.begin(), changed_.end()), changed_.end());
  std::vector<storage::Row> rows;
  for (const auto& id : std::exchange(changed_, {})) {
    auto& row = rows.emplace_back(storage::Row{"k", std::nullopt});
    row.key.append(id.bytes.begin(), id.bytes.end());
    if (const auto slot = store_.find(id); slot != no_slot) {
      row.value = encode(CatalogueSnapshot{{store_.entry(slot)}, {}, {}});
    }
  }
  return rows;
}

ItemId overwritten_id(const Item& item) {
  return item_id_of(to_text(item.id), to_text(item.version));
}

}  // namespace hearth::home
