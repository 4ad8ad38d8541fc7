#pragma once

#include "actors/library/personal_data.hpp"
#include "storage/event_log.hpp"

#include <cstddef>
#include <map>

namespace hearth::home {

/// PersonalLog keeps the `PersonalData` of every account in the stream "personal". The owner's
/// account is zero, so its data carries over when a standalone home joins a cluster.
class PersonalLog {
 public:
  static constexpr storage::StreamId stream{3};

  /// Errors: those of the log and of the codecs.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] const PersonalData& of(const AccountId& account) const;
  /// Applies a change and returns what makes it durable. Errors: as `PersonalData::check`.
  [[nodiscard]] Result<storage::Append> record(const PersonalChanged& event);

 private:
  void add_snapshot(storage::Append& append);

  std::map<AccountId, PersonalData> accounts_;
  storage::Sequence sequence_ = 0;
  storage::Sequence snapshot_at_ = 0;
  std::size_t bytes_since_snapshot_ = 0;
};

}  // namespace hearth::home
