#pragma once

#include "actors/link/link_counters.hpp"
#include "actors/runtime/compared_clock.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/common/health/health_monitor.hpp"

#include <atomic>
#include <memory>
#include <mutex>
#include <set>
#include <string>

namespace hearth::cli {

/// LinkHealth reports what every role knows from its link: whether the node list is about to
/// expire, which servers are connected, and whether their clocks agree with this one.
class LinkHealth final : public HealthSource {
 public:
  /// `link` and `clock` outlive it.
  LinkHealth(Role role, const link::LinkCounters& link, const ComparedClock& clock,
             const seal::NodeList& list);

  /// Takes over a newer node list.
  void follow(const seal::NodeList& list);
  void set_struck(bool is_struck) { is_struck_ = is_struck; }

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  [[nodiscard]] std::size_t connected(Role role) const;
  void publish_regions(Metrics& metrics, const seal::NodeList& list) const;

  Role role_;
  const link::LinkCounters& link_;
  const ComparedClock& clock_;
  std::atomic<std::shared_ptr<const seal::NodeList>> list_;
  std::atomic<bool> is_struck_ = false;
  bool clock_is_off_ = false;  ///< As last logged.
  mutable std::mutex mutex_;
  mutable std::set<std::string> regions_;  ///< All that were published.
};

}  // namespace hearth::cli
