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
/// For a file without a fingerprint, the trace's `content` is `stable_hash(size, mtime_ns)`.
[[nodiscard]] ItemTrace trace_of(const CatalogueStore& store, Slot slot);

/// What two items have in common, strongest evidence first. A file and a folder share nothing.
struct Likeness {
  bool key = false;
  bool content = false;
  bool place = false;
  bool name = false;
  bool parent_name = false;
  friend auto operator<=>(const Likeness&, const Likeness&) = default;
};

[[nodiscard]] Likeness likeness_of(const ItemTrace& one, const ItemTrace& other);

/// TraceIndex finds, in a fixed list of vanished items, those that resemble a file or folder.
class TraceIndex {
 public:
  using Visit = std::function<void(const GoneItem&, Likeness)>;

  explicit TraceIndex(std::vector<GoneItem> items);

  /// Visits the items with the same inode or other disk key, path or content, some more than once.
  /// Each lookup is capped, so equal content is also looked up by name, to find the likeliest copy.
  void visit_similar(const ItemTrace& trace, const Visit& visit) const;
  [[nodiscard]] const std::vector<GoneItem>& items() const { return items_; }

 private:
  std::vector<GoneItem> items_;
  /// Pairs of a hash to look up (of disk key, path or content) and an index in `items_`, sorted.
  std::vector<std::pair<std::uint32_t, std::uint32_t>> by_hash_;
};

}  // namespace hearth::home
