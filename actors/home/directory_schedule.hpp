#pragma once

#include "actors/runtime/step.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::home {

/// DirectorySchedule decides which directory a home asks, and when it requests its certificate and
/// its account's signed history (chain). It starts with the nearest connected directory, and moves
/// on after a transient error. Consecutive failures double the backoff, up to `retry_most`.
///
/// Report connections with `up` and `down`. Send each request that is due to `current()`, and
/// report the outcome with `answered` or `failed`.
class DirectorySchedule {
 public:
  enum class Question : std::uint8_t { certificate, chain };

  /// How often a home in use polls its account's signed history (chain). While a directory answers,
  /// it learns of a revoked device within this time; the product promises 60 s.
  static constexpr Millis chain_period{5000};
  /// How often an idle home polls a directory for its account's signed history (chain).
  static constexpr Millis chain_period_idle{30'000};
  static constexpr std::chrono::hours certificate_renewal{10 * 24};
  /// A home whose certificate was refused requests a new one within this time.
  static constexpr Millis certificate_patience{2000};
  static constexpr Millis retry_first{500};
  static constexpr Millis retry_most{15'000};

  /// `wanted`: the directories to be connected, nearest first.
  explicit DirectorySchedule(std::vector<NodeId> wanted) : wanted_(std::move(wanted)) {}

  [[nodiscard]] const std::vector<NodeId>& wanted() const { return wanted_; }
  void replace(std::vector<NodeId> wanted) { wanted_ = std::move(wanted); }
  void up(const PeerInfo& peer) { up_.insert_or_assign(peer.node, peer); }
  void down(const PeerDown& peer);
  [[nodiscard]] bool is_connected() const { return !up_.empty(); }
  [[nodiscard]] bool is_connected_without_detour() const;

  [[nodiscard]] std::optional<NodeId> current() const;
  /// Returns the nearest directory if it is connected but the home has failed over to another.
  [[nodiscard]] std::optional<NodeId> nearest_passed_over() const;
  void turn_from(const NodeId& directory);
  void turn_to(const NodeId& directory) { turn_ = rank_of(directory); }
  void turn_to_nearest() { turn_ = 0; }

  [[nodiscard]] Instant due(Question question) const {
    return question == Question::chain ? chain_due_ : certificate_due_;
  }
  void ask_at(Question question, Instant when);
  void ask_by(Question question, Instant when) { ask_at(question, std::min(due(question), when)); }
  void chain_asked(bool is_idle, Instant now);
  void certified(Instant now) { certificate_due_ = now + certificate_renewal; }
  /// Call it when a super-peer rejects the home's certificate. It schedules a renewal, since the
  /// signing directory may have left the node list, or be too new for the super-peer to know.
  void certificate_refused(Instant now) {
    ask_by(Question::certificate, now + certificate_patience);
  }

  void answered() { failures_ = 0; }
  void failed(Question question, const NodeId& directory, ErrorCode why, Instant now);
  [[nodiscard]] bool is_answering() const { return failures_ == 0; }

 private:
  [[nodiscard]] std::size_t rank_of(const NodeId& directory) const;

  std::vector<NodeId> wanted_;
  std::map<NodeId, PeerInfo> up_;
  std::size_t turn_ = 0;  ///< The preferred directory's index in `wanted_`, modulo its size.
  unsigned failures_ = 0;
  Instant chain_due_{};
  Instant certificate_due_{};
};

}  // namespace hearth::home
