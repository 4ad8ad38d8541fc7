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
/// there are, in all and from one source. After `add`, a session is either a stranger
/// (`mark_stranger`) or one that we asked for (`mark_expected`), until `prove`. It ends with
/// `remove`, and a proven one then needs `release_peer`. Iteration is oldest first. It is pure.
class SessionTable {
 public:
  explicit SessionTable(const LinkLimits& limits) : limits_(limits) {}

  /// The session stays at its address until `remove`.
  LinkSession& add(ChannelMachine channel, Instant now);
  void mark_stranger(LinkSession& session, const std::string& source);
  /// Without `peer`, no request waits for the session.
  void mark_expected(LinkSession& session, const std::optional<NodeId>& peer);
  /// From now on `of_peer` finds this session.
  void prove(LinkSession& session, PeerInfo peer);
  std::optional<LinkSession> remove(std::uint64_t number);
  /// Returns false if a newer session of the peer has taken the place of `removed`.
  [[nodiscard]] bool release_peer(const LinkSession& removed);

  /// The number that `add` gives next. `take_number` uses it up, for a tunnel.
  [[nodiscard]] std::uint64_t next_number() const { return last_ + 1; }
  [[nodiscard]] std::uint64_t take_number() { return ++last_; }

  [[nodiscard]] LinkSession* find(std::uint64_t number);
  [[nodiscard]] const LinkSession& at(std::uint64_t number) const { return *by_number_.at(number); }
  [[nodiscard]] LinkSession* of_peer(const NodeId& peer);
  [[nodiscard]] bool expects(const NodeId& peer) const;

  /// The stranger that must go before one more is accepted from `source`.
  [[nodiscard]] std::optional<std::uint64_t> stranger_to_evict(const std::string& source) const;
  /// Whether there is no room for `fresh`, which has proven to be `peer`.
  [[nodiscard]] bool is_crowded(const LinkSession& fresh, const NodeId& peer) const;

  /// Returns numbers, because ending one session may end others.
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
  /// Like `select`, but looks only at the strangers and then at the expected sessions.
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
  /// Of `sessions_`, for servers with thousands; never iterated, since its order means nothing.
  std::unordered_map<std::uint64_t, LinkSession*> by_number_;
  std::map<NodeId, std::uint64_t> by_peer_;
  std::set<std::uint64_t> strangers_;  ///< Accepted, not proven.
  std::set<std::uint64_t> expected_;   ///< Ours, or of a tunnel, and not proven.
  std::map<std::string, std::size_t> strangers_by_source_;
  std::map<std::string, std::size_t> proven_by_source_;
};

}  // namespace hearth::link
