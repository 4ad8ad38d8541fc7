#pragma once
// The whole of a link but its wire: sessions, who waits for what, credit, deadlines, what peers
// may send, dialling, tunnels. Pure: no clock, no sockets, no actors; it runs unchanged over TCP
// and over simulated pipes. What it wants done comes out of `take_outputs`, in order.
//
// A session is a channel over a pipe. A peer has at most one proven session that counts, the
// newest. Where both sides dialled at once, both keep the connection that the smaller node id
// dialled. Of two processes with the same keys the elder keeps its session.

#include "actors/link/dial_plan.hpp"
#include "actors/link/handshake_pace.hpp"
#include "actors/link/link_limits.hpp"
#include "actors/link/link_output.hpp"
#include "actors/link/link_session.hpp"
#include "actors/link/node_list_gossip.hpp"
#include "actors/link/peer_probe.hpp"
#include "actors/link/request_table.hpp"
#include "actors/link/spare_table.hpp"
#include "actors/link/time_sync.hpp"
#include "actors/link/tunnel_table.hpp"
#include "actors/runtime/step.hpp"
#include "messages/seal/node_list.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace hearth::link {

struct LinkOptions {
  LinkSelf self;
  seal::NodeList nodes;           ///< Already verified.
  std::vector<SigningKey> roots;  ///< Who may sign the next one.
  LinkLimits limits;
  std::uint64_t seed = 0;  ///< Of the jitter of dialling; need not be secret.
  /// The bytes of `nodes`. Without them the link exchanges no lists.
  seal::SignedListBytes signed_list = {};
  /// A server whose clock is refuted by the others does not tell the time again.
  std::function<bool()> is_clock_trusted = [] { return true; };
};

class LinkMachine final {
 public:
  explicit LinkMachine(LinkOptions options);
  LinkMachine(const LinkMachine&) = delete;  // sessions point into it
  LinkMachine& operator=(const LinkMachine&) = delete;

  // ---- from actors of this node ----

  /// From now on requests to `actor` are delivered.
  void bind(std::string actor) { actors_.insert(std::move(actor)); }

  /// Ends in exactly one `AnswerAsker` for `asker`, within the budget (at most
  /// `limits::request_budget_max`). Errors: `overloaded` and `unreachable` (nothing was sent),
  /// `timed_out` and `outcome_unknown` (it was, and may have happened), or what the peer says.
  /// One to this node itself goes to its actor without any wire, under the same limits.
  /// A peer that is neither connected, nor to be kept connected, nor on its way through a tunnel
  /// is unreachable at once.
  void ask(std::uint64_t asker, const Ask& ask, const LinkTime& at);
  /// Dropped, and counted, when the peer is not connected or far behind.
  void tell(const Tell& tell, const LinkTime& at);
  /// Dropped when the asker's session is over or its budget is spent.
  void reply(const Reply& reply, const LinkTime& at);
  void order(const LinkOrder& order, const LinkTime& at);

  // ---- from the wire ----

  /// The number of a new connection. `source` groups addresses that one party controls.
  [[nodiscard]] std::uint64_t accepted(const std::string& source, const LinkTime& at);
  void received(std::uint64_t connection, BytesView bytes, const LinkTime& at);
  /// The wire made progress; `unsent` bytes are left with it.
  void written(std::uint64_t connection, std::size_t unsent, const LinkTime& at);
  /// Connecting failed, or the connection broke.
  void closed(std::uint64_t connection, const LinkTime& at);

  // ---- from the node ----

  /// A newer list takes the place of ours; sessions with nodes that are struck or changed end, and
  /// actors hear of it (`NodesListed`).
  /// Errors: as `seal::verify_node_list`, and `value_invalid` for a list that is not newer.
  [[nodiscard]] Result<void> replace_nodes(BytesView signed_list, const LinkTime& at);

  /// Deadlines, silence, dialling: call at `wake_at`, or any time.
  void sweep(const LinkTime& at);
  /// When there is something to sweep. Nothing: never, as things are.
  [[nodiscard]] std::optional<Instant> wake_at(Instant now) const;

  [[nodiscard]] std::vector<LinkOutput> take_outputs();

  [[nodiscard]] const seal::NodeList& nodes() const { return nodes_; }
  [[nodiscard]] const Bytes& signed_list() const { return gossip_.signed_list(); }
  /// See `LinkCounters`.
  [[nodiscard]] bool needs_no_directory() const { return needs_no_directory_; }

  // ---- for tests and metrics ----

  [[nodiscard]] RequestTable::Usage usage_of(const NodeId& peer) const {
    return requests_.usage_of(peer);
  }
  [[nodiscard]] std::size_t sessions() const { return sessions_.size(); }
  [[nodiscard]] std::size_t spares() const { return spares_.size(); }
  [[nodiscard]] std::size_t peers() const { return session_by_peer_.size(); }

