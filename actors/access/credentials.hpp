#pragma once
// The ids and secrets of grants, which are permissions to use a home, such as logins and share
// links. docs/dev/formats/access.md specifies how they are derived.

#include "messages/home/access_commands.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/identity.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// CredentialKey derives grant ids and secrets from the home's private key, so no secret is stored.
class CredentialKey {
 public:
  explicit CredentialKey(const seal::Identity& home);

  /// Derives a grant id, so a retry with the same `nonce` gets the same id. Its first two bytes are
  /// those of the home's id, which tells a gateway which home to ask.
  [[nodiscard]] GrantId id_for(GrantKind kind, const AccountId& account,
                               const ChangeId& nonce) const;
  /// The id of the record of the family member `name`. Names with the same `name_key` share an id.
  [[nodiscard]] GrantId id_of_person(std::string_view name) const;
  /// Returns 32 hex digits, but "xxxxx-xxxxx-xxxxx-xxxxx" for an app password and "" for a person.
  [[nodiscard]] std::string secret_of(const Grant& grant) const;
  /// Whether `secret` is the grant's secret. For an app password with a `salt`, it must be the
  /// Subsonic token instead: the MD5 of password and salt. It is false for a TV viewer's grant.
  [[nodiscard]] bool proves(const Grant& grant, std::string_view secret,
                            std::string_view salt) const;

  /// A Jellyfin app's access token: the grant's id and a secret that does not reveal the password.
  [[nodiscard]] std::string app_token(const Grant& grant) const;
  /// The key that encrypts the item ids shown to the Jellyfin app that holds `grant`.
  [[nodiscard]] seal::SecretKey item_key(const Grant& grant) const;
  /// The server id that Jellyfin apps see. It does not reveal the home's node id.
  [[nodiscard]] std::string server_id() const;

 private:
  [[nodiscard]] seal::Mac derive(std::string_view label, const Grant& grant) const;

  NodeId home_;
  seal::SecretKey key_;
};

/// Returns the id under which a person's playlists, queue, favourites and progress are kept.
[[nodiscard]] AccountId account_of_person(std::string_view name);

/// Returns the user name of an app password: the first ten hexadecimal digits of its id.
[[nodiscard]] std::string user_of(const GrantId& id);

/// Whether `home` may have issued the user name or token `text`, judged by its first four digits.
[[nodiscard]] bool may_be_from(const NodeId& home, std::string_view text);

/// Returns the grant's id and secret as one string, for a cookie or a URL.
[[nodiscard]] std::string token_of(const Grant& grant);
/// Parses `token` into the command that verifies it. Returns nothing if it is malformed.
[[nodiscard]] std::optional<VerifyToken> question_for(GrantKind kind, std::string_view token);

}  // namespace hearth::home
