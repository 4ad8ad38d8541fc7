#pragma once

#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

namespace hearth::http {

/// Limits for strangers: connections on which no request has shown a credential yet.
struct StrangerLimits {
  std::size_t per_source_max = 128;  ///< Handshakes included. Past it the oldest is closed.
  std::size_t total_max = 512;       ///< Past it the oldest of the heaviest source is closed.
  std::uint64_t held_bytes_max = 64U << 20U;  ///< In memory, for all together. Likewise.

  // At each of these a connection finishes its answers and takes no more requests.
  Millis lifetime{60'000};
  std::uint64_t bytes_soft_max = 1U << 20U;
  std::uint64_t requests_max = 1000;
  std::uint64_t resets_max = 100;  ///< Of HTTP/2 streams, by the client.

  // At each of these it is closed at once.
  Millis grace{30'000};  ///< After the lifetime.
  /// On the wire, in both directions. A super-peer carries 2 MiB for a stranger.
  std::uint64_t bytes_hard_max = (2U << 20U) - (64U << 10U);
};

/// ConnectionBudget counts what one stranger has used. After `lift` it limits nothing.
class ConnectionBudget {
 public:
  /// They are called in the middle of reading or writing, so they must not close a connection.
  struct Ports {
    std::function<void()> lifted;                          ///< At most once.
    std::function<void()> holds_more;                      ///< `held_bytes` has grown markedly.
    std::function<void(std::string_view reason)> reached;  ///< A limit, for the first time.
  };

  ConnectionBudget(const StrangerLimits& limits, Ports ports);

  /// Both return false past the hard limit. Call `send` before the bytes go out.
  [[nodiscard]] bool send(std::uint64_t bytes);
  [[nodiscard]] bool receive(std::uint64_t bytes);
  /// Header bytes that were expanded from HPACK.
  void count_decoded(std::uint64_t bytes);
  /// A response body that is going to be sent.
  void count_response(std::uint64_t bytes);
  void count_request();
  void count_reset();
  void expire();
  void lift();

  /// The connection should take no further request.
  [[nodiscard]] bool is_spent() const { return is_spent_ && !is_lifted_; }
  /// An upper estimate of the requests and unsent responses that it keeps in memory.
  [[nodiscard]] std::uint64_t held_bytes() const;

 private:
  bool check_bytes();
  void spend_if(bool is_reached, std::string_view reason);

  StrangerLimits limits_;
  Ports ports_;
  std::uint64_t sent_ = 0;
  std::uint64_t received_ = 0;
  std::uint64_t decoded_ = 0;
  std::uint64_t promised_ = 0;
  std::uint64_t requests_ = 0;
  std::uint64_t resets_ = 0;
  std::uint64_t held_steps_ = 0;
  bool is_spent_ = false;
  bool is_lifted_ = false;
};

}  // namespace hearth::http
