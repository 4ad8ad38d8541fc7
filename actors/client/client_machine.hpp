#pragma once
// A client session: the homes of the account and those shared with it, a session with each, and the
// questions of a user interface about them. Questions wait for a session that is about to come,
// within their time. Which homes there are say the chains of their accounts, which are verified;
// directories say where.

#include "actors/chain/chain_follower.hpp"
#include "actors/client/hedged_reads.hpp"
#include "actors/client/home_session.hpp"
#include "actors/client/homes_schedule.hpp"
#include "actors/client/lan_search.hpp"
#include "actors/runtime/redial_pace.hpp"
#include "actors/runtime/server_time.hpp"
#include "messages/client/client_messages.hpp"
#include "messages/envelope/header.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/seal/node_list.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace hearth::client {

/// Step machine of the actor "client".
class ClientMachine {
 public:
  using External = UiQuestion;
  using Command = UiAnswer;
  static constexpr const char* name = "client";
  static constexpr storage::StreamId stream{1};
  static constexpr std::size_t questions_max = 1024;
  /// The detail of the `not_allowed` that answers the questions of a revoked device.
  static constexpr const char* revoked_detail =
      "this device was revoked: to use it again, remove its data folder and pair it anew";

  struct Config {
    NodeId self;
    std::string region;  ///< To be preferred.
    seal::NodeList nodes;
    std::optional<chain::ChainPin> pin = {};  ///< For a client whose log does not persist.
  };

