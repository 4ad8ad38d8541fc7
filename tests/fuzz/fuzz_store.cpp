// Any bytes as an avatar, as an answer of S3, as a shared AWS file, and as a key.

#include "messages/base/check.hpp"
#include "messages/directory/avatar_image.hpp"
#include "nodes/common/store/s3_settings.hpp"
#include "nodes/common/store/s3_xml.hpp"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string_view>

namespace fuzz_store {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth;  // NOLINT(google-build-using-namespace)
  const BytesView bytes(data, size);
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (directory::check_avatar(bytes)) {
    HEARTH_CHECK(text.starts_with("\xff\xd8") && text.ends_with("\xff\xd9"));
    HEARTH_CHECK(!directory::check_avatar(bytes.first(size - 1)));
  }
  if (store::read_listing(bytes)) {
    HEARTH_CHECK(store::xml_field(bytes, "Error", "Code").empty());
  }
  for (const auto& setting : store::read_aws_section(text, "default")) {
    HEARTH_CHECK(setting.second.find('\n') == std::string::npos);
  }
  if (store::check_key(text)) {
    const std::filesystem::path path(text);
    HEARTH_CHECK(path.is_relative() && path.lexically_normal() == path && text.front() != '.');
  }
  return 0;
}

}  // namespace fuzz_store
