#pragma once
// The front of a directory: it finds out whose a request is, hands it to the group that decides,
// here or at whichever directory leads that group, and gives back the answer. It answers itself
// what may be a little old: tickets, where a home is, who shares what with whom. Knows where the
// homes are attached, as super-peers and other directories tell.

#include "actors/directory/edge_requests.hpp"
#include "actors/directory/errand.hpp"
#include "actors/directory/guess_limit.hpp"
#include "actors/directory/map_view.hpp"
#include "actors/directory/presence_table.hpp"
#include "actors/directory/recent_accounts.hpp"
#include "actors/directory/wake_rounds.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace hearth::directory {

/// What the front sees of a group that has a replica here. Called by the front's actor.
struct GroupPort {
  const storage::LogReader* rows = nullptr;  ///< What is applied here.
  std::function<NodeId()> leader;            ///< Zero: not known.
  /// All that was committed at this time, or before, is in `rows`; zero: not known. Of our clock.
  std::function<Instant()> recent_since;
  /// Rises when `rows` have changed, before `recent_since` does on account of that.
  std::function<std::uint64_t()> applied;
};

/// A `Forwarded` for the machine of a group of this node, which answers it.
struct ToGroup {
  GroupId group{};
  Delivered request;
};

/// Pure but for reading rows.
class DirectoryMachine {
 public:
  using External = std::monostate;
  using Command = ToGroup;
  static constexpr const char* name = "accounts";

