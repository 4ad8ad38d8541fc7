#pragma once
// The avatar machine's requests to the object store, and their answers. The port works on threads
// of its own, and answers every request once, unless the node shuts down.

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
  Bytes image = {};                  ///< The picture to upload. Empty for other requests.
  std::string cursor = {};           ///< Where a `list` continues.
};

struct AvatarStoreAnswer {
  std::uint64_t token = 0;
  ErrorCode error = ErrorCode::none;  ///< An error code of `store::ObjectStore`.
  Bytes image = {};
  std::vector<StoredAvatar> listed = {};
  std::string cursor = {};  ///< Empty after the last page.
};

/// Sends a request to the object store without blocking. The callback may run on any thread.
using AvatarPort = std::function<void(AvatarStoreRequest, std::function<void(AvatarStoreAnswer)>)>;

}  // namespace hearth::directory