  explicit ClientMachine(Config config);

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] ClientEffects start(Instant now);

  [[nodiscard]] ClientEffects step(const Delivered& input, Instant now);
  [[nodiscard]] ClientEffects step(const Answered& input, Instant now);
  [[nodiscard]] ClientEffects step(const PeerUp& input, Instant now);
  [[nodiscard]] ClientEffects step(const PeerDown& input, Instant now);
  [[nodiscard]] ClientEffects step(const TimerFired& input, Instant now);
  [[nodiscard]] ClientEffects step(const PeerTime& input, Instant now);
  [[nodiscard]] ClientEffects step(const PeerHealth& input, Instant now);
  [[nodiscard]] ClientEffects step(const NodesListed& input, Instant now);
  [[nodiscard]] ClientEffects step(const UiQuestion& input, Instant now);

 private:
  struct Remembered {
    std::string name;
    AccountId owner;  ///< Zero: this client's account.
    std::string owner_name;
    std::unique_ptr<HomeSession> session;
  };
  /// A question under way. `asked` holds until its answer comes or it is asked anew.
  struct Waiting {
    UiQuestion question;
    Instant deadline;
    std::uint64_t token = 0;     ///< 0: waits for the session, or for `again_at`.
    Instant again_at{};          ///< A link that is full refuses at once: no sooner than that.
    bool found_no_room = false;  ///< A try was refused by a link, or a home, that was full.
    Instant asked_at{};
  };
  /// ShowHomes: asks every home that is there, or about to come, for its state.
  struct Survey {
    std::uint64_t id = 0;
    Instant deadline;
    std::set<NodeId> asked;
    std::set<NodeId> failed;
    std::map<NodeId, HomeView> views;
  };

  Result<void> apply(const ClientEvent& event);
  void remember(const ClientEvent& event, ClientEffects& effects);
  void on_answer(const Answered& input, Instant now, ClientEffects& effects);
  void advance(Instant now, ClientEffects& effects);
  void on_lan_seen(const LanSeen& seen, Instant now, ClientEffects& effects);
  void search_lan(Instant now, ClientEffects& effects);
  void hedge_reads(Instant now, ClientEffects& effects);
  void poll_homes(Instant now, ClientEffects& effects);
  [[nodiscard]] bool misses_nothing() const;
  [[nodiscard]] bool is_list_current(Instant now) const;
  void connect_super_peers(ClientEffects& effects);
  void wish_parking(Instant now, ClientEffects& effects);
  void set_timer(Instant now, ClientEffects& effects);
  [[nodiscard]] bool is_idle(Instant now) const;
  void rest(bool is_at_rest, ClientEffects& effects);
  [[nodiscard]] Result<void> require_not_revoked() const;
  void note_membership(const Result<Envelope>& listing, ClientEffects& effects);
  void on_homes(directory::HomesListed listed, Instant now, ClientEffects& effects);
  void take_listed(Instant now, ClientEffects& effects);
  [[nodiscard]] std::map<NodeId, HomeRemembered> homes_now(Instant now) const;
  [[nodiscard]] std::vector<directory::Share> shares_of(const AccountId& granter,
                                                        Instant now) const;
  void forget_others(const std::map<NodeId, HomeRemembered>& present, ClientEffects& effects);
  chain::ChainFollower& granter(const AccountId& account);
  void fetch_chain(ClientEffects& effects);
  void fetch_granter(const AccountId& account, ClientEffects& effects);
  void on_chain(const Answered& input, const AccountId& account, Instant now,
                ClientEffects& effects);
  void add_owner(const Remembered& home, HomeView& view) const;
  void hand_events(const NodeId& home, const home::HomeDescribed& described,
                   ClientEffects& effects);
  [[nodiscard]] std::uint64_t events_shared_with(const NodeId& home,
                                                 const home::HomeDescribed& described) const;
  void on_home_answer(const Answered& input, Instant now, ClientEffects& effects);
  void on_described(const Answered& input, ClientEffects& effects);

  void try_question(Waiting& waiting, Instant now, ClientEffects& effects);
  [[nodiscard]] Error why_unanswered(const Waiting& waiting);
  void expire_questions(Instant now, ClientEffects& effects);
  void advance_survey(Survey& survey, Instant now, ClientEffects& effects);
  [[nodiscard]] bool is_over(const Survey& survey, Instant now) const;
  void answer(std::uint64_t id, Result<Answer> answer, ClientEffects& effects);
  HomeSession* session_of(const NodeId& home);
  /// That can be asked now, the nearest first and silent ones last.
  [[nodiscard]] std::vector<NodeId> directories_here() const;
  [[nodiscard]] std::optional<NodeId> directory() const;

  void choose_directories(std::size_t count, ClientEffects& effects);
  void review_directories(Instant now, ClientEffects& effects);
  [[nodiscard]] Header header_to(const NodeId& node, const char* actor) const;

  Config config_;
  std::vector<NodeId> directories_;             ///< Nearest first.
  std::optional<Instant> directories_lost_at_;  ///< While none of the nearest is up.
  std::map<NodeId, Remembered> homes_;
  std::map<NodeId, PeerInfo> directories_up_;
  RedialPace redials_;
  std::set<NodeId> silent_;  ///< Servers that are connected, and answer pings late or never.
  HedgedReads reads_;
  LanSearch lan_{stream};
  link::ParkingWishes parking_;
  SuperPeersUp super_peers_up_;
  std::set<NodeId> super_peers_wanted_;
  std::map<std::uint64_t, Waiting> waiting_;  ///< By question id.
  std::map<std::uint64_t, std::uint64_t> question_by_token_;
  /// Survey and home that a description was asked for.
  std::map<std::uint64_t, std::pair<std::uint64_t, NodeId>> description_by_token_;
  std::deque<Survey> surveys_;
  chain::ChainFollower known_;
  std::uint64_t chain_token_ = 0;
  std::map<AccountId, chain::ChainFollower> granters_;   ///< Accounts that share with this one.
  std::map<std::uint64_t, AccountId> granter_by_token_;  ///< Whose chains are being fetched.
  directory::HomesListed listed_;  ///< The last; waits for the chains that it tells of.
  ServerTime time_;
  std::uint64_t homes_token_ = 0;
  unsigned unknown_in_a_row_ = 0;  ///< Listings that were refused with `device_unknown`.
  HomesSchedule schedule_;
  std::optional<Instant> timer_at_;  ///< The next one that fires.
  bool lists_come_ = false;          ///< The last question for homes was answered.
  bool homes_listed_ = false;        ///< A directory has listed the homes in this life.
  bool homes_told_ = false;          ///< And told of the chains that say whether they are.
  bool is_at_rest_ = false;          ///< As the link was told.
  std::uint64_t number_last_ = 0;    ///< Of tokens and tunnels.
};

}  // namespace hearth::client
