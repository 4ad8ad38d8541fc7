#include "actors/directory/attachment_index.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <iterator>

namespace hearth::directory {
namespace {

/// A leaf is split at this many rows, so an insertion shifts about 1 kB (half a leaf) on average.
constexpr std::size_t leaf_rows = 64;

/// The first eight bytes, as a number that sorts like them.
std::uint64_t sort_prefix(const NodeId& id) {
  std::uint64_t prefix = 0;
  std::memcpy(&prefix, id.bytes.data(), sizeof prefix);
  return std::endian::native == std::endian::little ? __builtin_bswap64(prefix) : prefix;
}

/// Compares ids as `memcmp` does. They are hashes, so the first eight bytes nearly always decide.
inline bool precedes(const NodeId& a, const NodeId& b) {
  const auto first = sort_prefix(a);
  const auto second = sort_prefix(b);
  return first != second ? first < second
                         : std::memcmp(a.bytes.data(), b.bytes.data(), a.bytes.size()) < 0;
}

}  // namespace

bool AttachmentIndex::Less::operator()(const NodeId& a, const NodeId& b) const {
  return precedes(a, b);
}

std::pair<Attachment*, bool> AttachmentIndex::find_or_add(const NodeId& home,
                                                          const NodeId* super_peer) {
  auto leaf = std::prev(leaves_.upper_bound(home));
  if (leaf->second.size() >= leaf_rows) {
    split(leaf);
    leaf = std::prev(leaves_.upper_bound(home));
  }
  auto& rows = leaf->second;
  // Finds the last row that does not sort after `home`. Scanning backwards beats a binary search,
  // because the processor prefetches, and an insertion has to move the scanned rows anyway.
  const auto last = std::find_if(rows.rbegin(), rows.rend(),
                                 [&home](const auto& row) { return !precedes(home, row.home); });
  auto row = last;
  for (; row != rows.rend() && !precedes(row->home, home); ++row) {
    if (row->super_peer == super_peer) {
      return {&*row, false};
    }
  }
  homes_ += row == last ? 1U : 0U;
  return {&*rows.insert(last.base(), {home, super_peer}), true};
}

/// Halves `leaf` between two homes' rows. Does nothing if its first home has over half of the rows.
void AttachmentIndex::split(Leaves::iterator leaf) {
  auto& rows = leaf->second;
  const auto upper =
      std::ranges::lower_bound(rows, rows[rows.size() / 2].home, Less(), &Attachment::home);
  if (upper == rows.begin()) {
    return;
  }
  auto& moved = leaves_.try_emplace(std::next(leaf), upper->home)->second;
  moved.reserve(leaf_rows);
  moved.assign(upper, rows.end());
  rows.erase(upper, rows.end());
}

void AttachmentIndex::erase(const Attachment& row) {
  const auto home = row.home;
  const auto leaf = std::prev(leaves_.upper_bound(home));
  auto& rows = leaf->second;
  rows.erase(rows.begin() + (&row - rows.data()));
  homes_ -= std::ranges::binary_search(rows, home, Less(), &Attachment::home) ? 0U : 1U;
  drop_if_empty(leaf);
}

AttachmentIndex::Leaves::iterator AttachmentIndex::drop_if_empty(Leaves::iterator leaf) {
  return leaf->second.empty() && leaf != leaves_.begin() ? leaves_.erase(leaf) : std::next(leaf);
}

std::span<const Attachment> AttachmentIndex::of(const NodeId& home) const {
  const auto& rows = std::prev(leaves_.upper_bound(home))->second;
  return {std::ranges::lower_bound(rows, home, Less(), &Attachment::home),
          std::ranges::upper_bound(rows, home, Less(), &Attachment::home)};
}

std::size_t AttachmentIndex::homes_in(const Leaf& leaf) {
  std::size_t homes = 0;
  for (std::size_t i = 0; i < leaf.size(); ++i) {
    homes += i == 0 || Less()(leaf[i - 1].home, leaf[i].home) ? 1U : 0U;
  }
  return homes;
}

}  // namespace hearth::directory
