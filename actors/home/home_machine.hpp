#pragma once
// The home agent: finds its way into the service, lets in the devices that it trusts, and those of
// accounts that it is shared with, answers their questions about the library and has their streams
// served.

#include "actors/access/access_machine.hpp"
#include "actors/home/attachments.hpp"
#include "actors/home/client_sessions.hpp"
#include "actors/home/direct_access.hpp"
#include "actors/home/directory_schedule.hpp"
#include "actors/home/dormancy.hpp"
#include "actors/home/guest_accounts.hpp"
#include "actors/home/home_parking.hpp"
#include "actors/home/lan_admission.hpp"
#include "actors/home/object_requests.hpp"
#include "actors/home/revocation_ledger.hpp"
#include "actors/home/share_places.hpp"
#include "actors/home/trust_machine.hpp"
#include "actors/home/unconfirmed_accounts.hpp"
#include "actors/home/waiting_questions.hpp"
#include "actors/library/entries/library_caller.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/redial_pace.hpp"
#include "actors/runtime/server_time.hpp"
#include "messages/seal/node_list.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {

class LibraryMachine;
struct PlaceGuard;

using HomeEffects = Effects<HomeCommand>;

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
    Millis offline_grace = offline_grace_default;
    LibraryLimits library = {};
    RevocationPort revocations = {};
  };

  /// `clock` dates items; it outlives the machine and decides nothing.
  HomeMachine(Config config, const WallClock& clock);
  ~HomeMachine();

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] HomeEffects start(Instant now);
  /// See `LibraryMachine::save_index`.
  void save_index();

  [[nodiscard]] HomeEffects step(const Delivered& input, Instant now);
  [[nodiscard]] HomeEffects step(const Answered& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerUp& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerDown& input, Instant now);
  [[nodiscard]] HomeEffects step(const TimerFired& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerTime& input, Instant now);
  [[nodiscard]] HomeEffects step(const PeerBusy& input, Instant now) {
    attachments_.busy(input, now);
    return {};
  }
  [[nodiscard]] HomeEffects step(const NodesListed& input, Instant now);
  [[nodiscard]] HomeEffects step(const AccountChanging& input, Instant now);
  [[nodiscard]] HomeEffects step(const HomeExternal& input, Instant now);

  /// Whether that super-peer has told the home that it is attached there.
  [[nodiscard]] bool is_attached_to(const NodeId& super_peer) const {
    return attachments_.sessions().contains(super_peer);
  }
  /// The session of each attachment, by super-peer.
  [[nodiscard]] const std::map<NodeId, std::uint64_t>& attachments() const {
    return attachments_.sessions();
  }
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
  /// It fires at once, but behind all requests that have arrived meanwhile.
  static constexpr std::uint32_t work_timer = 2;
  static constexpr Millis ask_budget{3000};
  using Question = DirectorySchedule::Question;
  enum class Purpose : std::uint8_t { certificate, devices, attachment, handing, nearest };
  struct Pending {
    Purpose purpose;
    NodeId to;
  };
  /// Who asks, as the link has proven it.
  struct Asker {
    NodeId node;
    Role role = Role::none;
    std::uint64_t session = 0;
  };

  // ---- home_machine.cpp: the timer, connections to servers, rest and dormancy ----

  [[nodiscard]] std::vector<NodeId> nearest_directories() const;
  [[nodiscard]] std::vector<PlacedNode> super_peers_around() const;
  [[nodiscard]] Header header_to(const NodeId& node, const char* actor) const;
  void wake_within(Millis wait, Instant now, HomeEffects& effects);
  void attach(const NodeId& super_peer, HomeEffects& effects);
  void close_super_peer(const NodeId& super_peer, Instant now, HomeEffects& effects);
  void review_super_peers(Instant now, HomeEffects& effects);
  void connect_super_peers(HomeEffects& effects);
  void wish_parking(Instant now, HomeEffects& effects);
  void ask(Purpose purpose, const NodeId& to, Envelope envelope, HomeEffects& effects);
  [[nodiscard]] bool is_pending(Purpose purpose, const NodeId& to) const;
  void take(const Answered& input, Instant now, HomeEffects& effects);
  void pass_to_library(const ScanInput& input, Instant now, HomeEffects& effects);
  void schedule_work(HomeEffects& effects);
  void work(Instant now, HomeEffects& effects);
  void warm_persons(Instant now);
  void on_failed(const Pending& asked, ErrorCode why, Instant now, HomeEffects& effects);
  [[nodiscard]] bool is_idle(Instant now) const;
  void on_use(Instant now, HomeEffects& effects);
  void rest(Instant now, HomeEffects& effects);
  [[nodiscard]] bool is_settled() const;
  void stay_awake(Instant now, HomeEffects& effects);
  void wake(Instant now, HomeEffects& effects);
  void review_dormancy(Instant now, HomeEffects& effects);

  // ---- home_accounts.cpp: whom it trusts ----

  /// Of a directory, within the grace, and the account is neither unconfirmed nor stale.
  [[nodiscard]] bool has_heard(Instant now) const;
  [[nodiscard]] bool is_trusted(const PublicKeys& keys, Instant now) const;
  [[nodiscard]] std::optional<PublicKeys> keys_of(const NodeId& client) const;
  /// The name of the caller's login or app password, or else of their device in the account.
  [[nodiscard]] std::string device_name(const AccessCaller& caller) const;
  [[nodiscard]] GivenFolders<FolderId> folders_for(const NodeId& client, Instant now) const;
  [[nodiscard]] Standing standing_of(const Grant& grant, Instant now) const;
  void repeat_revocations(HomeEffects& effects);
  [[nodiscard]] PlaceGuard guard_for(const AccessCaller& caller, Instant now) const;
  AccessShown set_share_place(const SetSharePlace& command, HomeEffects& effects);
  void complete_earlier_grants(Instant now, HomeEffects& effects);
  Result<Envelope> new_ticket(const Asker& asker, const Header& header, Instant now);
  void ask_directory(Instant now, HomeEffects& effects);
  void on_page(const directory::ChainPage& page, const NodeId& from, Instant now,
               HomeEffects& effects);
  Result<Envelope> on_handed(const Header& header, const Envelope& request, Instant now,
                             HomeEffects& effects);
  void raise_alarm(const Error& why, HomeEffects& effects);
  void confirm_account(HomeEffects& effects);
  void trust(const std::vector<TrustEvent>& events, HomeEffects& effects);
  void ask_grantees(const NodeId& directory, Instant now, HomeEffects& effects);
  bool take_grantee(const Answered& input, Instant now, HomeEffects& effects);
  void drop_strangers(Instant now, HomeEffects& effects);
  void review_lan(Instant now, HomeEffects& effects);
  void review_guests(Instant now, HomeEffects& effects);
  void cut_guests(const AccountId& grantee, Instant now, HomeEffects& effects);
  void cut_moved(const std::vector<ItemId>& moved, Instant now, HomeEffects& effects) const;
  static void end_streams(const std::vector<directory::Device>& trusted,
                          const std::vector<directory::Device>& still, HomeEffects& effects);

  // ---- home_requests.cpp: what it answers ----

  void on_client(const PeerInfo& peer, Instant now, HomeEffects& effects);
  void take(const Delivered& input, Instant now, HomeEffects& effects);
  /// `question` is `request` as `take` has decoded it. Only a request to the library needs it.
  Result<Envelope> answer(const Asker& asker, const Envelope& request,
                          const Result<LibraryQuestion>& question, Instant now,
                          HomeEffects& effects);
  Result<Envelope> answer_super_peer(const Asker& asker, const Header& header,
                                     const Envelope& request, Instant now, HomeEffects& effects);
  Result<Envelope> answer_client(const Asker& asker, const Header& header,
                                 const Result<LibraryQuestion>& question, Instant now,
                                 HomeEffects& effects);
  [[nodiscard]] Result<Envelope> describe(const Header& header, bool is_guest) const;
  Result<Envelope> on_tunnel(const Asker& asker, const Header& header, const Envelope& request,
                             Instant now, HomeEffects& effects);
  Result<Envelope> on_dial(const Asker& asker, const Header& header, const Envelope& request,
                           Instant now, HomeEffects& effects);
  /// The one check of a stream, whether it is relayed or direct. The caller adds the way.
  Result<ServeStream> admit(const NodeId& client, BytesView sealed_request, Instant now);
  void on_direct(const OpenDirect& input, Instant now, HomeEffects& effects);
  [[nodiscard]] AccessContext access_context(Instant now) const;
  [[nodiscard]] AccessCaller caller_of(const NodeId& client) const;
  [[nodiscard]] Result<AccessCaller> caller_with(const GrantId& grant, Instant now) const;
  [[nodiscard]] LibraryScope scope_of(const AccessCaller& caller, Instant now) const;
  [[nodiscard]] FamilyScopes family_scopes() const;
  [[nodiscard]] LibraryCaller library_caller(const AccessCaller& caller, Instant now) const;
  void take(const LocalQuestion& input, Instant now, HomeEffects& effects);
  void take(const LocateStream& input, Instant now, HomeEffects& effects);
  /// Does a step towards the answer, and returns whether the request waits for more.
  template <class Input>
  [[nodiscard]] bool must_wait(const Input& input, const AccessCaller& caller,
                               const LibraryQuestion& question, Instant now, HomeEffects& effects);
  Result<LibraryAnswer> answer_caller(const AccessCaller& caller, const LibraryQuestion& question,
                                      Instant now, HomeEffects& effects);
  [[nodiscard]] FoundStream locate(const Result<AccessCaller>& caller, const StreamRequest& request,
                                   Instant now) const;
  [[nodiscard]] ObjectRequests::Locate object_locator(Instant now) const;

  Config config_;
  const WallClock& clock_;
  ServerTime time_;
  TrustMachine trust_;
  UnconfirmedAccounts unconfirmed_;
  SharePlaces share_places_;
  std::unique_ptr<LibraryMachine> library_;  ///< Only the home's sources see its state.
  AccessMachine access_;
  RevocationLedger revocations_{config_.revocations};
  ClientSessions sessions_;
  std::set<NodeId> outdated_;  ///< Trusted devices that last came with a release below the floor.
  ObjectRequests objects_;
  DirectAccess direct_;
  LanAdmission lan_;
  HomeParking parking_;
  DirectorySchedule directories_;
  Attachments attachments_;
  RedialPace redials_;
  GuestAccounts guests_;
  Dormancy dormancy_;
  WaitingQuestions waiting_;
  bool is_work_scheduled_ = false;
  Idle idle_told_;
  std::map<std::uint64_t, Pending> pending_;
  Instant devices_heard_{};          ///< When a directory last told who may come in.
  bool cut_off_ = false;             ///< The grace is over: nobody is served.
  bool is_at_rest_ = false;          ///< As the link was told.
  std::optional<Instant> timer_at_;  ///< The next one that fires.
  Instant used_at_{};                ///< When somebody last asked for something.
  std::string alarm_;                ///< The last that was raised.
  std::uint64_t token_last_ = 0;
};

}  // namespace hearth::home
