#pragma once
// Tracks which content a share link may serve, and which newly scanned files it gains without the
// owner's approval. docs/dev/formats/access.md has the rules.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace hearth::home {

/// Returns the content hashes and id hash of `file`. A cue track gets those of its disc image.
[[nodiscard]] GivenFile content_of(const CatalogueStore& store, Slot file);
/// Returns the sorted records that allow a share link to serve `files`. `salt` is hashed into the
/// key by which a better copy is recognised (`successor_key`). A restore or repair changes `salt`,
/// so that no rescanned file passes for a better copy.
[[nodiscard]] std::vector<GivenFile> rows_of(const CatalogueStore& store,
                                             const std::vector<Slot>& files, std::uint64_t salt);
[[nodiscard]] std::uint32_t item_hash(const ItemId& id);

/// Whether two files have the same audio or picture data, whatever their tags. `proof` hashes that
/// data. Releases before 0.8 stored none, so the weaker audio hash `sound` stands in for it.
[[nodiscard]] bool have_same_data(const auto& one, const auto& other) {
  const auto proof_of = [](const auto& each) { return each.proof != 0 ? each.proof : each.sound; };
  return one.sound == other.sound && proof_of(one) != 0 && proof_of(one) == proof_of(other);
}

/// Whether a share link's sorted file records cover `content`: one has its fingerprint, or has its
/// id and either the same audio or picture data or no hashes (the first release stored none).
[[nodiscard]] bool holds(const std::vector<GivenFile>& rows, const GivenFile& content);
/// Adds or updates `rows` in a share link's allowed files. If the list overflows, it drops others.
void add_rows(const std::vector<GivenFile>& rows, LinkReach& reach);
/// Lets a share link serve `files`. Unshared copies of the same works in their folders are noted in
/// `reach.rivals`, so that no scan adds them to the link. If `notes_all_rivals` is false, this is
/// skipped for a work that the link already served from that folder.
void give_files(const CatalogueStore& store, const std::vector<Slot>& files, std::uint64_t salt,
                bool notes_all_rivals, LinkReach& reach);

/// Whether a share link to `ref` serves only the content in `LinkReach::files`, as for a file or a
/// plain playlist. Folders, albums, series and smart playlists also serve what is added later.
[[nodiscard]] bool is_closed(Ref ref, const LibraryItems& items);
[[nodiscard]] bool is_given(const Grant& link, const CatalogueStore& store, Slot file);
/// Whether `file` has the content of one of the few by which a share link recognises its item.
[[nodiscard]] bool is_sampled(const Grant& link, const CatalogueStore& store, Slot file);
/// Returns the folder by which a share link decides whether it covers `file`: an episode's series
/// folder, or else the file's own. If no scan has listed that folder yet, returns `file`'s entry.
[[nodiscard]] const StoredFields& folder_for_link(const CatalogueStore& store, Slot file);
[[nodiscard]] std::set<ItemId> folders_of(const Grant& link);
/// Returns the filter that hides from a share link the files that its owner has not approved. It
/// must not outlive `items.store()`.
[[nodiscard]] LinkApproval approval_of(const Grant& link, const LibraryItems& items);

/// Returns the sorted files and folders at or below `root`, with all versions of its episodes if it
/// is a series or season. A playlist file counts with its entries, so that a share link still
/// recognises it after an edit.
[[nodiscard]] std::vector<Slot> files_below(Ref root, const LibraryItems& items);
/// Returns the media among `files`, sorted, plus their Live Photo videos, external audio files,
/// covers if `with_covers`, and later parts, unless `link` shares just the first part.
[[nodiscard]] std::vector<Slot> with_companions(const std::vector<Slot>& files, const Grant& link,
                                                const LibraryItems& items, bool with_covers = true);
/// Returns the sorted files that a share link to `root` serves. Not for albums, series or seasons.
[[nodiscard]] std::vector<Slot> files_shown(Ref root, const Grant& link, const LibraryItems& items);

/// Arrivals collects the files whose content one scan has found under a new id, or in place of
/// other content, and the hashes of the content that the scan has removed. A file joins a share
/// link through `admit` only if no other present or deleted file is known to have its fingerprint,
/// so a mere copy of a private file never joins.
///
/// Call `note` for each event of the scan. After the scan, call `admit` for each link, and then the
/// other methods. The first `admit` caches slots, so from then on the store must not change. The
/// next scan needs a new Arrivals.
class Arrivals {
 public:
  /// Notes any content that `event` adds, overwrites or removes. Call it before `store` is updated.
  void note(const CatalogueEvent& event, const CatalogueStore& store);

  /// Adds to a share link's allowed files (`reach`) the scan's new files that are better copies of
  /// them, or that are its songs after being both moved and retagged.
  void admit(const CatalogueStore& store, std::uint64_t salt, LinkReach& reach);
  /// Returns the scan's new files with the fingerprint or audio hash in `mark`, and the remaining
  /// names of a deleted hard link to it. Call it after `admit`, which builds the lookup table.
  [[nodiscard]] std::vector<Slot> with_content(const ContentMark& mark) const;
  [[nodiscard]] bool has_departed(std::uint64_t fingerprint) const {
    return departed_.contains(fingerprint);
  }

 private:
  struct Arrival {
    ItemId id;
    std::uint64_t replaced = 0;  ///< The fingerprint of the content that it overwrote, or zero.
    Slot slot = no_slot;
    std::uint32_t length_ms = 0;
  };

  void index(const CatalogueStore& store, std::uint64_t salt);
  [[nodiscard]] bool is_first_of(std::uint64_t content, const CatalogueStore& store);

  std::vector<Arrival> noted_;
  /// The inodes of the hard links that the scan removed, and the names that are left of their
  /// files. Both are keyed by fingerprint.
  std::unordered_map<std::uint64_t, std::uint64_t> unlinked_;
  std::unordered_multimap<std::uint64_t, Slot> other_names_;
  std::unordered_set<std::uint64_t> departed_;  ///< Hashes of removed or replaced content.
  /// The scan's new files, by their content hashes and by the keys that identify better copies.
  std::unordered_multimap<std::uint64_t, Arrival> by_key_;
  /// For each content hash in `by_key_`, how many files have it. It is counted on first use.
  std::optional<std::unordered_map<std::uint64_t, std::size_t>> counts_;
};

}  // namespace hearth::home
