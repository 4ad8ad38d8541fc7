#pragma once

#include "nodes/drills/stress/load_context.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace hearth::stress {

/// AccountSetup creates or finds one account, and enrols its devices. When the directories limit
/// sign-ups from this address, it waits for their next window. It repeats a request after a
/// transient error, because one late answer among thousands must not end a run.
class AccountSetup {
 public:
  /// Called once, and may destroy the setup.
  using Done = std::function<void(const Result<void>&)>;

  AccountSetup(const LoadContext& context, const Device& owner, std::vector<client::Wish> wishes,
               Done done);

  [[nodiscard]] bool is_throttled() const { return refusals_ > 0; }

 private:
  void ask();
  void on_answer(const client::AccountAnswer& answer);

  const LoadContext& context_;
  std::vector<client::Wish> wishes_;
  Done done_;
  std::size_t granted_ = 0;
  unsigned refusals_ = 0;
  unsigned failures_ = 0;  ///< Transient errors.
  Instant began_;
  std::shared_ptr<void> retry_;
  std::unique_ptr<HostedNode<client::AccountCommand>> node_;
};

}  // namespace hearth::stress
