#pragma once
// What a home has taken away, in a form that outlives its log. See docs/dev/formats/backup.md.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace hearth::home {

/// Revocation is the latest change that has taken something away from one subject.
struct Revocation {
  std::int64_t at_ms = 0;  ///< Unix time. It rises with each change of the same subject.
  /// An encoded `AccessChanged` with a person's folders or a link's expiry. Otherwise empty.
  Bytes grant = {};
};

/// By subject, such as "grant/ID" or "erased/ACCOUNT".
using Revocations = std::map<std::string, Revocation>;

/// The subject that stands for all devices and shares, whose details a directory has.
inline constexpr const char* devices_subject = "devices";

/// RevocationPort is the node's record of revocations. Without `keep`, the home has none.
struct RevocationPort {
  Revocations known = {};  ///< At the start.
  /// Replaces the record. It blocks until that is durable, as the answer must wait anyway. It fails
  /// only if the log cannot store the change either.
  std::function<Result<void>(const Revocations&)> keep = {};
  /// Whether the data folder is a copy that may lack revocations, and is not confirmed yet.
  std::function<bool()> is_paused = [] { return false; };
};

}  // namespace hearth::home
