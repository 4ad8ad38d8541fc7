#include "nodes/cluster/fleet/join_tokens.hpp"

#include "messages/seal/join_token.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli {
namespace {

constexpr std::size_t tokens_max = 8;
constexpr std::size_t token_size_min = 32;
constexpr std::size_t token_size_max = 256;
constexpr std::size_t token_file_bytes_max = 16U << 10U;
constexpr std::string_view token_separators = " \t\r\n,";

bool is_join_token(std::string_view word) {
  return word.size() >= token_size_min && word.size() <= token_size_max &&
         std::all_of(word.begin(), word.end(), [](char each) { return each > ' ' && each <= '~'; });
}

}  // namespace

Result<std::vector<seal::SecretKey>> read_join_tokens(const TokenSource& source) {
  HEARTH_TRY_VALUE(content, source.file.empty()
                                ? Result<std::string>(source.text)
                                : read_text_file(source.file, token_file_bytes_max));
  const auto place = source.file.empty() ? join_token_variable : source.file.string();
  const std::string_view text = content;
  std::vector<seal::SecretKey> keys;
  for (auto at = text.find_first_not_of(token_separators); at != std::string_view::npos;) {
    const bool is_comment = text[at] == '#';
    const auto end = text.find_first_of(is_comment ? "\n" : token_separators, at);
    const auto word = text.substr(at, end - at);
    at = text.find_first_not_of(token_separators, end);
    if (is_comment) {
      continue;
    }
    if (!is_join_token(word)) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("{}: join token number {} is not {} to {} printable ASCII "
                               "characters: make one with `openssl rand -hex 32`",
                               place, keys.size() + 1, token_size_min, token_size_max)};
    }
    keys.push_back(seal::token_key_of(word));
  }
  if (keys.size() > tokens_max) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("{} has more than {} join tokens: remove the old ones", place, tokens_max)};
  }
  return keys;
}

}  // namespace hearth::cli
