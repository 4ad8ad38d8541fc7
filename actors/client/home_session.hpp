#pragma once
// How a client comes to have a session with one home, and keeps it: a ticket of the directory, a
// tunnel through one of the super-peers that the ticket names, Noise inside the tunnel, then new
// tickets from the home itself. A session in the home's own network stands in until a tunnel
// displaces it. Pure; part of the client machine.

#include "actors/client/client_ports.hpp"
#include "actors/client/held_ticket.hpp"
#include "actors/client/relay_choice.hpp"
#include "actors/client/relay_health.hpp"
#include "actors/runtime/step.hpp"
#include "messages/link/features.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace hearth::client {

using ClientEffects = Effects<UiAnswer>;

class HomeSession {
 public:
  /// Hands out numbers that the client has not used before: for `Ask`s and for tunnels. Tunnels to
  /// several homes share the session with a super-peer, and a number counts there once.
  using NewNumber = std::function<std::uint64_t()>;

  HomeSession(NodeId self, PublicKeys home_keys, NewNumber new_number);

  /// The directory told where the home is attached now.
  void located(const std::vector<NodeId>& super_peers) { attached_ = super_peers; }

  /// Moves on where it can: asks for tickets, opens tunnels, renews. Call after every input.
  /// `directory` is one that is up, if any. `is_at_rest`: nobody asks for anything, and directories
  /// would give another ticket at once. A session that is up needs none then, but for streams.
  void advance(const std::optional<NodeId>& directory, const SuperPeersUp& super_peers,
               bool is_at_rest, Instant now, ClientEffects& effects);

  /// When `advance` has something to do though nothing happens; not exact, never too late.
  [[nodiscard]] Instant wake_at() const;

  /// True if the token was this session's.
  bool answered(const Answered& input, Instant now);
  /// Tries to open a session in the home's own network.
  void dial(const seal::Endpoint& endpoint, ClientEffects& effects);
  void peer_up(const PeerInfo& peer);
  void peer_down(const PeerDown& down, Instant now);
  /// That super-peer drains or is ejected: what begins now takes another one, where there is one.
  void leave(const NodeId& super_peer, Instant now) { health_.leave(super_peer, now); }
  /// Tells the super-peer that a stream which it slowed keeps up elsewhere.
  void blame(const NodeId& super_peer, const SuperPeersUp& super_peers, ClientEffects& effects);
  /// A super-peer has joined, and the home may be moving there: asks for the next ticket early.
  void expect_new_super_peer(Instant now);
  /// Takes a super-peer's latest round trip. A silent one is avoided like one that drains.
  void report(const PeerHealth& health) { health_.report(health); }
  /// Moves the tunnel from a silent super-peer to one that answers, and back to a much nearer one
  /// that has returned. A draining one is left without a gap. Call after `advance`. `is_quiet`: no
  /// question to a home is under way.
  void reroute(const SuperPeersUp& super_peers, bool is_quiet, Instant now, ClientEffects& effects);

  [[nodiscard]] bool up() const { return peer_.has_value(); }
  /// Whether the session runs in the home's own network, without a super-peer.
  [[nodiscard]] bool is_in_lan() const { return peer_ && !peer_->tunnelled; }
  /// Whether the session's tunnel runs through a super-peer that is silent.
  [[nodiscard]] bool is_cut_off() const {
    return up() && !is_in_lan() && health_.is_silent(peer_via_);
  }
  /// Whether the session is up, with a home that is too old to be asked.
  [[nodiscard]] bool is_outdated() const {
    return peer_ && link::is_outdated_home(peer_->features);
  }
  /// The key of direct connections to the home. Zero while the session is down.
  [[nodiscard]] seal::DataKey direct_key() const {
    return peer_ ? seal::data_key(peer_->exported) : seal::DataKey{};
  }
  /// Whether small objects may travel on the session. They are not billed, so they stop where a
  /// stream would be refused for its quota.
  [[nodiscard]] bool carries_objects() const { return up() && !is_over_quota_; }
  /// Why it is not, as a directory or super-peer has said last; `none`: nobody has.
  [[nodiscard]] ErrorCode refusal() const { return refusal_; }
  /// False: the directory knows of no super-peer where the home could be met.
  [[nodiscard]] bool attached() const { return !attached_.empty(); }
  [[nodiscard]] std::size_t attachments() const { return attached_.size(); }
  [[nodiscard]] bool keeps_ticket() const { return keeps_ticket_; }
  [[nodiscard]] const NodeId& home() const { return home_; }
  [[nodiscard]] const PublicKeys& keys() const { return keys_; }
  /// Adds the super-peers that are to be kept connected: of the ticket, and of the tunnel.
  void add_wanted(const SuperPeersUp& up, std::set<NodeId>& super_peers) const;

