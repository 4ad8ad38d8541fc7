#pragma once

#include "nodes/home/local/content_opener.hpp"
#include "nodes/home/local/file_content.hpp"
#include "nodes/home/local/rendition_cache.hpp"

#include <any>
#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <vector>

namespace hearth::home {

/// Gives each order that is still wanted the bytes, with subtitles shifted to its start.
void answer_orders(const std::vector<PendingOrder>& orders, Result<Bytes> bytes);

/// Extractor has probe workers make embedded covers, thumbnails and subtitles. Equal orders share
/// one job, and a job that nobody waits for any more is not started. Quick jobs have other workers
/// than slow ones, and at each kind the askers take turns. Any thread may call it.
class Extractor final : public std::enable_shared_from_this<Extractor> {
 public:
  Extractor(ProbeOptions probe, const ContentOptions& options);

  /// Blocks on the cache and the file's disk, but not on a worker.
  void open(const std::shared_ptr<const ContentOrder>& order,
            const std::shared_ptr<FileContent>& file);
  /// Kills the workers that are busy, and starts no more jobs.
  void stop() { stop_.request_stop(); }

 private:
  struct Job;
  struct Waiting {
    std::vector<PendingOrder> orders;
    bool is_running = false;
  };

  [[nodiscard]] static Result<Job> job_for(const ContentOrder& order,
                                           const std::shared_ptr<FileContent>& file);
  void enqueue(const Job& job, const std::shared_ptr<const ContentOrder>& order);
  void run(const Job& job, std::any& worker);
  [[nodiscard]] Result<Bytes> extract(const Job& job, std::any& worker);

  const ProbeOptions probe_;
  RenditionCache cache_;
  std::stop_source stop_;
  std::mutex mutex_;
  std::map<RenditionCache::Key, Waiting> waiting_;
};

}  // namespace hearth::home
