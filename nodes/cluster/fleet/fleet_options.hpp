#pragma once
// The settings about join tokens: docs/operating/founding.md.

#include "messages/edge/home_name.hpp"
#include "messages/seal/endpoint.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli {

inline constexpr const char* join_token_variable = "HEARTH_JOIN_TOKEN";

/// Where the join tokens are. With neither field, the node has nothing to do with tokens.
struct TokenSource {
  std::filesystem::path file;
  std::string text;  ///< The value of `join_token_variable`. The file wins.

  [[nodiscard]] bool is_set() const { return !file.empty() || !text.empty(); }
};

/// Of a directory.
struct AdmissionOptions {
  TokenSource tokens;
  Millis strike_after{0};
};

/// Of a super-peer or edge.
struct MemberOptions {
  TokenSource tokens;
  Millis drain_time{0};
  std::vector<seal::Endpoint> control;  ///< The public addresses of a super-peer.
  std::vector<seal::Endpoint> data;
  edge::EdgeService service;  ///< Of an edge.
  std::filesystem::path permit;
};

}  // namespace hearth::cli
