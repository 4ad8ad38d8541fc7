#include "actors/library/entries/item_trace.hpp"

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <array>

namespace hearth::home {

namespace {

/// The bits of `ItemTrace::name` that hash the item's own name. The rest hash its folder's name.
constexpr std::uint64_t own_name_bits = 0xffff'ffff;
constexpr std::size_t duplicates_visited_max = 256;

std::uint32_t fold_hash(std::uint64_t hash) {
  return static_cast<std::uint32_t>(hash ^ (hash >> 32U));
}

std::array<std::uint64_t, 5> lookups_of(const ItemTrace& trace) {
  if (trace.content == 0) {
    return {trace.key, trace.place};
  }
  return {trace.key, trace.place, trace.content, trace.content ^ trace.name,
          trace.content ^ (trace.name & own_name_bits)};
}

}  // namespace

std::uint32_t paths_hash(std::span<const std::string> paths) {
  std::uint64_t hash = 0;
  for (const auto& path : paths) {
    hash = stable_hash(path, hash);
  }
  return fold_hash(hash);
}

ItemTrace trace_at(std::string_view folder, std::string_view path, std::uint64_t key,
                   std::uint64_t content) {
  const auto [directory, name] = split_path(path);
  const auto names = (stable_hash(split_path(directory).second) << 32U) |
                     fold_hash(stable_hash(path.empty() ? split_path(folder).second : name));
  return {stable_hash(path, stable_hash(folder)), names, key, content};
}

ItemTrace trace_of(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  const auto content =
      entry.fingerprint != 0 ? entry.fingerprint : stable_hash(entry.size, entry.mtime_ns);
  return trace_at(store.text(entry.folder), store.path(slot), entry.disk.key,
                  entry.is_folder() ? 0 : content);
}

std::uint32_t proof_of_picture(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  const bool is_of_bytes = entry.proof == (static_cast<std::uint32_t>(entry.fingerprint) | 1U);
  return entry.kind == ItemKind::image && !is_of_bytes ? entry.proof : 0;
}

Likeness likeness_of(const ItemTrace& one, const ItemTrace& other) {
  if ((one.content == 0) != (other.content == 0)) {
    return {};
  }
  const bool is_same_content = one.content == other.content;
  const auto names = one.name ^ other.name;
  return {one.key != 0 && one.key == other.key && (is_inode_key(one.key) || is_same_content),
          one.content != 0 && is_same_content, one.place == other.place,
          (names & own_name_bits) == 0, (names & ~own_name_bits) == 0};
}

TraceIndex::TraceIndex(std::vector<GoneItem> items) : items_(std::move(items)) {
  for (std::size_t i = 0; i < items_.size(); ++i) {
    for (const auto hash : lookups_of(items_[i].trace)) {
      if (hash != 0) {
        by_hash_.emplace_back(fold_hash(hash), static_cast<std::uint32_t>(i));
      }
    }
  }
  std::sort(by_hash_.begin(), by_hash_.end());
}

void TraceIndex::visit_similar(const ItemTrace& trace, const Visit& visit) const {
  for (const auto hash : lookups_of(trace)) {
    auto at = std::lower_bound(by_hash_.begin(), by_hash_.end(), std::pair(fold_hash(hash), 0U));
    for (auto left = duplicates_visited_max;
         left > 0 && at != by_hash_.end() && at->first == fold_hash(hash); --left, ++at) {
      visit(items_[at->second], likeness_of(trace, items_[at->second].trace));
    }
  }
}

}  // namespace hearth::home
