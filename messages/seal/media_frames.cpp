#include "messages/seal/media_frames.hpp"

#include "messages/base/check.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/seal/aes_gcm.hpp"
#include "messages/seal/init.hpp"
#include "messages/seal/random.hpp"

#include <sodium/crypto_aead_aes256gcm.h>
#include <sodium/crypto_generichash_blake2b.h>
#include <sodium/crypto_kdf_blake2b.h>

#include <algorithm>
#include <array>
#include <sys/auxv.h>
#include <utility>

namespace hearth::seal {

namespace {

constexpr std::size_t length_word_bytes = 4;
constexpr std::uint32_t gcm_bit = 1U << 31U;
constexpr std::uint32_t final_bit = 1U << 30U;

/// A key seals at most 3.75 GiB, a hundredth of what TLS 1.3 allows (RFC 8446, section 5.5).
constexpr std::uint64_t frames_per_key = 1U << 16U;

/// Moves bytes from `from` to `to` until that has `size`, and returns whether it has.
bool fill_up(Bytes& to, std::size_t size, BytesView& from) {
  const auto part = from.first(std::min(from.size(), size - to.size()));
  to.insert(to.end(), part.begin(), part.end());
  from = from.subspan(part.size());
  return to.size() == size;
}

Error false_frame() {
  return {ErrorCode::decryption_failed, "a stream frame was changed, lost or repeated"};
}

}  // namespace

/// GcmFrames counts the frames of one stream, and gives each its key and nonce.
class GcmFrames {
 public:
  GcmFrames(const StreamContext& context, BytesView salt) : salt_(salt.begin(), salt.end()) {
    std::array<std::uint8_t, 32> bytes{};
    crypto_kdf_blake2b_derive_from_key(bytes.data(), bytes.size(), context.number, "hrthagcm",
                                       context.master.data());
    stream_key_ = SecretKey(bytes);
    wipe(bytes);
  }

  [[nodiscard]] BytesView salt() const { return salt_; }

  void seal(Bytes& out, BytesView plain, BytesView associated_data, bool final) {
    HEARTH_CHECK(!is_over_);
    is_over_ = final;
    const auto size = static_cast<std::uint32_t>(plain.size() + AesGcm::tag_bytes);
    std::array<std::uint8_t, length_word_bytes> length{};
    put_le(length.data(), size | gcm_bit | (final ? final_bit : 0));
    out.insert(out.end(), length.begin(), length.end());
    const auto nonce = next_nonce();
    key().seal(out, plain, nonce, {length, associated_data});
  }

  [[nodiscard]] bool open(Bytes& out, BytesView sealed, const AesGcm::AssociatedData& data) {
    const auto nonce = next_nonce();
    return key().open(out, sealed, nonce, data);
  }

 private:
  AesGcm::Nonce next_nonce() {
    if (frames_ % frames_per_key == 0) {
      key_ = std::make_unique<AesGcm>(derive_key(frames_ / frames_per_key));
    }
    AesGcm::Nonce nonce{};
    put_le(nonce.data(), frames_++);
    return nonce;
  }

  AesGcm& key() { return *key_; }

  [[nodiscard]] SecretKey derive_key(std::uint64_t epoch) const {
    auto message = salt_;
    message.resize(salt_.size() + sizeof epoch);
    put_le(message.data() + salt_.size(), epoch);
    std::array<std::uint8_t, 32> bytes{};
    crypto_generichash_blake2b(bytes.data(), bytes.size(), message.data(), message.size(),
                               stream_key_.data(), stream_key_.bytes().size());
    const SecretKey derived(bytes);
    wipe(bytes);
    return derived;
  }

