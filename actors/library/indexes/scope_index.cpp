#include "actors/library/indexes/scope_index.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/indexes/index_image.hpp"
#include "actors/library/indexes/library_view.hpp"
#include "actors/library/names/catalogue_order.hpp"
#include "actors/library/names/packed_credits.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

namespace hearth::home {

namespace {

constexpr std::size_t path_key_bytes_max = 640;
/// Above this many pending changes, the file list is sorted at once so that no search waits.
constexpr std::size_t tree_backlog_max = 128;

std::uint32_t entry_stamp(const CatalogueStore& store, const LibraryScope& scope, Slot slot) {
  const auto& entry = store.at(slot);
  const std::hash<std::string_view> hash;
  std::uint64_t stamp = id_hash(entry.id.view());
  const auto mix = [&stamp](auto... values) {
    ((stamp = (stamp ^ (stamp >> 29U) ^ static_cast<std::uint64_t>(values)) * 0x9E3779B97F4A7C15U),
     ...);
  };
  // `version` and `probe_version` identify the file and its parser, and so cover unhashed metadata.
  mix(id_hash(entry.version.view()), entry.probe_version, entry.added_at_ms, hash(entry.name()),
      hash(entry.title()), store.is_unavailable(slot), entry.disk.links);
  mix(store.hash_of(entry.artist), store.hash_of(entry.album), store.hash_of(entry.genre));
  mix(entry.kind, entry.is_audiobook, entry.track, entry.disc, entry.year, entry.rating,
      entry.duration_ms, entry.size);
  if (scope.contains(store.text(entry.folder), store.text(entry.directory))) {
    // The folder's name is hashed because it may give a track its disc number.
    mix(id_hash(entry.parent.view()),
        entry.is_folder() ? 0 : hash(split_path(store.text(entry.directory)).second));
  }
  if (has_cover(store, scope, entry)) {
    mix(hash(split_path(store.text(entry.art_path)).second));
  }
  if (entry.disk.sidecars != 0) {
    const auto& facts = film_facts(entry);
    mix(facts.role, hash(facts.plot), facts.season, facts.episode, entry.year, entry.taken_at_s);
    mix(hash(pack_credits(facts.credits)), facts.before_season, facts.before_episode);
  }
  if (film_facts(entry).role == VideoRole::episode) {
    const auto series = series_of(store, scope, entry);
    mix(hash(series.title), series.folder == nullptr ? 0 : store.hash_of(series.folder->plot));
    mix(series.folder == nullptr ? 0 : store.hash_of(series.folder->credits));
  }
  if (entry.lists) {
    for (const auto& path : entry.lists->subtitle_paths) {
      mix(hash(split_path(path).second));
    }
  }
  return std::max(static_cast<std::uint32_t>(stamp >> 32U), 1U);
}

std::pair<std::string, std::string> sort_name_and_id(TextTags artist) {
  return {std::move(artist["artistsort"]), std::move(artist["musicbrainz_artistid"])};
}

/// Whether the entry's metadata hash covers all that lists read from the entry, except its path.
bool is_told_by_stamp(const StoredEntry& entry) {
  return entry.is_folder() ||
         (entry.kind == ItemKind::audio && !entry.version.is_zero() &&
          entry.album != TextId::empty && !entry.is_cue_track() && !entry.is_disc_image());
}

/// Reports a change of `ref` only to the lists that may be sorted or filtered by path. Renaming a
/// folder of thousands of tracks must not sort all other lists again.
void touch_lists_of_paths(ScopeLists& lists, Ref ref) {
  static const auto recent = to_text(view_id(View::recent));
  lists.views.touch(ref, recent);
  lists.views.touch(ref, "below ");
  lists.with_missing.forget({});
  lists.containers.touch(ref);
  lists.searches.touch(ref);
}

/// PathKeys makes keys that sort entries by path, "2" before "10". It is fast enough for start-up.
class PathKeys {
 public:
  PathKeys(const CatalogueStore& store, const LibraryScope& scope) : store_(store), scope_(scope) {}

  std::string operator()(Ref ref) {
    const auto& entry = store_.at(ref.slot());
    if (const std::pair place(entry.folder, entry.directory); place != place_) {
      place_ = place;
      prefix_ = natural_key(visible_directory(entry), path_key_bytes_max);
    }
    const auto name = natural_key(entry.name(), path_key_bytes_max - prefix_.size());
    std::string key;
    key.reserve(prefix_.size() + name.size() + 1 + ItemId::size);
    key.append(prefix_).append(name).append(1, '\0').append(
        reinterpret_cast<const char*>(entry.id.bytes.data()), ItemId::size);
    return key;
  }

