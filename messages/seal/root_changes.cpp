#include "messages/seal/root_changes.hpp"

#include "messages/base/check.hpp"
#include "messages/seal/signed_body.hpp"
#include "messages/seal/wire_bytes.hpp"

#include <algorithm>
#include <string_view>

namespace hearth::seal {
namespace {

constexpr std::string_view root_change_domain = "hearth root change 1";
constexpr std::string_view root_chain_magic = "HNDR";
constexpr std::uint16_t root_chain_version = 1;
constexpr std::size_t root_chain_header_bytes = 8;
constexpr std::size_t generation_bytes = roots_per_generation * SigningKey::size;
/// The old keys sign a change, and then the new ones.
constexpr std::size_t change_proof_bytes = 2 * roots_per_generation * signature_bytes;

struct RootChain {
  std::size_t changes = 0;
  BytesView keys = {};
  BytesView proofs = {};

  /// What the signatures of the change to `generation` cover: all keys up to its own.
  [[nodiscard]] BytesView keys_up_to(std::size_t generation) const {
    return keys.first((generation + 1) * generation_bytes);
  }
};

RootChain read_root_chain(BytesView signed_list) {
  ByteReader reader(signed_list);
  if (!reader.expect(root_chain_magic) || reader.u16() != root_chain_version) {
    return {};
  }
  const std::size_t changes = reader.u16();
  const auto keys = reader.take((changes + 1) * generation_bytes);
  const auto proofs = reader.take(changes * change_proof_bytes);
  const bool is_whole = reader.good() && changes > 0 && changes <= root_changes_max;
  return is_whole ? RootChain{changes, keys, proofs} : RootChain{};
}

bool have_all_signed(const RootKeys& signers, BytesView body, BytesView signatures) {
  ByteReader reader(signatures);
  return std::ranges::all_of(signers, [&](const SigningKey& signer) {
    return verify_in_domain(root_change_domain, body, signer, reader.fixed<Signature>());
  });
}

}  // namespace

ListParts split_root_changes(BytesView signed_list) {
  const auto chain = read_root_chain(signed_list);
  const auto size =
      chain.changes == 0 ? 0 : root_chain_header_bytes + chain.keys.size() + chain.proofs.size();
  return {signed_list.first(size), signed_list.subspan(size)};
}

std::size_t generation_of(BytesView signed_list) {
  return read_root_chain(signed_list).changes;
}

std::vector<RootKeys> root_history(BytesView signed_list, const RootKeys& pinned) {
  const auto chain = read_root_chain(signed_list);
  if (chain.changes == 0) {
    return {pinned};
  }
  std::vector<RootKeys> history(chain.changes + 1);
  ByteReader reader(chain.keys);
  for (auto& roots : history) {
    roots = {reader.fixed<SigningKey>(), reader.fixed<SigningKey>()};
  }
  return history;
}

Bytes with_root_changes(BytesView list, BytesView known) {
  const auto changes = generation_of(list) == 0 ? split_root_changes(known).changes : BytesView();
  ByteWriter writer(changes.size() + list.size());
  writer.bytes(changes);
  writer.bytes(list);
  return writer.finish();
}

bool continues_roots(BytesView offered, BytesView known) {
  const auto theirs = read_root_chain(offered).keys;
  const auto ours = read_root_chain(known).keys;
  return theirs.size() >= ours.size() && std::ranges::equal(theirs.first(ours.size()), ours);
}

bool outranks(BytesView offered, const NodeListVersion& offered_version, BytesView known,
              const NodeListVersion& known_version) {
  return continues_roots(offered, known) &&
         (generation_of(offered) > generation_of(known) || offered_version > known_version);
}

Result<RootKeys> verify_root_changes(BytesView signed_list, const RootKeys& pinned) {
  const auto chain = read_root_chain(signed_list);
  const auto history = root_history(signed_list, pinned);
  const auto found = std::ranges::find_if(history, [&pinned](const RootKeys& roots) {
    return std::is_permutation(roots.begin(), roots.end(), pinned.begin(), pinned.end());
  });
  const auto first = static_cast<std::size_t>(found - history.begin());
  bool is_proven = found != history.end();
  // The pinned keys vouch for everything before them, as the new keys of their own change.
  for (auto next = std::max<std::size_t>(first, 1); is_proven && next <= chain.changes; ++next) {
    const auto body = chain.keys_up_to(next);
    const auto proof = chain.proofs.subspan((next - 1) * change_proof_bytes, change_proof_bytes);
    is_proven = (next == first || have_all_signed(history[next - 1], body, proof)) &&
                have_all_signed(history[next], body, proof.subspan(change_proof_bytes / 2));
  }
  if (!is_proven) {
    return Error{ErrorCode::identity_unknown,
                 "the root keys were changed without the signatures of both earlier keys"};
  }
  return history.back();
}

Bytes add_root_change(BytesView signed_list, const RootKeys& pinned,
                      std::span<const Identity> present,
                      const std::array<Identity, roots_per_generation>& next) {
  const auto chain = read_root_chain(signed_list);
  HEARTH_CHECK(pinned.size() == roots_per_generation && chain.changes < root_changes_max);
  auto history = root_history(signed_list, pinned);
  history.push_back({next[0].keys.signing, next[1].keys.signing});
  ByteWriter writer(root_chain_header_bytes);
  writer.text(root_chain_magic);
  writer.u16(root_chain_version);
  writer.u16(static_cast<std::uint16_t>(chain.changes + 1));
  for (const auto& roots : history) {
    writer.bytes(roots[0].view());
    writer.bytes(roots[1].view());
  }
  const auto keys = writer.written().subspan(root_chain_header_bytes);
  const Bytes body(keys.begin(), keys.end());
  writer.bytes(chain.proofs);
  for (const auto& old : history[chain.changes]) {
    const auto holder = std::ranges::find_if(
        present, [&old](const Identity& each) { return each.keys.signing == old; });
    const auto signature = holder == present.end()
                               ? Signature{}
                               : sign_in_domain(root_change_domain, body, holder->signing_seed);
    writer.bytes(signature.view());
  }
  for (const auto& root : next) {
    const auto signature = sign_in_domain(root_change_domain, body, root.signing_seed);
    writer.bytes(signature.view());
  }
  return writer.finish();
}

}  // namespace hearth::seal
