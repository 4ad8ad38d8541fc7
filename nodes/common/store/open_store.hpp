#pragma once
// Calling `open_store` links libcurl. Code that a home uses takes an `ObjectStore` instead.

#include "messages/base/result.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/store/object_store.hpp"

#include <cstdint>
#include <memory>
#include <string_view>

namespace hearth::store {

struct StoreOptions {
  /// The objects are signed or sealed, and their reader verifies that. Those without a stored hash
  /// are then returned too. A folder then holds nothing else, except KEY.part during a put.
  bool objects_verify_themselves = false;
  /// A larger object goes to S3 in parts of this size. S3 wants at least 5 MiB.
  std::uint64_t part_bytes = 64U << 20U;
  VariableLookup variables = process_variable;
};

/// Whether `location` begins with "s3://", in any case.
[[nodiscard]] bool is_s3(std::string_view location);

/// Opens a folder, or "s3://bucket/prefix" with the settings of the AWS_* variables and the shared
/// AWS files. It makes no request and creates no folder, so it succeeds while the store is down.
/// Errors: `value_invalid` (the location or an S3 setting, or there are no credentials).
[[nodiscard]] Result<std::shared_ptr<ObjectStore>> open_store(std::string_view location,
                                                              const StoreOptions& options = {});

}  // namespace hearth::store
