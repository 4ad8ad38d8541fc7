#pragma once
// The XML answers of S3, read by libxml2.

#include "messages/base/result.hpp"
#include "nodes/common/store/object_store.hpp"

#include <string>
#include <string_view>

namespace hearth::store {

/// The text of the child `name` of the root element, or empty if the root is not `root`.
[[nodiscard]] std::string xml_field(BytesView xml, std::string_view root, std::string_view name);

/// A page of ListObjectsV2, with whole keys. Errors: `message_malformed`.
[[nodiscard]] Result<ObjectPage> read_listing(BytesView xml);

}  // namespace hearth::store
