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

/// DirectorySchedule decides which directory a home asks, and when it asks for its certificate and
/// for its account's chain. The home asks the nearest connected directory until that one fails, and
/// then the next. Failures in a row double the pause, from `retry_first` up to `retry_most`.
///
/// Report connections with `up` and `down`. Send `current` whatever is due, and report how that
/// went with `answered` or `failed`. It is pure.
class DirectorySchedule {
 public:
  enum class Question : std::uint8_t { certificate, chain };

  /// A revocation is heard within this time while a directory is in contact (P3 allows 60 s).
  static constexpr Millis chain_period{5000};
  /// Likewise where nobody has asked for anything for a while.
  static constexpr Millis chain_period_idle{30'000};
  static constexpr std::chrono::hours certificate_renewal{10 * 24};
  /// Until a home whose certificate is refused asks for another.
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
  /// Whether `directory` is connected, and tells dormant homes that their account changes.
  [[nodiscard]] bool wakes_homes(const NodeId& directory) const;

  /// The directory to ask, if any is connected.
  [[nodiscard]] std::optional<NodeId> current() const;
  /// The nearest directory, if it is connected and the home has turned from it.
  [[nodiscard]] std::optional<NodeId> nearest_passed_over() const;
  void turn_from(const NodeId& directory);
  void turn_to(const NodeId& directory) { turn_ = rank_of(directory); }
  void turn_to_nearest() { turn_ = 0; }

  [[nodiscard]] Instant due(Question question) const {
    return question == Question::chain ? chain_due_ : certificate_due_;
  }
  void ask_at(Question question, Instant when);
  /// Like `ask_at`, but it never postpones the question.
  void ask_by(Question question, Instant when) { ask_at(question, std::min(due(question), when)); }
  void chain_asked(bool is_idle, Instant now);
  void certified(Instant now) { certificate_due_ = now + certificate_renewal; }
  /// Whoever signed it may have been struck; or the super-peer knows the signer not yet.
  void certificate_refused(Instant now) {
    ask_by(Question::certificate, now + certificate_patience);
  }

  void answered() { failures_ = 0; }
  void failed(Question question, const NodeId& directory, ErrorCode why, Instant now);
  /// No question has failed since the last answer.
  [[nodiscard]] bool is_answering() const { return failures_ == 0; }

 private:
  /// The position in `wanted_`, or its size for a directory that is not there.
  [[nodiscard]] std::size_t rank_of(const NodeId& directory) const;

  std::vector<NodeId> wanted_;
  std::map<NodeId, PeerInfo> up_;
  std::size_t turn_ = 0;  ///< In `wanted_`: the one to ask if it is connected.
  unsigned failures_ = 0;
  Instant chain_due_{};
  Instant certificate_due_{};
};

}  // namespace hearth::home
