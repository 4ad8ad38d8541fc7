#include "nodes/common/support/files/token_file.hpp"

#include "messages/seal/random.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <array>

namespace hearth {
namespace {

constexpr std::size_t token_bytes_max = 1024;

Result<TokenFile> create(const std::filesystem::path& path) {
  std::array<std::uint8_t, 32> bytes{};
  seal::random_bytes(bytes);
  TokenFile token{to_hex(bytes), true};
  if (auto written = write_file(path, token.text, 0600); !written) {
    return written.error();
  }
  return token;
}

}  // namespace

Result<TokenFile> load_or_create_token(const std::filesystem::path& path) {
  auto text = read_trimmed_file(path, token_bytes_max);
  if (!text) {
    return text.error().code == ErrorCode::not_found ? create(path) : text.error();
  }
  if (auto hidden = check_private(path); !hidden) {
    return hidden.error();
  }
  if (text.value().empty()) {
    return Error{ErrorCode::value_invalid,
                 path.string() + " holds no token: remove it to get a new one"};
  }
  return TokenFile{std::move(text.value()), false};
}

}  // namespace hearth
