#pragma once
// The one exchange on a control port that needs no keys: a request for the node list, which is
// public and signed. Source: docs/dev/formats/link.md.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <array>
#include <optional>
#include <vector>

namespace hearth::link {

/// Sent in place of a prelude: version 1, no pattern, no roles, purpose 3.
inline constexpr std::array<std::uint8_t, 80> list_request{'H', 'R', 'T', 'H', 1, 0, 0, 0, 0, 3};

/// The answer. Nothing in it is to be trusted before the roots and the signature are checked.
struct ListDownload {
  std::vector<SigningKey> roots;
  Bytes signed_list;
  friend bool operator==(const ListDownload&, const ListDownload&) = default;
};

[[nodiscard]] Bytes encode_list_download(const ListDownload& download);

/// Returns nothing while `received` is only the start of an answer. Errors: `message_malformed`.
[[nodiscard]] Result<std::optional<ListDownload>> decode_list_download(BytesView received);

}  // namespace hearth::link
