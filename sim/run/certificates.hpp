#pragma once

#include "messages/edge/renewal_schedule.hpp"
#include "sim/run/people.hpp"

#include <array>
#include <map>

namespace hearth::sim {

/// Certificates keeps the homes' certificates of 64 days. They are of any age at first, and are
/// renewed by the product's schedule. An order succeeds at once unless `ca.outage` strikes its CA.
class Certificates final {
 public:
  /// `people` outlives it.
  explicit Certificates(People& people);

  [[nodiscard]] bool is_valid(const SimNode& home) const;

 private:
  struct Held {
    const SimNode* home = nullptr;
    WallTime issued;
    std::array<https::RetrySchedule, drill::FailAuthorities::all> authorities = {};
    bool is_renamed = false;
  };

  void poll();
  void order(Held& held);
  [[nodiscard]] WallTime now() const;

  People& people_;
  std::map<NodeId, Held> held_;
};

}  // namespace hearth::sim
