#pragma once
// The whole of a link but its wire: sessions, who waits for what, credit, deadlines, what peers
// may send, dialling, tunnels. Pure: no clock, no sockets, no actors; it runs unchanged over TCP
// and over simulated pipes. What it wants done comes out of `take_outputs`, in order.
//
// A session is a channel over a pipe. A peer has at most one proven session that counts, the
// newest. Where both sides dialled at once, both keep the connection that the smaller node id
// dialled. Of two processes with the same keys the elder keeps its session.

#include "actors/link/detour_policy.hpp"
#include "actors/link/dial_plan.hpp"
#include "actors/link/failure_detector.hpp"
#include "actors/link/frame_sender.hpp"
#include "actors/link/handshake_queue.hpp"
#include "actors/link/idle_policy.hpp"
#include "actors/link/keep_alive.hpp"
#include "actors/link/link_limits.hpp"
#include "actors/link/link_output.hpp"
#include "actors/link/node_list_gossip.hpp"
#include "actors/link/request_table.hpp"
#include "actors/link/session_table.hpp"
#include "actors/link/spare_table.hpp"
#include "actors/link/time_sync.hpp"
#include "actors/link/tunnel_table.hpp"
#include "actors/link/twin_arbiter.hpp"
#include "actors/runtime/step.hpp"
#include "messages/seal/node_list.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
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
  /// Runs the work on another thread, and always hands it to `hello_answered` afterwards. Without
  /// it, the link answers each hello itself and at once.
  std::function<void(std::unique_ptr<HelloWork>)> defer_hello = {};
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

  /// The number of a new connection. `source` groups addresses that one party controls. `waited`
  /// is its time in the kernel's queue.
  [[nodiscard]] std::uint64_t accepted(const std::string& source, const LinkTime& at,
                                       Millis waited = {});
  void received(std::uint64_t connection, BytesView bytes, const LinkTime& at);
  /// See `LinkOptions::defer_hello`.
  void hello_answered(HelloWork& work, const LinkTime& at);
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
  [[nodiscard]] bool needs_no_directory() const { return idle_.needs_no_directory(); }
  [[nodiscard]] RootCensus root_census() const { return gossip_.census(); }
  [[nodiscard]] Instant overloaded_until() const { return hellos_.overloaded_until(); }

  // ---- for tests and metrics ----

  [[nodiscard]] RequestTable::Usage usage_of(const NodeId& peer) const {
    return requests_.usage_of(peer);
  }
  [[nodiscard]] std::size_t sessions() const { return sessions_.size(); }
  [[nodiscard]] std::size_t spares() const { return spares_.size(); }
  [[nodiscard]] std::size_t peers() const { return sessions_.peers(); }

 private:
  // link_machine.cpp: what this node asks
  void pump(const NodeId& peer, Instant now);
  void pump_own(Instant now);
  [[nodiscard]] bool is_coming(const NodeId& peer) const;
  void answer(Settled settled);
  void answer_all(std::vector<Settled> settled);
  void let_go(const NodeId& node, const LinkTime& at);
  void rest(bool is_at_rest, const LinkTime& at);
  void set_idle(const Idle& order, const LinkTime& at);
  void dial_deferred(const LinkTime& at);
  void send_wake(const NodeId& to, BytesView body);
  [[nodiscard]] LinkSession* carrier(const NodeId& node, std::uint64_t session);
  void attach(const AttachTunnel& order, const LinkTime& at);
  void bridge(const BridgeTunnel& order);
  void end_bridge(const EndBridge& order);
  void sweep_idle(const LinkTime& at);
  void sweep_probes(Instant now);
  void ping(LinkSession& session, Instant now);
  void send_gossip(Instant now);
  void ask_time(const LinkTime& at);
  void count(LinkCount what) { outputs_.emplace_back(Counted{what}); }

  // link_frames.cpp: what peers say
  void take(LinkSession& session, BytesView bytes, const LinkTime& at);
  void take_hello(LinkSession& stranger, BytesView bytes, const LinkTime& at);
  void serve_hellos(const LinkTime& at);
  void send_away(std::uint64_t number, Millis return_after, const LinkTime& at);
  void on_sent_away(const LinkSession& session, Millis return_after, const LinkTime& at);
  void drain(std::uint64_t number, const LinkTime& at);
  void reject_if_flooded(std::uint64_t number, const LinkTime& at);
  void on_frame(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_message(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_answer(LinkSession& session, std::uint64_t correlation, Result<Envelope> answer,
                 Instant now);
  void on_time(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_ping(LinkSession& session, std::uint64_t correlation);
  void on_pong(LinkSession& session, const FrameHeader& pong, const LinkTime& at);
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
  void on_duplicate(const LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  void on_beat(LinkSession& session, const LinkTime& at);
  void on_wake(const LinkSession& session, BytesView body, const LinkTime& at);
  void on_tunnel(LinkSession& session, std::uint64_t tunnel, BytesView bytes, const LinkTime& at);
  void on_tunnel_closed(const TunnelEnd& end, const LinkTime& at);
  void close_tunnel(const TunnelEnd& end);
  void on_detour(LinkSession& session, const FrameReceived& frame, const LinkTime& at);
  [[nodiscard]] bool pass_detour_on(const TunnelEnd& end, BytesView directory_id);
  [[nodiscard]] bool accept_detour(const TunnelEnd& end, const NodeId& via, const LinkTime& at);

  // link_sessions.cpp: sessions come and go
  LinkSession& add_session(ChannelMachine channel, Instant now);
  void dial_due(const LinkTime& at);
  void dial(const DialPlan::Try& attempt, const LinkTime& at);
  void dial_home(const DialHome& order, Instant now);
  void dial_spares(const LinkSession& session, Instant now);
  LinkSession& connect(const seal::ListedNode& node, std::uint32_t attempt,
                       const std::optional<SessionTag>& spare_of, Instant now);
  [[nodiscard]] bool detour(const LinkSession& failed, Instant now);
  void on_spare_proven(LinkSession& spare, const PeerProven& proven, const LinkTime& at);
  void on_proven(std::uint64_t number, const PeerProven& proven, const LinkTime& at);
  [[nodiscard]] bool wins(const LinkSession& fresh, const NodeId& peer, const LinkTime& at);
  void judge_twins(LinkSession& old, const LinkTime& at);
  void take_over(std::uint64_t number, const LinkTime& at);
  void reject(std::uint64_t number, Rejection reason, const LinkTime& at);
  void reject_outdated(std::uint64_t number, OutdatedServer server, const LinkTime& at);
  void drop(std::uint64_t number, const LinkTime& at);
  void forget(std::uint64_t number, bool tell_far_end, const LinkTime& at);
  void end_peer(const LinkSession& session, bool has_hung_up, const LinkTime& at);
  void sweep_strangers(const LinkTime& at);
  void sweep_sessions(const LinkTime& at);
  void watch_clock(const LinkTime& at);

  /// Of requests to this node itself.
  static constexpr std::uint64_t own_session = ~std::uint64_t{0};

  LinkSelf self_;
  seal::NodeList nodes_;
  NodeListGossip gossip_;
  TimeSync time_sync_;
  std::function<bool()> is_clock_trusted_;
  std::function<void(std::unique_ptr<HelloWork>)> defer_hello_;
  LinkLimits limits_;
  std::set<std::string, std::less<>> actors_;
  std::vector<LinkOutput> outputs_;
  std::optional<Millis> clock_offset_;  ///< Of the wall clock from the steady one.
  DialPlan plan_;
  HandshakeQueue hellos_{limits_};
  SessionTable sessions_{limits_};
  RequestTable requests_{limits_};
  TunnelTable tunnels_{limits_};
  SpareTable spares_{limits_, outputs_};
  FrameSender sender_{limits_, sessions_, tunnels_, spares_, outputs_};
  KeepAlive keep_alive_{self_.role, limits_, sessions_, requests_};
  FailureDetector detector_{self_.role, limits_, sessions_, requests_};
  TwinArbiter twins_{self_, nodes_, limits_, sessions_};
  IdlePolicy idle_{nodes_, limits_};
  DetourPolicy detours_{self_.role, limits_, sessions_};
};

}  // namespace hearth::link
