#include "nodes/common/support/monitoring/journal.hpp"

#include <cstdlib>
#include <string>
#include <sys/stat.h>

namespace hearth {

// Source: systemd.exec(5). Children inherit the variable, so device and inode have to match.
bool is_journal(int fd) {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat status {};
  return stream != nullptr && ::fstat(fd, &status) == 0 &&
         stream == std::to_string(status.st_dev) + ":" + std::to_string(status.st_ino);
}

}  // namespace hearth
