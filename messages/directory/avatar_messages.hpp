#pragma once
// The pictures of accounts. Devices have no credentials for the store, so they go through the actor
// "avatars" of a directory.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>

namespace hearth::directory {

inline constexpr std::size_t avatar_bytes_max = 56U << 10U;  ///< With its envelope, one frame.
inline constexpr std::uint32_t avatar_pixels_max = 256;      ///< Of each side.

/// By a manager, which then names the id in `ChangeAccount`. A picture that no profile names is
/// erased. Answer: `AvatarStored`, once the store has it.
///
/// Refused: `device_unknown`, `not_allowed`, `account_suspended`, `value_invalid` (see
/// `check_avatar`), `too_many_attempts`, `store_unavailable`.
struct PutAvatar {
  static constexpr MessageKind kind{150};
  Bytes image;
  friend bool operator==(const PutAvatar&, const PutAvatar&) = default;
};

struct AvatarStored {
  static constexpr MessageKind kind{151};
  BlobId id;
  friend bool operator==(const AvatarStored&, const AvatarStored&) = default;
};

/// By a device, about its own account or one that has a live share with it in either direction.
/// Answer: `AvatarFetched`.
///
/// Refused: `device_unknown`, `not_found` (there is none, or the sender may not see it),
/// `object_damaged`, `store_unavailable`.
struct FetchAvatar {
  static constexpr MessageKind kind{152};
  AccountId account;  ///< Zero: the sender's.
  /// Only for the sender's account, whose newest profile the directory may not have applied yet.
  /// Zero: the one in the profile.
  BlobId id;
  friend bool operator==(const FetchAvatar&, const FetchAvatar&) = default;
};

struct AvatarFetched {
  static constexpr MessageKind kind{153};
  BlobId id;
  Bytes image;
  friend bool operator==(const AvatarFetched&, const AvatarFetched&) = default;
};

}  // namespace hearth::directory
