#pragma once
// The signed part of a node list as bytes: docs/dev/formats/node_list.md.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"

#include <optional>

namespace hearth::seal {

/// Precondition: `check_node_list(list)` is good.
[[nodiscard]] Bytes encode_node_list(const NodeList& list);

/// Checks that the bytes are the layout's, not that the values make sense.
/// Errors: `message_malformed`.
[[nodiscard]] Result<NodeList> decode_node_list(BytesView body);

/// The parts of an amendment before its signature. The views point into the caller's bytes.
struct Amendment {
  BytesView root_list;  ///< With the root's signature.
  SigningKey signer;
  BytesView body;  ///< The amended list.
};

inline constexpr std::size_t amendment_header_bytes = 46;

[[nodiscard]] Bytes encode_amendment(const Amendment& amendment);

/// Returns nothing if `bytes` are not an amendment. Neither of its lists is parsed.
[[nodiscard]] std::optional<Amendment> decode_amendment(BytesView bytes);

}  // namespace hearth::seal
