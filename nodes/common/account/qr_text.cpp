#include "nodes/common/account/qr_text.hpp"

#include <array>
#include <cstddef>
#include <memory>
#include <qrencode.h>
#include <string_view>

namespace hearth::cli::account {

namespace {

constexpr int margin = 4;  // modules; readers want as many
constexpr std::string_view black_on_white = "\x1b[38;5;16;48;5;231m";
constexpr std::string_view as_before = "\x1b[0m\n";
/// By the upper module and twice the lower one.
constexpr std::array<std::string_view, 4> halves{" ", "▀", "▄", "█"};

/// Outside of the code all is white.
std::size_t is_black(const QRcode& code, int row, int column) {
  const bool is_inside = row >= 0 && row < code.width && column >= 0 && column < code.width;
  return is_inside ? code.data[row * code.width + column] & 1U : 0U;
}

}  // namespace

std::vector<std::string> qr_rows(const std::string& text) {
  const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(
      QRcode_encodeString8bit(text.c_str(), 0, QR_ECLEVEL_L), &QRcode_free);
  std::vector<std::string> rows;
  for (int row = -margin; code && row < code->width + margin; ++row) {
    auto& modules = rows.emplace_back();
    for (int column = -margin; column < code->width + margin; ++column) {
      modules += is_black(*code, row, column) != 0 ? '#' : ' ';
    }
  }
  return rows;
}

std::string qr_text(const std::string& text) {
  const auto rows = qr_rows(text);
  std::string drawn;
  for (std::size_t row = 0; row < rows.size(); row += 2) {
    const auto& lower = rows[(row + 1) % rows.size()];  // Below the last is the margin again.
    drawn += black_on_white;
    for (std::size_t column = 0; column < rows.size(); ++column) {
      drawn += halves.at((rows[row][column] == '#' ? 1U : 0U) + (lower[column] == '#' ? 2U : 0U));
    }
    drawn += as_before;
  }
  return drawn;
}

}  // namespace hearth::cli::account
