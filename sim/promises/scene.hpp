#pragma once
// What a run has come to, as far as checkers need it: who plays what, what was acknowledged, when
// the faults were over; and what was found to be wrong.

#include "actors/health/export_findings.hpp"
#include "sim/drill/outcome.hpp"
#include "sim/drill/plan.hpp"
#include "sim/promises/account_record.hpp"
#include "sim/promises/share_record.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/world.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::sim {

class Entitlements;

struct Playback {
  PlaybackStart start;
  std::uint64_t offset = 0;  ///< Of the next byte.
  bool began = false;
  std::optional<Instant> broken_since;
  Instant asked_at{};
  bool plays = false;  ///< Until then, all waiting is for the start, also that after a break.
};

/// Surge is a `load.surge` that lasts.
struct Surge {
  std::vector<const Household*> households;
  double factor = 1;
};

/// One thread. Times are the world's; reports count from `zero`.
class Scene final {
 public:
  /// `world` outlives the scene's last use.
  explicit Scene(World& world);
  ~Scene();
  Scene(const Scene&) = delete;
  Scene& operator=(const Scene&) = delete;

  [[nodiscard]] World& world() { return world_; }
  [[nodiscard]] Instant now() const { return world_.engine().now(); }
  /// "a device" where it is no node of the world.
  [[nodiscard]] std::string name_of(const NodeId& id) const;
  [[nodiscard]] bool are_of_one_household(const NodeId& client, const NodeId& home) const;
  /// Whether `client` may be refused, now or soon: its revocation was asked for, or the closing of
  /// its account.
  [[nodiscard]] bool is_revoked(const NodeId& client) const;
  [[nodiscard]] bool is_closing_asked(const NodeId& node) const;
  /// Who opened the account of `node`: by that records know it.
  [[nodiscard]] const NodeId& founder_of(const NodeId& node) const;
  /// When the account that `node` is of was closed, as was acknowledged; the end of time: it is
  /// not.
  [[nodiscard]] Instant closed_at(const NodeId& node) const;

  /// Who may have what of which home, and until when.
  [[nodiscard]] Entitlements& entitlements() { return *entitlements_; }
  /// The last moment at which something may arrive for somebody whose leave ended at `ended`,
  /// whatever the faults were. Homes are held to the earlier deadlines of `Entitlements`.
  [[nodiscard]] Instant bound_after(Instant ended) const;

  /// At most so many are kept.
  static constexpr std::size_t violations_max = 100;
  void violate(std::string_view promise, std::string_view node, const std::string& message);
  [[nodiscard]] const std::vector<drill::Violation>& violations() const { return violations_; }

  Instant zero{};
  std::optional<Instant> healed_at;                       ///< From then on there are no faults.
  drill::FaultPlan method;                                ///< What goes wrong on purpose.
  drill::Tolerance tolerance = drill::Tolerance::within;  ///< Of that.
  AccountRecord accounts;
  ShareRecord shares;
  std::map<PlaybackId, Playback> playing;
  std::set<NodeId> homes_with_logins;  ///< Those to which a browser has shown a credential.
  std::vector<std::shared_ptr<Surge>> surges;
  std::map<const SimNode*, std::uint64_t> full_disks;  ///< The size in bytes that each has now.
  std::set<const SimNode*> out_of_dns;
  std::uint32_t export_outages = 0;
  std::optional<health::LastExport> last_export;

 private:
  World& world_;
  std::unique_ptr<Entitlements> entitlements_;
  std::vector<drill::Violation> violations_;
};

}  // namespace hearth::sim
