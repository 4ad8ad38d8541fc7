#pragma once
// What a device shows beside its code: a link that carries the code and a fingerprint of its keys,
// so that whoever opens it has no words to compare. Both stand behind the #, which no browser sends
// to any server. docs/dev/formats/identity.md.

#include "messages/seal/key_words.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::directory {

struct PairingLink {
  std::string code;  ///< See pairing_code.hpp.
  seal::KeyFingerprint keys;
  friend bool operator==(const PairingLink&, const PairingLink&) = default;
};

/// `page` is where the page of a manager's gateway is, like "http://127.0.0.1:24371".
[[nodiscard]] std::string to_text(const PairingLink& link, std::string_view page);

/// Whatever page it leads to. Nothing: it is none.
[[nodiscard]] std::optional<PairingLink> read_pairing_link(std::string_view text);

}  // namespace hearth::directory
