#pragma once
// Tells every directory which homes are attached here: what changes, at most once a second, and
// every 5 s that all is as it was, which renews our lease. A digest of all homes goes with it: a
// directory that has others says so, and is told all of them, in parts. So nothing has to be known
// about what was lost on the way, or forgotten there. Decides what to say and to whom; its machine
// sends it. From the super-peer's second start on, arrivals do not wait for that second if the
// changes amount to an eighth of its homes. Full reports never wait, and several may be in flight.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/directory/presence_messages.hpp"
#include "messages/seal/node_list.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace hearth::relay {

class PresenceReporter {
 public:
  static constexpr auto batch_interval = std::chrono::seconds(1);
  static constexpr auto renewal_interval = std::chrono::seconds(5);
  /// To one directory. At a round trip of 200 ms, 120,000 homes then take about 3 s.
  static constexpr std::size_t in_flight_max = 8;

  /// `part_size` must be that of the directories. Only a scaled drill has another.
  explicit PresenceReporter(const seal::NodeList& nodes,
                            std::size_t part_size = limits::presence_homes_max)
      : part_size_(part_size) {
    replace_nodes(nodes);
  }

  void replace_nodes(const seal::NodeList& nodes);

  /// All directories: keep connections to them.
  [[nodiscard]] std::vector<NodeId> directories() const;

  void directory_up(const NodeId& directory);
  void directory_down(const NodeId& directory);

  /// Also of a home that is here, when its short address is turned on or off.
  void arrived(const NodeId& home, bool takes_name = false);
  void departed(const NodeId& home);
  /// All that have arrived and not departed.
  [[nodiscard]] const std::set<NodeId>& homes() const { return homes_; }
  /// Those of them whose short address is on.

  struct Report {
    NodeId to;
    directory::ReportPresence message;
  };
  /// What is due now. It is one report for each directory, so call again until nothing is left.
  /// Send them in this order, and call `answered` for each.
  [[nodiscard]] std::vector<Report> due(std::uint64_t epoch, Instant now);

  enum class Answer : std::uint8_t { taken, differs, failed };
  void answered(const NodeId& directory, Answer answer, Instant now);

 private:
  enum class State : std::uint8_t {
    unsure,   ///< It may have anything: ask by a digest.
    telling,  ///< All, in the order of their ids.
    told,     ///< But for `changes`.
  };
  struct Listener {
    bool is_up = false;
    std::size_t in_flight = 0;
    State state = State::unsure;
    std::optional<NodeId> told_until;  ///< While `telling`: the last that was named.
    std::map<NodeId, bool> changes;    ///< True: arrived.
    std::deque<NodeId> oldest_first;   ///< The keys of `changes`, so that none starves in a rush.
    Instant last_report{};
    Instant not_before{};
  };

  void changed(const NodeId& home, bool arrived);
  static void be(State state, Listener& listener);
  [[nodiscard]] bool is_due(const Listener& listener, std::uint64_t epoch, Instant now) const;
  [[nodiscard]] bool is_next_full(const Listener& listener) const;
  void fill(Listener& listener, directory::ReportPresence& report) const;

  std::size_t part_size_;
  std::map<NodeId, Listener> listeners_;
  std::set<NodeId> homes_;
  std::set<NodeId> named_;
  directory::PresenceDigest digest_;  ///< Of these.
};

}  // namespace hearth::relay
