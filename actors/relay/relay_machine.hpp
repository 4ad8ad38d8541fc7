#pragma once
// The super-peer's judgement: which homes are reachable here, which clients may reach them and for
// how long, and what is charged. It knows ids, keys and byte counts, never content.
//
// A client needs a ticket for every home; while it stands, the client may have tunnels and streams
// to that home. Tickets and certificates are verified offline. Runs in the actor "relay".

#include "actors/relay/admission.hpp"
#include "actors/relay/browser_pairs.hpp"
#include "actors/relay/ejection.hpp"
#include "actors/relay/line_watch.hpp"
#include "actors/relay/outdated_homes.hpp"
#include "actors/relay/presence_reporter.hpp"
#include "actors/relay/relay_ports.hpp"
#include "actors/relay/suspension_list.hpp"
#include "actors/relay/usage_outbox.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/edge_sessions.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/header.hpp"
#include "messages/seal/node_list.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::relay {

/// Pure but for reading rows when it starts. Bills are records, each with its row, which goes when
/// the account's group has counted it:
///   u<account id><month>   UsageBill
/// The snapshot is the last epoch, and whether it drains; with it and the rows the records below it
/// may go.
class RelayMachine {
 public:
  using External = RelayExternal;
  using Command = RelayCommand;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "relay";
  static constexpr storage::StreamId stream{0x72656c6179};  // "relay"

  /// `clock` and the log outlive the machine.
  RelayMachine(NodeId self, seal::NodeList nodes, const WallClock& clock, RelayLimits limits = {});

  /// Reads its stream: the epoch is one above the last. Errors: as `LogReader::replay`.
  Result<void> recover(const storage::LogReader& log);

  Effects start(Instant now);
  Effects step(const Delivered& message, Instant now);
  Effects step(const Answered& answer, Instant now);
  Effects step(const PeerUp& up, Instant now);
  Effects step(const PeerDown& down, Instant now);
  Effects step(const TimerFired& fired, Instant now);
  Effects step(const NodesListed& listed, Instant now);
  Effects step(const External& event, Instant now);

  [[nodiscard]] std::uint64_t epoch() const { return epoch_; }
  [[nodiscard]] RelayCounts counts() const;
  [[nodiscard]] bool is_draining() const { return draining_; }
  /// Those that are attached here.
  [[nodiscard]] const std::set<NodeId>& homes() const { return presence_.homes(); }
  [[nodiscard]] const EdgeSessions& edges() const { return edges_; }

 private:
  struct Peer {
    PeerInfo info;
    /// Of a home whose certificate was verified in this session: until when.
    std::optional<WallTime> certified_until;
    AccountId account;              ///< That this certificate names.
    std::uint64_t tunnel_last = 0;  ///< Of a client: the highest number that it has named.
    Instant leave_due{};            ///< When it may be told again to leave.
    bool may_park = false;          ///< As the engine was told.
    bool takes_name = false;        ///< Of a home: its short address is on.
    std::set<NodeId> callers = {};  ///< Of a home: the clients that had tunnels in this session.
  };
  struct Tunnel {
    std::uint64_t client_session = 0;
    std::uint64_t client_tunnel = 0;
    std::uint64_t home_session = 0;
  };
  /// A client's leave to reach a home.
  struct Standing {
    Instant ends;
    std::vector<Tunnel> tunnels;  ///< Oldest first.
    std::vector<PairId> pairs;
    bool is_refused = false;  ///< The home has turned the client away since it last let it in.
  };
  struct TunnelOffer {
    ReplyTo reply_to;
    Header request;
    ClientAndHome parties;
    Tunnel tunnel;
    std::uint64_t home_tunnel = 0;
  };
  struct DialOrder {
    ConnectionId connection = 0;
    ClientAndHome parties = {};
    PairId browser = 0;  ///< Zero for the stream of a client.
  };
  struct PresenceReport {
    NodeId to;
    Instant since;
  };
  struct BillTold {
    directory::ReportUsage report;
    NodeId to;
  };
  struct SuspensionsAsked {};
  /// A short request to a directory, and then the same one padded.
  struct LineTest {
    NodeId to;
    Instant since;
    bool is_padded = false;
  };
  using Pending =
      std::variant<TunnelOffer, DialOrder, PresenceReport, BillTold, SuspensionsAsked, LineTest>;
  struct Stream {
    ClientAndHome parties;
    AccountId account;  ///< That pays.
  };

  Result<void> attach(const Delivered& message);
  Result<void> offer_tunnel(const Delivered& message, const Header& header, Instant now,
                            Effects& out);
  Result<void> present_ticket(const Delivered& message, Instant now, Effects& out);
  Result<void> introduce_edge(const Delivered& message, Instant now, Effects& out);
  Result<void> take_name(const Delivered& message);
  Result<void> take_vouch(const Delivered& message, Effects& out);

  void on(const TunnelOffer& offer, const Answered& answer, Instant now, Effects& out);
  void on(const DialOrder& order, const Answered& answer, Instant now, Effects& out);
  void on(const PresenceReport& report, const Answered& answer, Instant now, Effects& out);
  void on(const BillTold& told, const Answered& answer, Instant now, Effects& out);
  void on(const OpenWanted& wanted, Instant now, Effects& out);
  void on(const PairsMetered& metered, Instant now, Effects& out);
  void on(const PairEnded& ended, Instant now, Effects& out);
  void on(const DrainAsked& asked, Instant now, Effects& out);
  void on(const AccountThrottled& notice, Instant now, Effects& out);

