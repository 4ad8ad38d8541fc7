#include "nodes/home/setup/disk_reader.hpp"

#include <atomic>
#include <mutex>
#include <thread>

namespace hearth::setup {

struct DiskReader::Shared {
  std::atomic<std::size_t> threads = 0;
  std::mutex mutex;
  DiskReader* reader = nullptr;  ///< Null once it is destroyed. Other threads need `mutex`.
};

DiskReader::DiskReader(http::EventLoop& loop, Millis patience)
    : loop_(loop), patience_(patience), shared_(std::make_shared<Shared>()) {
  shared_->reader = this;
}

DiskReader::~DiskReader() {
  const std::lock_guard lock(shared_->mutex);
  shared_->reader = nullptr;
}

void DiskReader::run(std::function<void()> work, std::function<void(bool)> done) {
  if (shared_->threads >= threads_max) {
    done(false);
    return;
  }
  ++shared_->threads;
  const auto id = ++last_id_;
  waiting_[id] = {std::move(done), loop_.after(patience_, [this, id] { finish(id, false); })};
  const auto report = [shared = shared_, id] {
    if (shared->reader != nullptr) {
      shared->reader->finish(id, true);
    }
  };
  std::thread([shared = shared_, report, work = std::move(work)] {
    work();
    --shared->threads;
    const std::lock_guard lock(shared->mutex);
    if (shared->reader != nullptr) {
      shared->reader->loop_.post(report);
    }
  }).detach();
}

void DiskReader::finish(std::uint64_t id, bool in_time) {
  if (const auto found = waiting_.extract(id)) {
    found.mapped().done(in_time);
  }
}

}  // namespace hearth::setup
