#pragma once
// The content that a link may give, and the one way in which that grows without its owner.
// docs/dev/formats/access.md has the rules.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace hearth::home {

// A restore or repair changes `salt`, so that what the home then finds again replaces nothing.

/// Without a key. A track of a disc image has the content of the image.
[[nodiscard]] GivenFile content_of(const CatalogueStore& store, Slot file);
/// The rows that give `files`, sorted.
[[nodiscard]] std::vector<GivenFile> rows_of(const CatalogueStore& store,
                                             const std::vector<Slot>& files, std::uint64_t salt);
[[nodiscard]] std::uint32_t item_hash(const ItemId& id);

/// Whether two `GivenFile`s or `ContentMark`s differ at most in their metadata. Without a proof, as
/// releases before 0.8 stored them, the sound stands in. It equals the proof unless it is silence.
[[nodiscard]] bool have_same_data(const auto& one, const auto& other) {
  const auto proof_of = [](const auto& each) { return each.proof != 0 ? each.proof : each.sound; };
  return one.sound == other.sound && proof_of(one) != 0 && proof_of(one) == proof_of(other);
}

/// Whether `rows` have the bytes of `content`, or the data of a file that has kept its id.
[[nodiscard]] bool holds(const std::vector<GivenFile>& rows, const GivenFile& content);
/// Replaces those with the same content. If there is no room, the older ones give way.
void add_rows(const std::vector<GivenFile>& rows, LinkReach& reach);
/// Adds `files`, and notes the rivals of those that are in a new place, or of all.
void give_files(const CatalogueStore& store, const std::vector<Slot>& files, std::uint64_t salt,
                bool notes_all_rivals, LinkReach& reach);

/// Whether a link to `ref` gives only the content in its rows. Folders, albums, series and smart
/// playlists grow by themselves.
[[nodiscard]] bool is_closed(Ref ref, const LibraryItems& items);
[[nodiscard]] bool is_given(const Grant& link, const CatalogueStore& store, Slot file);
/// What a view leaves out for the link. It is valid while the store of `items` is.
[[nodiscard]] LinkApproval approval_of(const Grant& link, const LibraryItems& items);

// These three are sorted.

/// With all versions of episodes. A playlist file counts together with its entries, so that it can
/// be edited.
[[nodiscard]] std::vector<Slot> files_below(Ref root, const LibraryItems& items);
/// The media among `files`, with the videos of Live Photos, later parts and sound files.
[[nodiscard]] std::vector<Slot> with_companions(const std::vector<Slot>& files, const Grant& link,
                                                const LibraryItems& items, bool with_covers = true);
/// What the holder of a link to `root` gets, if that is no album, series or season.
[[nodiscard]] std::vector<Slot> files_shown(Ref root, const Grant& link, const LibraryItems& items);

/// Arrivals are the files whose content one scan has found under a new id, or in place of other
/// content. Call `note` while the scan runs, and the rest after its end, with an unchanging store.
class Arrivals {
 public:
  /// Takes each event before it is applied.
  void note(const CatalogueEvent& event, const CatalogueStore& store);

  /// Adds the better copies of the link's files, and songs that were moved and retagged at once.
  void admit(const CatalogueStore& store, std::uint64_t salt, LinkReach& reach);
  /// Those with this fingerprint or sound. Call `admit` first.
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
  std::unordered_set<std::uint64_t> departed_;  ///< Fingerprints and sounds.
  /// By fingerprint, by sound and by each `GivenFile::successor_key`.
  std::unordered_multimap<std::uint64_t, Arrival> by_key_;
  /// How many files the catalogue knows with each of those fingerprints and sounds.
  std::optional<std::unordered_map<std::uint64_t, std::size_t>> counts_;
};

}  // namespace hearth::home
