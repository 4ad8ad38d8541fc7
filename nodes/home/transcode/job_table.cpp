#include "nodes/home/transcode/job_table.hpp"

#include "nodes/common/support/logging.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/transcode/ffmpeg_command.hpp"

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <fmt/format.h>
#include <set>
#include <utility>

namespace hearth::transcode {

namespace {

/// A player's next request can overtake the news that it closed the previous one.
constexpr Millis waiting_max{500};
constexpr Millis lingering_max{3000};

Error replaced_error() {
  return {ErrorCode::in_use, "a newer request of the same listener replaced this stream"};
}

bool is_seek_in(const Request& older, const Request& newer) {
  auto moved = older.rendition;
  moved.start_ms = newer.rendition.start_ms;
  return older.listener == newer.listener && older.item.id == newer.item.id &&
         older.rendition != newer.rendition && moved == newer.rendition &&
         moved.format != home::RenditionFormat::hls_segment;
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
    entries_.at(id).job->read(id, bytes_max, std::move(reply));
  });
}

void JobTable::close(std::uint64_t id, bool lingers) {
  boost::asio::post(io_, [this, id, lingers] {
    const auto entry = entries_.find(id);
    const auto job = entry->second.job;
    job->remove_reader(id);
    if (job->has_readers()) {
      entries_.erase(entry);
    } else if (lingers && !job->is_waiting()) {
      linger(entry);
    } else {
      remove(entry);
    }
    start_waiting_jobs();
  });
}

void JobTable::add(std::uint64_t id, Request request) {
  auto resumed = find_resumable(request);
  auto& entry =
      entries_.emplace(id, Entry{std::move(resumed), boost::asio::steady_timer(io_)}).first->second;
  if (entry.job) {
    entry.job->add_reader(id, request.offset);
    return;
  }
  entry.job = std::make_shared<Job>(io_, std::move(request));
  entry.job->add_reader(id, entry.job->request().offset);
  if (const auto checked = check(entry.job->request()); !checked) {
    entry.job->fail(checked.error());
    return;
  }
  entry.deadline.expires_after(waiting_max);
  entry.deadline.async_wait([this, job = entry.job](const boost::system::error_code&) {
    if (job->is_waiting()) {
      end_waiting(*job);
    }
  });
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
  const bool resumes = request.offset != 0 && request.listener != NodeId{};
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
  if (candidates.empty() ||
      (candidates.size() > 1 && !is_reproducible(request.item, request.rendition))) {
    return nullptr;
  }
  auto job = found->second.job;
  if (found->second.is_lingering) {
    entries_.erase(found);
  }
  return job;
}

void JobTable::start_waiting_jobs() {
  for (auto& [id, entry] : entries_) {
    if (entry.job->is_waiting() && make_room()) {
      start(*entry.job);
    }
  }
}

bool JobTable::make_room() {
  const auto runs = [](const auto& entry) { return entry.second.job->is_running(); };
  std::set<const Job*> running;
  for (const auto& entry : entries_) {
    if (runs(entry)) {
      running.insert(entry.second.job.get());
    }
  }
  if (running.size() < options_.jobs_max) {
    return true;
  }
  const auto unheard = std::ranges::find_if(
      entries_, [&runs](const auto& entry) { return entry.second.is_lingering && runs(entry); });
  const bool has_room = unheard != entries_.end();
  remove(unheard);
  return has_room;
}

void JobTable::start(Job& job) {
  job.start(options_, [this] {
    --processes_;
    start_waiting_jobs();
  });
  if (job.is_running()) {
    ++processes_;
  }
}

/// Some players keep their old connection open until a seek has succeeded.
void JobTable::end_waiting(Job& job) {
  for (auto& [id, entry] : entries_) {
    if (entry.job->is_running() && is_seek_in(entry.job->request(), job.request())) {
      entry.job->fail(replaced_error());
      start(job);
      return;
    }
  }
  const auto reason = fmt::format(
      "the home is at its limit of {} transcoding jobs: stop a stream, or raise --transcode-jobs",
      options_.jobs_max);
  logs::info("transcode.refused", reason);
  job.fail({ErrorCode::overloaded, reason});
}

void JobTable::linger(Entries::iterator entry) {
  // Finished jobs take no place among the running ones, but their tails take memory.
  const auto lingers = [](const auto& other) { return other.second.is_lingering; };
  if (std::cmp_greater(std::ranges::count_if(entries_, lingers), 2 * options_.jobs_max)) {
    remove(std::ranges::find_if(entries_, lingers));
  }
  entry->second.is_lingering = true;
  entry->second.deadline.expires_after(lingering_max);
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
