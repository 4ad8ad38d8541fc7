#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/hard_links.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace hearth::home {

/// The video files (such as CD1 and CD2) of one version of a film, in order. Most have just one.
using FilmVersion = std::vector<Slot>;
using FilmCard = std::vector<FilmVersion>;

/// FilmCards groups the files that a user may see (a scope) by film or episode: its versions, their
/// parts, and the sound files beside them. The first part of the first version is the lead, which
/// lists show as the film's card. Of the hard links to any file, only the best name can be a lead
/// or be on its card. No result depends on the order of the changes.
class FilmCards {
 public:
  /// Regroups films after the files in `present` were added or changed and those in `absent` were
  /// removed. Returns the files that were regrouped, hidden or unhidden, and adds them to
  /// `present`. Then moves the files that lists omit, such as a film's other versions, from there
  /// to `absent`.
  std::vector<Slot> update(const CatalogueStore& store, const LibraryScope& scope,
                           std::vector<Slot>& present, std::vector<Slot>& absent);

  /// Whether library-wide lists omit `file`: a film's other version, part, audio track or theme,
  /// or another name of a file.
  [[nodiscard]] bool hides(Slot file) const {
    return hidden_.get(file) != 0 || hard_links_.is_alias(file);
  }
  [[nodiscard]] const HardLinks& hard_links() const { return hard_links_; }
  /// Returns the file that represents `file` in lists, such as its film's lead, or `file` itself.
  [[nodiscard]] Slot lead_of(Slot file) const;
  /// Returns all versions of the film of `file`, or none if the film is a single video file.
  [[nodiscard]] const std::vector<FilmVersion>& versions(Slot file) const;
  /// Returns the films (each with all its versions, even if it has just one) that match `work` or
  /// share an episode with it, at most one for each range of episodes.
  [[nodiscard]] std::vector<FilmCard> cards_of(const Work& work) const;
  /// What identifies the film or episode in `video`. Precondition: it is one, and is in the scope.
  [[nodiscard]] const Work& work_at(Slot video) const { return videos_.at(video).work; }
  /// Returns the separate audio files that lie beside `video` and belong to it, sorted by name.
  [[nodiscard]] const std::vector<Slot>& sounds_of(Slot video) const;
  /// Maps the ids that series and seasons had before an upgrade or online lookup to their episodes.
  /// That includes the ids that the episodes' other names would give them.
  [[nodiscard]] const std::map<ItemId, std::set<Slot>>& former_ids() const { return former_ids_; }
  /// Whether `id`, which `former_ids` maps to `episode`, was of a season rather than of a series.
  [[nodiscard]] bool is_former_season(Slot episode, const ItemId& id) const;

 private:
  struct Video {
    Work work;
    ItemId folder;
    std::vector<ItemId> former_ids;  ///< In pairs: a series, then its season.
    std::vector<Slot> sounds = {};
    std::shared_ptr<const FilmCard> card = {};  ///< The film's versions; null if it is one file.
  };
  /// A hash that files of one film or episode may share, and the file's first episode number.
  using Key = std::pair<std::uint64_t, std::uint32_t>;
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
  void deal_cards(const CatalogueStore& store, const LibraryScope& scope,
                  const std::vector<Slot>& videos, Stale& stale);
  void assign_sounds(const CatalogueStore& store, const ItemId& folder, Stale& stale);
  [[nodiscard]] bool has_video(const CatalogueStore& store, const ItemId& folder, int depth) const;
  void set_hidden(Slot file, bool is_hidden, Stale& stale);

  std::unordered_map<Slot, Video> videos_;
  std::set<std::pair<Key, Slot>> by_key_;
  std::map<ItemId, std::uint32_t> folders_;  ///< The number of `videos_` in each folder.
  std::map<Slot, ItemId> sounds_;            ///< The folder of each audio file tied to a video.
  std::set<Slot> themes_;                    ///< The files that are named like theme music.
  std::map<ItemId, std::set<Slot>> former_ids_;
  SparseSlots<std::uint8_t> hidden_;
  HardLinks hard_links_;
};

}  // namespace hearth::home
