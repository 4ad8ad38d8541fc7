#pragma once

#include "nodes/home/local/stream_content.hpp"
#include "nodes/home/scan/drive_monitor.hpp"
#include "nodes/home/scan/probe_worker.hpp"
#include "nodes/home/transcode/transcoder.hpp"

#include <cstdint>
#include <filesystem>
#include <memory>

namespace hearth::home {

class Activity;

struct ContentOptions {
  std::filesystem::path cache_folder = {};  ///< For thumbnails and subtitles. Empty: no cache.
  std::uint64_t cache_bytes_max = 256U << 20U;
  transcode::Options transcode = {};
};

/// ContentOpener turns a located request into bytes, for relayed and local streams alike. Any
/// thread may call it, and no call waits for a disk.
class ContentOpener final {
 public:
  ContentOpener(const ProbeOptions& probe, const ContentOptions& options);
  /// Ends the child processes. It leaves behind the threads that wait for a hung disk.
  ~ContentOpener();
  ContentOpener(const ContentOpener&) = delete;
  ContentOpener& operator=(const ContentOpener&) = delete;

  /// Works on `order` until it is done or the returned handle is dropped. There is no deadline: it
  /// waits for a sleeping disk, and for another process to give up its lease on the file. The
  /// order fails if `drives` finds that its drive hangs.
  [[nodiscard]] std::shared_ptr<const void> open(ContentOrder order);
  /// The scanner must be given it, because that knows the drives and checks them.
  [[nodiscard]] DriveMonitor& drives() { return drives_; }

  /// Whether sound or a film has been open at any time since the last call.
  [[nodiscard]] bool has_streamed();
  /// Likewise for anything that somebody has asked for, from the request to its last byte.
  [[nodiscard]] bool has_served();
  [[nodiscard]] Activity& activity();
  /// Empty if there is no cache.
  [[nodiscard]] const std::filesystem::path& cache_folder() const { return cache_folder_; }

 private:
  std::filesystem::path cache_folder_;
  class Impl;
  DriveMonitor drives_;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::home
