#pragma once
// What a home has taken away, in a form that outlives its log. See docs/dev/formats/backup.md.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Revocation is the latest change that has taken something away from one subject.
struct Revocation {
  std::int64_t at_ms = 0;  ///< Unix time. It rises with each change of the same subject.
  /// Of a grant that goes on: an encoded `AccessChanged` with the most that it may give.
  Bytes limits = {};
};

/// By subject, such as "grant/ID" or "erased/ACCOUNT".
using Revocations = std::map<std::string, Revocation>;

/// The subject that stands for all devices and shares, whose details a directory has.
inline constexpr const char* devices_subject = "devices";

/// Whether `subject` is one entry that somebody has removed from their history.
[[nodiscard]] bool is_history_entry(std::string_view subject);

struct MergedRevocations {
  Revocations news;                    ///< Those that are new or later.
  std::vector<std::string> forgotten;  ///< The subjects that have made room for them.
};

/// Takes the later entry of each subject into `known`. Ended grants and removed history entries
/// each have a bound of their own, above which the oldest go.
MergedRevocations merge_revocations(Revocations& known, const Revocations& other);

/// RevocationPort describes the node's record of revocations at the start.
struct RevocationPort {
  bool is_kept = false;  ///< Otherwise the node has no record, and gets no `RecordRevocations`.
  Revocations known = {};
  /// Whether the data folder is a copy that may lack revocations, and is not confirmed yet.
  std::function<bool()> is_paused = [] { return false; };
};

/// Merge `news` into the record, and answer with one `RevocationsRecorded` of the same id.
struct RecordRevocations {
  std::uint64_t id = 0;  ///< Not 0.
  Revocations news;
};

/// The node's answer to `RecordRevocations`. It also comes unasked, with the id 0, when the node
/// has `found` entries in a record that it could not read at the start.
struct RevocationsRecorded {
  std::uint64_t id = 0;
  Result<void> outcome = {};  ///< It fails only if the log has not stored the change either.
  Revocations found = {};
};

}  // namespace hearth::home
