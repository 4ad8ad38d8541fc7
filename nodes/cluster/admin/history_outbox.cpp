#include "nodes/cluster/admin/history_outbox.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/random.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <cstdlib>
#include <pwd.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* change_suffix = ".change";
constexpr std::size_t change_file_bytes_max = 4096;

/// `text` as UTF-8 of at most `bytes_max`, because the log takes nothing else.
std::string fitted(std::string_view text, std::size_t bytes_max) {
  return mask_controls(text.substr(0, bytes_max));
}

}  // namespace

directory::ChangeAuthor author_with(std::string reason) {
  const char* caller = std::getenv("SUDO_USER");
  const auto* own = ::getpwuid(::geteuid());
  const auto user = caller != nullptr && *caller != '\0' ? caller
                    : own != nullptr                     ? own->pw_name
                                                         : "uid " + std::to_string(::geteuid());
  return {fitted(user, directory::user_bytes_max), std::move(reason)};
}

Result<void> file_change(const std::filesystem::path& directory, directory::OperatorChange change) {
  const auto folder = directory / history_folder;
  // The directory can delete root's files in its own folder, but not in one that root has made.
  if (!is_there(folder)) {
    HEARTH_TRY(check_owner(directory));
    HEARTH_TRY(make_folder(folder));
  }
  change.id = change.id.is_zero() ? seal::random_id<directory::ChangeId>() : change.id;
  change.at_ms = wall_now().time_since_epoch().count();
  change.subject = fitted(change.subject, directory::subject_bytes_max);
  return write_file(folder / (to_text(change.id) + change_suffix), encode(change), 0644);
}

std::map<std::filesystem::path, directory::OperatorChange> waiting_changes(
    const std::filesystem::path& directory) {
  std::map<std::filesystem::path, directory::OperatorChange> changes;
  std::error_code error;
  for (std::filesystem::directory_iterator file(directory / history_folder, error), end;
       !error && file != end; file.increment(error)) {
    if (file->path().extension() != change_suffix) {
      continue;
    }
    const auto bytes = read_file(file->path(), change_file_bytes_max);
    if (auto change = bytes ? decode<directory::OperatorChange>(bytes.value()) : bytes.error()) {
      changes.emplace(file->path(), std::move(change.value()));
    }
  }
  return changes;
}

}  // namespace hearth::cli
