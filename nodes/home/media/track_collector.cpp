#include "nodes/home/media/track_collector.hpp"

#include "messages/home/list_form.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/media/film_versions.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <map>
#include <utility>

namespace hearth::media {

namespace {

constexpr Millis batch_time{300};
/// Only the photos of one batch can be put in order of time, so a slide show waits this much
/// longer.
constexpr Millis slides_extra_time{2000};
constexpr std::size_t collected_pages_max = 20'000;
/// So many photos are enough to tell a slide show from the scans of a booklet.
constexpr std::size_t deciding_photos = 500;
/// A short queue is read in short pages, but two of them must hold `deciding_photos`.
constexpr std::size_t collected_page_items_min = deciding_photos / 2;

/// The containers in which `file` is played with its neighbours, the widest first.
std::vector<ItemId> wholes_of(const home::Item& file) {
  std::vector<ItemId> wholes;
  // A season lists no later part of an episode.
  const bool is_later_part = !file.card.is_zero() && file.versions.empty();
  if (file.kind == home::ItemKind::video && !is_later_part) {
    wholes = {file.context.film.series, file.context.film.season};
  } else if (file.kind == home::ItemKind::audio && file.details.is_audiobook) {
    wholes = {file.context.album};
  }
  std::erase(wholes, ItemId{});
  return wholes;
}

bool lists_episodes(const home::Item& root) {
  return root.collection == home::Collection::series || root.collection == home::Collection::season;
}

/// A season lists the card of an episode, which gives way to the version that was asked for.
home::Item as_version_asked(const home::Item& card, const ItemId& asked) {
  auto version = version_named(card, asked);
  if (version.id != card.id) {
    version.card = card.id;
    version.versions = card.versions;
  }
  return version;
}

/// The form in which `list` has no more than what may be queued.
home::ListForm form_to_read(const home::Item& list, std::optional<home::ItemKind> kind,
                            std::optional<bool> shows_photos) {
  if (list.collection == home::Collection::series) {
    return {.is_flat = true};
  }
  if (list.collection != home::Collection::folder || (!kind && shows_photos.value_or(true))) {
    return {};
  }
  return {kind ? home::kind_bit(*kind) | home::kind_bit(home::ItemKind::container)
               : home::all_but_photos};
}

/// Merges the files of several folders by time, such as those of a trip with a folder for each
/// camera. Each folder keeps its own order, and folders without any date come last.
void merge_by_time(std::vector<home::Item>& files) {
  std::map<ItemId, std::int64_t> reached_s;
  for (const auto& file : files) {
    if (file.taken_at_s) {
      reached_s.emplace(file.parent, *file.taken_at_s);
    }
  }
  std::multimap<std::int64_t, home::Item> merged;
  for (auto& file : files) {
    auto& time_s = reached_s.try_emplace(file.parent, INT64_MAX).first->second;
    time_s = std::max(time_s, file.taken_at_s.value_or(time_s));
    merged.emplace(time_s, std::move(file));
  }
  files.clear();
  for (auto& [time_s, file] : merged) {
    files.push_back(std::move(file));
  }
}

/// How many of the tracks before the first to play stay in a queue that is too long.
std::size_t kept_before(std::size_t first, std::size_t limit) {
  return std::min(first, limit / 4);
}

/// Keeps `limit` tracks, most of them from the first to play on.
void truncate_batch(TrackBatch& batch, std::size_t limit) {
  auto& tracks = batch.tracks;
  if (tracks.size() <= limit) {
    return;
  }
  const auto dropped =
      std::min(batch.index - kept_before(batch.index, limit), tracks.size() - limit);
  tracks.erase(tracks.begin(), tracks.begin() + static_cast<std::ptrdiff_t>(dropped));
  tracks.resize(limit);
  batch.index -= dropped;
  batch.is_truncated = true;
}

/// Gives nothing if the home refuses the item for good.
Task<std::optional<home::Item>> unless_refused(Task<home::Item> shown) {
  const auto item = co_await std::move(shown).result();
  if (!item && kind_of(item.error().code) != ErrorKind::transient) {
    co_return std::optional<home::Item>();
  }
  co_return std::optional(co_await item);
}

}  // namespace

template <class T>
Task<T> TrackCollector::counted(Task<T> question) {
  ++pages_;
  return loop_ != nullptr && delivered_ == 0 ? with_deadline(*loop_, std::move(question))
                                             : std::move(question);
}

Task<TrackBatch> TrackCollector::first() {
  begin_at(co_await find_root());
  co_return co_await more();
}

Task<home::Item> TrackCollector::find_root() {
  auto item = co_await counted(library_.show(wish_.item));
  if (wish_.may_resume_film) {
    const auto begun =
        co_await counted(library_.browse({home::view_id(home::View::resume), "", 1}));
    const auto film = std::ranges::find_if(begun.items, [&item](const home::Item& each) {
      return each.kind == home::ItemKind::video &&
             each.context.marks.played_at_ms > item.context.marks.played_at_ms;
    });
    item = film == begun.items.end() ? item : *film;
  }
  // A link may lead to one episode or season alone, and then the wider containers are refused.
  for (const auto& id : wholes_of(item)) {
    if (const auto whole = co_await unless_refused(counted(library_.show(id)))) {
      wish_.from = item.id;
      wish_.resumes = wish_.resumes.value_or(false);
      co_return *whole;
    }
  }
  co_return item;
}

void TrackCollector::begin_at(const home::Item& root) {
  root_ = root;
  // The episodes of a sorted list follow one another anywhere in it.
  if (!lists_episodes(root) || wish_.sort.empty()) {
    const bool is_next_up = lists_episodes(root) && wish_.from.is_zero();
    first_file_ = is_next_up ? root.context.film.progress.up_next : wish_.from;
    if (first_file_.is_zero() && (is_next_up || !may_start_anywhere(wish_, root))) {
      start_ = 0;
    }
  }
  unvisited_.push_back({root});
  if (wish_.kind) {
    shows_photos_ = true;
  }
}

Task<TrackBatch> TrackCollector::more() {
  const bool is_whole = wish_.wants_one_batch || may_start_anywhere(wish_, root_);
  const auto due = is_whole ? Instant::max() : http::EventLoop::now() + batch_time;
  for (;;) {
    while (!unvisited_.empty() && unvisited_.front().item.kind != home::ItemKind::container) {
      co_await take_next_file();
    }
    if (unvisited_.empty() || pages_ >= collected_pages_max || has_enough()) {
      co_return deliver(true);
    }
    if (is_batch_due(due)) {
      co_return deliver(false);
    }
    auto list = std::move(unvisited_.front());
    unvisited_.pop_front();
    co_await read_page(std::move(list));
  }
}

Task<> TrackCollector::take_next_file() {
  auto& file = unvisited_.front().item;
  const auto next_part = file.context.film.next;
  // Parts that do not play as one film follow each other.
  const bool is_film = root_.details.film.role == home::VideoRole::film;
  const bool has_parts = is_film || (lists_episodes(root_) && file.details.film.part != 0);
  take_file(std::move(file));
  unvisited_.pop_front();
  if (has_parts && !next_part.is_zero() && pages_ < collected_pages_max) {
    const auto part = co_await unless_refused(counted(library_.show(next_part)));
    // The last part of an episode leads to the next episode, which its season lists.
    if (part && (is_film || !part->card.is_zero())) {
      take_items(root_, {*part});
    }
  }
  co_return {};
}

bool TrackCollector::is_batch_due(Instant due) const {
  const auto now = http::EventLoop::now();
  return !batch_.tracks.empty() && now >= due &&
         (doubtful_photos_ == 0 || now - due >= slides_extra_time ||
          !is_slide_show(root_, batch_.tracks));
}

bool TrackCollector::has_enough() const {
  const auto found = delivered_ + batch_.tracks.size();
  if (found >= home::playlist_items_max + (first_file_.is_zero() ? 0 : wish_.limit)) {
    return true;
  }
  if (!start_) {
    return false;
  }
  const auto wanted = *start_ - kept_before(*start_, wish_.limit) + wish_.limit;
  const auto doubtful = shows_photos_ ? 0 : doubtful_photos_;
  return found - doubtful >= wanted ||
         (found >= wanted && doubtful >= deciding_photos && is_slide_show(root_, batch_.tracks));
}

Task<> TrackCollector::read_page(Entry list) {
  const bool is_root = list.item.id == root_.id;
  const bool is_first = !list.rest;
  if (is_first) {
    list.rest = std::make_unique<Pages>(library_, home::BrowseItems{list.item.id, "", UINT32_MAX});
  }
  auto& pages = *list.rest;
  pages.page_items_max = static_cast<std::uint32_t>(
      std::clamp<std::size_t>(2 * wish_.limit, collected_page_items_min, limits::page_items_max));
  auto& options = pages.list.options;
  options = {.form = form_to_read(list.item, wish_.kind, shows_photos_)};
  if (is_root) {
    options.sort = wish_.sort;
  }
  // A day's files may be few among those before the first one.
  if (is_root && is_first && !first_file_.is_zero() && wish_.day.empty()) {
    options.form.near = first_file_;
    options.form.lead = static_cast<std::uint32_t>(wish_.limit);
    options.counts = true;
  }
  co_await counted(pages.next());
  const auto page = std::move(pages.page);
  if (is_root) {
    skipped_ = std::max<std::size_t>(skipped_, page.total);
    skipped_ -= std::min(skipped_, page.items.size());
  }
  if (!pages.is_over()) {
    unvisited_.push_front({list.item, std::move(list.rest)});
  }
  take_items(list.item, page.items);
  co_return {};
}

void TrackCollector::take_items(const home::Item& parent, const std::vector<home::Item>& items) {
  for (auto item = items.rbegin(); item != items.rend(); ++item) {
    // A playlist file in an album's folder would play every track a second time, and the video of
    // a Live Photo or a RAW file would repeat its photo.
    const bool is_repeat = item->collection == home::Collection::playlist_file ||
                           item->details.film.role == home::VideoRole::motion ||
                           (!item->context.film.shot.is_zero() && item->id != wish_.from);
    if (is_wished(wish_, *item) && (!is_repeat || parent.collection != home::Collection::folder)) {
      unvisited_.push_front({*item});
    }
  }
}

bool TrackCollector::repeats_film(const home::Item& file) {
  if (root_.collection == home::Collection::playlist ||
      root_.collection == home::Collection::playlist_file) {
    // A playlist may repeat a film on purpose. But it may also name each of its parts.
    for (const auto& part : file.parts) {
      films_.insert(part.id);
    }
    return films_.erase(file.id) != 0 && file.parts.empty();
  }
  if (file.kind != home::ItemKind::video || root_.collection != home::Collection::folder) {
    return false;
  }
  const bool was_taken = !films_.insert(file.id).second;
  for (const auto& part : file.parts) {
    films_.insert(part.id);
  }
  for (const auto& version : file.versions) {
    films_.insert(version.id);
    for (const auto& part : version.parts) {
      films_.insert(part.id);
    }
  }
  return was_taken;
}

void TrackCollector::take_file(home::Item file) {
  const bool is_photo = file.kind == home::ItemKind::image;
  if (!is_wished(wish_, file) || (is_photo && !shows_photos_.value_or(true))) {
    return;
  }
  if (repeats_film(file) && file.id != wish_.from) {
    return;
  }
  if (lists_episodes(root_) && !file.versions.empty() && file.id != wish_.from) {
    file = as_version_asked(file, wish_.from);
  }
  if (file.id == wish_.from || !is_last_resort(root_, file)) {
    doubtful_photos_ += is_photo && !shows_photos_ ? 1U : 0U;
    if (is_photo && file.id == wish_.from) {
      shows_photos_ = true;
    }
    if (file.id == first_file_ && !start_) {
      start_ = batch_.tracks.size();
    }
    batch_.tracks.push_back(std::move(file));
  } else if (last_resorts_.size() < home::playlist_items_max) {
    last_resorts_.push_back(std::move(file));
  }
}

Result<TrackBatch> TrackCollector::deliver(bool is_last) {
  auto batch = std::exchange(batch_, {});
  if (delivered_ == 0) {
    if (batch.tracks.empty()) {
      batch.tracks.swap(last_resorts_);
    }
    if (batch.tracks.empty()) {
      return Error{ErrorCode::not_found, fmt::format("\"{}\" holds nothing to play", root_.title)};
    }
    shows_photos_ = shows_photos_.value_or(false) || is_slide_show(root_, batch.tracks);
    doubtful_photos_ = 0;
    std::erase_if(batch.tracks, [this](const home::Item& file) {
      return file.kind == home::ItemKind::image && shows_photos_ == false;
    });
    if (shows_photos_ == true && root_.collection == home::Collection::folder &&
        wish_.sort.empty()) {
      merge_by_time(batch.tracks);
    }
    HEARTH_TRY(find_start(wish_, root_, batch));
  }
  batch.is_last = is_last;
  batch.is_truncated = is_last && (!unvisited_.empty() || skipped_ != 0);
  truncate_batch(batch, wish_.limit - delivered_);
  delivered_ += batch.tracks.size();
  return batch;
}

}  // namespace hearth::media
