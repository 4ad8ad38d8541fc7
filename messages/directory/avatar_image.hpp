#pragma once
// What may be an avatar, and how its id is tied to its bytes: docs/dev/formats/store.md.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

namespace hearth::directory {

/// Checks the structure without decoding: a baseline JPEG within `avatar_bytes_max` and
/// `avatar_pixels_max`, with no metadata and nothing after its end. Errors: `value_invalid`.
[[nodiscard]] Result<void> check_avatar(BytesView image);

/// Returns 16 random bytes followed by the image's BLAKE2b-128. No two uploads share an id, so
/// erasing an old picture can never hit a new upload of the same bytes.
[[nodiscard]] BlobId new_avatar_id(BytesView image);

/// Whether `image` is a valid avatar with the hash that `id` holds.
[[nodiscard]] bool is_avatar_with_id(BytesView image, const BlobId& id);

}  // namespace hearth::directory
