#pragma once
// Tracks which content a share link may serve. Only better copies are added without the owner's
// approval. docs/dev/formats/access.md has the rules.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace hearth::home {

// A restore or repair changes the parameter `salt`, so that files found again are no better copies.

/// Describes the content of `file`, or of a cue track's disc image, without a `successor_key`.
[[nodiscard]] GivenFile content_of(const CatalogueStore& store, Slot file);
/// Returns the sorted rows that allow a link to serve `files`.
[[nodiscard]] std::vector<GivenFile> rows_of(const CatalogueStore& store,
                                             const std::vector<Slot>& files, std::uint64_t salt);
[[nodiscard]] std::uint32_t item_hash(const ItemId& id);

/// Whether two `GivenFile`s or `ContentMark`s differ at most in their metadata. Releases before 0.8
/// stored no `proof` hash, so `sound` stands in. The two are equal unless `sound` hashes silence.
[[nodiscard]] bool have_same_data(const auto& one, const auto& other) {
  const auto proof_of = [](const auto& each) { return each.proof != 0 ? each.proof : each.sound; };
  return one.sound == other.sound && proof_of(one) != 0 && proof_of(one) == proof_of(other);
}

/// Whether a row has the fingerprint of `content`, or has its id and differs only in metadata.
[[nodiscard]] bool holds(const std::vector<GivenFile>& rows, const GivenFile& content);
/// Adds `rows` to `reach`, replacing rows of equal content. At the limit, old rows are dropped.
void add_rows(const std::vector<GivenFile>& rows, LinkReach& reach);
/// Adds `files` to `reach`, and records the unchosen copies beside them as rivals. Without
/// `notes_all_rivals`, it does so only for files whose `successor_key` is new to the link.
void give_files(const CatalogueStore& store, const std::vector<Slot>& files, std::uint64_t salt,
                bool notes_all_rivals, LinkReach& reach);

/// Whether a link to `ref` serves only the content in `LinkReach::files`. Links to folders, albums,
/// series and smart playlists also serve what is added later.
[[nodiscard]] bool is_closed(Ref ref, const LibraryItems& items);
[[nodiscard]] bool is_given(const Grant& link, const CatalogueStore& store, Slot file);
/// Returns the filter that limits a view to what `link` may serve. It refers to `items.store()`.
[[nodiscard]] LinkApproval approval_of(const Grant& link, const LibraryItems& items);

/// Returns the files below `root`, sorted, with all versions of episodes. A playlist file is
/// returned together with its entries, so that a link still recognises it after an edit.
[[nodiscard]] std::vector<Slot> files_below(Ref root, const LibraryItems& items);
/// Returns the media among `files`, sorted, with Live Photo videos, later parts and sound files.
[[nodiscard]] std::vector<Slot> with_companions(const std::vector<Slot>& files, const Grant& link,
                                                const LibraryItems& items, bool with_covers = true);
/// Returns the sorted files that a link to `root` serves. `root` is no album, series or season.
[[nodiscard]] std::vector<Slot> files_shown(Ref root, const Grant& link, const LibraryItems& items);

/// Arrivals collects the files whose content one scan has found under a new id, or in place of
/// other content. Call `note` during the scan, and the other methods after it, on a fixed store.
class Arrivals {
 public:
  /// Must be called with each event before that is applied to `store`.
  void note(const CatalogueEvent& event, const CatalogueStore& store);

  /// Adds to `reach` the better copies of its files, and songs that were both moved and retagged.
  void admit(const CatalogueStore& store, std::uint64_t salt, LinkReach& reach);
  /// Returns the arrived files with the fingerprint or audio hash of `mark`. Call `admit` first.
  [[nodiscard]] std::vector<Slot> with_content(const ContentMark& mark) const;
  [[nodiscard]] bool has_departed(std::uint64_t fingerprint) const {
    return departed_.contains(fingerprint);
  }

 private:
  struct Arrival {
    ItemId id;
    std::uint64_t replaced = 0;  ///< The fingerprint that its file had before.
    Slot slot = no_slot;
    std::uint32_t length_ms = 0;
  };

  void index(const CatalogueStore& store, std::uint64_t salt);
  [[nodiscard]] bool is_first_of(std::uint64_t content, const CatalogueStore& store);

  std::vector<Arrival> noted_;
  std::unordered_set<std::uint64_t> departed_;  ///< Hashes of removed or replaced content.
  /// The arrivals by fingerprint, by audio hash and by each `GivenFile::successor_key`.
  std::unordered_multimap<std::uint64_t, Arrival> by_key_;
  /// How many files the catalogue knows with each fingerprint or audio hash in `by_key_`.
  std::optional<std::unordered_map<std::uint64_t, std::size_t>> counts_;
};

}  // namespace hearth::home
