#include "messages/directory/account_page_messages.hpp"
#include "messages/schema/directory.codec.h"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

namespace {

Bucket read_bucket(std::uint16_t number, FieldReader& in) {
  if (number >= buckets) {
    in.refuse("bucket", "is none of 4096");
  }
  return number % buckets;
}

}  // namespace

void Codec<BucketRun>::write(Wire::Builder to, const BucketRun& from) {
  to.setFirst(from.first);
  to.setGroup(static_cast<std::uint32_t>(from.group));
}

BucketRun Codec<BucketRun>::read(Wire::Reader from, FieldReader& in) {
  return {read_bucket(from.getFirst(), in), GroupId{from.getGroup()}};
}

void Codec<GroupMap>::write(Wire::Builder to, const GroupMap& from) {
  to.setVersion(from.version);
  write_list(to.initRuns(count_of(from.runs)), from.runs);
}

GroupMap Codec<GroupMap>::read(Wire::Reader from, FieldReader& in) {
  GroupMap map{from.getVersion(), in.list<BucketRun>(from.getRuns(), buckets, "runs")};
  int before = -1;
  for (const auto& run : map.runs) {
    if (run.first <= before || (before < 0 && run.first != 0) ||
        static_cast<std::uint32_t>(run.group) >= GroupMap::groups_max) {
      in.refuse("runs", "are no map of all buckets");
    }
    before = run.first;
  }
  if (map.runs.empty()) {
    in.refuse("runs", "are no map of all buckets");
  }
  return map;
}

void Codec<AppendEvent>::write(Wire::Builder to, const AppendEvent& from) {
  Codec<SignedEvent>::write(to.initEvent(), from.event);
  const auto code = from.sign_up_proof.is_zero() ? from.code : to_text(from.sign_up_proof);
  to.setCode(text_of(code));
}

AppendEvent Codec<AppendEvent>::read(Wire::Reader from, FieldReader& in) {
  const auto code = from.getCode();
  if (const auto proof = Signature::parse({code.cStr(), code.size()})) {
    return {Codec<SignedEvent>::read(from.getEvent(), in), {}, *proof};
  }
  return {Codec<SignedEvent>::read(from.getEvent(), in),
          in.text(code, limits::pairing_code_size, "code")};
}

void Codec<ReturnEvent>::write(Wire::Builder to, const ReturnEvent& from) {
  Codec<SignedEvent>::write(to.initEvent(), from.recorded.event);
  to.setAtMs(from.recorded.at_ms);
}

ReturnEvent Codec<ReturnEvent>::read(Wire::Reader from, FieldReader& in) {
  return {{Codec<SignedEvent>::read(from.getEvent(), in), from.getAtMs()}};
}

void Codec<Forwarded>::write(Wire::Builder to, const Forwarded& from) {
  to.setOrigin(data_of(from.origin));
  to.setRole(static_cast<wire::Role>(from.role));
  to.setEnvelope(data_of(from.envelope));
  to.setSource(text_of(from.source));
  to.setGroup(static_cast<std::uint32_t>(from.group));
  to.setBucket(from.bucket);
  to.setMap(from.map);
  to.setStep(static_cast<wire::ForwardStep>(from.step));
  to.setAccount(data_of(from.account));
  to.setNameClaim(from.name_claim);
  to.setDeviceClaim(from.device_claim);
  to.setRecoveryClaim(from.recovery_claim);
}

Forwarded Codec<Forwarded>::read(Wire::Reader from, FieldReader& in) {
  return {in.id<NodeId>(from.getOrigin(), "origin"),
          in.enumeration(from.getRole(), Role::client, "role"),
          in.bytes(from.getEnvelope(), limits::forwarded_bytes_max, "envelope"),
          in.text(from.getSource(), limits::source_bytes_max, "source"),
          GroupId{from.getGroup()},
          read_bucket(from.getBucket(), in),
          from.getMap(),
          in.enumeration(from.getStep(), ForwardStep::offer, "step"),
          in.id_or_zero<AccountId>(from.getAccount(), "account"),
          from.getNameClaim(),
          from.getDeviceClaim(),
          from.getRecoveryClaim()};
}

}  // namespace hearth
