#pragma once
// The one line with which a machine joins a cluster. Source: docs/dev/formats/invitation.md.

#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/sign_up.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace hearth {

using RootFingerprint = FixedBytes<struct RootFingerprintTag, 16>;

struct Invitation {
  static constexpr std::size_t addresses_max = 8;
  static constexpr std::size_t text_bytes_max = 4096;

  std::vector<seal::Endpoint> addresses;  ///< Control ports that hand out the node list.
  RootFingerprint roots;
  seal::SignUpSecret secret;
  friend bool operator==(const Invitation&, const Invitation&) = default;
};

[[nodiscard]] RootFingerprint fingerprint_of(const std::vector<SigningKey>& roots);

[[nodiscard]] std::string invitation_text(const Invitation& invitation);

/// Forgives what mail and chat add: line breaks, quotes, angle brackets, capitals and a full stop.
/// Errors: `value_invalid`; the detail never repeats the secret.
[[nodiscard]] Result<Invitation> parse_invitation(std::string_view text);

/// The value of `--join`: an invitation, or the name of a file that holds one.
[[nodiscard]] Result<Invitation> read_invitation(const std::string& argument);

/// The invitation that is kept in `folder`, beside cluster.toml. Errors: also `not_found`.
[[nodiscard]] Result<Invitation> load_invitation(const std::filesystem::path& folder);
[[nodiscard]] Result<void> save_invitation(const std::filesystem::path& folder,
                                           const Invitation& invitation);

}  // namespace hearth
