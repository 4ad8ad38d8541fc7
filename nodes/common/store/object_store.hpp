#pragma once
// Where servers keep exports, avatars, packages and events: a folder or an S3 bucket.
// docs/operating/store.md is for operators, and docs/dev/formats/store.md has the stored form.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::store {

inline constexpr std::size_t key_bytes_max = 512;
inline constexpr std::size_t key_segment_bytes_max = 200;
inline constexpr std::size_t page_objects_max = 1000;

/// Bounds one call, its retries included.
struct Call {
  Millis timeout{30'000};
  std::stop_token stop = {};  ///< A request to stop ends the call within about 100 ms.
};

struct ObjectInfo {
  std::string key;
  std::uint64_t bytes = 0;
  WallTime modified = {};
};

struct ListQuery {
  std::string prefix;       ///< Any beginning of a key; it need not end in a slash.
  std::string cursor = {};  ///< `ObjectPage::next` of the page before; empty for the first page.
  std::size_t limit = page_objects_max;
};

struct ObjectPage {
  std::vector<ObjectInfo> objects;  ///< In byte order of their keys.
  std::string next;  ///< Empty after the last page. A page can be empty and still have a next one.
};

/// Calls so far. A missing object, a bad key and a cancelled call count as `ok`.
struct CallCounts {
  std::uint64_t ok = 0;
  std::uint64_t failed = 0;
  std::uint64_t damaged = 0;
};

/// ObjectStore maps keys to bytes. Every call blocks, and any thread may make one at any time.
///
/// A key is printable ASCII, in segments that slashes separate. No segment is empty or begins with
/// a dot. Do not use one key as a folder of another, as in "a" and "a/b".
///
/// Errors, whose details never hold a credential:
/// - `not_found`: no such object; from `list`, no such bucket.
/// - `object_damaged`: its bytes do not match the SHA-256 that was stored with it.
/// - `value_invalid`: not a key. `limit_reached`: the object is larger than allowed.
/// - `unreachable`, `timed_out`, `overloaded`: the store is down or slow. A put or a remove may
///   still have happened, and repeating it is safe.
/// - `not_allowed`: the credentials are refused. `not_readable`: no such bucket, or no permission
///   for the folder.
/// - `disk_full`, `disk_failed`. `stopping`: the call was cancelled.
class ObjectStore {
 public:
  ObjectStore() = default;
  ObjectStore(const ObjectStore&) = delete;
  ObjectStore(ObjectStore&&) = delete;
  ObjectStore& operator=(const ObjectStore&) = delete;
  ObjectStore& operator=(ObjectStore&&) = delete;
  virtual ~ObjectStore() = default;

  /// Creates or replaces the object, durably. Readers get all of the old bytes or all of the new.
  [[nodiscard]] virtual Result<void> put(const std::string& key, BytesView bytes,
                                         const Call& call) = 0;
  [[nodiscard]] virtual Result<void> put_file(const std::string& key,
                                              const std::filesystem::path& file,
                                              const Call& call) = 0;

  [[nodiscard]] virtual Result<Bytes> get(const std::string& key, std::size_t bytes_max,
                                          const Call& call) = 0;
  /// Replaces `file` by a rename once the bytes are verified. Its folder must exist.
  [[nodiscard]] virtual Result<void> get_file(const std::string& key,
                                              const std::filesystem::path& file,
                                              const Call& call) = 0;
  /// Returns up to `bytes` from the start of the object, NOT verified. It is only for headers that
  /// carry a signature of their own.
  [[nodiscard]] virtual Result<Bytes> peek(const std::string& key, std::size_t bytes,
                                           const Call& call) = 0;

  [[nodiscard]] virtual Result<ObjectPage> list(const ListQuery& query, const Call& call) = 0;
  /// Removing an object that does not exist succeeds.
  [[nodiscard]] virtual Result<void> remove(const std::string& key, const Call& call) = 0;

  /// The absolute path or "s3://bucket/prefix", for messages and for `open_store`.
  [[nodiscard]] virtual std::string location() const = 0;
  /// Only what `open_store` returns counts its calls.
  [[nodiscard]] virtual CallCounts counts() const { return {}; }
};

/// Follows the cursor through all pages. `call` bounds each page.
[[nodiscard]] Result<std::vector<ObjectInfo>> list_all(ObjectStore& store,
                                                       const std::string& prefix, const Call& call);

/// Errors: `value_invalid`.
[[nodiscard]] Result<void> check_key(std::string_view key);

}  // namespace hearth::store
