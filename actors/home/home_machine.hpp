#pragma once
// The home agent: finds its way into the service, lets in the devices that it trusts, and those of
// accounts that it is shared with, answers their questions about the library and has their streams
// served.

#include "actors/access/access_machine.hpp"
#include "actors/home/client_sessions.hpp"
#include "actors/home/direct_access.hpp"
#include "actors/home/dormancy.hpp"
#include "actors/home/home_parking.hpp"
#include "actors/home/lan_admission.hpp"
#include "actors/home/object_requests.hpp"
#include "actors/home/super_peer_choice.hpp"
#include "actors/home/trust_machine.hpp"
#include "actors/home/unconfirmed_accounts.hpp"
#include "actors/library/library_machine.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/server_time.hpp"
#include "messages/seal/node_list.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Step machine of the actor "home".
class HomeMachine {
 public:
  using External = HomeExternal;
  using Command = HomeCommand;
  static constexpr const char* name = "home";
  static constexpr storage::StreamId trust_stream{2};

  struct Config {
    seal::Identity self;
    std::string home_name;
    std::vector<std::string> media_folders;  ///< Absolute.
    std::string region;                      ///< To be preferred.
    seal::NodeList nodes;
    /// How long the home serves whom it knows without hearing a directory; from the start on.
    Millis offline_grace = std::chrono::hours(24);
    LibraryLimits library = {};
  };

