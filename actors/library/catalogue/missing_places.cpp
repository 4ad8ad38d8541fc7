#include "actors/library/catalogue/missing_places.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

/// The path, in its media folder, of the mount point under which the entry was last seen.
std::optional<std::string> mount_point_of(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  if (entry.disk.mount_bytes == 0) {
    return std::nullopt;
  }
  const auto prefix = store.text(entry.folder).size() + 1;
  return store.path(slot).substr(0, std::max<std::size_t>(entry.disk.mount_bytes, prefix) - prefix);
}

}  // namespace

std::string shown_path(const std::string& path) {
  return is_utf8(path) ? path : display_name(path.substr(0, limits::path_bytes_max / 4));
}

void MissingPlaces::take(const ScanScope& scope, ScanWalked& walked, CatalogueMachine& catalogue) {
  const auto& store = catalogue.store();
  std::erase_if(reasons_, [&](const auto& place) { return scope.contains(place.first); });
  std::sort(walked.absent.begin(), walked.absent.end());
  PathSet mounted(walked.mounts.begin(), walked.mounts.end());
  std::vector<Slot> absent;
  for (const auto slot : catalogue.slots_in(scope)) {
    if (std::ranges::binary_search(walked.absent, store.at(slot).id)) {
      absent.push_back(slot);
      continue;
    }
    catalogue.set_unavailable(slot, false);
    // A former mount point that still holds one of its files is not reported as unmounted.
    if (auto mount = store.at(slot).is_folder() ? std::nullopt : mount_point_of(store, slot)) {
      mounted.insert(std::move(*mount));
    }
  }
  const PathSet unreadable(walked.unreadable.begin(), walked.unreadable.end());
  const PathSet ignored(walked.ignored.begin(), walked.ignored.end());
  walked.absent.clear();
  for (const auto slot : absent) {
    const auto path = store.path(slot);
    if (!scope.contains(path)) {
      continue;
    }
    const auto mount = mount_point_of(store, slot);
    bool is_missing = true;
    if (const auto* place = find_enclosing(unreadable, path)) {
      reasons_[*place] = "unreadable";
    } else if (mount && !mounted.contains(*mount) && find_enclosing(ignored, path) == nullptr) {
      reasons_[*mount] = "unmounted";
    } else if (walked.is_emptied) {
      reasons_.try_emplace("", "empty");
    } else {
      is_missing = false;
      walked.absent.push_back(store.at(slot).id);
    }
    catalogue.set_unavailable(slot, is_missing);
  }
  if (unreadable.contains(std::string())) {
    reasons_[""] = walked.leads_outside ? "not_allowed" : "unreadable";
  }
  for (const auto& path : hung_) {
    reasons_[path] = "not_responding";
  }
}

void MissingPlaces::set_hung(const std::string& folder, PathSet hung, CatalogueMachine& catalogue) {
  const auto before = std::exchange(hung_, std::move(hung));
  for (const auto slot : catalogue.slots_in({folder})) {
    const auto path = catalogue.store().path(slot);
    const bool hangs = find_enclosing(hung_, path) != nullptr;
    if (hangs || find_enclosing(before, path) != nullptr) {
      catalogue.set_unavailable(slot, hangs);
    }
  }
  std::erase_if(reasons_, [&](const auto& place) { return before.contains(place.first); });
  for (const auto& path : hung_) {
    reasons_[path] = "not_responding";
  }
}

void MissingPlaces::publish(const std::string& folder, const CatalogueStore& store,
                            std::vector<ScanCommand>& commands) {
  const auto before = std::exchange(shown_, {});
  for (const auto& [path, reason] : reasons_) {
    shown_[path] = {shown_path(join_path(folder, path)), reason, 0};
  }
  const auto places = paths();
  for (const auto slot : places.empty() ? std::vector<Slot>() : store.slots()) {
    if (store.is_unavailable(slot) && store.at(slot).is_media() && !store.at(slot).is_cue_track() &&
        store.text(store.at(slot).folder) == folder) {
      if (const auto* place = find_enclosing(places, store.path(slot))) {
        ++shown_[*place].items;
      }
    }
  }
  std::erase_if(shown_, [](const auto& place) {
    return place.second.items == 0 &&
           (place.second.reason == "unmounted" || place.second.reason == "empty");
  });
  const auto announce = [&](LibraryNotice::Kind kind, const auto& these, const auto& except) {
    for (const auto& [path, place] : these) {
      if (!except.contains(path)) {
        commands.emplace_back(LibraryNotice{.kind = kind, .folder = place});
      }
    }
  };
  announce(LibraryNotice::Kind::folder_back, before, shown_);
  announce(LibraryNotice::Kind::folder_missing, shown_, before);
}

void MissingPlaces::widen(ScanScope& scope) const {
  for (const auto& [path, reason] : reasons_) {
    if (scope.reaches(path)) {
      scope.add(path);
    }
  }
}

PathSet MissingPlaces::paths() const {
  PathSet all;
  for (const auto& [path, reason] : reasons_) {
    all.insert(path);
  }
  return all;
}

}  // namespace hearth::home