  Bytes salt_;
  SecretKey stream_key_;
  std::unique_ptr<AesGcm> key_;
  std::uint64_t frames_ = 0;
  bool is_over_ = false;
};

bool has_hardware_gcm() {
#if defined(__aarch64__)
  const auto features = getauxval(AT_HWCAP);  // libsodium 1.0.18 looks only at x86.
  return (features & HWCAP_AES) != 0 && (features & HWCAP_PMULL) != 0;
#else
  return init() && crypto_aead_aes256gcm_is_available() == 1;
#endif
}

MediaSealer::MediaSealer(const StreamContext& context, MediaCipher cipher) {
  if (cipher == MediaCipher::secretstream) {
    secretstream_.emplace(media_key(context.master, context.number));
    return;
  }
  std::array<std::uint8_t, stream_header_bytes> salt{};
  random_bytes(salt);
  gcm_ = std::make_unique<GcmFrames>(context, salt);
}

MediaSealer::MediaSealer(MediaSealer&& other) noexcept = default;
MediaSealer& MediaSealer::operator=(MediaSealer&& other) noexcept = default;
MediaSealer::~MediaSealer() = default;

BytesView MediaSealer::header() const {
  return secretstream_ ? secretstream_->header() : gcm_->salt();
}

void MediaSealer::seal(Bytes& out, BytesView plain, BytesView associated_data, bool final) {
  HEARTH_CHECK(plain.size() <= limits::frame_bytes_max);
  if (secretstream_) {
    secretstream_->seal(out, plain, associated_data, final);
  } else {
    gcm_->seal(out, plain, associated_data, final);
  }
}

MediaOpener::MediaOpener(const StreamContext& context, bool accepts_gcm)
    : context_(context), accepts_gcm_(accepts_gcm) {}

MediaOpener::MediaOpener(MediaOpener&& other) noexcept = default;
MediaOpener& MediaOpener::operator=(MediaOpener&& other) noexcept = default;
MediaOpener::~MediaOpener() = default;

Result<MediaOpener::Frame> MediaOpener::take(BytesView& bytes, BytesView associated_data,
                                             Bytes& plain) {
  if (is_over_) {
    return Error{ErrorCode::decryption_failed, "a stream frame after the end"};
  }
  if (!fill_up(header_, stream_header_bytes, bytes) ||
      !fill_up(length_, length_word_bytes, bytes)) {
    return Frame::incomplete;
  }
  const auto word = get_le<std::uint32_t>(length_.data());
  if (!secretstream_ && !gcm_) {
    if (accepts_gcm_ && (word & gcm_bit) != 0) {
      gcm_ = std::make_unique<GcmFrames>(context_, header_);
    } else {
      secretstream_.emplace(media_key(context_.master, context_.number), header_);
    }
  }
  const std::size_t size = gcm_ ? word & ~(gcm_bit | final_bit) : word;
  const auto tag_bytes = gcm_ ? AesGcm::tag_bytes : stream_tag_bytes;
  if (size < tag_bytes || size > limits::frame_bytes_max + tag_bytes) {
    is_over_ = true;
    return Error{ErrorCode::frame_oversized, "a frame of the stream has no possible length"};
  }
  BytesView frame;
  if (pending_.empty() && bytes.size() >= size) {
    frame = bytes.first(size);
    bytes = bytes.subspan(size);
  } else if (fill_up(pending_, size, bytes)) {
    frame = pending_;
  } else {
    return Frame::incomplete;
  }
  auto opened = open(frame, associated_data, plain);
  is_over_ = !opened || opened.value() == Frame::final;
  length_.clear();
  pending_.clear();
  return opened;
}

Result<MediaOpener::Frame> MediaOpener::open(BytesView frame, BytesView associated_data,
                                             Bytes& plain) {
  if (secretstream_) {
    HEARTH_TRY_VALUE(opened, secretstream_->open(frame, associated_data));
    plain.insert(plain.end(), opened.plain.begin(), opened.plain.end());
    return opened.final ? Frame::final : Frame::message;
  }
  if (!gcm_->open(plain, frame, {length_, associated_data})) {
    return false_frame();
  }
  return (get_le<std::uint32_t>(length_.data()) & final_bit) != 0 ? Frame::final : Frame::message;
}

}  // namespace hearth::seal
