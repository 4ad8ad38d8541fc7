#include "nodes/common/account/folder_names.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/files/files.hpp"

#include <cstddef>
#include <iomanip>
#include <sstream>

namespace hearth::cli::account {

namespace {

constexpr const char* folder_names_file = "folder_names";
constexpr std::size_t folder_names_bytes_max = 4U << 20U;

}  // namespace

FolderNames read_folder_names(const std::filesystem::path& data) {
  const auto bytes = read_file(data / folder_names_file, folder_names_bytes_max);
  if (!bytes) {
    return {};
  }
  std::istringstream lines(std::string(bytes.value().begin(), bytes.value().end()));
  FolderNames names;
  for (std::string home, folder, path; lines >> home >> folder >> std::quoted(path);) {
    const auto home_id = NodeId::parse(home);
    const auto folder_id = FolderId::parse(folder);
    if (!home_id || !folder_id || !is_utf8(path)) {
      return {};
    }
    names[{*home_id, *folder_id}] = path;
  }
  return names;
}

Result<void> write_folder_names(const std::filesystem::path& data, const FolderNames& names) {
  std::ostringstream lines;
  for (const auto& [place, path] : names) {
    lines << to_text(place.first) << ' ' << to_text(place.second) << ' ' << std::quoted(path)
          << '\n';
  }
  return write_file(data / folder_names_file, lines.str(), 0600);
}

}  // namespace hearth::cli::account
