#pragma once

#include "actors/directory/attachment_index.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/directory/presence_messages.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/node_list.hpp"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace hearth::directory {

/// Which home is attached to which super-peers now. Soft state: super-peers renew it, and tell it
/// anew where it is not what they know. Pure.
class PresenceTable {
 public:
  /// Outlives two renewals (every 5 s) that did not come. With a look for those that are over every
  /// second and the way of the last report, what is gone has vanished after 15 s.
  static constexpr Millis lease{13'000};

  /// For so long after it has left a super-peer, edges are told to expect a home back.
  static constexpr Millis expected_back{5000};

  /// How long a new table waits for a super-peer's first report. They dial at least every 5 s.
  static constexpr Millis first_report_patience{6000};

  /// `part_size` must be that of the super-peers. Only a scaled drill has another.
  explicit PresenceTable(std::size_t part_size = limits::presence_homes_max)
      : part_size_(part_size) {}
  PresenceTable(const PresenceTable&) = delete;
  PresenceTable& operator=(const PresenceTable&) = delete;

  /// Call it when the directory starts.
  void await_reports(const seal::NodeList& nodes, Instant now);
  /// Whether some super-peer that may be alive has yet to tell all its homes for the first time.
  [[nodiscard]] bool is_filling() const { return !awaited_.empty(); }

  enum class Outcome {
    taken,
    stale,    ///< Of an earlier life of the super-peer: ignored.
    differs,  ///< Taken, and yet not all homes are known, or too many.
  };
  Outcome report(const NodeId& super_peer, const ReportPresence& report, Instant now);

  /// Super-peers that are not in the list are gone, and all that was attached there.
  void keep_listed(const seal::NodeList& nodes);

  /// Super-peers whose lease is over, and all that was attached there, are gone.
  void expire(Instant now);

  /// The super-peers of `home`, the one where it arrived last first; at most
  /// `limits::super_peers_per_home_max`.
  [[nodiscard]] std::vector<NodeId> super_peers_of(const NodeId& home) const;

  /// Whether a super-peer says that the short address of `home` is on.
  [[nodiscard]] bool takes_name(const NodeId& home) const;

  /// The release of an attached `home`, or 0 if no super-peer has told it.
  [[nodiscard]] std::uint32_t release_of(const NodeId& home) const;

  /// The home whose id begins with `label`, if it is attached or expected back.
  [[nodiscard]] std::optional<NodeId> home_with(const edge::HomeLabel& label) const;

  [[nodiscard]] std::size_t home_count() const { return attached_.home_count(); }
  /// Up to `count` attached homes whose ids are above `after`, in the order of their ids.
  [[nodiscard]] std::vector<NodeId> homes_after(const NodeId& after, std::size_t count) const;

  /// Calls `visit` with every super-peer and home that is attached there, in the order of the
  /// homes.
  template <class Visit>
  void each_attached(const Visit& visit) const {
    attached_.each_from({}, [&visit](const Attachment& row) {
      visit(*row.super_peer, row.home);
      return true;
    });
  }

 private:
  struct SuperPeer {
    std::uint64_t epoch = 0;
    Instant lease_end{};
    std::uint32_t round = 0;     ///< Counts the reports that began to tell all.
    bool telling = false;        ///< The round is not over.
    std::uint64_t in_round = 0;  ///< Its homes that this round has named.
    PresenceDigest digest;       ///< Of all its homes.
  };
  using KnownSuperPeer = std::map<NodeId, SuperPeer>::value_type;

  void arrive(KnownSuperPeer& known, const NodeId& home, bool takes_name, std::uint32_t release);
  void depart(KnownSuperPeer& known, const NodeId& home);
  void depart_all(KnownSuperPeer& known);
  static void begin_round(SuperPeer& super_peer);
  void end_round(KnownSuperPeer& known);
  [[nodiscard]] bool do_digests_match_rows() const;

  std::size_t part_size_;
  std::map<NodeId, SuperPeer> super_peers_;
  AttachmentIndex attached_;            ///< Its rows point to the keys of `super_peers_`.
  std::map<NodeId, Instant> departed_;  ///< Until when each is expected back.
  std::set<NodeId> awaited_;
  Instant awaited_until_{};
};

}  // namespace hearth::directory
