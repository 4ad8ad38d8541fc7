#pragma once
// A home keeps its revocations in the file `revocations`: in its data folder, and again in the
// user's state folder, from which an older data folder learns. See docs/dev/formats/backup.md.

#include "actors/home/revocation_port.hpp"
#include "messages/base/ids.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/home/backup/backup_file.hpp"

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <string>

namespace hearth::backup {

inline constexpr const char* revocations_file = "revocations";

struct RevocationFile {
  home::Revocations entries = {};
  /// The `folder_since` of the record in the state folder that was written with this file, or zero.
  std::int64_t record = 0;
  bool is_paused = false;  ///< The data folder is a copy that waits for its owner.

  /// Takes those of `other` that are later or new.
  void merge(const std::optional<RevocationFile>& other);
  /// Replaces the choices about DLNA among a backup's `files` with the recorded ones.
  void put_choices_into(HomeFiles& files) const;
  [[nodiscard]] std::string text() const;
};

/// Both return nothing for a file that is missing or damaged.
[[nodiscard]] std::optional<RevocationFile> parse_revocations(BytesView bytes);
[[nodiscard]] std::optional<RevocationFile> read_revocations(const std::filesystem::path& folder);

/// The file in `data`, with the entries of `backup`, of the file beside that, and of this
/// computer's record.
[[nodiscard]] RevocationFile known_revocations(const std::filesystem::path& data,
                                               const std::optional<Backup>& backup);

/// What it means for the owner that `data` is a copy, as "cause: remedy". Empty if it is none, or
/// if this computer's record has all that was revoked since.
[[nodiscard]] std::string copy_warning(const std::filesystem::path& data);

/// RevocationRecord keeps both files of a running home, and renews the marks of their folders at
/// both ends of its life. It is the health check "original".
class RevocationRecord final : public cli::HealthSource {
 public:
  RevocationRecord(std::filesystem::path data, bool is_log_read_only);
  RevocationRecord(const RevocationRecord&) = delete;
  RevocationRecord& operator=(const RevocationRecord&) = delete;
  ~RevocationRecord() override;

  /// For one machine, which must end before this. It calls `kept` after each revocation.
  [[nodiscard]] home::RevocationPort port(std::function<void()> kept);
  /// Records the owner's present choices about DLNA. Returns whether they are new. Any thread.
  [[nodiscard]] bool note_choices();

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant now) override;

 private:
  /// Succeeds if the file in the data folder, or the one outside it, is written.
  Result<void> save();
  /// Brings `choices_` up to date, and returns whether they have changed.
  bool read_choices();
  /// Whether the copy is still unconfirmed. Any thread.
  bool is_unconfirmed();

  const std::filesystem::path data_;
  const std::filesystem::path outside_;  ///< Empty if the user has no state folder.
  const bool is_log_read_only_;
  const std::string warning_;
  std::atomic<bool> is_unconfirmed_;
  std::mutex mutex_;
  RevocationFile file_;  ///< Without the entries of `choices_`, which the machine never sees.
  home::Revocations choices_;
};

}  // namespace hearth::backup
