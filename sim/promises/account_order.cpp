// P2: account commands and lists could have been done one after the other.

#include "sim/promises/checkers.hpp"

namespace hearth::sim {

namespace {

class AccountOrder final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P2"; }

  /// No order explains a history from which a recovery took acknowledged commands. They are listed.
  void finished() override {
    if (scene_.world().has_lost_history()) {
      return;
    }
    if (const auto why = scene_.accounts.linearizability(); !why.empty()) {
      violate("accounts", why);
    }
  }
};

}  // namespace

std::unique_ptr<Checker> linearizability_checker(Scene& scene) {
  return std::make_unique<AccountOrder>(scene);
}

}  // namespace hearth::sim
