#include "messages/directory/erasure_record.hpp"

#include "messages/seal/signed_body.hpp"
#include "messages/seal/wire_bytes.hpp"

#include <string_view>

namespace hearth::directory {
namespace {

constexpr std::string_view erasure_domain = "hearth account erasure 1";
constexpr std::string_view erasure_magic = "HERA";
constexpr std::uint16_t erasure_version = 1;

}  // namespace

SignedEvent sign_erasure(const AccountId& account, std::int64_t suspended_ms,
                         const seal::SecretKey& root_seed) {
  seal::ByteWriter writer(limits::chain_event_bytes_max);
  writer.text(erasure_magic);
  writer.u16(erasure_version);
  writer.bytes(account.view());
  writer.u64(static_cast<std::uint64_t>(suspended_ms));
  writer.bytes(seal::signing_key_of(root_seed).view());
  const auto signature = seal::sign_in_domain(erasure_domain, writer.written(), root_seed);
  return {writer.finish(), signature};
}

Result<ErasureRecord> verify_erasure(const SignedEvent& record) {
  seal::ByteReader reader(record.body);
  const bool is_erasure = reader.expect(erasure_magic) && reader.u16() == erasure_version;
  const ErasureRecord erasure{reader.fixed<AccountId>(), static_cast<std::int64_t>(reader.u64()),
                              reader.fixed<SigningKey>()};
  if (!is_erasure || !reader.done() ||
      !seal::verify_in_domain(erasure_domain, record.body, erasure.root, record.signature)) {
    return Error{ErrorCode::not_allowed, "this is no signed order to erase an account"};
  }
  return erasure;
}

}  // namespace hearth::directory
