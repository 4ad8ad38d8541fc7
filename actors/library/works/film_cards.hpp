#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/works/film_work.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace hearth::home {

/// The parts of one version of a film, in their order. Most versions have one.
using FilmVersion = std::vector<Slot>;
using FilmCard = std::vector<FilmVersion>;

/// FilmCards finds the files of one scope that are one film or one episode: its versions, their
/// parts, and the sound files beside them. The first part of the first version is the lead, which
/// lists show as the film's card. No result depends on the order of the changes.
class FilmCards {
 public:
  /// Takes the entries that are new or changed, and those that left the scope. Afterwards `present`
  /// has those that lists show, and `absent` the rest. Returns the other files whose card has
  /// changed, which it has added to these two.
  std::vector<Slot> update(const CatalogueStore& store, const LibraryScope& scope,
                           std::vector<Slot>& present, std::vector<Slot>& absent);

  /// Whether only its folder lists it: a video that is no lead, a sound file, or theme music.
  [[nodiscard]] bool hides(Slot file) const { return hidden_.get(file) != 0; }
  /// `file` itself, unless another video stands for it.
  [[nodiscard]] Slot lead_of(Slot file) const;
  /// Empty unless the film of `file` has several videos.
  [[nodiscard]] const std::vector<FilmVersion>& versions(Slot file) const;
  /// The cards of `work`, and those that have an episode in common with it, each with its versions
  /// even if it has only one. There is at most one for the same episodes.
  [[nodiscard]] std::vector<FilmCard> cards_of(const Work& work) const;
  /// Precondition: `video` is a film or an episode of the scope.
  [[nodiscard]] const Work& work_at(Slot video) const { return videos_.at(video).work; }
  /// In the order of their names.
  [[nodiscard]] const std::vector<Slot>& sounds_of(Slot video) const;
  /// The episodes by the ids of the series and seasons in which an earlier release listed them.
  [[nodiscard]] const std::map<ItemId, std::set<Slot>>& former_ids() const { return former_ids_; }

 private:
  struct Video {
    Work work;
    ItemId folder;
    std::vector<ItemId> former_ids;
    std::vector<Slot> sounds = {};
    std::shared_ptr<const FilmCard> card = {};  ///< Null if it is its card's only video.
  };
  /// One of the `lookup_keys` of a work, and its first episode.
  using Key = std::pair<std::uint64_t, std::uint32_t>;
  /// What one `update` has to look at again.
  struct Stale {
    std::set<Key> keys;
    std::set<ItemId> folders;
    std::vector<Slot> files;
  };

  void add(const CatalogueStore& store, const LibraryScope& scope, Slot slot, Stale& stale);
  void erase(Slot slot, Stale& stale);
  [[nodiscard]] std::vector<Slot> take_lookalikes(std::set<Key>& keys) const;
  [[nodiscard]] std::optional<std::size_t> card_for(const Work& work,
                                                    const std::vector<FilmCard>& cards) const;
  void arrange(const CatalogueStore& store, const LibraryScope& scope, Stale& stale);
  void assign_sounds(const CatalogueStore& store, const ItemId& folder, Stale& stale);
  [[nodiscard]] bool has_video(const CatalogueStore& store, const ItemId& folder, int depth) const;
  void set_hidden(Slot file, bool is_hidden, Stale& stale);

  std::unordered_map<Slot, Video> videos_;  ///< Films and episodes.
  std::set<std::pair<Key, Slot>> by_key_;
  std::map<ItemId, std::uint32_t> folders_;  ///< How many of `videos_` each has.
  std::map<Slot, ItemId> sounds_;            ///< The folder of each sound file.
  std::set<Slot> themes_;                    ///< The files that are named like theme music.
  std::map<ItemId, std::set<Slot>> former_ids_;
  SparseSlots<std::uint8_t> hidden_;
};

}  // namespace hearth::home
