#pragma once

#include "messages/base/types.hpp"

#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace hearth::setup {

/// ProgramWatch notices that a program's file has been replaced or removed since its construction.
/// Call `look` about every second. Use it from one thread.
class ProgramWatch {
 public:
  enum class State : std::uint8_t { unchanged, replaced, cannot_start, removed };

  /// An installer that has written nothing for this long is taken to be done.
  static constexpr Millis replaced_after{3000};
  /// Leaves time to unpack a new tarball in the place of a deleted one.
  static constexpr Millis removed_after{30'000};

  explicit ProgramWatch(std::filesystem::path program);

  void look(Instant now);
  /// The state is `cannot_start` until the installation changes again.
  void note_failed_start(std::string why) { failure_ = std::move(why); }

  [[nodiscard]] State state() const;
  /// Whether the state has lasted long enough to act on it.
  [[nodiscard]] bool has_settled(Instant now) const;
  [[nodiscard]] const std::filesystem::path& path() const { return program_; }
  [[nodiscard]] const std::string& failure() const { return failure_; }

 private:
  /// A file's inode, size, and time of modification. All are zero if it is missing.
  using Stamp = std::array<std::int64_t, 4>;

  std::filesystem::path program_;
  Stamp first_{};
  std::vector<Stamp> seen_{Stamp{}};  ///< Of the program, then of the folders that it loads from.
  Instant changed_at_{};
  std::string failure_;
};

}  // namespace hearth::setup
