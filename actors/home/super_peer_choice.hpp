#pragma once

#include "actors/home/neighbourhood.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// Which super-peers a home keeps connections to: the best two of its neighbourhood, primary and
/// standby. While fewer than two of the chosen ones are connected, further ones stand in, one more
/// every 3 s, or every half second while none is; once better ones have been enough for a minute,
/// they may go. Those that might be better are met for a moment, but the home is not attached
/// there. While the primary is down, one other super-peer of its region is chosen as well.
///
/// A home that has one super-peer waits for an overloaded candidate that has named a time, for at
/// most `expected_for`. More candidates would all take it in the end, and use the handshakes that
/// other homes need. Once two are connected, it stops dialling the stand-ins behind them, except
/// those where it has been attached.
///
/// One that drains or is full is closed: the next one takes its place at once, and it is left when
/// the home is attached to others, after 2 s for its clients to move. It is not chosen again for
/// ten minutes, or for half of one where fewer than two others are left, unless no other answers.
///
/// A home that was cut off for 1 s and then meets a busy super-peer is probably one of very many,
/// as after a restart of all servers. It yields to those that have none yet: for `yield_for` it
/// dials no other, and for `returning_for` only the best two. Pure.
class SuperPeerChoice {
 public:
  static constexpr std::size_t wanted = 2;
  static constexpr Millis patience{3000};
  static constexpr Millis patience_alone{500};
  static constexpr Millis expected_for{30'000};  ///< Longer than any time that a server may name.
  static constexpr Millis calm{60'000};
  static constexpr Millis closed_for{600'000};
  static constexpr Millis closed_for_want{30'000};
  static constexpr Millis cut_off_least{1000};
  static constexpr Millis yield_for{28'000};  ///< Nearly all the time that P6 allows.
  static constexpr Millis returning_for{60'000};
  /// Of `link::load_full`. These are 1,200 homes on a machine with 4 GB.
  static constexpr std::uint16_t load_busy = 100;

  explicit SuperPeerChoice(Neighbourhood around);

  /// Where the home is to be attached, those that are being left last. Changes with every call
  /// below.
  [[nodiscard]] std::vector<NodeId> chosen() const;
  /// The same in the order for clients, which puts the primary's region first.
  [[nodiscard]] std::vector<NodeId> nearest_first() const;
  [[nodiscard]] bool is_chosen(const NodeId& id) const;
  [[nodiscard]] bool is_being_left(const NodeId& id) const;
  /// To be connected: the chosen ones, and those that it gets to know.
  [[nodiscard]] std::vector<NodeId> connected() const;

  /// Those that were chosen stay so, if they are still among them.
  void replace(std::vector<PlacedNode> places);
  /// A connection to `id` has come up. `load`: as in `PeerInfo`.
  void met(const NodeId& id, Millis round_trip, std::uint16_t load, Instant now);
  /// `id` has refused a call, and is called again after `wait`.
  void expect(const NodeId& id, Millis wait, Instant now);
  /// `id` wants the home elsewhere, or has no room for it.
  void close(const NodeId& id, Instant now);
  /// `id` has taken the home.
  void open(const NodeId& id);

  using Predicate = Neighbourhood::Predicate;
  void review(const Predicate& is_up, const Predicate& is_attached, Instant now);
  /// As of the last review: as many as wanted are there, and none beyond.
  [[nodiscard]] bool is_settled() const {
    return state_ == State::enough && leaving_.empty() && looked_at_.empty() && !returned_at_;
  }

 private:
  enum class State : std::uint8_t { enough, too_few, too_many };
  /// Where fewer are enough than before, their time begins anew.
  void enter(State state, std::size_t enough, Instant now);
  /// The rank of the next candidate in the primary's region, or 0 if it has none.
  [[nodiscard]] std::size_t neighbour_rank() const;
  void choose_again();
  [[nodiscard]] bool expects_one(Instant now) const;
  void drop_unconnected(std::size_t enough, const Predicate& is_up);
  void yield_to_others(const NodeId& met, Instant now);
  void review_return(bool is_connected, Instant now);
  void reopen(Instant now);
  void look_around(Instant now);
  void leave_closed(const Predicate& is_attached);

  struct Refusals {
    Instant first;
    Instant answer_due;  ///< Of the call at the time that was named last.
  };

  Neighbourhood around_;
  std::map<NodeId, Refusals> refusals_;
  std::map<NodeId, Instant> closed_since_;
  std::vector<NodeId> leaving_;     ///< Closed, and still to be connected.
  std::vector<NodeId> candidates_;  ///< Those that are not closed, the best first.
  std::vector<NodeId> used_;        ///< The chosen ones where the home is or was attached.
  std::size_t chosen_ = 0;          ///< The first of the candidates.
  State state_ = State::enough;
  std::size_t enough_ = 0;  ///< That many of the best are.
  Instant since_{};
  std::vector<NodeId> looked_at_;           ///< Not met yet, and perhaps better.
  std::map<NodeId, Instant> looked_since_;  ///< Of these, and of those that did not come up.
  Instant look_due_{};
  std::optional<Instant> cut_off_since_;  ///< While none of the chosen is connected.
  std::optional<NodeId> only_;            ///< The one that is dialled while the home yields.
  std::optional<Instant> returned_at_;    ///< When it began to yield, for `returning_for`.
};

}  // namespace hearth::home
