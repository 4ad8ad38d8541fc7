#include "storage/rocks_threads.hpp"

#include <rocksdb/threadpool.h>

#include <array>

namespace hearth::storage {
namespace {

class OwnThreadsEnv final : public rocksdb::EnvWrapper {
 public:
  OwnThreadsEnv() : EnvWrapper(rocksdb::Env::Default()) {
    file_system_ = target()->GetFileSystem();
    system_clock_ = target()->GetSystemClock();
    for (auto& pool : pools_) {
      pool.reset(rocksdb::NewThreadPool(0));
    }
  }

  ~OwnThreadsEnv() override {
    for (auto& pool : pools_) {
      pool->WaitForJobsAndJoinAllThreads();
    }
  }

  void Schedule(void (*work)(void*), void* argument, Priority priority, void* /*tag*/,
                void (* /*unschedule*/)(void*)) override {
    pools_.at(priority)->SubmitJob([work, argument] { work(argument); });
  }

  /// No job is taken back. A database that closes waits for its jobs, which then return at once.
  int UnSchedule(void* /*tag*/, Priority /*priority*/) override { return 0; }

  int GetBackgroundThreads(Priority priority) override {
    return pools_.at(priority)->GetBackgroundThreads();
  }

  void IncBackgroundThreadsIfNeeded(int count, Priority priority) override {
    if (count > GetBackgroundThreads(priority)) {
      pools_.at(priority)->SetBackgroundThreads(count);
    }
  }

 private:
  std::array<std::unique_ptr<rocksdb::ThreadPool>, Priority::TOTAL> pools_;
};

}  // namespace

std::shared_ptr<rocksdb::Env> env_with_own_threads() {
  return std::make_shared<OwnThreadsEnv>();
}

}  // namespace hearth::storage
