#pragma once

#include <cstddef>
#include <string>

namespace hearth::directory {

inline constexpr std::size_t user_bytes_max = 64;
inline constexpr std::size_t reason_bytes_max = 256;

/// ChangeAuthor is what an operator's command says of a change, for the history. Nothing proves it.
struct ChangeAuthor {
  std::string user = {};    ///< The login name on the server.
  std::string reason = {};  ///< Empty: none was given.
  friend bool operator==(const ChangeAuthor&, const ChangeAuthor&) = default;
};

}  // namespace hearth::directory