  /// `clock` dates items; it outlives the machine and decides nothing.
  HomeMachine(Config config, const WallClock& clock);

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] HomeEffects start(Instant now);

  [[nodiscard]] HomeEffects step(const Delivered& input, Instant now);
  [[nodiscard]] HomeEffects step(const Answered& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerUp& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerDown& input, Instant now);
  [[nodiscard]] HomeEffects step(const TimerFired& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerTime& input, Instant now);
  [[nodiscard]] HomeEffects step(const NodesListed& input, Instant now);
  [[nodiscard]] HomeEffects step(const AccountChanging& input, Instant now);
  [[nodiscard]] HomeEffects step(const HomeExternal& input, Instant now);

  /// Whether that super-peer has told the home that it is attached there.
  [[nodiscard]] bool is_attached_to(const NodeId& super_peer) const {
    return attached_.contains(super_peer);
  }
  /// The session of each attachment, by super-peer.
  [[nodiscard]] const std::map<NodeId, std::uint64_t>& attachments() const { return attached_; }
  /// How far it knows the chain of its account. Nothing: it has heard of none.
  [[nodiscard]] std::optional<chain::ChainPin> follows() const {
    const auto& known = trust_.chain();
    return known.chain() == nullptr ? std::nullopt : std::optional(known.pin());
  }
  /// What it has verified of that chain.
  [[nodiscard]] const chain::ChainFollower& history() const { return trust_.chain(); }
  /// Whether `client` would be let in now: a device of its account, or a guest's.
  [[nodiscard]] bool may_come_in(const NodeId& client, Instant now) const;
  /// It decides on nobody before it has asked a directory again. See `Dormancy`.
  [[nodiscard]] bool is_dormant() const { return dormancy_.is_stale(); }
  /// What `client` would be shown now.
  [[nodiscard]] LibraryScope scope_of(const NodeId& client, Instant now) const;
  /// How many events it knows of an account that it is shared with.
  [[nodiscard]] std::uint64_t length_of(const AccountId& grantee) const {
    return trust_.length_of(grantee);
  }
  /// It was told something about its account that it cannot verify, or that contradicts the rest.
  [[nodiscard]] bool has_raised_alarm() const { return !alarm_.empty(); }

 private:
  /// Of the next look, while something is to be mended.
  static constexpr Millis tick_busy{500};
  /// A revocation is heard within this time while a directory is in contact (P3 allows 60 s).
  static constexpr Millis devices_period{5000};
  /// Likewise where nobody has asked for anything for a while.
  static constexpr Millis devices_period_idle{30'000};
  enum class Purpose : std::uint8_t { certificate, devices, attachment, handing, nearest };
  struct Pending {
    Purpose purpose;
    NodeId to;
  };
  /// An account that the home is shared with.
  struct Followed {
    Instant due{};
    Instant heard{};  ///< When a directory last told of its devices.
    Instant asked{};
    std::vector<directory::Share> shares;  ///< That its devices see.
    std::uint64_t token = 0;               ///< Of the question under way; 0: none.
    NodeId directory = {};                 ///< That was asked last.
  };
  /// Who asks, as the link has proven it.
  struct Asker {
    NodeId node;
    Role role = Role::none;
    std::uint64_t session = 0;
  };

  void take(const Delivered& input, Instant now, HomeEffects& effects);
  void take(const LocalQuestion& input, Instant now, HomeEffects& effects);
  void take(const LocateStream& input, Instant now, HomeEffects& effects);
  void take(const Answered& input, Instant now, HomeEffects& effects);
  Result<Envelope> answer(const Asker& asker, const Envelope& request, Instant now,
                          HomeEffects& effects);
  Result<Envelope> answer_super_peer(const Asker& asker, const Header& header,
                                     const Envelope& request, Instant now, HomeEffects& effects);
  Result<Envelope> answer_client(const Asker& asker, const Header& header, const Envelope& request,
                                 Instant now, HomeEffects& effects);
  [[nodiscard]] Result<Envelope> describe(const Header& header, bool is_guest) const;
  Result<Envelope> on_tunnel(const Asker& asker, const Header& header, const Envelope& request,
                             Instant now, HomeEffects& effects);
  Result<Envelope> on_dial(const Asker& asker, const Header& header, const Envelope& request,
                           Instant now, HomeEffects& effects);
  /// The one check of a stream, whether it is relayed or direct. The caller adds the way.
  Result<ServeStream> admit(const NodeId& client, BytesView sealed_request, Instant now);
  void on_direct(const OpenDirect& input, Instant now, HomeEffects& effects);
  Result<Envelope> on_handed(const Header& header, const Envelope& request, Instant now,
                             HomeEffects& effects);
  void on_page(const directory::ChainPage& page, const NodeId& from, Instant now,
               HomeEffects& effects);
  void raise_alarm(const Error& why, HomeEffects& effects);
  Result<Envelope> new_ticket(const Asker& asker, const Header& header, Instant now);
  void on_client(const PeerInfo& peer, Instant now, HomeEffects& effects);

  [[nodiscard]] Header header_to(const NodeId& node, const char* actor) const;
  void wake_within(Millis wait, Instant now, HomeEffects& effects);
  [[nodiscard]] bool is_settled() const;
  [[nodiscard]] bool is_idle(Instant now) const;
  void on_use(Instant now, HomeEffects& effects);
  void rest(Instant now, HomeEffects& effects);
  void ask_directory(Instant now, HomeEffects& effects);
  void turn_from(const NodeId& directory);
  void ask_later(Purpose purpose, Instant now);
  void attach(const NodeId& super_peer, HomeEffects& effects);
  void on_attached(const NodeId& super_peer, HomeEffects& effects);
  void on_refused(const NodeId& super_peer, ErrorCode why, Instant now, HomeEffects& effects);
  void close_super_peer(const NodeId& super_peer, Instant now, HomeEffects& effects);
  void review_super_peers(Instant now, HomeEffects& effects);
  void connect_super_peers(HomeEffects& effects);
  void wish_parking(Instant now, HomeEffects& effects);
  void trust(const std::vector<TrustEvent>& events, HomeEffects& effects);
  void confirm_account(HomeEffects& effects);
  void review_lan(Instant now, HomeEffects& effects);
  void drop_strangers(Instant now, HomeEffects& effects);
  static void end_streams(const std::vector<directory::Device>& trusted,
                          const std::vector<directory::Device>& still, HomeEffects& effects);
  /// Of a directory, within the grace, and the account is neither unconfirmed nor stale.
  [[nodiscard]] bool has_heard(Instant now) const;
  [[nodiscard]] bool is_trusted(const PublicKeys& keys, Instant now) const;
  [[nodiscard]] std::optional<PublicKeys> keys_of(const NodeId& client) const;

  // ---- dormancy ----

  void stay_awake(Instant now, HomeEffects& effects);
  void wake(Instant now, HomeEffects& effects);
  [[nodiscard]] bool can_be_woken() const;
  void review_dormancy(Instant now, HomeEffects& effects);

  // ---- guests ----

  void review_guests(Instant now, HomeEffects& effects);
  void cut_guests(const AccountId& grantee, Instant now, HomeEffects& effects);
  void cut_moved(const std::vector<ItemId>& moved, Instant now, HomeEffects& effects) const;
  [[nodiscard]] std::vector<FolderId> folders_for(const NodeId& client, Instant now) const;
  void ask_grantees(const NodeId& directory, Instant now, HomeEffects& effects);
  bool take_grantee(const Answered& input, Instant now, HomeEffects& effects);
  void hasten_grantees();
  [[nodiscard]] bool are_guests_known(Instant now) const;

  // ---- logins, links and app passwords ----

  [[nodiscard]] AccessContext access_context(Instant now) const;
  [[nodiscard]] Standing standing_of(const Grant& grant, Instant now) const;
  [[nodiscard]] Result<AccessCaller> caller_with(const GrantId& grant, Instant now) const;
  [[nodiscard]] LibraryScope scope_of(const AccessCaller& caller, Instant now) const;
  Result<LibraryAnswer> answer_caller(const AccessCaller& caller, const LibraryQuestion& question,
                                      Instant now, HomeEffects& effects);
  [[nodiscard]] LibraryMachine::Found locate(const Result<AccessCaller>& caller,
                                             const StreamRequest& request, Instant now) const;
  [[nodiscard]] AccessCaller caller_of(const NodeId& client) const;
  [[nodiscard]] ObjectRequests::Locate object_locator(Instant now) const;

  std::uint64_t ask(Purpose purpose, const NodeId& to, Envelope envelope, HomeEffects& effects);
  [[nodiscard]] bool is_pending(Purpose purpose, const NodeId& to) const;

  [[nodiscard]] std::vector<NodeId> nearest_directories() const;
  [[nodiscard]] std::vector<PlacedNode> super_peers_around() const;

  Config config_;
  const WallClock& clock_;
  std::vector<NodeId> directories_;  ///< Nearest first.
  ServerTime time_;
  TrustMachine trust_;
  UnconfirmedAccounts unconfirmed_;
  LibraryMachine library_;
  AccessMachine access_;
  ClientSessions sessions_;
  ObjectRequests objects_;
  DirectAccess direct_;
  LanAdmission lan_;
  HomeParking parking_;
  SuperPeerChoice choice_;
  Dormancy dormancy_;
  Idle idle_told_;
  std::vector<NodeId> super_peers_kept_;  ///< Connected, as the link was told.
  std::map<NodeId, PeerInfo> directories_up_;
  std::map<NodeId, PeerInfo> super_peers_up_;
  std::map<NodeId, std::uint64_t> attached_;  ///< By super-peer: the session it holds for.
  std::map<NodeId, Instant> attach_again_;    ///< By super-peer that had no room: not before.
  std::map<std::uint64_t, Pending> pending_;
  std::map<AccountId, Followed> followed_;
  Instant devices_heard_{};          ///< When a directory last told who may come in.
  bool cut_off_ = false;             ///< The grace is over: nobody is served.
  bool is_at_rest_ = false;          ///< As the link was told.
  std::optional<Instant> timer_at_;  ///< The next one that fires.
  Instant devices_due_{};
  Instant used_at_{};  ///< When somebody last asked for something.
  Instant certificate_due_{};
  std::string alarm_;               ///< The last that was raised.
  unsigned unheard_ = 0;            ///< Questions to directories that failed, one after the other.
  std::size_t directory_turn_ = 0;  ///< In `directories_`: the one to ask if it is connected.
  std::uint64_t token_last_ = 0;
};

}  // namespace hearth::home
