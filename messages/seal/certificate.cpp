#include "messages/seal/signed_body.hpp"
#include "messages/seal/ticket.hpp"
#include "messages/seal/validity.hpp"
#include "messages/seal/wire_bytes.hpp"

#include <string_view>

namespace hearth::seal {

namespace {

constexpr std::string_view certificate_domain = "hearth home certificate 1";
constexpr std::string_view certificate_magic = "HCRT";
constexpr std::uint16_t certificate_version = 1;

Error bad_certificate(const char* detail) {
  return Error{ErrorCode::certificate_invalid, detail};
}

Result<HomeCertificate> decode_certificate(BytesView body) {
  ByteReader reader(body);
  if (!reader.expect(certificate_magic) || reader.u16() != certificate_version ||
      !reader.expect_zeros(2)) {
    return bad_certificate("not a home certificate, or of another version");
  }
  HomeCertificate certificate;
  certificate.issuer = reader.fixed<NodeId>();
  certificate.home.signing = reader.fixed<SigningKey>();
  certificate.home.exchange = reader.fixed<ExchangeKey>();
  certificate.account = reader.fixed<AccountId>();
  certificate.not_before = reader.time();
  certificate.not_after = reader.time();
  if (!reader.done()) {
    return bad_certificate("the length or a time is wrong");
  }
  if (!lasts_at_most(certificate.not_before, certificate.not_after, limits::certificate_life)) {
    return bad_certificate("the certificate would be good for too long, or never");
  }
  return certificate;
}

}  // namespace

Bytes sign_certificate(const HomeCertificate& certificate, const SecretKey& issuer_seed) {
  ByteWriter writer(limits::ticket_bytes_max);
  writer.text(certificate_magic);
  writer.u16(certificate_version);
  writer.zeros(2);
  writer.bytes(certificate.issuer.view());
  writer.bytes(certificate.home.signing.view());
  writer.bytes(certificate.home.exchange.view());
  writer.bytes(certificate.account.view());
  writer.time(certificate.not_before);
  writer.time(certificate.not_after);
  return with_signature(certificate_domain, writer.finish(), issuer_seed);
}

Result<HomeCertificate> peek_certificate(BytesView signed_certificate) {
  const auto parts = split_signature(signed_certificate);
  return parts ? decode_certificate(parts->body)
               : Result<HomeCertificate>(bad_certificate("the certificate is too short"));
}

Result<HomeCertificate> verify_certificate(BytesView signed_certificate, const SigningKey& issuer,
                                           WallTime now) {
  auto certificate = peek_certificate(signed_certificate);
  if (!certificate) {
    return certificate;
  }
  const auto parts = split_signature(signed_certificate);
  if (certificate.value().issuer != node_id_of(issuer) ||
      !verify_in_domain(certificate_domain, parts->body, issuer, parts->signature)) {
    return bad_certificate("the certificate is not signed by that issuer");
  }
  if (const auto* const wrong =
          why_not_now(certificate.value().not_before, certificate.value().not_after, now)) {
    return bad_certificate(wrong);
  }
  return certificate;
}

}  // namespace hearth::seal
