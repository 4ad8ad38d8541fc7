#include "nodes/common/support/files/spare_room.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <fcntl.h>
#include <unistd.h>

namespace hearth {

Result<void> write_with_spare_room(const std::filesystem::path& path, std::string_view text,
                                   std::string_view spare) {
  constexpr std::size_t growth_bytes = std::size_t{32} << 10U;
  const auto room = path.parent_path() / spare;
  auto written = write_file(path, text, 0600);
  if (!written && ::unlink(room.c_str()) == 0) {
    written = write_file(path, text, 0600);
  }
  const UniqueFd fd(::open(room.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  if (fd) {  // On a full disk it takes what there is.
    static_cast<void>(write_all_bytes(fd.get(), Bytes(text.size() + growth_bytes)));
  }
  return written;
}

}  // namespace hearth
