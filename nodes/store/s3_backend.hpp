#pragma once

#include "nodes/store/backend.hpp"
#include "nodes/store/open_store.hpp"
#include "nodes/store/s3_settings.hpp"

#include <memory>

namespace hearth::store {

[[nodiscard]] std::unique_ptr<Backend> s3_backend(const S3Place& place,
                                                  const StoreOptions& options);

}  // namespace hearth::store