  /// Where a home is, and whose a device is, may be so old.
  static constexpr Millis recent{10'000};
  static constexpr std::size_t wrong_names_per_device_max = 10;
  static constexpr std::size_t wrong_names_per_account_max = 20;
  static constexpr std::size_t passwords_per_source_max = 50;
  /// Made within `GuessLimit::window`: enough for a school behind one address.
  static constexpr std::size_t accounts_per_source_max = 100;

  struct Config {
    seal::Identity self;  ///< Signs tickets.
    seal::NodeList nodes;
    std::shared_ptr<MapView> map;
    std::map<GroupId, GroupPort> groups;
    std::uint64_t quota_bytes = 0;  ///< A month, of any account; 0: no limit.
    std::shared_ptr<ServiceView> service = {};
    std::size_t presence_part = limits::presence_homes_max;  ///< See `PresenceTable`.
  };

  /// `clock` and the rows of the groups outlive the machine.
  DirectoryMachine(Config config, const WallClock& clock);

  [[nodiscard]] Result<void> recover(const storage::LogReader&) { return {}; }
  [[nodiscard]] Effects<Command> start(Instant now);

  [[nodiscard]] Effects<Command> step(const Delivered& input, Instant now);
  [[nodiscard]] Effects<Command> step(const TimerFired& input, Instant now);
  [[nodiscard]] Effects<Command> step(const Answered& input, Instant now);
  [[nodiscard]] Effects<Command> step(const PeerUp& input, Instant now);
  [[nodiscard]] Effects<Command> step(const PeerDown& input, Instant now);
  [[nodiscard]] Effects<Command> step(const PeerHealth& input, Instant now);
  [[nodiscard]] Effects<Command> step(const NodesListed& input, Instant now);
  [[nodiscard]] Effects<Command> step(const External&, Instant) { return {}; }

  [[nodiscard]] const PresenceTable& presence() const { return presence_; }
  [[nodiscard]] const EdgeSessions& edges() const { return edges_.sessions(); }
  /// Who decides for `group`, as far as this directory knows; zero: nobody that it knows of.
  [[nodiscard]] NodeId leader_of(GroupId group) const;

 private:
  static constexpr std::uint32_t watch_timer = 2;
  static constexpr std::uint32_t election_timer = 3;

  struct Source {
    std::string address;
    std::uint64_t session = 0;
  };
  struct UnderWay {
    Errand errand;
    ReplyTo asker;
    Errand::Send last;
    NodeId asked = {};  ///< The directory that answers it, or the errand's last order.
    unsigned redirected = 0;
    std::uint64_t place = 0;     ///< In its asker's line; zero: in none, or no longer.
    bool is_leaderless = false;  ///< Whom it asked led no more at the last look.
    unsigned looks_parked = 0;
  };
  /// By place; nothing: it has not come so far that it would have to wait.
  using Line = std::map<std::uint64_t, std::optional<UnderWay>>;

  [[nodiscard]] std::string source_of(const NodeId& peer) const;
  [[nodiscard]] bool may_wait_for_handover(UnderWay& errand) const;
  [[nodiscard]] bool is_gone(const NodeId& directory) const;
  void refresh_map();
  void review_service(Instant now, Effects<Command>& effects);
  Result<Envelope> answer(const Delivered& input, Instant now, Effects<Command>& effects);
  Result<Envelope> on_forwarded(const Delivered& input, Instant now, Effects<Command>& effects);
  Result<Accepted> on_report(const Delivered& input, Instant now);
  Result<void> count_password(const Question& question, Instant now);
  [[nodiscard]] static bool tries_password(const Question& question);
  void refund_password(const Question& question);
  Result<void> count_account(const Asker& asker, Instant now);

  // ---- errands ----

  Result<Envelope> begin(const Delivered& input, Question question, Instant now,
                         Effects<Command>& effects);
  /// Here and below, an empty envelope: somebody else answers.
  Result<Envelope> go_on(UnderWay errand, Errand::Next next, Effects<Command>& effects);
  Result<Envelope> send(UnderWay errand, Effects<Command>& effects);
  void on_answer(const Answered& input, Effects<Command>& effects);
  void tell_ended(Errand& errand, Effects<Command>& effects);
  /// Sends one that has waited, and answers it if that fails.
  void resume(UnderWay errand, Effects<Command>& effects);
  /// Ends those whose leader leads no more, and resumes those that wait for a leader.
  [[nodiscard]] Effects<Command> watch_leaders(std::uint32_t timer);
  void watch(Effects<Command>& effects);
  template <class IsLost>
  void end_errands(const IsLost& is_lost, Effects<Command>& effects);
  [[nodiscard]] bool must_wait(const UnderWay& errand) const;
  void leave_line(UnderWay& errand);
  void serve_lines(Effects<Command>& effects);
  [[nodiscard]] Result<std::optional<Claim>> claim_on(const ClaimKey& key);
  [[nodiscard]] bool signs(const AccountId& account, const SigningKey& key, Instant now);

  // ---- what may be a little old ----

  /// Nothing: what is known here is too old.
  std::optional<Result<Envelope>> answer_recent(const Question& question, Instant now);
  [[nodiscard]] bool is_recent(GroupId group, Instant now) const;
  /// Call it before saying that a home is attached nowhere.
  [[nodiscard]] Result<void> require_whole_presence() const;
  Result<Envelope> answer_from(const chain::AccountChain& account, const Question& question,
                               Instant now);
  [[nodiscard]] Result<HomesListed> list_homes(const chain::AccountChain& account);
  [[nodiscard]] Result<ChainPage> fetch_chain(const chain::AccountChain& account,
                                              const Asker& asker, const FetchChain& request,
                                              Instant now);
  Result<TicketIssued> issue_ticket(const chain::AccountChain& account, const Asker& asker,
                                    const RequestTicket& request, Instant now);
  [[nodiscard]] Result<void> check_quota(const NodeId& home);
  [[nodiscard]] Result<SupportAnswered> support(const Delivered& input, Instant now);
  void wake_homes(const AccountId& id, Effects<Command>& effects);

  // ---- of other accounts ----

  [[nodiscard]] RecentAccounts::Rows rows_of(const AccountId& id) const;
  [[nodiscard]] Result<RecentAccounts::Account> account_here(const AccountId& id);
  [[nodiscard]] Result<bool> is_shared_with(const NodeId& home, const AccountId& account,
                                            Instant now);
  [[nodiscard]] Result<void> add_shared_homes(const AccountId& account, HomesListed& listed);
  [[nodiscard]] Result<ChainPage> fetch_other(const chain::AccountChain& account,
                                              const Asker& asker, const FetchChain& request,
                                              Instant now);
  Result<AccountFound> find_account(const chain::AccountChain& account, const Asker& asker,
                                    const FindAccount& request, Instant now);
  [[nodiscard]] Result<AccountFound> look_up(const FindAccount& request, Instant now);
  [[nodiscard]] std::vector<NodeId> homes_named(const std::string& typed, Instant now);

  Config config_;
  const WallClock& clock_;
  std::map<std::uint64_t, UnderWay> errands_;  ///< By token.
  bool is_watching_ = false;                   ///< Whether those they are with still lead.
  std::uint64_t token_last_ = 0;
  std::map<NodeId, Line> lines_;  ///< Of devices that have events of a chain under way.
  std::uint64_t place_last_ = 0;
  std::vector<NodeId> freed_;         ///< Lines that somebody has left.
  std::map<NodeId, Source> sources_;  ///< Of peers that have dialled us.
  /// Of directories that were linked to us; zero: no longer.
  std::map<NodeId, std::uint64_t> sessions_;
  std::set<NodeId> silent_;                 ///< Directories that are connected and answer no pings.
  std::map<GroupId, NodeId> last_leaders_;  ///< Noted every second.
  /// Directories that fell silent so recently that their groups may still be electing.
  unsigned elections_awaited_ = 0;
  std::vector<UnderWay> parked_;  ///< Unsent errands that wait for those elections, oldest first.
  PresenceTable presence_{config_.presence_part};
  ServiceAgreement agreement_{config_.self.id, config_.service};
  EdgeRequests edges_{agreement_};
  WakeRounds wakes_;
  std::map<AccountId, bool> woken_;  ///< Since the last tick. True: another event has followed.
  RecentAccounts known_;
  GuessLimit<NodeId> wrong_by_device_{wrong_names_per_device_max};  ///< Of names of accounts.
  GuessLimit<AccountId> wrong_by_account_{wrong_names_per_account_max};
  GuessLimit<std::string> passwords_by_source_{passwords_per_source_max};
  GuessLimit<std::string> accounts_by_source_{accounts_per_source_max};
  GuessLimit<NodeId> accounts_by_device_{1};
};

}  // namespace hearth::directory
