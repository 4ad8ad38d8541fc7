#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "messages/base/result.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace hearth::stress {

struct Track {
  home::FileProbed scanned;  ///< What a scanner would have found.
  Bytes content;
};

/// TrackSet is the library that every home of a run serves: four files of random bytes. It writes
/// them into a folder, keeps a copy for players to compare with, and removes them at its end.
class TrackSet {
 public:
  explicit TrackSet(std::filesystem::path folder) : folder_(std::move(folder)) {}
  TrackSet(const TrackSet&) = delete;
  TrackSet& operator=(const TrackSet&) = delete;
  ~TrackSet();

  /// Errors: those of nodes/common/support/files/files.hpp.
  [[nodiscard]] Result<void> write(std::uint64_t bytes_each);

  [[nodiscard]] std::string folder() const { return folder_.string(); }
  [[nodiscard]] const std::vector<Track>& tracks() const { return tracks_; }

  // The scanner's answers to `StartScan` and to the `ContinueScan` that follows.
  [[nodiscard]] home::ScanBatch batch(std::uint64_t run) const;
  [[nodiscard]] home::ScanFinished finished(std::uint64_t run) const;

 private:
  std::filesystem::path folder_;
  std::vector<Track> tracks_;
};

}  // namespace hearth::stress
