#pragma once

#include "actors/link/link_session.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace hearth::link {

/// SessionTable owns the sessions of a link, finds them by number and by peer, and limits how many
/// there are, in all and from one source. After `add`, a session is inbound (`mark_stranger`) or
/// one that we asked for (`mark_expected`), until `prove` marks it as authenticated. It ends with
/// `remove`, and then needs `release_peer` if authenticated. Iteration is oldest first. It is pure.
class SessionTable {
 public:
  explicit SessionTable(const LinkLimits& limits) : limits_(limits) {}

  /// The returned reference stays valid until `remove`.
  LinkSession& add(ChannelMachine channel, Instant now);
  void mark_stranger(LinkSession& session, const std::string& source);
  /// Marks a session that we dialled or tunnelled. Requests to `peer`, if given, wait for it.
  void mark_expected(LinkSession& session, const std::optional<NodeId>& peer);
  /// Marks the session as authenticated. From now on `of_peer` finds it.
  void prove(LinkSession& session, PeerInfo peer);
  std::optional<LinkSession> remove(std::uint64_t number);
  /// Removes the peer's entry for `of_peer`. Returns false if a newer session has taken that entry.
  [[nodiscard]] bool release_peer(const LinkSession& removed);

  /// Peeks at the next session number. `take_number` consumes one, also to number a tunnel.
  [[nodiscard]] std::uint64_t next_number() const { return last_ + 1; }
  [[nodiscard]] std::uint64_t take_number() { return ++last_; }

  [[nodiscard]] LinkSession* find(std::uint64_t number);
  [[nodiscard]] const LinkSession& at(std::uint64_t number) const { return *by_number_.at(number); }
  [[nodiscard]] LinkSession* of_peer(const NodeId& peer);
  [[nodiscard]] bool expects(const NodeId& peer) const;

  /// Returns the unauthenticated session, if any, to close before accepting one from `source`.
  [[nodiscard]] std::optional<std::uint64_t> stranger_to_evict(const std::string& source) const;
  /// Whether the session limits leave no room for `fresh`, which has authenticated as `peer`.
  [[nodiscard]] bool is_crowded(const LinkSession& fresh, const NodeId& peer) const;

  /// Returns the matching sessions' numbers, not pointers, as closing one session may close others.
  template <class Predicate>
  [[nodiscard]] std::vector<std::uint64_t> select(const Predicate& matches) const {
    std::vector<std::uint64_t> numbers;
    for (const auto& [number, session] : sessions_) {
      if (matches(session)) {
        numbers.push_back(number);
      }
    }
    return numbers;
  }
  /// Returns the numbers of the matching unauthenticated sessions, inbound ones first.
  template <class Predicate>
  [[nodiscard]] std::vector<std::uint64_t> select_unproven(const Predicate& matches) const {
    std::vector<std::uint64_t> numbers;
    for (const auto* unproven : {&strangers_, &expected_}) {
      for (const auto number : *unproven) {
        if (matches(at(number))) {
          numbers.push_back(number);
        }
      }
    }
    return numbers;
  }

  [[nodiscard]] auto begin() { return sessions_.begin(); }
  [[nodiscard]] auto after(std::uint64_t number) { return sessions_.upper_bound(number); }
  [[nodiscard]] auto end() { return sessions_.end(); }
  [[nodiscard]] const std::set<std::uint64_t>& strangers() const { return strangers_; }
  [[nodiscard]] const std::set<std::uint64_t>& expected() const { return expected_; }
  [[nodiscard]] bool empty() const { return sessions_.empty(); }
  [[nodiscard]] std::size_t size() const { return sessions_.size(); }
  [[nodiscard]] std::size_t peers() const { return by_peer_.size(); }

 private:
  const LinkLimits& limits_;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, LinkSession> sessions_;
  /// A hash index of `sessions_`, for busy servers. Never iterate it, since its order is arbitrary.
  std::unordered_map<std::uint64_t, LinkSession*> by_number_;
  std::map<NodeId, std::uint64_t> by_peer_;
  std::set<std::uint64_t> strangers_;  ///< Accepted sessions that are not authenticated yet.
  std::set<std::uint64_t> expected_;   ///< Dialled or tunnelled sessions, until authenticated.
  std::map<std::string, std::size_t> strangers_by_source_;
  std::map<std::string, std::size_t> proven_by_source_;
};

}  // namespace hearth::link
