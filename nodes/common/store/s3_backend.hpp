#pragma once

#include "nodes/common/store/backend.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/store/s3_settings.hpp"

#include <memory>

namespace hearth::store {

[[nodiscard]] std::unique_ptr<Backend> s3_backend(const S3Place& place,
                                                  const StoreOptions& options);

}  // namespace hearth::store
