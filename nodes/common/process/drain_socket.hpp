#pragma once
// Where `hearth node` finds a super-peer: its `OrderDesk`, at which orders and answers are JSON.
//
//   {"order":"drain","within_ms":300000}   {"order":"undrain"}   {"order":"status"}
//   {"draining":true,"homes":3,"clients":2,"tunnels":4,"streams":1,"bills":2,"cut":0}
//   or {"error":"..."}

#include "actors/relay/relay_ports.hpp"
#include "messages/base/result.hpp"
#include "nodes/common/process/order_desk.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <utility>

namespace hearth::cli {

class DrainSocket final {
 public:
  /// No drain may take longer.
  static constexpr Millis within_max = std::chrono::hours(24);

  /// `post` hands a question to the super-peer's actor and returns at once; it outlives the socket.
  /// Errors: those of `OrderDesk::serve`.
  [[nodiscard]] static Result<std::unique_ptr<DrainSocket>> serve(
      const std::filesystem::path& data, std::function<void(relay::DrainAsked)> post);

  /// From the actor. Any thread; never blocks. An answer that comes too late is dropped.
  void answer(const relay::DrainShown& shown);

 private:
  explicit DrainSocket(std::unique_ptr<OrderDesk> desk) : desk_(std::move(desk)) {}

  std::unique_ptr<OrderDesk> desk_;
};

/// Asks the super-peer whose data folder is `data`, and blocks for some seconds at most; the ids
/// say nothing. Errors: those of `give_order`; `value_invalid`, with what it says.
[[nodiscard]] Result<relay::DrainShown> ask_super_peer(const std::filesystem::path& data,
                                                       const relay::DrainAsked& asked);

}  // namespace hearth::cli
