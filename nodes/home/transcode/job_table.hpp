#pragma once

#include "nodes/home/transcode/job.hpp"
#include "nodes/home/transcode/transcoder.hpp"

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <thread>

namespace hearth::transcode {

/// JobTable decides which jobs run, wait, linger and end. Its public methods may be called from any
/// thread. They post to the table's own thread, with which every FFmpeg process dies.
class JobTable {
 public:
  explicit JobTable(Options options);

  /// Kills every job and joins the thread. It must be called before the destructor.
  void stop();

  /// Returns the id of the new output.
  [[nodiscard]] std::uint64_t open(Request request);
  void read(std::uint64_t id, std::size_t bytes_max, Output::OnRead done);
  void close(std::uint64_t id, bool lingers);

 private:
  struct Entry {
    std::shared_ptr<Job> job;
    boost::asio::steady_timer deadline;  ///< It ends the job's waiting or lingering.
    boost::asio::steady_timer header_due;
    bool has_early_header = false;
    bool is_lingering = false;  ///< The job has no reader, but one may come.
    Instant left_at = {};       ///< When it began to linger.
  };
  using Entries = std::map<std::uint64_t, Entry>;

  void add(std::uint64_t id, Request request);
  [[nodiscard]] Result<void> check(const Request& request) const;
  [[nodiscard]] std::shared_ptr<Job> find_resumable(const Request& request);
  [[nodiscard]] std::shared_ptr<Job> continue_or_replace(const Request& segment);
  void start_waiting_jobs();
  [[nodiscard]] bool make_room(const Job& job);
  void start(Job& job);
  void wait(Entries::iterator entry, Millis time, void (JobTable::*then)(Entries::iterator));
  void replace_or_wait(Entries::iterator entry);
  void release_header_later(Entries::iterator entry);
  void refuse(Entries::iterator entry);
  void give_turns();
  void linger(Entries::iterator entry, Millis time);
  void remove(Entries::iterator entry);

  Options options_;
  boost::asio::io_context io_;
  boost::asio::steady_timer turn_timer_{io_};
  Entries entries_;  ///< By the id of their output, which is the order of arrival.
  std::atomic<std::uint64_t> last_id_ = 0;
  std::thread thread_;
};

}  // namespace hearth::transcode
