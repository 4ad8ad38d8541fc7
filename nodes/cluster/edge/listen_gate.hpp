#pragma once

#include "messages/base/types.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::edge {

/// ListenGate has the kernel drop the calls that an overloaded edge would only refuse.
///
/// A refusal costs a tenth of serving a browser, and a dropped SYN costs nothing. The gate lets in
/// half as many again as the edge has served, at random. It spares the senders of health checks,
/// so that DNS keeps the edge. Where the kernel has no socket filters, the gate stays open.
class ListenGate {
 public:
  static constexpr Millis window{1000};

  /// The listeners must stay open while the gate is used.
  explicit ListenGate(std::vector<int> listeners) : listeners_(std::move(listeners)) {}

  /// `source` is as `source_of` gives it.
  void on_accepted(const std::string& source, Instant now);
  void on_refused() { ++refused_; }
  void on_health_check(const std::string& source);

  [[nodiscard]] std::optional<Instant> next_tick() const { return window_end_; }
  void tick(Instant now);

 private:
  struct Checker {
    std::size_t calls = 0;  ///< In this window.
    std::size_t windows_without_check = 0;
    bool is_busy = false;  ///< It calls too often to be spared, as a load balancer does.
  };

  void apply() const;

  std::vector<int> listeners_;
  std::map<std::string, Checker> checkers_;
  double share_ = 1;  ///< Of the calls, which the kernel lets in.
  std::size_t accepted_ = 0;
  std::size_t refused_ = 0;
  std::optional<Instant> window_end_;
};

}  // namespace hearth::edge
