#pragma once

#include "messages/base/types.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/home/media/encoding.hpp"

#include <cstdint>

namespace hearth::transcode {

/// MusicLayout is the file that a music conversion makes: a head with the tags, and then FFmpeg's
/// raw output, packed block by block. FFmpeg cannot go back in a pipe to state a length, so the
/// head is written here. MP3, Opus and FLAC have a constant rate, and their size follows from the
/// number of samples.
class MusicLayout {
 public:
  /// Whether the constructor needs the number of samples.
  [[nodiscard]] static bool follows_samples(home::RenditionFormat format,
                                            const media::Encoding& encoding);

  /// `amount` is the number of samples if `follows_samples`. Otherwise it is the size of the raw
  /// output, which may be `size_unknown`.
  MusicLayout(const home::Item& item, const home::Rendition& rendition, std::uint64_t amount);

  [[nodiscard]] const Bytes& head() const { return head_; }
  /// Of the whole file. It is `size_unknown` if `raw_bytes` is.
  [[nodiscard]] std::uint64_t size() const;
  /// How much of FFmpeg's output is used.
  [[nodiscard]] std::uint64_t raw_bytes() const { return raw_bytes_; }
  /// So many samples make the encoder give `raw_bytes`.
  [[nodiscard]] std::uint64_t padded_samples() const { return padded_samples_; }
  /// The raw size of every block but the last.
  [[nodiscard]] std::uint64_t block_bytes() const { return block_bytes_; }

  /// The block that holds this byte of the file, or the first one for a byte of the head.
  [[nodiscard]] std::uint64_t block_at(std::uint64_t offset) const;
  [[nodiscard]] std::uint64_t offset_of(std::uint64_t block) const;
  /// Appends the bytes that the file has for this block.
  void pack(std::uint64_t block, BytesView raw, Bytes& to) const;

 private:
  void lay_out_mp3();
  void lay_out_opus(const home::Item& item);
  void lay_out_flac(const home::Item& item);
  [[nodiscard]] std::uint64_t packed_bytes(std::uint64_t raw) const;

  home::RenditionFormat format_;  ///< `original` if blocks are sent as they are.
  media::Encoding encoding_;
  std::uint64_t samples_;
  std::uint64_t raw_bytes_;
  std::uint64_t padded_samples_ = 0;
  std::uint64_t block_bytes_ = 16'384;
  Bytes head_;
};

}  // namespace hearth::transcode
