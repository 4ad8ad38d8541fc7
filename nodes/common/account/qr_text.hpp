#pragma once

#include <string>
#include <vector>

namespace hearth::cli::account {

/// The square of a QR code with its margin, with '#' for black. Empty: `text` is too long for one.
[[nodiscard]] std::vector<std::string> qr_rows(const std::string& text);

/// `text` as a QR code on a terminal: two modules a character, black on white whatever the colours
/// are there. Empty: it is too long for one.
[[nodiscard]] std::string qr_text(const std::string& text);

}  // namespace hearth::cli::account
