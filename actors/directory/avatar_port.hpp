#pragma once
// What the avatar machine asks of the object store. The port works on threads of its own, and
// answers every request once, unless the node ends.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace hearth::directory {

struct AvatarKey {
  AccountId account;
  BlobId id;
  friend bool operator==(const AvatarKey&, const AvatarKey&) = default;
};

struct StoredAvatar {
  AvatarKey key;
  WallTime modified;
};

struct AvatarStoreRequest {
  enum class Verb : std::uint8_t { put, get, list, remove };

  std::uint64_t token = 0;
  Verb verb = Verb::get;
  std::vector<AvatarKey> keys = {};  ///< One to put or get; any number to remove.
  Bytes image = {};                  ///< To put.
  std::string cursor = {};           ///< To list from.
};

struct AvatarStoreAnswer {
  std::uint64_t token = 0;
  ErrorCode error = ErrorCode::none;  ///< One of `store::ObjectStore`.
  Bytes image = {};
  std::vector<StoredAvatar> listed = {};
  std::string cursor = {};  ///< Empty after the last page.
};

/// Must not block. Calls back from any thread.
using AvatarPort = std::function<void(AvatarStoreRequest, std::function<void(AvatarStoreAnswer)>)>;

}  // namespace hearth::directory
