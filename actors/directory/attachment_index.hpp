#pragma once

#include "messages/base/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <span>
#include <utility>
#include <vector>

namespace hearth::directory {

/// Attachment records that a home is connected to a super-peer.
struct Attachment {
  NodeId home;
  const NodeId* super_peer = nullptr;  ///< The pointer is the key; the id is not compared.
  /// The number of the super-peer's last full report of its homes that confirmed this row. When a
  /// full report is complete, the rows with an older number are erased.
  std::uint32_t round = 0;
  bool takes_name : 1 = false;
  std::uint32_t release : 24 = 0;  ///< See `link::release_shift`. It fills the row's padding.
};

/// AttachmentIndex holds millions of (home, super-peer) connections, sorted by home id and then by
/// arrival. It is a B+ tree of two levels, because a tree with a node for each row spends its time
/// on cache misses. Any change invalidates all pointers to rows.
class AttachmentIndex {
 public:
  /// Returns the row of `home` at `super_peer`, and whether it was added.
  std::pair<Attachment*, bool> find_or_add(const NodeId& home, const NodeId* super_peer);
  /// Precondition: `row` refers to an element of this index.
  void erase(const Attachment& row);
  /// Erases the rows for which `is_gone` is true. It is called exactly once for each row.
  template <class Predicate>
  void erase_if(const Predicate& is_gone) {
    for (auto leaf = leaves_.begin(); leaf != leaves_.end();) {
      homes_ -= homes_in(leaf->second);
      std::erase_if(leaf->second, is_gone);
      homes_ += homes_in(leaf->second);
      leaf = drop_if_empty(leaf);
    }
  }

  [[nodiscard]] std::span<const Attachment> of(const NodeId& home) const;
  [[nodiscard]] std::size_t home_count() const { return homes_; }

  /// Calls `visit` with the rows of `lowest` and all higher ids, in order, until it returns false.
  template <class Visit>
  void each_from(const NodeId& lowest, const Visit& visit) const {
    for (auto leaf = std::prev(leaves_.upper_bound(lowest)); leaf != leaves_.end(); ++leaf) {
      for (const auto& row : leaf->second) {
        if (!Less()(row.home, lowest) && !visit(row)) {
          return;
        }
      }
    }
  }

 private:
  struct Less {
    [[nodiscard]] bool operator()(const NodeId& a, const NodeId& b) const;
  };
  using Leaf = std::vector<Attachment>;
  using Leaves = std::map<NodeId, Leaf, Less>;

  [[nodiscard]] static std::size_t homes_in(const Leaf& leaf);
  /// Returns the next leaf. The first leaf always stays, so that every id falls into some leaf.
  Leaves::iterator drop_if_empty(Leaves::iterator leaf);
  void split(Leaves::iterator leaf);

  /// The B+ tree's leaves, by the lowest home id that each may hold. No home spans two leaves.
  Leaves leaves_{{NodeId{}, {}}};
  std::size_t homes_ = 0;
};

}  // namespace hearth::directory
