#pragma once
// The client's side of one stream over one data connection: asks the super-peer for it, opens what
// the home seals, and grants credit as its consumer takes the bytes. Source:
// docs/dev/formats/stream.md.

#include "actors/client/client_ports.hpp"
#include "actors/client/credit_window.hpp"
#include "actors/link/data_preface.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/media_frames.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace hearth::client {

// ---- inputs ----

/// The connection to the super-peer's data port is up: the first input.
struct DataConnected {
  std::optional<Instant> ordered_at = {};  ///< If a pool has sent the order already.
};
/// What came, cut anywhere.
struct DataArrived {
  BytesView bytes;
};
/// The connection is over, for whatever reason.
struct DataClosed {};
/// The consumer is done with so many more bytes of what this machine gave it.
struct MediaTaken {
  std::uint64_t bytes = 0;
};
/// At least every `receiver_tick`.
struct ReceiverTick {};

using ReceiverInput =
    std::variant<DataConnected, DataArrived, DataClosed, MediaTaken, ReceiverTick>;

inline constexpr Millis receiver_tick{100};
/// From the connection to the header: the home has to dial as well.
inline constexpr Millis stream_opening_max{5000};
/// The same for a home that sends heartbeats while it opens the content.
inline constexpr Millis stream_slow_opening_max{150'000};
/// A rate is measured only while the home has had unused credit for so long without a pause.
inline constexpr Millis pace_window{1500};

// ---- effects ----

/// The stream is over before its end.
struct StreamBroken {
  Error error;
  bool resumable = false;  ///< Another connection may go on at the offset reached.
};

struct ReceiverEffects {
  Bytes send;
  std::optional<home::StreamHeader> header;  ///< Once, before any media.
  std::vector<Bytes> media;                  ///< In order, proven to be the home's.
  std::optional<StreamBroken> broken;
  bool finished = false;  ///< All bytes that were asked for are there.
  /// Bytes a second in a `pace_window`: what the path can carry, since the consumer had room.
  std::optional<std::uint64_t> pace;
};

/// Pure. Holds at most one incomplete frame; what it gives away and is not yet taken is bounded by
/// the credit it granted. After `finished` or `broken` no input has an effect.
class StreamReceiverMachine {
 public:
  /// `preface` is made of the plan's key, ticket and sealed request: it draws a key at random.
  /// Precondition: `plan.request.credit` is at least 1.
  StreamReceiverMachine(StreamPlan plan, link::DataInitiator preface);
  /// For a connection whose preface is over.
  explicit StreamReceiverMachine(StreamPlan plan);

  [[nodiscard]] ReceiverEffects step(const ReceiverInput& input, Instant now);

 private:
  void take(const DataConnected& input, Instant now, ReceiverEffects& effects);
  void take(const DataArrived& input, Instant now, ReceiverEffects& effects);
  void take(const DataClosed& input, Instant now, ReceiverEffects& effects);
  void take(const MediaTaken& input, Instant now, ReceiverEffects& effects);
  void take(const ReceiverTick& input, Instant now, ReceiverEffects& effects);

  Result<BytesView> take_preface(BytesView bytes, ReceiverEffects& effects);
  Result<void> take_frames(BytesView bytes, ReceiverEffects& effects);
  Result<void> take_header(BytesView plain, bool final, ReceiverEffects& effects);
  Result<void> take_media(std::size_t bytes, bool final, ReceiverEffects& effects);
  void grant(std::uint64_t window, Instant now, ReceiverEffects& effects);
  void measure_pace(Instant now, ReceiverEffects& effects);
  void fail(Error error, bool resumable, ReceiverEffects& effects);
  [[nodiscard]] bool owed() const;

  StreamPlan plan_;
  std::optional<link::DataInitiator> preface_;
  seal::MediaOpener opener_;
  CreditWindow window_;
  Bytes header_data_;        ///< Associated data of the header.
  Bytes media_data_;         ///< Of what follows; empty until the header is there.
  Bytes request_data_;       ///< Of our own frames.
  std::uint64_t total_ = 0;  ///< Bytes that this stream will bring; known with the header.
  std::uint64_t received_ = 0;
  std::uint64_t taken_ = 0;
  std::uint64_t granted_ = 0;
  Instant opened_at_{};
  Instant heard_at_{};
  std::optional<Instant> window_since_;  ///< Nothing while the home has no credit.
  std::uint64_t window_bytes_ = 0;
  bool over_ = false;
  bool refused_ = false;
  bool home_is_opening_ = false;  ///< A heartbeat came ahead of the header.
  bool has_size_ = true;          ///< If not, the final frame may come before `total_`.
};

/// Whether a home's refusal may be otherwise on another try: transient ones, and those that mean a
/// ticket or stream number that was used up on the way.
[[nodiscard]] bool worth_retrying(ErrorCode code);

}  // namespace hearth::client
