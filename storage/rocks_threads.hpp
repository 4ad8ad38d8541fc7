#pragma once

#include <rocksdb/env.h>

#include <memory>

namespace hearth::storage {

/// The operating system's Env, with background threads of its own that end when it is destroyed.
/// It must outlive the databases that use it.
[[nodiscard]] std::shared_ptr<rocksdb::Env> env_with_own_threads();

}  // namespace hearth::storage
