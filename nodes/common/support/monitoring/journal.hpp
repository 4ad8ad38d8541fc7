#pragma once

namespace hearth {

/// Whether what is written to `fd` ends in the systemd journal, where no secret belongs.
[[nodiscard]] bool is_journal(int fd);

}  // namespace hearth
