#pragma once

#include "actors/library/entries/slot.hpp"
#include "messages/home/catalogue_events.hpp"

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

[[nodiscard]] std::uint32_t paths_hash(std::span<const std::string> paths);

[[nodiscard]] ItemTrace trace_at(std::string_view folder, std::string_view path, std::uint64_t key,
                                 std::uint64_t content);
/// Returns hashes that identify a moved entry. A file without a fingerprint uses size and mtime.
[[nodiscard]] ItemTrace trace_of(const CatalogueStore& store, Slot slot);

/// Returns the hash of a photo's picture data. It is zero if none has been computed, and for
/// formats such as RAW, whose `proof` only repeats a part of the fingerprint.
[[nodiscard]] std::uint32_t proof_of_picture(const CatalogueStore& store, Slot slot);

/// What two items have in common: disk key (inode), content, path and names. The strongest evidence
/// is first, so the greater `Likeness` is the better match. A file and a folder share nothing.
struct Likeness {
  bool key = false;
  bool content = false;
  bool place = false;
  bool name = false;
  bool parent_name = false;
  friend auto operator<=>(const Likeness&, const Likeness&) = default;
};

[[nodiscard]] Likeness likeness_of(const ItemTrace& one, const ItemTrace& other);

/// TraceIndex searches a fixed list of items for those that resemble a given file or folder.
class TraceIndex {
 public:
  using Visit = std::function<void(const GoneItem&, Likeness)>;

  explicit TraceIndex(std::vector<GoneItem> items);

  /// Calls `visit`, perhaps repeatedly, for items with the disk key, path or content of `trace`. A
  /// lookup stops at 256 items, so content is also looked up with the name, to reach the best copy.
  void visit_similar(const ItemTrace& trace, const Visit& visit) const;
  [[nodiscard]] const std::vector<GoneItem>& items() const { return items_; }

 private:
  std::vector<GoneItem> items_;
  /// Pairs of a hash to look up (of disk key, path or content) and an index in `items_`, sorted.
  std::vector<std::pair<std::uint32_t, std::uint32_t>> by_hash_;
};

}  // namespace hearth::home
