#pragma once

#include "sim/promises/home_contact.hpp"
#include "sim/promises/shelf.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace hearth::sim {

/// What a home may give a device at most.
struct Entitlement {
  std::string refusal = {};  ///< Why the device must be turned away. Empty: it may come in.
  Portion portion = {};
};

/// Entitlements works out from the acknowledged commands who may have what of a home. Access that
/// has ended counts until the earliest of these deadlines, which also run during faults:
///
/// - 5 s after the home has verified the revocation,
/// - 60 s after the acknowledgement, if the home reached a directory with a leader all that time,
/// - `Scene::bound_after`.
///
/// The checker of admission calls `look`, `node_died`, `sent` and `answered`.
class Entitlements final {
 public:
  explicit Entitlements(Scene& scene) : scene_(scene), contact_(scene) {}

  /// Call once a second.
  void look();
  void node_died(const NodeId& node) { contact_.node_died(node); }
  void sent(const client::AccountCommand& command);
  void answered(const NodeId& client, const client::AccountAnswer& answer);
  void media_changed(const SimNode& home) { fresh_shelves_.erase(home.id()); }

  /// For what the home decides at `decided` or later. Without that time it is for what arrives at
  /// the device now, which a fault may have held up on its way.
  [[nodiscard]] Entitlement of(const NodeId& client, const NodeId& home,
                               std::optional<Instant> decided = {});
  /// Whether `home` must know at `decided` that this Unix time has passed. 0 never does.
  [[nodiscard]] bool has_expired(std::int64_t expires_ms, const NodeId& home,
                                 std::optional<Instant> decided) const;
  /// Whether the home must have heard of the share by now, and nothing has begun to end it.
  [[nodiscard]] bool is_surely_live(const ShareRecord::Kept& share, const NodeId& guest) const;

  [[nodiscard]] const Shelf& shelf(const NodeId& home);
  [[nodiscard]] const HomeContact& contact() const { return contact_; }
  /// Homes are followed from the first share or revocation on, with a small grace, or after this.
  void watch() { is_watching_ = true; }
  [[nodiscard]] bool is_watching() const { return is_watching_; }

 private:
  /// The end of a device's time in its account, of an account or of a share.
  struct End {
    Instant at = {};  ///< Acknowledged, or expired.
    AccountId account = {};
    std::uint64_t number = 0;  ///< Of its event in that account's chain. 0: an expiry.
  };
  /// The founder of an account, the device that is revoked and the number of a share, of which at
  /// most one is set. With neither it is the account's closing.
  struct Subject {
    NodeId founder = {};
    NodeId device = {};
    std::uint64_t share = 0;
    friend auto operator<=>(const Subject&, const Subject&) = default;
  };

  [[nodiscard]] bool is_over(const End& end, const NodeId& home,
                             std::optional<Instant> decided) const;
  [[nodiscard]] bool is_over(const Subject& subject, const NodeId& home,
                             std::optional<Instant> decided) const;
  [[nodiscard]] Entitlement of_guest(const NodeId& client, const NodeId& home,
                                     std::optional<Instant> decided);
  [[nodiscard]] bool are_deadlines_promised() const;

  Scene& scene_;
  HomeContact contact_;
  bool is_watching_ = false;
  std::map<std::uint64_t, Subject> asked_;  ///< By command.
  std::map<Subject, End> ends_;
  std::map<NodeId, Shelf> shelves_;
  std::set<NodeId> fresh_shelves_;
};

/// Command ids from this one on are of requests that their sender has no right to make. The record
/// of accounts is not told of them, and the checker of admission expects each to be refused.
inline constexpr std::uint64_t forbidden_commands_from = std::uint64_t{1} << 48U;

}  // namespace hearth::sim
