#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <ctime>
#include <filesystem>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace hearth::home {

/// RenditionCache keeps thumbnails and subtitles in a folder, and evicts the least recently used.
/// Each entry is a file named after its key that holds a checksum and the bytes. Its mtime is its
/// last use. A damaged entry is a miss and a failed write is ignored, so nothing is synced.
///
/// Any thread may call it. Calls block on the disk, and the first one lists the folder.
class RenditionCache {
 public:
  using Key = FixedBytes<struct RenditionKeyTag, 16>;

  /// Sizes count in blocks of 4 KiB. With an empty `folder`, nothing is kept.
  RenditionCache(std::filesystem::path folder, std::uint64_t bytes_max);

  [[nodiscard]] std::optional<Bytes> find(const Key& key);
  /// An entry that `is_unasked` evicts nothing that was used in the last 30 days. Until it is used
  /// itself, it is evicted before all of those.
  void store(const Key& key, BytesView bytes, bool is_unasked = false);
  /// Whether `key` is missing, and an unasked tile would fit. This counts as no use.
  [[nodiscard]] bool wants_unasked(const Key& key);

 private:
  struct Entry {
    Key key;
    std::uint64_t bytes = 0;
    std::time_t used_at_s = 0;
  };

  void load_once();
  [[nodiscard]] std::uint64_t room() const;
  [[nodiscard]] bool can_spare(std::uint64_t bytes) const;
  void add(const Entry& entry, std::list<Entry>::iterator before);
  void remove(Key key);
  void shrink_to(std::uint64_t bytes);

  const std::filesystem::path folder_;
  const std::uint64_t bytes_max_;
  std::mutex mutex_;
  bool is_loaded_ = false;
  std::uint64_t bytes_ = 0;
  std::list<Entry> by_use_;  ///< The least recently used comes first.
  std::map<Key, std::list<Entry>::iterator> entries_;
};

}  // namespace hearth::home
