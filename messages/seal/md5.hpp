#pragma once

#include <string>
#include <string_view>

namespace hearth::seal {

/// Returns the MD5 of `message` in lower-case hexadecimal, or nothing where the system forbids MD5.
/// Use it only for the Subsonic protocol, which prescribes it.
[[nodiscard]] std::string md5_hex(std::string_view message);

}  // namespace hearth::seal
