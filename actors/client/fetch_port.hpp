#pragma once

#include "actors/client/stream_receiver_machine.hpp"
#include "actors/link/data_pool_ports.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::client {

/// DataConnection is the socket and timer that drive one stream's `StreamReceiverMachine`.
class DataConnection {
 public:
  using OnEffects = std::function<void(ReceiverEffects)>;

  DataConnection() = default;
  DataConnection(const DataConnection&) = delete;
  DataConnection& operator=(const DataConnection&) = delete;
  /// Closes the socket at once and stops calling `OnEffects`. It may run inside that callback.
  virtual ~DataConnection() = default;

  /// Reports that the consumer has used up `bytes` more, so that the home may send further ones.
  virtual void taken(std::uint64_t bytes) = 0;

  /// Whether `effects` hold anything for `OnEffects`. The connection handles bytes to send itself.
  [[nodiscard]] static bool has_news(const ReceiverEffects& effects) {
    return effects.header || !effects.media.empty() || effects.broken || effects.finished ||
           effects.pace;
  }
  /// Builds the effects that report a failure to open the connection as a broken stream.
  [[nodiscard]] static ReceiverEffects refusal(const Error& why) {
    ReceiverEffects effects;
    effects.broken = StreamBroken{why, worth_retrying(why.code)};
    return effects;
  }
};

/// FetchPort is the clock, the client session and the sockets of `StreamFetcher` and `HomePaths`.
/// A gateway and the simulator each implement it, and neither decides anything. Everything runs on
/// one thread, and no callback is called from inside the call that takes it.
class FetchPort {
 public:
  /// Dropping a handle cancels its callback.
  using Handle = std::shared_ptr<void>;
  using OnAnswer = std::function<void(Result<Answer>)>;
  /// Receives the round trip of a test connection's handshake, or nothing if the test failed.
  using OnProbed = std::function<void(std::optional<std::chrono::microseconds>)>;

  FetchPort() = default;
  FetchPort(const FetchPort&) = delete;
  FetchPort& operator=(const FetchPort&) = delete;
  virtual ~FetchPort() = default;

  [[nodiscard]] virtual Instant now() const = 0;
  [[nodiscard]] virtual Handle after(Millis delay, std::function<void()> task) = 0;
  /// Calls `on_answer` once: with the session's answer, or with `timed_out` after `budget`.
  virtual void ask(Question question, OnAnswer on_answer, Millis budget) = 0;
  /// The networks of the device's interfaces, read anew at each call.
  [[nodiscard]] virtual std::vector<AddressRange> subnets() const = 0;
  [[nodiscard]] virtual Handle probe(link::DataRequest request, OnProbed on_probed) = 0;
  virtual void park(link::ParkingWish wish) = 0;
  [[nodiscard]] virtual std::unique_ptr<DataConnection> connect(
      link::DataRequest request, StreamPlan plan, DataConnection::OnEffects on_effects) = 0;
};

}  // namespace hearth::client
