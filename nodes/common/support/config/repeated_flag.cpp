#include "nodes/common/support/config/repeated_flag.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/spare_room.hpp"

#include <cstddef>
#include <system_error>

namespace hearth {
namespace {

constexpr std::size_t flag_record_bytes_max = 1U << 20U;

std::filesystem::path given_flag_file(std::filesystem::path file) {
  return file += ".flag";
}

std::filesystem::path overridden_flag_file(std::filesystem::path file) {
  return file += ".overridden";
}

std::string flag_record(const std::vector<std::string>& values) {
  std::string record;
  for (const auto& value : values) {
    record += value + '\0';
  }
  return record;
}

bool has_flag_record(const std::filesystem::path& path, const std::vector<std::string>& values) {
  const auto bytes = read_file(path, flag_record_bytes_max);
  return bytes && std::string(bytes.value().begin(), bytes.value().end()) == flag_record(values);
}

}  // namespace

bool is_flag_overridden(const std::filesystem::path& file, const std::vector<std::string>& values) {
  return !values.empty() &&
         (has_flag_record(overridden_flag_file(file), values) || is_override_damaged(file));
}

bool is_override_damaged(const std::filesystem::path& file) {
  const auto record = read_file(overridden_flag_file(file), flag_record_bytes_max);
  return record ? record.value().empty() || record.value().back() != 0
                : is_there(overridden_flag_file(file));
}

void note_flag(const std::filesystem::path& file, const std::vector<std::string>& values) {
  if (is_flag_overridden(file, values)) {
    return;
  }
  std::error_code ignored;
  std::filesystem::remove(overridden_flag_file(file), ignored);
  if (values.empty()) {
    std::filesystem::remove(given_flag_file(file), ignored);
  } else if (!has_flag_record(given_flag_file(file), values)) {
    static_cast<void>(write_file(given_flag_file(file), flag_record(values), 0600));
  }
}

void override_flag(const std::filesystem::path& file) {
  // It is written anew, because a rename alone might not survive a power cut.
  const auto record = read_file(given_flag_file(file), flag_record_bytes_max);
  if (record && write_with_spare_room(overridden_flag_file(file),
                                      std::string(record.value().begin(), record.value().end()),
                                      choices_spare)) {
    std::error_code ignored;
    std::filesystem::remove(given_flag_file(file), ignored);
  }
}

}  // namespace hearth
