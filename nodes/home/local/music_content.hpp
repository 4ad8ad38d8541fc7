#pragma once

#include "nodes/home/local/file_content.hpp"
#include "nodes/home/transcode/music_layout.hpp"
#include "nodes/home/transcode/transcoder.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>

namespace hearth::home {

/// MusicContent is a converted song from some offset on. It must be read in order.
class MusicContent final : public StreamContent, public std::enable_shared_from_this<MusicContent> {
 public:
  /// `output` starts with the block that holds `offset`. It may be null if only the head is read.
  MusicContent(transcode::MusicLayout layout, std::uint64_t offset,
               std::unique_ptr<transcode::Output> output, std::shared_ptr<FileContent> input);

  /// Calls `done` without bytes when the next ones after the head are at hand, or there are none.
  void fill(const OnRead& done);
  void read(std::uint64_t offset, std::size_t bytes, OnRead done) override;

 private:
  [[nodiscard]] Result<void> take(BytesView raw);

  transcode::MusicLayout layout_;
  std::unique_ptr<transcode::Output> output_;
  std::shared_ptr<FileContent> input_;
  std::uint64_t block_;    ///< The next one to pack.
  std::uint64_t skipped_;  ///< So many packed bytes come before the first that is wanted.
  Bytes raw_;              ///< The start of `block_`.
  Bytes packed_;
  bool is_complete_;
};

}  // namespace hearth::home
