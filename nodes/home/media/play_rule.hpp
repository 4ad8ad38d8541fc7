#pragma once
// What Play on an item queues, and where it begins. `TrackCollector` fetches what these rules need.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/item.hpp"
#include "messages/home/list_options.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace hearth::media {

struct PlayWish {
  NodeId home = {};
  ItemId item = {};  ///< A file or any container, such as the view of the saved queue.
  /// True: begins at the track and place that the home has saved. False: at the start of a track.
  /// Unset: series, seasons and audiobooks are continued, and the rest begins at its start.
  std::optional<bool> resumes = {};
  ItemId from = {};      ///< If not zero, the file below `item` to begin with.
  std::string day = {};  ///< As YYYY-MM-DD: only what was taken on that day, by the camera's clock.
  std::optional<home::ItemKind> kind = {};  ///< Only files of this kind.
  std::vector<home::SortKey> sort = {};     ///< Of the children of `item` itself.
  std::size_t limit = home::playlist_items_max;
  bool wants_one_batch = false;
  bool may_resume_film =
      false;  ///< An unfinished film plays instead if it was played after `item`.
};

struct TrackBatch {
  std::vector<home::Item> tracks = {};
  bool is_last = false;
  bool is_truncated = false;  ///< The limit has left files out.
  std::size_t index = 0;      ///< With `start`: where to begin. Only in the first batch.
  Millis start = {};
};

/// Whether the wish's kind and day admit `item`. Of containers, they rule out only other months.
[[nodiscard]] bool is_wished(const PlayWish& wish, const home::Item& item);

/// Whether `file` is played only if `root` holds nothing else: artwork, the extras in a folder, and
/// files whose drive is missing.
[[nodiscard]] bool is_last_resort(const home::Item& root, const home::Item& file);

/// Whether the photos among `files` are the point of `root`, and not scans beside music or films.
[[nodiscard]] bool is_slide_show(const home::Item& root, const std::vector<home::Item>& files);

/// Whether `find_start` needs all the files below `root`.
[[nodiscard]] bool may_start_anywhere(const PlayWish& wish, const home::Item& root);

/// Sets where the first batch of `root` begins. Of a series it keeps the episodes that follow one
/// another, without specials and second versions. Error: `not_found` if `wish.from` is not in it.
[[nodiscard]] Result<void> find_start(const PlayWish& wish, const home::Item& root,
                                      TrackBatch& batch);

}  // namespace hearth::media