  Result<void> admit(const OpenWanted& wanted, Instant now, Effects& out);
  Result<void> admit_browser(const OpenWanted& wanted, Effects& out);
  /// The home, if it is attached and its account may begin one more stream.
  [[nodiscard]] Result<const Peer*> payer_for(const NodeId& home) const;
  [[nodiscard]] PairId next_pair() { return (epoch_ << 32U) | next_pair_++; }
  static void cut(std::vector<PairId> pairs, ErrorCode reason, Effects& out);
  /// Verifies `ticket` and lets the client's leave last as long as it says.
  Result<Standing*> extend_standing(const PeerInfo& client, const NodeId& home, BytesView ticket,
                                    Instant now);
  [[nodiscard]] const Peer* session_of(const Delivered& message) const;
  [[nodiscard]] const Peer* attached(const NodeId& home) const;
  [[nodiscard]] std::size_t streams_of(const NodeId& node) const;

  void forget_session(const NodeId& node, Instant now, Effects& out);
  void end_tunnels(const ClientAndHome& parties, Standing& standing, std::size_t keep,
                   Effects& out);
  void end_overdue(Instant now, Effects& out);
  [[nodiscard]] bool do_counts_match_pairs() const;
  [[nodiscard]] bool may_park(const NodeId& id, const Peer& peer, Instant now) const;
  void review_parking(const NodeId& id, Instant now, Effects& out);
  void note_verdict(const ClientAndHome& parties, const Answered& answer, Instant now,
                    Effects& out);
  void on_slow(const NodeId& client, const AccountId& account, Instant now, Effects& out);
  void test_line(const LineTest& test, Millis budget, Effects& out);
  void on(const LineTest& test, const Answered& answer, Instant now, Effects& out);
  void send_away(Instant now, Effects& out);
  void tell_to_leave(const NodeId& id, Peer& peer, Instant now, Effects& out);
  /// How much of what it takes it has: of `link::load_full`.
  [[nodiscard]] std::uint16_t load() const;
  void tell_load(Effects& out);
  void relieve(Instant now, Effects& out);
  void release_edge(const NodeId& edge, Instant now, Effects& out);
  void cut_what_stayed(Effects& out);
  void detach(const NodeId& home, Peer& peer, Effects& out);
  void note_departure(const NodeId& home, const Peer& peer);
  void report_presence(Instant now, Effects& out);
  void snapshot_into(storage::Append& append);

  // ---- bills ----

  [[nodiscard]] Result<void> check_quota(const Peer& home) const;
  [[nodiscard]] Result<void> check_outbox(const Peer& home) const;
  [[nodiscard]] directory::UsageMonth this_month() const;
  void charge(const PairMetered& metered);
  void end_account(const BillTold& told, Effects& out);
  void write_bills(Effects& out);
  void tell_bills(Instant now, Effects& out);

  // ---- suspension ----

  [[nodiscard]] std::vector<NodeId> connected_directories() const;
  void ask_for_suspensions(Instant now, Effects& out);
  void on(const SuspensionsAsked& asked, const Answered& answer, Instant now, Effects& out);
  [[nodiscard]] Result<void> check_suspension(const PeerInfo& client, const NodeId& home) const;
  [[nodiscard]] bool is_suspended(const ClientAndHome& parties) const;
  void cut_suspended(Effects& out);

  /// Super-peers take turns by their place in the node list, and each failure moves one on to the
  /// next of `directories`, which must not be empty.
  [[nodiscard]] NodeId choose_directory(const std::vector<NodeId>& directories,
                                        std::size_t failures) const;
  [[nodiscard]] Header header_to(const NodeId& node, const char* actor) const;
  void ask(Pending pending, Ask request, Effects& out);

  NodeId self_;
  Admission admission_;
  const WallClock& clock_;
  RelayLimits limits_;
  PresenceReporter presence_;
  std::uint64_t epoch_ = 0;
  Ejection ejection_;
  LineWatch line_;
  Instant line_test_due_{};
  bool is_ejected_ = false;  ///< As of the last tick or report.
  bool draining_ = false;
  std::size_t peers_to_tell_ = 0;  ///< The most that it has had since it began to send them away.
  Instant drain_ends_{};  ///< Then what has not moved is cut. After a restart nothing is left.
  std::size_t streams_cut_ = 0;
  std::uint16_t load_told_ = 0;
  Instant overdue_at_{};  ///< No ticket ends before, and certificates are looked at again.
  std::uint64_t next_token_ = 1;
  std::uint64_t next_tunnel_ = 1;
  std::uint32_t next_pair_ = 1;
  std::map<NodeId, Peer> peers_;
  std::map<ClientAndHome, Standing> standings_;
  std::map<PairId, Stream> pairs_;
  std::map<NodeId, std::size_t> streams_by_node_;  ///< Of clients and of homes.
  OutdatedHomes outdated_;
  EdgeSessions edges_;
  BrowserPairs browsers_;
  std::map<std::uint64_t, Pending> pending_;
  UsageOutbox usage_;
  SuspensionList suspended_;
  std::size_t bills_refused_ = 0;
  std::optional<directory::UsageMonth> billed_month_;  ///< In which bills were last written.
  struct Closed {
    WallTime until;  ///< When the last certificate of its homes is over.
    NodeId said_by;
  };
  /// Accounts that were deleted. After a restart their groups say it again, with the next bill.
  std::map<AccountId, Closed> closed_;
  storage::Sequence sequence_ = 0;  ///< Of the last record, durable or not.
  storage::Sequence snapshot_at_ = 0;
};

}  // namespace hearth::relay
