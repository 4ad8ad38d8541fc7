#pragma once

namespace hearth {

/// The file of the certificate authorities that this machine trusts, or null if it has none. A
/// bundled libcurl knows only the place that Debian uses.
[[nodiscard]] const char* trusted_roots_file();

}  // namespace hearth
