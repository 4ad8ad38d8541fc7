#include "nodes/home/scan/decode/sound_hash.hpp"

#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/audio_frames.hpp"

#include <algorithm>
#include <bitset>
#include <string_view>
#include <xxhash.h>

namespace hearth::home {

namespace {

/// The end of the chunk that holds the audio of an MP4, WAV or AIFF file, or zero.
std::uint64_t end_of_audio_chunk(const ByteSource& file, std::string_view container) {
  constexpr int chunks_max = 32;
  const bool is_mp4 = container == "mp4";
  std::uint64_t at = is_mp4 ? 0 : 12;
  for (int chunk = 0; chunk < chunks_max && at < file.size(); ++chunk) {
    const auto head = file.read(at, 8);
    const auto bytes =
        is_mp4 ? number_at(head, 0, 4) : 8 + number_at(head, 4, 4, container != "wav");
    if (has_at(head, 4, "mdat") || has_at(head, 0, "data") || has_at(head, 0, "SSND")) {
      return bytes > 8 ? std::min(at + bytes, file.size()) : 0;
    }
    at += bytes + (is_mp4 ? 0 : bytes % 2);
  }
  return 0;
}

/// Encoded sound has about 160 different values in 256 bytes, and plain samples have at least half
/// of that. Silence has a handful, or about 30 with an encoder's headers and padding.
bool could_be_silence(std::string_view bytes) {
  constexpr std::size_t values_min = 64;
  std::bitset<256> values;
  for (const char byte : bytes) {
    values.set(static_cast<unsigned char>(byte));
  }
  return values.count() < values_min;
}

}  // namespace

std::pair<std::uint32_t, std::uint32_t> sound_hashes(const ByteSource& file,
                                                     const ProbeAnswer& probed) {
  constexpr std::uint64_t hashed_bytes = 256;
  const std::string_view container = probed.details.container;
  std::uint64_t end = 0;
  if (is_one_of(container, "mp4 wav aiff")) {
    end = end_of_audio_chunk(file, container);
  } else if (is_one_of(container, "mp3 mp2 adts flac ape wv mpc tta ogg")) {
    end = end_of_audio(file);
  }
  // Tracks end in silence, so go back by what a bit rate of 8 kbit/s would have filled. Ogg's page
  // headers change with its comments, and only the last page is sure to have none in the way.
  const auto skipped =
      container == "ogg" ? 0 : std::min<std::uint64_t>(probed.duration_ms, 256'000);
  if (probed.kind != ItemKind::audio || end < skipped + hashed_bytes) {
    return {};
  }
  const auto hash_of = [&probed](std::string_view bytes) {
    const auto hash = ::XXH3_64bits_withSeed(bytes.data(), bytes.size(), probed.duration_ms / 1000);
    return std::max(static_cast<std::uint32_t>(hash), 1U);
  };
  auto bytes = file.read(end - skipped - hashed_bytes, hashed_bytes);
  const auto sound = hash_of(bytes);
  // The bit rate counts the tags too. A tenth is left out, so that no sample lies in those.
  const auto audio_bytes = std::min(end, probed.duration_ms * probed.details.bitrate_kbps / 8);
  for (auto back = skipped; could_be_silence(bytes);) {
    back += std::max<std::uint64_t>(back / 2, hashed_bytes);
    if (back + hashed_bytes > audio_bytes - audio_bytes / 10) {
      return {sound, 0};
    }
    bytes = file.read(end - back - hashed_bytes, hashed_bytes);
  }
  return {sound, hash_of(bytes)};
}

}  // namespace hearth::home