 private:
  [[nodiscard]] std::string visible_directory(const StoredEntry& entry) const {
    const auto& folder = store_.text(entry.folder);
    const auto& directory = store_.text(entry.directory);
    const auto whole = directory.empty() ? directory : directory + '/';
    if (scope_.contains(folder, "")) {
      return std::string(split_path(folder).second).append("/").append(whole);
    }
    for (const auto& place : scope_.places()) {
      if (place.folder == folder && whole.starts_with(place.path + '/')) {
        return whole.substr(place.path.rfind('/') + 1);
      }
    }
    return {};
  }

  const CatalogueStore& store_;
  const LibraryScope& scope_;
  std::pair<TextId, TextId> place_;
  std::string prefix_;
};

}  // namespace

void ScopeIndex::update(const CatalogueStore& store, const std::vector<Slot>& changed) {
  std::vector<Slot> present;
  std::vector<Slot> absent;
  auto slots = folders_.splits().update(store, scope_, changed);
  slots.insert(slots.end(), changed.begin(), changed.end());
  for (const auto slot : slots) {
    const auto old = stamps_.get(slot);
    const bool is_present = store.is_used(slot) && store.is_in(scope_, slot);
    if (old == 0 && !is_present) {
      // The entry was never indexed. But during `catch_up`, the index of films (`cards_`) may have
      // taken it as a film's external audio track. Reporting it as absent removes it from there.
      if (next_unread_ && !scope_.is_all()) {
        absent.push_back(slot);
      }
      continue;
    }
    const auto stamp = is_present ? entry_stamp(store, scope_, slot) : 0U;
    stamps_[slot] = stamp;
    stamp_sum_ = stamp_sum_ + stamp - old;
    size_ = size_ + (is_present ? 1U : 0U) - (old != 0 ? 1U : 0U);
    (is_present && lists(store, slot) ? present : absent).push_back(slot);
    lists_.tree->touch({Ref::Table::entries, slot});
    if (stamp == old && is_told_by_stamp(store.at(slot)) && !cards_.hides(slot)) {
      touch_lists_of_paths(lists_, {Ref::Table::entries, slot});
    } else {
      touch_lists({Ref::Table::entries, slot});
    }
    playlist_files_.touch(store, scope_, slot);
    zones_.touch(store, slot, is_present);
    folders_.touch(store, slot, is_present);
  }
  for (const auto slot : cards_.update(store, scope_, present, absent)) {
    lists_.tree->touch({Ref::Table::entries, slot});
    touch_lists({Ref::Table::entries, slot});
  }
  for (const auto slot : groups_.update(store, scope_, zones_, present, absent)) {
    touch_lists({Ref::Table::entries, slot});
  }
  if (groups_.is_frozen()) {
    return;  // A snapshot is being loaded, and will supply the sorted `lists_.tree` too.
  }
  if (groups_.backlog() > size_) {
    groups(store);  // Frees the albums, artists and months that have become empty.
  }
  if (scope_.is_all() && (!lists_.tree->is_sorted() || lists_.tree->backlog() > tree_backlog_max)) {
    lists_.tree->sorted(tree(store));
  }
}

bool ScopeIndex::catch_up(const CatalogueStore& store, WorkBudget& budget) {
  constexpr std::size_t entry_units = 6;
  if (!next_unread_) {
    return true;
  }
  std::vector<Slot> slots;
  std::optional<std::pair<TextId, TextId>>
      outside;  // The last directory found outside the scope. Adjacent slots mostly share one.
  for (auto& slot = *next_unread_; slot < store.slot_count() && budget.has_room(); ++slot) {
    budget.spend(1);
    const auto& entry = store.at(slot);
    const std::pair place(entry.folder, entry.directory);
    if (!store.is_used(slot) || (!entry.is_folder() && place == outside)) {
      continue;
    }
    const auto is_beside = [&](const LibraryPlace& own) {
      return split_path(own.path).first == store.text(entry.directory);
    };
    if (store.is_in(scope_, slot)) {
      budget.spend(entry_units);
      slots.push_back(slot);
    } else if (std::ranges::none_of(scope_.places(), is_beside)) {
      outside = place;
    }
  }
  update(store, slots);
  if (*next_unread_ == store.slot_count()) {
    next_unread_.reset();
  }
  return !next_unread_;
}

void ScopeIndex::touch_marks(const CatalogueStore& store, const CatalogueStore& known,
                             std::string_view account, const std::vector<ItemId>& ids) {
  const auto touch = [&](Ref::Table table, Slot slot) {
    if (slot != no_slot) {
      lists_.marked.touch({table, slot}, account);
      lists_.with_missing.touch({table, slot}, account);
    }
  };
  for (const auto& id : ids) {
    const auto slot = store.find(id);
    touch(Ref::Table::entries, slot);
    touch(Ref::Table::entries, cards_.lead_of(slot));
    touch(Ref::Table::groups,
          slot == no_slot ? groups_.find(id) : groups_.group_of(cards_.lead_of(slot)));
    touch(Ref::Table::missing, slot == no_slot ? known.find(id) : no_slot);
  }
  lists_.containers.forget(account);
  lists_.searches.forget(account);
}

void ScopeIndex::touch_lists(Ref ref) {
  lists_.marked.touch(ref);
  lists_.with_missing.forget({});
  lists_.views.touch(ref);
  lists_.containers.touch(ref);
  lists_.searches.touch(ref);
}

void ScopeIndex::save(const CatalogueStore& store, ImageStream& image) {
  group_texts(store);
  transfer(image, groups_);
  transfer(image, group_texts_);
  transfer(image, artist_tags_);
}

void ScopeIndex::load(const CatalogueStore& store, ImageStream& image) {
  transfer(image, groups_);
  transfer(image, group_texts_);
  transfer(image, artist_tags_);
  if (image.is_good()) {
    groups_.set_frozen(true);
    update(store, store.slots());
    groups_.set_frozen(false);
  }
}

ListSource ScopeIndex::entries(const CatalogueStore& store,
                               std::function<bool(Slot)> accepts) const {
  return {[&store] { return refs_below(Ref::Table::entries, store.slot_count()); },
          [this, &store, accepts = std::move(accepts)](Ref ref) {
            return has(ref) && !cards_.hides(ref.slot()) && accepts(ref.slot()) &&
                   lists(store, ref.slot());
          },
          PathKeys(store, scope_)};
}

ListSource ScopeIndex::tree(const CatalogueStore& store) const {
  return entries(store, [&store](Slot slot) { return !store.at(slot).is_playlist(); });
}

const LibraryGroups& ScopeIndex::groups(const CatalogueStore& store) {
  if (auto budget = WorkBudget::unlimited(); groups_.backlog() != 0 || zones_.may_change_months()) {
    static_cast<void>(summarise(store, budget));
  }
  return groups_;
}

std::uint32_t ScopeIndex::whole_stamp(const CatalogueStore& store, Slot slot) const {
  return is_told_by_stamp(store.at(slot)) ? stamp(slot) : 0;
}

TextTags ScopeIndex::group_tags(const CatalogueStore& store, Slot group) {
  const auto& described = groups(store).at(group);
  if ((described.roles & main_roles) == 0) {
    return groups_.tags(store, described);
  }
  const auto [kept, is_new] = artist_tags_.try_emplace(group);
  if (is_new) {
    kept->second = sort_name_and_id(groups_.tags(store, described));
  }
  TextTags tags;
  const auto& [sort_name, id] = kept->second;
  if (!sort_name.empty()) {
    tags.emplace("artistsort", sort_name);
  }
  if (!id.empty()) {
    tags.emplace("musicbrainz_artistid", id);
  }
  return tags;
}

bool ScopeIndex::summarise(const CatalogueStore& store, WorkBudget& budget) {
  if (zones_.may_change_months()) {
    zones(store);
  }
  const auto stamp_of = [&](Slot slot) { return whole_stamp(store, slot); };
  for (const auto slot : groups_.summarise(store, scope_, stamp_of, budget)) {
    artist_tags_.erase(slot);
    without_texts_.insert(slot);
    touch_lists({Ref::Table::groups, slot});
  }
  return groups_.backlog() == 0;
}

const SearchIndex& ScopeIndex::group_texts(const CatalogueStore& store) {
  auto budget = WorkBudget::unlimited();
  static_cast<void>(make_group_texts(store, budget));
  return group_texts_;
}

bool ScopeIndex::make_group_texts(const CatalogueStore& store, WorkBudget& budget) {
  constexpr std::size_t units_each = 8;
  if ((groups_.backlog() != 0 || zones_.may_change_months()) && !summarise(store, budget)) {
    return false;
  }
  for (auto count = budget.take(without_texts_.size(), units_each); count != 0; --count) {
    const auto slot = without_texts_.extract(without_texts_.begin()).value();
    const auto& group = groups_.at(slot);
    SearchText text;
    SearchText names;
    text.add_title(group.title);
    names.add(group.artist);
    for (const auto& [name, value] : group_tags(store, slot)) {
      if (name == "artistsort" || name == "albumsort" || name == "albumversion") {
        text.add(value);
      }
    }
    text.add(store.text(group.genre));
    text.add_year(group.year);
    group_texts_.put(slot, text, names.joined());
  }
  return without_texts_.empty();
}

const TimeZones& ScopeIndex::zones(const CatalogueStore& store) {
  auto changed = zones_.settle(store);
  for (const auto slot : changed) {
    touch_lists({Ref::Table::entries, slot});
  }
  std::erase_if(changed, [&](Slot slot) {
    return store.at(slot).clock != ClockKind::utc || !is_in_timeline(slot);
  });
  if (!changed.empty()) {
    // A new time zone may move these files to another month. That affects no other file's group.
    groups_.update(store, scope_, zones_, changed, {});
  }
  return zones_;
}

ItemId ScopeIndex::album_of(Slot track) const {
  const auto group = groups_.group_of(cards_.hard_links().best_name(track));
  return group == no_slot ? ItemId{} : groups_.at(group).id;
}

}  // namespace hearth::home
