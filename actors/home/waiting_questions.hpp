#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/runtime/step.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <variant>

namespace hearth::home {

/// WaitingQuestions queues the requests whose answers take several steps, and gives them one step
/// each in round-robin order. Each step handles the request afresh, so its caller is checked again.
class WaitingQuestions {
 public:
  using Request = std::variant<Delivered, LocalQuestion>;

  /// If this many requests are queued, a further one is answered at once, even out of order.
  static constexpr std::size_t questions_max = 1024;
  static constexpr std::uint32_t steps_max = 5000;

  /// Runs `prepare`, one step of the work, and queues `input` if more remains. Returns false if the
  /// work is done or a limit is reached, and the request must be answered now. `changes` is the
  /// account that the request modifies, if any; one account's changes run in arrival order.
  template <class Input>
  [[nodiscard]] bool hold(const Input& input, std::optional<AccountId> changes,
                          const std::function<bool()>& prepare) {
    const auto turn = next_turn(changes, prepare);
    if (turn) {
      waiting_.push_back({input, *turn});
    }
    return turn.has_value();
  }

  [[nodiscard]] bool is_empty() const { return waiting_.empty(); }
  /// Passes the next queued request, which must exist, to `take`, which may queue it again.
  void resume(const std::function<void(const Request&)>& take);

 private:
  struct Turn {
    std::uint64_t arrival = 0;
    std::uint32_t steps = 0;
    std::optional<AccountId> changes = {};
  };
  struct Waiting {
    Request request;
    Turn turn;
  };

  [[nodiscard]] std::optional<Turn> next_turn(std::optional<AccountId> changes,
                                              const std::function<bool()>& prepare);

  std::deque<Waiting> waiting_;
  std::optional<Turn> resumed_;
  std::uint64_t arrivals_ = 0;
};

}  // namespace hearth::home
