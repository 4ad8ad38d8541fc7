#include "storage/rocks_statics.hpp"

#include "storage/rocks_store.hpp"

#include <rocksdb/env.h>

#include <memory>

namespace hearth::storage {
namespace {

class ThreadlessEnv final : public rocksdb::EnvWrapper {
 public:
  ThreadlessEnv() : EnvWrapper(rocksdb::Env::Default()) {}
  void IncBackgroundThreadsIfNeeded(int /*count*/, Priority /*priority*/) override {}
};

}  // namespace

void create_rocks_statics() {
  ThreadlessEnv threadless;
  const std::unique_ptr<rocksdb::Env> memory(rocksdb::NewMemEnv(&threadless));
  // This fails when the database has been constructed, and before its timer thread would start.
  rocksdb::DB* missing = nullptr;
  static_cast<void>(
      rocksdb::DB::Open(rocks_options({.folder = {}, .env = memory.get()}), "/missing", &missing));
}

}  // namespace hearth::storage
