#include "nodes/home/media/play_rule.hpp"

#include "actors/library/entries/artwork.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/media/progress_rule.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>

namespace hearth::media {

namespace {

std::string day_taken(const home::Item& file) {
  if (!file.taken_at_s) {
    return {};
  }
  const auto local = std::chrono::sys_seconds(std::chrono::seconds(*file.taken_at_s)) +
                     std::chrono::minutes(file.details.utc_offset_min);
  const std::chrono::year_month_day date(std::chrono::floor<std::chrono::days>(local));
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
}

bool is_saved_queue(const home::Item& root) {
  return root.id == home::view_id(home::View::queue);
}

bool holds_episodes(const home::Item& root) {
  return root.collection == home::Collection::series || root.collection == home::Collection::season;
}

bool is_continued(const PlayWish& wish, const home::Item& root) {
  const bool is_book = root.kind == home::ItemKind::container && root.details.is_audiobook;
  return wish.resumes.value_or(holds_episodes(root) || is_book);
}

std::int64_t played_at_of(const home::Item& item) {
  return item.context.marks.played_at_ms;
}

/// Zero if there is none.
ItemId next_in_season(const std::vector<home::Item>& episodes, const home::FilmFacts& after) {
  const auto next = std::ranges::find_if(episodes, [&after](const home::Item& each) {
    return each.details.film.season == after.season && after.episode != 0 &&
           each.details.film.episode > std::max(after.episode, after.last_episode);
  });
  return next == episodes.end() ? ItemId{} : next->id;
}

/// Keeps the regular episodes before the first one, and those that the home names as following it.
void keep_run_of_episodes(TrackBatch& batch) {
  const auto& tracks = batch.tracks;
  std::map<ItemId, const home::Item*> left;
  for (const auto& each : tracks) {
    left[each.id] = &each;
  }
  const auto& first = tracks[batch.index];
  std::vector<home::Item> run;
  for (auto next = left.extract(first.id); next;) {
    const auto& episode = run.emplace_back(*next.mapped());
    next = left.extract(episode.context.film.next);
    // A special may have its place within the season that plays.
    if (!next && !episode.context.film.next.is_zero()) {
      next = left.extract(next_in_season(tracks, episode.details.film));
    }
  }
  const auto is_earlier = [&](const home::Item& each) {
    return &each < &first && each.details.film.season != 0 && left.contains(each.id);
  };
  std::vector<home::Item> all;
  std::ranges::copy_if(tracks, std::back_inserter(all), is_earlier);
  batch.index = all.size();
  std::ranges::move(run, std::back_inserter(all));
  batch.tracks = std::move(all);
}

std::size_t index_up_next(const home::Item& root, const std::vector<home::Item>& episodes) {
  auto first = std::ranges::find(episodes, root.context.film.progress.up_next, &home::Item::id);
  if (first == episodes.end()) {  // All are watched.
    first =
        std::ranges::find_if(episodes, [](auto& each) { return each.details.film.season != 0; });
  }
  return first == episodes.end() ? 0 : static_cast<std::size_t>(first - episodes.begin());
}

/// The file that was played last, or the one after it if that was finished. A book that was marked
/// as finished has one date on all its files, and begins anew.
std::size_t index_left_at(const std::vector<home::Item>& tracks) {
  const auto recency = [](const home::Item& each) {  // A cleared history leaves no dates.
    const auto& marks = each.context.marks;
    const bool is_undated = marks.played_at_ms == 0;
    return std::tuple(marks.played_at_ms, is_undated && marks.position_ms != 0,
                      is_undated && marks.play_count != 0);
  };
  const auto last = std::ranges::max_element(tracks.rbegin(), tracks.rend(), {}, recency);
  const auto after = static_cast<std::size_t>(tracks.rend() - last);
  if (recency(*last) == recency(home::Item{})) {
    return 0;
  }
  return last->context.marks.position_ms == 0 ? after % tracks.size() : after - 1;
}

}  // namespace

bool is_wished(const PlayWish& wish, const home::Item& item) {
  if (item.kind == home::ItemKind::container) {
    return wish.day.empty() || item.collection != home::Collection::month ||
           wish.day.starts_with(item.title);
  }
  return wish.kind.value_or(item.kind) == item.kind &&
         (wish.day.empty() || wish.day == day_taken(item));
}

bool is_last_resort(const home::Item& root, const home::Item& file) {
  if (is_saved_queue(root) || root.kind != home::ItemKind::container) {
    return false;
  }
  if (file.context.is_unavailable) {
    return true;
  }
  if (root.collection != home::Collection::folder) {
    return false;
  }
  const auto name = file.kind == home::ItemKind::image ? home::artwork_name(file.context.file_name)
                                                       : home::ArtworkName::none;
  return file.details.film.role == home::VideoRole::extra || name == home::ArtworkName::certain ||
         (name >= home::ArtworkName::needs_subject && !file.taken_at_s);
}

bool is_slide_show(const home::Item& root, const std::vector<home::Item>& files) {
  std::size_t photos = 0;
  std::size_t own_dated_photos = 0;
  std::size_t films = 0;
  std::size_t songs_and_episodes = 0;
  for (const auto& file : files) {
    const auto role = file.details.film.role;
    if (file.kind == home::ItemKind::image) {
      ++photos;
      own_dated_photos += file.taken_at_s && file.parent == root.id ? 1U : 0U;
    } else if (file.kind == home::ItemKind::audio || role == home::VideoRole::episode) {
      ++songs_and_episodes;
    } else if (role != home::VideoRole::clip) {
      ++films;
    }
  }
  // A holiday's folder may have a voice memo, or a video that is named like a film.
  return is_saved_queue(root) || root.collection == home::Collection::month ||
         (songs_and_episodes == 0 && (films == 0 || photos > films)) ||
         own_dated_photos > songs_and_episodes + films;
}

bool may_start_anywhere(const PlayWish& wish, const home::Item& root) {
  return !wish.from.is_zero() || holds_episodes(root) || is_continued(wish, root);
}

Result<void> find_start(const PlayWish& wish, const home::Item& root, TrackBatch& batch) {
  const auto& tracks = batch.tracks;
  const bool continues = is_continued(wish, root);
  if (!wish.from.is_zero()) {
    const auto first = std::ranges::find(tracks, wish.from, &home::Item::id);
    if (first == tracks.end()) {
      return Error{ErrorCode::not_found, "the file to begin with is not among those that play"};
    }
    batch.index = static_cast<std::size_t>(first - tracks.begin());
  } else if (holds_episodes(root)) {
    batch.index = index_up_next(root, tracks);
  } else if (continues && is_saved_queue(root)) {
    batch.index = std::min<std::size_t>(root.context.queue_index, tracks.size() - 1);
    // A film's own place is saved more often than the queue.
    const auto& track = tracks[batch.index];
    const bool is_newer =
        played_at_of(track) > played_at_of(root) && progress_rule(track).resume_from;
    batch.start = Millis((is_newer ? track : root).context.marks.position_ms);
    return {};
  } else if (continues) {
    batch.index = index_left_at(tracks);
  }
  batch.start = Millis(continues ? tracks[batch.index].context.marks.position_ms : 0);
  if (holds_episodes(root)) {
    keep_run_of_episodes(batch);
  }
  return {};
}

}  // namespace hearth::media
