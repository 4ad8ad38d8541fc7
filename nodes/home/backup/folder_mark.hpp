#pragma once
// Tells a data folder from a copy of it, which may lack revocations. The folder `mark` holds one
// empty file whose name has the file's own time of birth, and a count that rises at each start and
// stop. A copy has another time of birth, and a copy that was laid over the original has two files.

#include "messages/base/types.hpp"
#include "nodes/common/process/health_monitor.hpp"

#include <atomic>
#include <filesystem>
#include <string>

namespace hearth::backup {

/// Whether `data` is a copy, or was found to be one and its owner has not dismissed that.
[[nodiscard]] bool is_copied_folder(const std::filesystem::path& data);

/// What that means for the owner, as "cause: remedy".
[[nodiscard]] std::string copy_warning(const std::filesystem::path& data);

/// Since when the home has lived in this very folder. Zero if the folder has no mark.
[[nodiscard]] WallTime folder_since(const std::filesystem::path& data);

/// Makes or advances the mark. In a copy it leaves the file `copied`. The caller holds the lock.
void renew_mark(const std::filesystem::path& data);

/// CopyWatch renews the mark at both ends of its life, and is the health check "original".
class CopyWatch final : public cli::HealthSource {
 public:
  explicit CopyWatch(std::filesystem::path data);
  CopyWatch(const CopyWatch&) = delete;
  CopyWatch& operator=(const CopyWatch&) = delete;
  ~CopyWatch() override;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant now) override;

 private:
  std::filesystem::path data_;
  std::atomic<bool> is_copy_;
};

}  // namespace hearth::backup
