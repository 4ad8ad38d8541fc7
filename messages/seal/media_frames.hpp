#pragma once
// The frames of a stream from the home to the client, in either of two ciphers.
// Source: docs/dev/formats/stream.md.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/stream_keys.hpp"

#include <cstdint>
#include <memory>
#include <optional>

namespace hearth::seal {

enum class MediaCipher : std::uint8_t { secretstream, aes_gcm };

/// Whether this processor runs AES-GCM in hardware, and thus fast and in constant time. Nodes ask
/// this and tell their machines, which must behave alike on every processor.
[[nodiscard]] bool has_hardware_gcm();

class GcmFrames;

/// MediaSealer seals the home's direction of one stream. Each one has a key of its own, even if
/// `context` was used before.
class MediaSealer {
 public:
  MediaSealer(const StreamContext& context, MediaCipher cipher);
  MediaSealer(MediaSealer&& other) noexcept;
  MediaSealer& operator=(MediaSealer&& other) noexcept;
  ~MediaSealer();

  /// Sent before the first frame.
  [[nodiscard]] BytesView header() const;
  /// As `StreamSealer::seal`, for at most `limits::frame_bytes_max` bytes.
  void seal(Bytes& out, BytesView plain, BytesView associated_data, bool final);

 private:
  std::optional<StreamSealer> secretstream_;
  std::unique_ptr<GcmFrames> gcm_;
};

/// MediaOpener finds and opens the frames of the home's direction. The first frame tells the
/// cipher. Only a frame that arrives in pieces is copied before it is opened.
class MediaOpener {
 public:
  enum class Frame : std::uint8_t { incomplete, message, final };

  MediaOpener(const StreamContext& context, bool accepts_gcm);
  MediaOpener(MediaOpener&& other) noexcept;
  MediaOpener& operator=(MediaOpener&& other) noexcept;
  ~MediaOpener();

  /// Removes bytes from the front of `bytes`, up to the end of the next frame. If that frame is
  /// then complete and authentic, appends its plaintext to `plain`.
  /// Errors: `frame_oversized`, `decryption_failed`. No frame opens after an error or the final
  /// one.
  [[nodiscard]] Result<Frame> take(BytesView& bytes, BytesView associated_data, Bytes& plain);

  /// The size of the incomplete frame so far.
  [[nodiscard]] std::size_t bytes_held() const { return pending_.size(); }

 private:
  [[nodiscard]] Result<Frame> open(BytesView frame, BytesView associated_data, Bytes& plain);

  StreamContext context_;
  bool accepts_gcm_;
  bool is_over_ = false;
  Bytes header_;
  Bytes length_;   ///< The next frame's length word, or its beginning.
  Bytes pending_;  ///< The beginning of its ciphertext.
  std::optional<StreamOpener> secretstream_;
  std::unique_ptr<GcmFrames> gcm_;
};

}  // namespace hearth::seal
