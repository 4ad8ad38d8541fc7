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

  /// Visits the items with the same disk key, path or content, some more than once. Of very many
  /// duplicates it visits a bounded number, and looks up those with the same name separately.
  void visit_similar(const ItemTrace& trace, const Visit& visit) const;
  [[nodiscard]] const std::vector<GoneItem>& items() const { return items_; }

 private:
  std::vector<GoneItem> items_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>> by_hash_;  ///< Sorted hashes and positions.
};

}  // namespace hearth::home
