#pragma once

#include "actors/library/entries/item_id.hpp"
#include "actors/library/library_machine.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/views.hpp"
#include "tests/support/machine_bench.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace hearth::testing {

inline const std::string media_root = "/srv/media";

inline ItemId id_at(std::string_view path) {
  return path.empty() ? ItemId{} : home::item_id_of(media_root, path);
}

/// The title is the name without its extension.
inline home::CatalogueEntry entry_at(const std::string& path, home::ItemKind kind) {
  const auto [directory, name] = home::split_path(path);
  home::CatalogueEntry entry;
  entry.folder = media_root;
  entry.path = path;
  entry.item.id = id_at(path);
  entry.item.parent = id_at(directory);
  entry.item.kind = kind;
  entry.item.title = name.substr(0, name.rfind('.'));
  return entry;
}

struct TrackTags {
  std::string artist = {};
  std::string album = {};
  std::uint32_t track = 0;
  home::ItemDetails details = {};
};

inline home::CatalogueEntry track_at(const std::string& path, const TrackTags& tags = {}) {
  auto entry = entry_at(path, home::ItemKind::audio);
  entry.item.artist = tags.artist;
  entry.item.album = tags.album;
  entry.item.track = tags.track;
  entry.item.details = tags.details;
  entry.item.duration_ms = 1000;
  return entry;
}

inline home::CatalogueEntry playlist_at(const std::string& path,
                                        std::vector<std::string> locations) {
  auto entry = entry_at(path, home::ItemKind::container);
  entry.item.collection = home::Collection::playlist_file;
  entry.playlist = std::move(locations);
  return entry;
}

/// A catalogue with its index and its log, which is fed with events instead of scans.
struct StoredLibrary {
  /// Adds the folders of the entries too.
  void put(const std::vector<home::CatalogueEntry>& entries) {
    std::vector<home::CatalogueEvent> events;
    for (const auto& entry : entries) {
      for (auto end = entry.path.find('/'); end != std::string::npos;
           end = entry.path.find('/', end + 1)) {
        if (const auto path = entry.path.substr(0, end); !machine.find(id_at(path))) {
          events.emplace_back(home::ItemAdded{entry_at(path, home::ItemKind::container)});
        }
      }
      events.emplace_back(home::ItemAdded{entry});
    }
    apply(events);
  }

  void apply(const std::vector<home::CatalogueEvent>& events) {
    for (const auto& event : events) {
      machine.apply(event);
    }
    const auto changes = machine.take_changes();
    index.update(machine.store(), changes.slots);
    disk.write(log.record(events, machine.store(), changes));
  }

  home::CatalogueMachine machine{{media_root}};
  home::CatalogueIndex index;
  home::CatalogueLog log{10};
  test::Disk disk;
};

/// The titles, divided by "|", or the error.
inline std::string titles_in(const Result<home::ItemsPage>& page) {
  if (!page) {
    return page.error().detail;
  }
  std::string titles;
  for (const auto& item : page.value().items) {
    titles.append(titles.empty() ? "" : "|").append(item.title);
  }
  return titles;
}

}  // namespace hearth::testing
