#include "nodes/common/store/object_store.hpp"

#include "messages/base/outside_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>

namespace hearth::store {

Result<std::vector<ObjectInfo>> list_all(ObjectStore& store, const std::string& prefix,
                                         const Call& call) {
  std::vector<ObjectInfo> all;
  ListQuery query{prefix};
  do {
    auto page = store.list(query, call);
    if (!page) {
      return page.error();
    }
    std::move(page.value().objects.begin(), page.value().objects.end(), std::back_inserter(all));
    query.cursor = std::move(page.value().next);
  } while (!query.cursor.empty());
  return all;
}

Result<void> check_key(std::string_view key) {
  bool is_valid = key.size() <= key_bytes_max &&
                  std::all_of(key.begin(), key.end(), [](char c) { return c >= ' ' && c <= '~'; });
  for (std::size_t at = 0; is_valid && at <= key.size();) {
    const auto end = std::min(key.find('/', at), key.size());
    is_valid = end > at && end - at <= key_segment_bytes_max && key[at] != '.';
    at = end + 1;
  }
  if (is_valid) {
    return {};
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("'{}' cannot name an object: use at most {} printable ASCII characters, "
                           "and between slashes 1 to {} that do not begin with a dot",
                           mask_controls(key.substr(0, 80)), key_bytes_max, key_segment_bytes_max)};
}

}  // namespace hearth::store