  /// Leave and keys for one stream through a super-peer that is up: the one of the tunnel first,
  /// unless it was slow, turning to the others with `attempt`. Uses up a stream number. The
  /// streams of a session in the home's own network go to the address of that session.
  ///
  /// Errors: `home_offline`, `unreachable`, `ticket_invalid`: the next one is on its way.
  [[nodiscard]] Result<StreamPlan> plan(const PlanStream& question, const SuperPeersUp& super_peers,
                                        const seal::NodeList& nodes, Instant now);

  /// Where the next streams will run, the first choice first. None without a ticket that is kept.
  [[nodiscard]] std::vector<link::DataPlace> parking_places(const SuperPeersUp& super_peers,
                                                            const seal::NodeList& nodes) const;

 private:
  enum class Phase : std::uint8_t {
    resting,
    wants_ticket,
    wants_super_peer,
    opening,
    attaching,
    up
  };

  void enter(Phase phase, Instant now);
  [[nodiscard]] std::vector<const PeerInfo*> usable(const SuperPeersUp& super_peers) const {
    return health_.usable(ticket_.super_peers, super_peers);
  }
  [[nodiscard]] std::vector<const PeerInfo*> for_streams(const SuperPeersUp& super_peers,
                                                         const seal::NodeList& nodes) const;
  void rest(Instant now);
  [[nodiscard]] bool needs_ticket(bool has_directory, const SuperPeersUp& super_peers,
                                  Instant now) const;
  /// Returns the token of the question.
  [[nodiscard]] std::uint64_t ask_ticket(const NodeId& to, ClientEffects& effects);
  void renew_at_directory(const NodeId& directory, Instant now, ClientEffects& effects);
  void open_tunnel(const SuperPeersUp& super_peers, Instant now, ClientEffects& effects);
  [[nodiscard]] StreamPlan seal_plan(const home::StreamRequest& request, link::DataPlace place,
                                     const StreamRoute& route);
  void take_ticket(Bytes ticket, Instant now);
  void renew(const SuperPeersUp& super_peers, Instant now, ClientEffects& effects);
  [[nodiscard]] bool has_returned(const PeerInfo& nearer, const SuperPeersUp& super_peers,
                                  Instant now) const;
  void on_tunnel_opened(const Answered& input, Instant now);

  NodeId self_;
  NodeId home_;
  PublicKeys keys_;
  NewNumber new_number_;

  Phase phase_ = Phase::resting;
  Instant phase_since_{};
  Instant rest_until_{};
  unsigned failures_ = 0;
  std::uint64_t pending_ = 0;  ///< Token of the one ask of ours that is under way; 0: none.
  bool renewing_ = false;

  std::vector<NodeId> attached_;
  HeldTicket ticket_;
  Instant renewal_due_{};
  bool keeps_ticket_ = true;  ///< Renews it, and stays connected to all that it names.
  Instant streams_until_{};   ///< The last one that was planned is over by then.
  ErrorCode refusal_ = ErrorCode::none;
  bool refused_ = false;  ///< A super-peer did not open a tunnel for it.
  bool denied_ = false;   ///< A directory was asked for another, and gave none.
  Instant renew_at_{};    ///< A link that is full refuses at once: no sooner than that.
  std::uint64_t directory_token_ = 0;  ///< Of `renew_at_directory`; 0: none is under way.
  Instant directory_due_{};
  std::map<NodeId, Instant> presented_;  ///< Since when each super-peer has the present ticket.

  /// A move of the tunnel to another super-peer.
  struct Move {
    NodeId to;
    Instant since;
    std::uint64_t token = 0;  ///< Of the request that shows whether `to` answers; 0: none is open.
    bool has_answered = false;
    bool has_begun = false;  ///< The old tunnel is being closed.
  };
  std::optional<Move> move_;
  RelayHealth health_;
  NodeId left_for_silence_;  ///< The super-peer that the tunnel last moved away from.
  Instant return_due_{};     ///< Before then, the tunnel moves only to one that was away.

  std::uint64_t quota_token_ = 0;  ///< Of the last `PresentTicket` to `via_`.
  bool is_over_quota_ = false;

  NodeId via_;
  NodeId peer_via_;  ///< Carries `peer_`, also while the next tunnel opens through `via_`.
  std::uint64_t via_session_ = 0;
  std::uint64_t tunnel_ = 0;
  bool attach_due_ = false;
  std::optional<PeerInfo> peer_;
  std::uint16_t lan_port_ = 0;  ///< Of the last `dial`.
  std::uint64_t stream_last_ = 0;
  RelayChoice relays_;
};

}  // namespace hearth::client
