#include "nodes/common/store/open_store.hpp"

#include "nodes/common/store/s3_backend.hpp"
#include "nodes/common/support/files/files.hpp"

namespace hearth::store {

bool is_s3(std::string_view location) {
  return location.starts_with("s3://") || location.starts_with("S3://");
}

Result<std::shared_ptr<ObjectStore>> open_store(std::string_view location,
                                                const StoreOptions& options) {
  if (is_s3(location)) {
    HEARTH_TRY_VALUE(place, find_s3_place(location, options.variables));
    HEARTH_TRY(find_s3_credentials(options.variables));
    return verified_store(s3_backend(place, options), options.objects_verify_themselves);
  }
  // A mistyped URL must not become a folder. It may hold a password, so it is not repeated.
  if (!location.starts_with('/') &&
      (location.find("://") != std::string_view::npos || location.starts_with("s3:"))) {
    return Error{ErrorCode::value_invalid,
                 "a store is a folder or s3://BUCKET/PREFIX; the address of an S3 service goes "
                 "into AWS_ENDPOINT_URL"};
  }
  HEARTH_TRY_VALUE(root, absolute_path(expand_home(std::string(location), options.variables)));
  const auto folder = root.has_filename() ? root : root.parent_path();
  return verified_store(folder_backend(folder, !options.objects_verify_themselves),
                        options.objects_verify_themselves);
}

}  // namespace hearth::store
