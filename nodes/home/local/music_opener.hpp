#pragma once

#include "nodes/home/local/file_content.hpp"
#include "nodes/home/transcode/transcoder.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace hearth::home {

/// Whether the order is for a music conversion, or for a track that is cut from a disc image.
[[nodiscard]] bool is_converted_music(const ContentOrder& order);

/// The number of samples in the header of a FLAC file, or zero. It blocks.
[[nodiscard]] std::uint64_t stated_samples(const FileContent& file);

/// MusicOpener finds the exact length of a music conversion, and starts or resumes its job. Where
/// neither a FLAC header nor a cue sheet states the length, a first job counts it. No call blocks.
class MusicOpener {
 public:
  /// `samples` are the file's `stated_samples`. The order is done when the first bytes are there.
  /// `transcoder` must be destroyed before this object, because its thread calls back.
  void open(transcode::Transcoder& transcoder, const PendingOrder& pending,
            const std::shared_ptr<FileContent>& file, std::uint64_t samples);

 private:
  struct Conversion;

  void count(const ContentOrder& order, const Conversion& conversion);
  void remember_count(const std::string& name, std::uint64_t count);
  void count_on(const Conversion& conversion, transcode::Output& output, std::uint64_t so_far);
  static void start(const ContentOrder& order, Conversion conversion, std::uint64_t amount);
  [[nodiscard]] std::optional<std::uint64_t> known_count(const std::string& name);

  std::mutex mutex_;
  std::map<std::string, std::uint64_t> counts_;  ///< A player asks for many ranges of one song.
};

}  // namespace hearth::home
