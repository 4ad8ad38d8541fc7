#pragma once

#include "nodes/drills/stress/account_setup.hpp"
#include "nodes/drills/stress/households.hpp"
#include "nodes/drills/stress/light_client.hpp"
#include "nodes/drills/stress/light_home.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>

namespace hearth::stress {

/// Load owns the homes and clients of a run, and paces their starts. It sets up the homes from its
/// construction on. Call `start_clients` once `is_set_up`, and `wind_down` at the end. It lives on
/// the loop's thread.
class Load {
 public:
  Load(const LoadContext& context, Households households);

  [[nodiscard]] bool is_set_up() const {
    return homes_.size() == context_.plan.homes && starting_ == 0;
  }
  [[nodiscard]] bool is_throttled() const;
  /// Why the setup cannot go on.
  [[nodiscard]] const std::optional<Error>& failure() const { return failure_; }

  /// Also starts the churn.
  void start_clients();
  void wind_down();
  /// Whether anything that was started has neither succeeded nor failed yet.
  [[nodiscard]] bool is_busy() const;

 private:
  void tick();
  void set_up_home(std::uint32_t number);
  void on_home_started(ErrorCode error);
  void churn();

  const LoadContext& context_;
  Households households_;
  std::map<std::uint32_t, AccountSetup> setups_;
  std::deque<LightHome> homes_;
  std::deque<LightClient> clients_;
  std::uint32_t starting_ = 0;  ///< Homes that are being set up or restarted.
  std::optional<Instant> churn_began_;
  std::uint64_t churned_ = 0;  ///< Restarts that were due, including those that were skipped.
  std::optional<Error> failure_;
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::stress
