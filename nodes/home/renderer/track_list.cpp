#include "nodes/home/renderer/track_list.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <random>
#include <utility>

namespace hearth::renderer {

namespace {

/// Where the current entry of `old` is in `ids`. A track that is queued twice keeps its turn.
std::size_t place_of_current(const TrackList& old, const std::vector<ItemId>& ids) {
  std::map<ItemId, std::vector<std::size_t>> places;
  for (std::size_t at = 0; at < ids.size(); ++at) {
    places[ids[at]].push_back(at);
  }
  for (auto at = old.index; at < old.ids.size(); ++at) {
    if (const auto found = places.find(old.ids[at]); found != places.end()) {
      const auto turn =
          std::count(old.ids.begin(), old.ids.begin() + std::ptrdiff_t(at), old.ids[at]);
      return found->second[std::min(static_cast<std::size_t>(turn), found->second.size() - 1)];
    }
  }
  return 0;
}

void shuffle_list(TrackList& list, std::uint32_t seed) {
  list.unshuffled = list.ids;
  std::swap(list.ids.front(), list.ids[std::exchange(list.index, 0)]);
  std::shuffle(list.ids.begin() + 1, list.ids.end(), std::mt19937(seed));
}

/// Entries that were added since the shuffle go to the end.
void unshuffle_list(TrackList& list, const std::vector<ItemId>& order) {
  std::multimap<ItemId, std::size_t> ranks;
  for (std::size_t at = 0; at < order.size(); ++at) {
    ranks.emplace(order[at], at);
  }
  std::vector<std::pair<std::size_t, std::size_t>> ranked;  // The rank, and the present index.
  ranked.reserve(list.ids.size());
  for (std::size_t at = 0; at < list.ids.size(); ++at) {
    const auto found = ranks.lower_bound(list.ids[at]);
    const bool is_known = found != ranks.end() && found->first == list.ids[at];
    ranked.emplace_back(is_known ? ranks.extract(found).mapped() : order.size(), at);
  }
  std::ranges::sort(ranked);
  TrackList sorted{.repeat = list.repeat};
  for (const auto& [rank, at] : ranked) {
    sorted.index = at == list.index ? sorted.ids.size() : sorted.index;
    sorted.ids.push_back(list.ids[at]);
  }
  list = std::move(sorted);
}

}  // namespace

std::optional<std::size_t> TrackList::next() const {
  if (index + 1 < ids.size()) {
    return index + 1;
  }
  return repeat == Repeat::off || ids.empty() ? std::nullopt : std::optional<std::size_t>(0);
}

Result<TrackList> TrackList::edited(const ListEdit& edit, std::uint32_t seed) const {
  TrackList list{edit.ids.value_or(ids), 0, edit.repeat.value_or(repeat),
                 edit.unshuffled ? edit.unshuffled : unshuffled};
  if (list.ids.empty()) {
    return TrackList{};
  }
  list.index = edit.index ? *edit.index : place_of_current(*this, list.ids);
  if (list.index >= list.ids.size()) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("the index is past the end: give 0 to {}", list.ids.size() - 1)};
  }
  if (edit.shuffles == true && !list.unshuffled) {
    shuffle_list(list, seed);
  } else if (edit.shuffles == false && edit.ids) {
    list.unshuffled.reset();
  } else if (edit.shuffles == false && list.unshuffled) {
    unshuffle_list(list, std::vector(*list.unshuffled));
  }
  return list;
}

}  // namespace hearth::renderer
