#pragma once
// The ids and secrets of grants: docs/dev/formats/access.md.

#include "messages/home/access_commands.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/identity.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// CredentialKey derives the ids and secrets of a home's grants, so that none has to be stored.
class CredentialKey {
 public:
  explicit CredentialKey(const seal::Identity& home);

  /// The same arguments give the same id. It begins with the first two bytes of the home's id.
  [[nodiscard]] GrantId id_for(GrantKind kind, const AccountId& account,
                               const ChangeId& nonce) const;
  /// The id of the person with this name, however it is typed.
  [[nodiscard]] GrantId id_of_person(std::string_view name) const;
  /// 100 bits that people can type for an app password, else 128 bits in hexadecimal.
  [[nodiscard]] std::string secret_of(const Grant& grant) const;
  /// Whether `secret` is that of `grant`, or with a `salt`, its Subsonic token.
  [[nodiscard]] bool proves(const Grant& grant, std::string_view secret,
                            std::string_view salt) const;

  /// The token of a Jellyfin app. It has the form of `token_of`, and does not reveal the password.
  [[nodiscard]] std::string app_token(const Grant& grant) const;
  /// The key under which that app's item ids are encrypted.
  [[nodiscard]] seal::SecretKey item_key(const Grant& grant) const;
  /// The id by which such apps know the home. It does not reveal the home's own id.
  [[nodiscard]] std::string server_id() const;

 private:
  [[nodiscard]] seal::Mac derive(std::string_view label, const Grant& grant) const;

  NodeId home_;
  seal::SecretKey key_;
};

/// Returns the id under which a person's playlists, marks and queue are kept.
[[nodiscard]] AccountId account_of_person(std::string_view name);

/// Returns the user name of an app password: the first ten digits of its id.
[[nodiscard]] std::string user_of(const GrantId& id);

/// Whether `text`, a user name or a token, can be one that `home` has issued.
[[nodiscard]] bool may_be_from(const NodeId& home, std::string_view text);

/// Returns id and secret as one word, for a cookie or a URL.
[[nodiscard]] std::string token_of(const Grant& grant);
/// Returns the question that verifies `token`, or nothing if it does not have the form of one.
[[nodiscard]] std::optional<VerifyToken> question_for(GrantKind kind, std::string_view token);

}  // namespace hearth::home
