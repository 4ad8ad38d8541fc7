#include "nodes/home/transcode/job_table.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/transcode/ffmpeg_command.hpp"
#include "nodes/home/transcode/segment_order.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <fmt/format.h>
#include <set>
#include <utility>
#include <vector>

namespace hearth::transcode {

namespace {

/// A player's next request can overtake the news that it closed the previous one.
constexpr Millis replacing_after{500};
/// The refusal comes before a stream gives up waiting for its content.
constexpr Millis music_wait_max{100'000};
/// A song's FFmpeg takes little memory, so more of them may exist than may work at once.
constexpr std::size_t songs_per_job = 4;
constexpr Millis lingering_max{3000};
/// A player that takes this long to ask for the next segment leaves time to prepare its next seek.
constexpr Millis player_pause_min{50};

bool is_film(const Job& job) {
  return !media::is_music(job.request().rendition.format);
}

bool is_background(const Job& job) {
  return job.request().rendition.is_background;
}

Error replaced_error() {
  return {ErrorCode::in_use, "a newer request of the same listener replaced this stream"};
}

bool is_seek_in(const Request& older, const Request& newer) {
  auto moved = older.rendition;
  moved.start_ms = newer.rendition.start_ms;
  return older.listener == newer.listener && older.item.id == newer.item.id &&
         older.rendition != newer.rendition && moved == newer.rendition &&
         !media::is_hls(moved.format);
}

}  // namespace

JobTable::JobTable(Options options)
    : options_(std::move(options)), thread_([this] {
        const auto guard = boost::asio::make_work_guard(io_);
        io_.run();
      }) {}

void JobTable::stop() {
  boost::asio::post(io_, [this] {
    for (auto& [id, entry] : entries_) {
      entry.job->fail({ErrorCode::stopping, "the home is stopping"});
    }
    io_.stop();
  });
  thread_.join();
}

std::uint64_t JobTable::open(Request request) {
  const auto id = ++last_id_;
  boost::asio::post(
      io_, [this, id, asked = std::move(request)]() mutable { add(id, std::move(asked)); });
  return id;
}

void JobTable::read(std::uint64_t id, std::size_t bytes_max, Output::OnRead done) {
  boost::asio::post(io_, [this, id, bytes_max, reply = std::move(done)]() mutable {
    const auto entry = entries_.find(id);
    entry->second.job->read(id, bytes_max, std::move(reply));
    if (bytes_max == 0 && entry->second.has_early_header) {
      release_header_later(entry);
    }
  });
}

void JobTable::close(std::uint64_t id, bool lingers) {
  boost::asio::post(io_, [this, id, lingers] {
    const auto entry = entries_.find(id);
    const auto job = entry->second.job;
    job->remove_reader(id);
    if (job->has_readers()) {
      entries_.erase(entry);
    } else if (const auto time =
                   std::max(job->next_segment_wait(), lingers ? lingering_max : Millis{0});
               time != Millis{0} && !job->is_waiting()) {
      linger(entry, time);
    } else {
      remove(entry);
    }
    start_waiting_jobs();
  });
}

void JobTable::add(std::uint64_t id, Request request) {
  using Timer = boost::asio::steady_timer;
  const bool is_segment = media::is_hls(request.rendition.format);
  // After an early header, a failure is only a broken connection. The next try learns the cause.
  const bool is_retry = std::ranges::any_of(
      entries_, [&request](const auto& each) { return each.second.job->has_failed_at(request); });
  auto resumed = find_resumable(request);
  const bool has_early_header =
      is_segment && !request.rendition.is_background && (resumed || !is_retry);
  if (!resumed && is_segment && check(request)) {
    resumed = continue_or_replace(request);
  }
  const auto added = entries_.emplace(id, Entry{std::move(resumed), Timer(io_), Timer(io_)}).first;
  auto& entry = added->second;
  entry.has_early_header = has_early_header;
  if (entry.job) {
    entry.job->add_reader(id, request);
    return;
  }
  entry.job = std::make_shared<Job>(io_, std::move(request));
  entry.job->add_reader(id, entry.job->request());
  if (const auto checked = check(entry.job->request()); !checked) {
    entry.job->fail(checked.error());
    return;
  }
  wait(added, replacing_after, &JobTable::replace_or_wait);
  start_waiting_jobs();
}

Result<void> JobTable::check(const Request& request) const {
  if (options_.jobs_max == 0) {
    return Error{ErrorCode::not_convertible, "transcoding is turned off at this home"};
  }
  if (request.offset != 0 && !is_reproducible(request.item, request.rendition)) {
    return Error{ErrorCode::range_invalid, "this stream cannot be resumed any more: seek by time"};
  }
  return media::check_transcode(request.item, request.rendition);
}

/// A listener may notice a broken connection first, so the job need not be lingering yet. Its
/// reader stays, because it may as well be another device behind the same gateway.
std::shared_ptr<Job> JobTable::find_resumable(const Request& request) {
  const bool repeats_segment = request.offset == 0 && media::is_hls(request.rendition.format);
  const bool resumes = repeats_segment || (request.offset != 0 && request.listener != NodeId{});
  const auto rank = [&request](const Entry& entry) {
    return std::pair(entry.job->has_reached(request.offset), entry.is_lingering);
  };
  auto found = entries_.end();
  std::set<const Job*> candidates;
  for (auto entry = entries_.begin(); entry != entries_.end(); ++entry) {
    const auto& each = entry->second;
    if ((each.is_lingering || (resumes && each.job->has_reached(request.offset))) &&
        each.job->can_resume(request)) {
      candidates.insert(each.job.get());
      found = found == entries_.end() || rank(each) > rank(found->second) ? entry : found;
    }
  }
  // Of two jobs whose bytes differ, it is unknown which one the listener was reading.
  if (candidates.empty() || (candidates.size() > 1 && !repeats_segment &&
                             !is_reproducible(request.item, request.rendition))) {
    return nullptr;
  }
  auto job = found->second.job;
  if (found->second.is_lingering) {
    entries_.erase(found);
  }
  return job;
}

/// Returns the job that goes on with this segment. If there is none, the listener has sought, and
/// its idle jobs of this film end.
std::shared_ptr<Job> JobTable::continue_or_replace(const Request& segment) {
  const auto found = std::ranges::find_if(
      entries_, [&segment](const auto& entry) { return entry.second.job->can_continue(segment); });
  if (found != entries_.end()) {
    auto job = found->second.job;
    if (found->second.is_lingering) {
      if (std::chrono::steady_clock::now() - found->second.left_at >= player_pause_min) {
        job->prepare_seek(options_, segment);
      }
      entries_.erase(found);
    }
    return job;
  }
  // Two devices behind one gateway are one listener. A job that was ended stays listed for a while,
  // so its device is recognised when it plays on, and they do not end each other's jobs in turn.
  const auto precedes = [&segment](const auto& entry) {
    return entry.second.job->is_followed_by(segment);
  };
  if (std::ranges::none_of(entries_, precedes)) {
    for (auto& [id, entry] : entries_) {
      const auto& older = entry.job->request();
      if ((entry.is_lingering || entry.job->is_between_segments()) &&
          media::is_hls(older.rendition.format) && is_same_playing(older, segment)) {
        entry.job->fail(replaced_error());
      }
    }
  }
  return nullptr;
}

void JobTable::start_waiting_jobs() {
  std::array<bool, 2> is_full{};  // For music, and for films.
  for (const bool downloads : {false, true}) {
    for (auto& [id, entry] : entries_) {
      auto& is_hopeless = is_full.at(is_film(*entry.job) ? 1 : 0);
      if (!entry.job->is_waiting() || is_background(*entry.job) != downloads || is_hopeless) {
        continue;
      }
      is_hopeless = !make_room(*entry.job);
      if (!is_hopeless) {
        start(*entry.job);
      }
    }
  }
}

bool JobTable::make_room(const Job& job) {
  const auto runs = [&job](const auto& entry) {
    return entry.second.job->is_running() && is_film(*entry.second.job) == is_film(job);
  };
  std::set<const Job*> running;
  for (const auto& entry : entries_) {
    if (runs(entry)) {
      running.insert(entry.second.job.get());
    }
  }
  if (running.size() < options_.jobs_max * (is_film(job) ? 1 : songs_per_job)) {
    return true;
  }
  // A film that plays lingers between its segments, so a download takes only a download's place.
  const auto unheard = std::ranges::find_if(entries_, [&](const auto& entry) {
    return entry.second.is_lingering && runs(entry) &&
           (!is_background(job) || is_background(*entry.second.job));
  });
  const auto download = std::ranges::find_if(
      entries_, [&](const auto& entry) { return runs(entry) && is_background(*entry.second.job); });
  if (download != entries_.end() && !is_background(job)) {
    download->second.job->fail({ErrorCode::overloaded, "this download gave way: ask again"});
    return true;
  }
  const bool has_room = unheard != entries_.end();
  remove(unheard);
  return has_room;
}

void JobTable::start(Job& job) {
  for (auto& [id, entry] : entries_) {
    job.take_standby(*entry.job);
  }
  job.start(
      options_, [this] { give_turns(); },
      [this] {
        start_waiting_jobs();
        give_turns();
      });
}

void JobTable::give_turns() {
  std::vector<Job*> jobs;
  std::vector<TurnClaim> claims;
  for (const auto& [id, entry] : entries_) {
    if (auto* job = entry.job.get(); !job->is_waiting() && std::ranges::count(jobs, job) == 0) {
      jobs.push_back(job);
      claims.push_back(job->claim());
    }
  }
  const auto now = std::chrono::steady_clock::now();
  for (const auto chosen : choose_turns(claims, options_.jobs_max, now)) {
    if (jobs[chosen]->wants_turn()) {
      jobs[chosen]->take_turn();
    }
  }
  if (std::ranges::any_of(jobs, &Job::wants_turn)) {
    turn_timer_.expires_after(turn_kept_for);
    turn_timer_.async_wait([this](const boost::system::error_code& cancelled) {
      if (!cancelled) {
        give_turns();
      }
    });
  }
}

/// Calls `then` if the entry's job is still waiting after `time`.
void JobTable::wait(Entries::iterator entry, Millis time,
                    void (JobTable::*then)(Entries::iterator)) {
  entry->second.deadline.expires_after(time);
  entry->second.deadline.async_wait(
      [this, id = entry->first, then](const boost::system::error_code&) {
        if (const auto found = entries_.find(id);
            found != entries_.end() && found->second.job->is_waiting()) {
          (this->*then)(found);
        }
      });
}

/// Some players keep their old connection open until a seek has succeeded.
void JobTable::replace_or_wait(Entries::iterator entry) {
  auto& job = *entry->second.job;
  for (auto& [id, other] : entries_) {
    if (other.job->is_running() && is_seek_in(other.job->request(), job.request())) {
      other.job->fail(replaced_error());
      start(job);
      return;
    }
  }
  wait(entry, is_film(job) ? options_.film_wait_max : music_wait_max, &JobTable::refuse);
}

/// A job that waits for a place may still be refused, so its header waits too.
void JobTable::release_header_later(Entries::iterator entry) {
  entry->second.header_due.expires_after(options_.header_wait_max);
  entry->second.header_due.async_wait([this, id = entry->first](const boost::system::error_code&) {
    const auto found = entries_.find(id);
    if (found == entries_.end() || found->second.is_lingering) {
      return;
    }
    if (found->second.job->is_waiting()) {
      release_header_later(found);
    } else {
      found->second.job->release_header(id);
    }
  });
}

void JobTable::refuse(Entries::iterator entry) {
  const auto reason = fmt::format(
      "the home is at its limit of {} transcoding jobs: stop a stream, or raise "
      "home.transcode_jobs",
      options_.jobs_max);
  logs::info("transcode.refused", reason);
  entry->second.job->fail({ErrorCode::overloaded, reason});
}

void JobTable::linger(Entries::iterator entry, Millis time) {
  // Finished jobs take no place among the running ones, but their tails take memory.
  const auto lingers = [](const auto& other) { return other.second.is_lingering; };
  if (std::cmp_greater(std::ranges::count_if(entries_, lingers), 2 * options_.jobs_max)) {
    remove(std::ranges::find_if(entries_, lingers));
  }
  entry->second.is_lingering = true;
  entry->second.left_at = std::chrono::steady_clock::now();
  entry->second.deadline.expires_after(time);
  entry->second.deadline.async_wait(
      [this, id = entry->first](const boost::system::error_code&) { remove(entries_.find(id)); });
}

void JobTable::remove(Entries::iterator entry) {
  if (entry != entries_.end()) {
    entry->second.job->fail({ErrorCode::stopping, "the listener left"});
    entries_.erase(entry);
  }
}

}  // namespace hearth::transcode
