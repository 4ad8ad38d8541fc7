#include "nodes/common/store/object_store.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>

namespace hearth::store {

Result<std::vector<ObjectInfo>> list_all(ObjectStore& store, const std::string& prefix,
                                         const Call& call) {
  std::vector<ObjectInfo> all;
  ListQuery query{prefix};
  do {
    HEARTH_TRY_VALUE(page, store.list(query, call));
    std::move(page.objects.begin(), page.objects.end(), std::back_inserter(all));
    query.cursor = std::move(page.next);
  } while (!query.cursor.empty());
  return all;
}

Result<void> check_key(std::string_view key) {
  const auto is_segment = [](std::string_view part) {
    return !part.empty() && part.size() <= key_segment_bytes_max && part.front() != '.';
  };
  if (key.size() <= key_bytes_max && std::ranges::all_of(split(key, '/'), is_segment) &&
      std::ranges::all_of(key, [](char c) { return c >= ' ' && c <= '~'; })) {
    return {};
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("'{}' cannot name an object: use at most {} printable ASCII characters, "
                           "and between slashes 1 to {} that do not begin with a dot",
                           mask_controls(key.substr(0, 80)), key_bytes_max, key_segment_bytes_max)};
}

}  // namespace hearth::store
