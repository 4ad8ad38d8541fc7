#pragma once

#include "actors/client/stream_receiver_machine.hpp"

#include <cstdint>
#include <optional>

namespace hearth::client {

/// Resume is what a stream does after a break.
struct Resume {
  enum class Step : std::uint8_t {
    retry,  ///< Ask for a new plan after `delay`.
    rest,   ///< Wait until `ResumePolicy::taken` says to resume.
    give_up,
  };

  Step step = Step::give_up;
  Millis delay{0};

  friend bool operator==(const Resume&, const Resume&) = default;
};

/// ResumePolicy makes every decision about one stream that outlives a connection: when to try
/// again, to rest, to give up, and to leave a slow super-peer. For each connection call `question`,
/// `planned`, then `received` and `paced` as the receiver reports them, and `after_break`. It is
/// pure.
class ResumePolicy {
 public:
  /// A stream that has never begun has a client waiting that knows nothing yet. It is tried twice
  /// at least, also where the first super-peer only falls silent.
  static constexpr Millis patience_to_begin{8000};
  static_assert(patience_to_begin > stream_opening_max);
  static constexpr Millis patience_to_go_on{10'000};
  /// A consumer with so many untaken bytes is in no hurry, so patience does not run out. It is
  /// below the least that a stream at the end of its credit leaves.
  static constexpr std::uint64_t full_bytes = credit_min / 2;
  /// Each connection brings new credit, so none is opened while so many bytes are untaken.
  static constexpr std::uint64_t untaken_max = 2 * credit_max;
  /// A full consumer that took nothing for so long is paused.
  static constexpr Millis pause_after{1000};

  /// A connection is left for a better path only when it has run so long: a short stream ends
  /// first.
  static constexpr Millis move_after{500};

  struct Taken {
    std::uint64_t of_connection = 0;  ///< Bytes to report to the present receiver.
    bool resumes = false;             ///< The rest is over: ask for a plan.
  };

  /// A transcode does not rest for a pause, because its home keeps the job only for seconds.
  explicit ResumePolicy(Instant now, bool is_transcode = false)
      : progress_at_(now), taken_at_(now), is_transcode_(is_transcode) {}

  /// The question for the next connection. It sets the request's credit.
  [[nodiscard]] PlanStream question(const NodeId& home, home::StreamRequest request) const;
  void planned(const StreamRoute& route, Instant now);
  /// Media came and was given to the consumer.
  void received(std::uint64_t bytes, Instant now);
  [[nodiscard]] Taken taken(std::uint64_t bytes, Instant now);
  [[nodiscard]] std::uint64_t untaken() const { return old_untaken_ + new_untaken_; }
  [[nodiscard]] bool is_resting() const { return resting_; }

  /// What playing the media takes on average. Without it a stream is never too slow.
  void set_needed_rate(std::uint64_t bytes_per_s) { needed_ = bytes_per_s; }
  /// Takes `ReceiverEffects::pace`.
  void paced(std::uint64_t bytes_per_s) { pace_ = bytes_per_s; }
  /// The break to make on purpose, if the stream should try another super-peer.
  [[nodiscard]] std::optional<StreamBroken> too_slow(Instant now);

  /// The route of the present connection, if there is one.
  [[nodiscard]] const std::optional<StreamRoute>& route() const { return route_; }
  /// A better path is there: returns the break to make on purpose, unless it is too early.
  [[nodiscard]] std::optional<StreamBroken> move(Instant now);

  /// A connection through a dead super-peer would wait seconds for its deadline, but the link knows
  /// within one. Call `watch` this long after `planned`, and ask the question that it returns.
  static constexpr Millis watch_after{400};
  /// The question whose answer says that the super-peer is lost. Empty if media has come, or the
  /// path is direct.
  [[nodiscard]] std::optional<PlanStream> watch(const NodeId& home) const;
  /// Call after media or a pace, and treat the question like that of `watch`. It reports the
  /// super-peer that was left as slow once the stream keeps up elsewhere. A transcode, whose pace
  /// says nothing about its path, asks instead whether its super-peer wants to be left.
  [[nodiscard]] std::optional<PlanStream> follow_up(const NodeId& home, Instant now);
  /// Takes the answer to `watch`, and returns the break to make if another super-peer is there.
  [[nodiscard]] std::optional<StreamBroken> watched(const PlanStream& question,
                                                    const Result<Answer>& answer) const;

  [[nodiscard]] Resume after_break(const StreamBroken& broken, Instant now);

 private:
  [[nodiscard]] bool must_rest(Instant now) const;
  [[nodiscard]] std::uint64_t enough() const;

  /// A super-peer that the stream has just left as slow, and what has come since.
  struct Suspect {
    NodeId super_peer;
    Instant left_at;
    Instant first_media_at{};
    std::uint64_t bytes = 0;
  };

  Instant progress_at_;
  Instant taken_at_;
  bool is_transcode_;
  std::uint32_t attempt_ = 0;
  std::uint32_t in_vain_ = 0;  ///< Breaks since the last progress.
  bool begun_ = false;
  bool has_media_ = false;  ///< The present connection has brought some.
  bool resting_ = false;
  bool moving_ = false;
  std::uint64_t old_untaken_ = 0;  ///< Given to the consumer by connections that are over.
  std::uint64_t new_untaken_ = 0;  ///< Given by the present connection.

  std::optional<StreamRoute> route_;  ///< Of the present connection.
  Instant planned_at_{};
  std::uint64_t needed_ = 0;
  std::optional<std::uint64_t> pace_;
  std::optional<SlowRelay> slow_;  ///< Repeated in every question until a plan comes.
  std::optional<Suspect> suspect_;
  Instant watch_due_{};
};

}  // namespace hearth::client
