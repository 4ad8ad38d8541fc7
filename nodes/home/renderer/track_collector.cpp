#include "nodes/home/renderer/track_collector.hpp"

#include "messages/base/limits.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/media/reply_deadline.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr Millis batch_time{300};
constexpr std::size_t pages_max = 20'000;

}  // namespace

void TrackCollector::first(media::Reply<TrackBatch> reply) {
  const auto on_root = [weak = weak_from_this(),
                        done = std::move(reply)](const Result<home::Item>& root) {
    if (const auto self = weak.lock(); self && root) {
      self->root_ = root.value();
      self->unvisited_.push_back({root.value()});
      self->more(done);
    } else if (self) {
      done(root.error());
    }
  };
  source_.show(request_.home, request_.item, media::with_deadline<home::Item>(loop_, on_root));
}

void TrackCollector::more(media::Reply<TrackBatch> reply) {
  reply_ = std::move(reply);
  batch_due_ = request_.resumes ? Instant::max() : http::EventLoop::now() + batch_time;
  walk();
}

void TrackCollector::walk() {
  const auto ask_for_page = [this](const Entry& entry) {
    const media::Reply<home::ItemsPage> take = [weak = weak_from_this(), entry](const auto& page) {
      if (const auto self = weak.lock()) {
        self->on_page(entry, page);
      }
    };
    source_.browse(request_.home, {entry.item.id, entry.cursor, limits::page_items_max},
                   delivered_ == 0 ? media::with_deadline(loop_, take) : take);
  };
  while (!unvisited_.empty() && pages_ < pages_max &&
         delivered_ + batch_.tracks.size() < home::playlist_items_max) {
    const auto entry = unvisited_.front();
    const auto kind = entry.item.kind;
    if (kind == home::ItemKind::container && !batch_.tracks.empty() &&
        http::EventLoop::now() >= batch_due_) {
      deliver(false);
      return;
    }
    unvisited_.pop_front();
    if (kind == home::ItemKind::container) {
      ask_for_page(entry);
      return;
    }
    const bool is_extra = entry.item.details.film.role == home::VideoRole::extra;
    if ((kind != home::ItemKind::image &&
         !(is_extra && root_.collection == home::Collection::folder)) ||
        root_.id == home::view_id(home::View::queue)) {
      batch_.tracks.push_back(entry.item);
    } else if (spare_.size() < home::playlist_items_max) {
      spare_.push_back(entry.item);
    }
  }
  deliver(true);
}

void TrackCollector::on_page(const Entry& parent, const Result<home::ItemsPage>& page) {
  if (!page) {
    std::exchange(reply_, nullptr)(page.error());
    return;
  }
  ++pages_;
  if (!page.value().next.empty()) {
    unvisited_.push_front({parent.item, page.value().next});
  }
  const auto& items = page.value().items;
  for (auto item = items.rbegin(); item != items.rend(); ++item) {
    // A playlist file in an album's folder would play every track a second time.
    const bool is_repeat = item->collection == home::Collection::playlist_file ||
                           item->details.film.role == home::VideoRole::motion;
    if (!is_repeat || parent.item.collection != home::Collection::folder) {
      unvisited_.push_front({*item});
    }
  }
  walk();
}

void TrackCollector::deliver(bool is_last) {
  const auto reply = std::exchange(reply_, nullptr);
  if (delivered_ == 0 && batch_.tracks.empty()) {
    batch_.tracks.swap(spare_);
  }
  delivered_ += batch_.tracks.size();
  if (delivered_ == 0) {
    reply(Error{ErrorCode::not_found, fmt::format("\"{}\" holds nothing to play", root_.title)});
    return;
  }
  if (request_.resumes) {
    find_resume_point();
  }
  batch_.is_last = is_last;
  reply(std::exchange(batch_, {}));
}

void TrackCollector::find_resume_point() {
  const auto& tracks = batch_.tracks;
  const auto played_at = [](const home::Item& item) { return item.context.marks.played_at_ms; };
  if (root_.id == home::view_id(home::View::queue)) {
    batch_.index = std::min<std::size_t>(root_.context.queue_index, tracks.size() - 1);
    const auto& track = tracks[batch_.index];
    const auto& newer = played_at(track) > played_at(root_) ? track : root_;
    batch_.start = Millis(newer.context.marks.position_ms);
    return;
  }
  const auto last = std::ranges::max_element(tracks, {}, played_at);
  batch_.start = Millis(last->context.marks.position_ms);
  const bool was_finished = played_at(*last) != 0 && batch_.start == Millis(0);
  batch_.index =
      (static_cast<std::size_t>(last - tracks.begin()) + (was_finished ? 1 : 0)) % tracks.size();
}

}  // namespace hearth::renderer
