#include "nodes/common/support/config/invitation.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <cctype>
#include <fmt/format.h>

namespace hearth {
namespace {

constexpr std::string_view invitation_scheme = "hearth://";
constexpr const char* invitation_file = "invitation";

Error bad_invitation(std::string_view why) {
  return {ErrorCode::value_invalid,
          fmt::format("the invitation {}: copy the whole line that `hearth invite` prints on the "
                      "server",
                      why)};
}

/// Keeps the characters that an invitation can have, in lower case.
std::string without_wrapping(std::string_view text) {
  constexpr std::string_view punctuation = ":/,.-_[]";
  std::string kept;
  for (const char each : normalize_typed(text)) {
    const auto byte = static_cast<unsigned char>(each);
    if (std::isalnum(byte) != 0 || punctuation.find(each) != std::string_view::npos) {
      kept += ascii_lower(each);
    }
  }
  kept.erase(kept.find_last_not_of(".,/") + 1);
  return kept;
}

Result<Invitation> invitation_in(const std::filesystem::path& file) {
  HEARTH_TRY_VALUE(text, read_text_file(file, Invitation::text_bytes_max));
  return parse_invitation(text);
}

}  // namespace

RootFingerprint fingerprint_of(const std::vector<SigningKey>& roots) {
  Bytes keys;
  for (const auto& root : roots) {
    keys.insert(keys.end(), root.bytes.begin(), root.bytes.end());
  }
  return seal::digest_as<RootFingerprint>(keys);
}

std::string invitation_text(const Invitation& invitation) {
  std::string addresses;
  for (const auto& address : invitation.addresses) {
    addresses += (addresses.empty() ? "" : ",") + to_text(address);
  }
  return fmt::format("{}{}/{}/{}", invitation_scheme, addresses, to_text(invitation.roots),
                     to_text(invitation.secret));
}

Result<Invitation> parse_invitation(std::string_view text) {
  if (text.size() > Invitation::text_bytes_max) {
    return bad_invitation(fmt::format("is longer than {} bytes", Invitation::text_bytes_max));
  }
  const auto line = without_wrapping(text);
  const auto start = line.find(invitation_scheme);
  if (start == std::string::npos) {
    return bad_invitation("neither starts with hearth:// nor names a file that does");
  }
  const auto parts = split(std::string_view(line).substr(start + invitation_scheme.size()), '/');
  const auto roots = parts.size() == 3 ? RootFingerprint::parse(parts[1]) : std::nullopt;
  const auto secret = roots ? seal::SignUpSecret::parse(parts[2]) : std::nullopt;
  if (!secret) {
    return bad_invitation("is cut off or mistyped");
  }
  Invitation invitation{{}, *roots, *secret};
  for (const auto& each : split_at_any(parts[0], ",")) {
    auto address = parse_endpoint(each);
    if (!address) {
      return bad_invitation("has an address that is not HOST:PORT");
    }
    invitation.addresses.push_back(std::move(address.value()));
  }
  if (invitation.addresses.empty() || invitation.addresses.size() > Invitation::addresses_max) {
    return bad_invitation(fmt::format("must have 1 to {} addresses", Invitation::addresses_max));
  }
  return invitation;
}

Result<Invitation> read_invitation(const std::string& argument) {
  return is_there(argument) ? invitation_in(argument) : parse_invitation(argument);
}

Result<Invitation> load_invitation(const std::filesystem::path& folder) {
  return invitation_in(folder / invitation_file);
}

Result<void> save_invitation(const std::filesystem::path& folder, const Invitation& invitation) {
  return write_file(folder / invitation_file, invitation_text(invitation) + "\n", 0600);
}

}  // namespace hearth