 private:
  using Sessions = std::map<std::uint64_t, LinkSession>;

  // link_machine.cpp: requests and answers
  void pump(const NodeId& peer, Instant now);
  void pump_own(Instant now);
  void let_go(const NodeId& node, const LinkTime& at);
  void answer(Settled settled);
  void answer_all(std::vector<Settled> settled);
  [[nodiscard]] bool is_coming(const NodeId& peer) const;
  [[nodiscard]] LinkSession* session_of(const NodeId& peer);
  [[nodiscard]] LinkSession* find(std::uint64_t number);
  void count(LinkCount what) { outputs_.emplace_back(Counted{what}); }

  // link_frames.cpp: what peers say
  void take(LinkSession& session, BytesView bytes, const LinkTime& at);
  void drain(std::uint64_t number, const LinkTime& at);
  void reject_if_flooded(std::uint64_t number, const LinkTime& at);
  void on_frame(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_message(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_answer(LinkSession& session, std::uint64_t correlation, Result<Envelope> answer,
                 Instant now);
  void on_time(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_ping(LinkSession& session, std::uint64_t correlation);
  void on_pong(LinkSession& session, std::uint64_t correlation, const LinkTime& at);
  /// To which actor, `actor_unknown`, or why the session must end.
  struct Verdict {
    std::string actor;
    ErrorCode refusal = ErrorCode::none;
    std::optional<Rejection> rejection;
  };
  void on_request(LinkSession& session, const Verdict& verdict, const FrameHeader& header,
                  Envelope envelope, Instant now);
  void on_tell(LinkSession& session, const Verdict& verdict, TrafficClass traffic,
               Envelope envelope, Instant now);
  [[nodiscard]] Verdict judge(const LinkSession& session, TrafficClass traffic,
                              const Envelope& envelope) const;
  void refuse(LinkSession& session, const FrameHeader& header, ErrorCode why);

  // link_sessions.cpp: sessions come and go
  LinkSession& add_session(ChannelMachine channel, Instant now);
  void expect(LinkSession& session, const NodeId& peer);
  void dial_due(const LinkTime& at);
  void dial(const DialPlan::Try& attempt, const LinkTime& at);
  void dial_home(const DialHome& order, Instant now);
  void dial_spares(const LinkSession& session, Instant now);
  LinkSession& connect(const seal::ListedNode& node, std::uint32_t attempt,
                       const std::optional<SessionTag>& spare_of, Instant now);
  void on_spare_proven(LinkSession& spare, const PeerProven& proven, const LinkTime& at);
  void on_proven(std::uint64_t number, const PeerProven& proven, const LinkTime& at);
  [[nodiscard]] bool wins(const LinkSession& fresh, const NodeId& peer, const LinkTime& at);
  [[nodiscard]] bool is_crowded(const LinkSession& fresh, const NodeId& peer) const;
  void make_room(const std::string& source, const LinkTime& at);
  void reject(std::uint64_t number, Rejection reason, const LinkTime& at);
  void drop(std::uint64_t number, const LinkTime& at);
  void forget(std::uint64_t number, bool tell_far_end, const LinkTime& at);
  void end_peer(const LinkSession& session, const LinkTime& at);
  void sweep_strangers(const LinkTime& at);
  void sweep_sessions(const LinkTime& at);
  void watch_clock(const LinkTime& at);
  void rest(bool is_at_rest, const LinkTime& at);
  void expect_word(LinkSession& session, Instant now) const;
  /// How closely it is watched whether the peer of a session is still there.
  struct Watch {
    Millis ping_after;
    Millis silence_max;
    Millis look_after;  ///< Of silence; before that there is nothing to see.
  };
  [[nodiscard]] Watch watch_of(const LinkSession& session) const;
  [[nodiscard]] Instant check_due(const LinkSession& session, const Watch& watch,
                                  Instant now) const;

  // link_health.cpp: round trips and overdue pongs
  void start_probing(const LinkSession& session);
  void note_use(LinkSession& session, TrafficClass traffic, Instant now);
  [[nodiscard]] Instant probe_due(const LinkSession& session, const PeerProbe& probe) const;
  [[nodiscard]] Instant silent_at(const LinkSession& session, const PeerProbe& probe) const;
  void ping(LinkSession& session, Instant now);
  void report_health(const LinkSession& session, PeerProbe& probe, Instant now);
  void sweep_probes(Instant now);
  [[nodiscard]] Instant probes_wake_at() const;

  // link_twins.cpp: processes with the same keys
  [[nodiscard]] bool is_twin(const LinkSession& fresh, const NodeId& peer);
  void hold(LinkSession& fresh, const PeerProven& proven, const LinkTime& at);
  void judge_twins(LinkSession& old, const LinkTime& at);
  void refuse_twin(LinkSession& session, const LinkSession& elder);
  [[nodiscard]] std::string address_of(const LinkSession& session) const;
  void take_over(std::uint64_t number, const LinkTime& at);
  void sweep_twins(const LinkTime& at);
  [[nodiscard]] bool may_outlive(std::uint64_t elder, Instant now);
  void on_duplicate(const LinkSession& session, const FrameReceived& frame, const LinkTime& at);

  // link_idle.cpp: homes that nobody uses
  void set_idle(const Idle& order, const LinkTime& at);
  [[nodiscard]] bool is_parked(const NodeId& node) const;
  void park_directories(const LinkTime& at);
  void dial_awaited(const LinkTime& at);
  void sweep_idle(const LinkTime& at);
  void on_beat(LinkSession& session, const LinkTime& at);
  void on_wake(const LinkSession& session, BytesView body, const LinkTime& at);
  void send_wake(const NodeId& to, BytesView body);

  // link_detours.cpp: from a home to a directory through a super-peer
  [[nodiscard]] const LinkSession* next_carrier(const LinkSession& tried) const;
  [[nodiscard]] Instant handshake_deadline(const LinkSession& session) const;
  [[nodiscard]] bool detour(const LinkSession& failed, Instant now);
  void on_detour(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  [[nodiscard]] bool pass_detour_on(const TunnelEnd& end, BytesView directory_id);
  [[nodiscard]] bool accept_detour(const TunnelEnd& end, const NodeId& via, const LinkTime& at);
  void sweep_detours(const LinkTime& at);

  // link_flow.cpp: bytes go out
  void push(LinkSession& session, OutFrame frame);
  void push_frame(LinkSession& session, FrameKind kind, std::uint64_t correlation,
                  TrafficClass traffic);
  /// Sends what waits, unless it is to wait for the next batch.
  void flush(LinkSession& session);
  void send_waiting(LinkSession& session);
  void mark_window(LinkSession& session, Bytes& out) const;
  void pong(LinkSession& session, std::uint64_t correlation);
  void transmit(LinkSession& session, Bytes bytes);
  void balance(LinkSession& session);
  void send_gossip(Instant now);
  void ask_time(const LinkTime& at);

  // link_tunnels.cpp
  void attach(const AttachTunnel& order, const LinkTime& at);
  void bridge(const BridgeTunnel& order);
  void end_bridge(const EndBridge& order);
  [[nodiscard]] LinkSession* carrier(const NodeId& node, std::uint64_t session);
  void on_tunnel(LinkSession& session, std::uint64_t tunnel, BytesView bytes, const LinkTime& at);
  void on_tunnel_closed(const TunnelEnd& end, const LinkTime& at);
  void close_tunnel(const TunnelEnd& end);
  void say_closed(const TunnelEnd& end);

  /// Of requests to this node itself.
  static constexpr std::uint64_t own_session = ~std::uint64_t{0};

  LinkSelf self_;
  seal::NodeList nodes_;
  NodeListGossip gossip_;
  TimeSync time_sync_;
  std::function<bool()> is_clock_trusted_;
  LinkLimits limits_;
  std::set<std::string, std::less<>> actors_;
  std::uint64_t session_last_ = 0;
  Sessions sessions_;
  /// Of `sessions_`, for servers with thousands; never iterated, since its order means nothing.
  std::unordered_map<std::uint64_t, LinkSession*> session_by_number_;
  std::set<std::uint64_t> strangers_;  ///< Accepted, not proven; oldest first.
  std::set<std::uint64_t> expected_;   ///< Ours, or of a tunnel, and not proven.
  std::map<std::string, std::size_t> strangers_by_source_;
  std::map<std::string, std::size_t> sessions_by_source_;  ///< Proven ones.
  std::map<NodeId, std::uint64_t> session_by_peer_;
  std::map<std::uint64_t, PeerProbe> probes_;  ///< By session.
  RequestTable requests_;
  TunnelTable tunnels_;
  DialPlan plan_;
  HandshakePace pace_;
  /// To be dialled as soon as a node list has them, and they are not parked.
  std::set<NodeId> awaited_;
  Idle idle_;
  bool keeps_directories_ = false;
  bool needs_no_directory_ = false;
  Instant beat_due_ = Instant::max();
  bool is_at_rest_ = false;             ///< Nobody uses this node.
  Instant next_check_{};                ///< Of silence and expiry.
  std::optional<Millis> clock_offset_;  ///< Of the wall clock from the steady one.
  std::optional<Instant> twin_met_at_;  ///< When another process was first said to be the elder.
  std::vector<LinkOutput> outputs_;
  SpareTable spares_{limits_, outputs_};
};

}  // namespace hearth::link
