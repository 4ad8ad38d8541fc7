#include "actors/access/credentials.hpp"

#include "actors/access/viewers.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/base/names.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/md5.hpp"

#include <algorithm>
#include <array>

namespace hearth::home {

namespace {

constexpr std::size_t home_hint_bytes = 2;
constexpr std::size_t user_bytes = 5;
constexpr std::size_t secret_bytes = 16;
constexpr std::size_t password_groups = 4;
constexpr std::size_t password_group_size = 5;
constexpr std::string_view password_alphabet = "abcdefghijkmnpqrstuvwxyz23456789";
static_assert(password_alphabet.size() == 32, "a byte must select each character equally often");

Bytes labelled(std::string_view label, std::initializer_list<BytesView> parts) {
  Bytes message(label.begin(), label.end());
  for (const auto part : parts) {
    message.insert(message.end(), part.begin(), part.end());
  }
  return message;
}

std::string password_from(const seal::Mac& code) {
  std::string password;
  for (std::size_t at = 0; at < password_groups * password_group_size; ++at) {
    if (at != 0 && at % password_group_size == 0) {
      password += '-';
    }
    password += password_alphabet[code.bytes.at(at) % password_alphabet.size()];
  }
  return password;
}

}  // namespace

CredentialKey::CredentialKey(const seal::Identity& home)
    : home_(home.id),
      key_(seal::mac(home.signing_seed, labelled("hearth access key 1", {})).bytes) {}

GrantId CredentialKey::id_for(GrantKind kind, const AccountId& account,
                              const ChangeId& nonce) const {
  const std::array number{static_cast<std::uint8_t>(kind)};
  const auto code =
      seal::mac(key_, labelled("hearth grant id 1", {number, account.view(), nonce.view()}));
  GrantId id;
  std::copy_n(code.bytes.begin(), GrantId::size, id.bytes.begin());
  std::copy_n(home_.bytes.begin(), home_hint_bytes, id.bytes.begin());
  return id;
}

GrantId CredentialKey::id_of_person(std::string_view name) const {
  return id_for(GrantKind::person, account_of_person(name), {});
}

seal::Mac CredentialKey::derive(std::string_view label, const Grant& grant) const {
  // Mixing in the creation time keeps a replayed nonce from recreating a revoked grant's secret.
  std::array<std::uint8_t, 8> created{};
  put_le(created.data(), static_cast<std::uint64_t>(grant.created_at_ms));
  return seal::mac(key_, labelled(label, {grant.id.view(), created}));
}

std::string CredentialKey::app_token(const Grant& grant) const {
  return to_text(grant.id) + to_hex(derive("hearth app token 1", grant).view().first(secret_bytes));
}

seal::SecretKey CredentialKey::item_key(const Grant& grant) const {
  return seal::SecretKey(derive("hearth item key 1", grant).bytes);
}

std::string CredentialKey::server_id() const {
  return to_hex(seal::mac(key_, labelled("hearth server id 1", {})).view().first(GrantId::size));
}

std::string CredentialKey::secret_of(const Grant& grant) const {
  if (grant.kind == GrantKind::person) {
    return {};
  }
  // An older release that ignores `hides_originals` derives a different secret. It therefore
  // refuses the share link, instead of serving the original files through it.
  const auto code = derive(
      grant.hides_originals ? "hearth rendered link secret 1" : "hearth grant secret 1", grant);
  return grant.kind == GrantKind::app_password ? password_from(code)
                                               : to_hex(code.view().first(secret_bytes));
}

bool CredentialKey::proves(const Grant& grant, std::string_view secret,
                           std::string_view salt) const {
  auto expected = secret_of(grant);
  if (!salt.empty() && grant.kind == GrantKind::app_password) {
    expected = seal::md5_hex(expected.append(salt));
  }
  return !expected.empty() && !is_viewer(grant) &&
         seal::equal_in_constant_time(labelled(expected, {}), labelled(secret, {}));
}

AccountId account_of_person(std::string_view name) {
  return seal::digest_as<AccountId>(labelled("hearth person 1" + name_key(name), {}));
}

std::string user_of(const GrantId& id) {
  return to_hex(id.view().first(user_bytes));
}

bool may_be_from(const NodeId& home, std::string_view text) {
  return text.starts_with(to_hex(home.view().first(home_hint_bytes)));
}

std::string token_of(const Grant& grant) {
  return to_text(grant.id) + grant.secret;
}

std::optional<VerifyToken> question_for(GrantKind kind, std::string_view token) {
  const auto bytes = from_hex(token);
  if (!bytes || bytes->size() != GrantId::size + secret_bytes) {
    return std::nullopt;
  }
  VerifyToken question{kind};
  std::copy_n(bytes->begin(), GrantId::size, question.grant.bytes.begin());
  question.secret = to_hex(BytesView(*bytes).subspan(GrantId::size));
  return question;
}

}  // namespace hearth::home
