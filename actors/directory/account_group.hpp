#pragma once
// One group of accounts at one directory: it decides for them while it leads their group, and knows
// nothing of other groups but where to ask. Requests come through the directory's front, which has
// found out whose they are; each names the bucket that it is about.
//
// The map's group keeps the map, and the offers of devices that want to be paired, too.

#include "actors/directory/account_cache.hpp"
#include "actors/directory/account_pages.hpp"
#include "actors/directory/claim_book.hpp"
#include "actors/directory/erasure_book.hpp"
#include "actors/directory/history_book.hpp"
#include "actors/directory/map_view.hpp"
#include "actors/directory/pairing_book.hpp"
#include "actors/directory/password_port.hpp"
#include "actors/directory/service_view.hpp"
#include "actors/directory/share_book.hpp"
#include "actors/directory/suspension_book.hpp"
#include "actors/directory/usage_book.hpp"
#include "actors/runtime/clock.hpp"
#include "actors/runtime/step.hpp"
#include "messages/directory/erasure_record.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/identity.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::directory {

/// Who asks, whether over a link of ours or through another directory.
struct Asker {
  NodeId node;
  Role role = Role::none;
  std::string source;  ///< The address that it came from, to whichever directory.
};

/// Pure but for reading rows: accounts are read from the projection when they are first asked
/// for, and every event is decided with the rows that it changes.
class AccountGroup {
 public:
  using External = PasswordDerived;
  using Command = DerivePassword;
  static constexpr const char* name = "account_group";
  static constexpr storage::StreamId stream{1};
  static constexpr storage::StreamId map_stream{4};
  static constexpr const char* map_key = "map";

  static constexpr std::size_t accounts_max = 10'000;
  /// Of one account, by all who have never been in, or by one who has.
  static constexpr std::size_t wrong_passwords_max = 10;

  struct Config {
    seal::Identity self;  ///< Signs certificates.
    GroupId group{};
    std::shared_ptr<MapView> map;
    /// Who leads another group; zero: not known. Called by the machine's actor.
    std::function<NodeId(GroupId)> leader_of;
    std::size_t accounts_held = accounts_max;   ///< In memory, see `AccountCache`.
    std::uint64_t quota_bytes = 0;              ///< A month, of any account; 0: no limit.
    std::shared_ptr<ServiceView> service = {};  ///< The quota that it shows comes first.
    /// Whether a key is a root key in force. Without it, no account is erased.
    std::function<bool(const SigningKey&)> is_root = {};
    Millis erasure_wait = suspension_before_erasure;
  };

  /// `clock` and the log outlive the machine.
  AccountGroup(Config config, const WallClock& clock);

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] Effects<Command> start(Instant) { return {}; }

  /// A `Forwarded`, of another directory or of this one.
  [[nodiscard]] Effects<Command> step(const Delivered& input, Instant now);
  [[nodiscard]] Effects<Command> step(const TimerFired& input, Instant now);
  [[nodiscard]] Effects<Command> step(const Answered& input, Instant now);
  [[nodiscard]] Effects<Command> step(const LeadershipChanged& input, Instant now);
  [[nodiscard]] Effects<Command> step(const PeerUp&, Instant) { return {}; }
  [[nodiscard]] Effects<Command> step(const PeerDown&, Instant) { return {}; }
  [[nodiscard]] Effects<Command> step(const PasswordDerived& input, Instant now);

  [[nodiscard]] std::size_t accounts_in_memory() const { return cache_.accounts(); }
  [[nodiscard]] std::size_t index_rows_in_memory() const { return cache_.index_rows(); }

 private:
  using Appends = std::vector<storage::Append>;
  /// Of an account's password: a client that has been in, or zero for all that have not.
  using PasswordGuesser = std::pair<AccountId, NodeId>;
  struct Request {
    Asker asker;
    Forwarded order;
    Envelope envelope;
    Header header;
  };

  [[nodiscard]] Result<Request> unwrap(const Delivered& input) const;
  Result<Envelope> answer(const Delivered& input, Instant now, Appends& appends);
  Result<Envelope> decide(const Request& request, Instant now, Appends& appends);
  Result<Envelope> decide_claim(const Request& request, Instant now, Appends& appends);
  /// A timer, while there is something to look after.
  void look_after(Effects<Command>& effects);

  // ---- accounts ----

  Result<Envelope> append(const Request& request, const AppendEvent& command, Instant now,
                          Appends& appends);
  Result<EventAppended> open_account(const Request& request, const SignedEvent& event,
                                     const ReadEvent& read, Appends& appends);
  [[nodiscard]] Result<void> check_repeated(const chain::AccountChain& account,
                                            const ReadEvent& event) const;
  Result<void> check_next(const chain::AccountChain& account, const ReadEvent& event);
  /// What comes into an account's chain was checked.
  void take(HeldAccount& held, const RecordedEvent& event, const ReadEvent& read, Appends& appends);
  Result<AccountId> account_fetched(const Request& request, const FetchChain& question);
  Result<ChainPage> fetch_chain(const Request& request, const FetchChain& question);
  Result<HomeRegistered> register_home(const Request& request);
  [[nodiscard]] std::int64_t now_ms() const;

  /// The account that the asker belongs to, unrevoked. Errors: `device_unknown`, `account_closed`,
  /// `log_corrupt`.
  Result<HeldAccount*> account_of(const Request& request);
  /// Likewise, or belonged to.
  Result<HeldAccount*> owner_of(const Request& request);
  /// The account that the request is about; whoever asks. Errors likewise.
  Result<HeldAccount*> account_named(const Request& request);
  /// There is such an account, and nobody has closed it.
  Result<bool> is_open(const AccountId& account);

  // ---- claims ----

  Result<Accepted> on_end(const EndClaim& ended, Appends& appends);
  Result<ClaimSettled> settle(const SettleClaim& question, Appends& appends);
  Result<bool> is_taken(const ClaimKey& key, const AccountId& account);
  Result<void> require_claim(const AccountId& account, const ClaimKey& key, std::uint64_t number);
  void ask_holders(Instant now, Effects<Command>& effects);
  void on_settled(const Claim& claim, const Envelope& answer, Appends& appends);

  // ---- shares ----

  void write_news(const chain::AccountChain& account, const chain::Change& change,
                  Appends& appends);
  void tell_news(Effects<Command>& effects);
  void on_told(const ShareNews& news, const Envelope& answer, Appends& appends);
  Result<Accepted> hear_news(const Request& request, const ShareNews& news, Appends& appends);

  // ---- usage, and what operators order ----

  Result<std::optional<AccountUsage>> usage_of(const Request& request, const AccountId& account);
  Result<Accepted> take_bill(const Request& request, const ReportUsage& report, Appends& appends);
  Result<UsageShown> change_quota(const Request& request, const AccountQuota& wanted,
                                  Appends& appends);
  Result<UsageShown> show_usage(const Request& request, const AccountQuota& question);
  [[nodiscard]] Result<UsageShown> standing_of(const AccountUsage& usage) const;
  Result<Accepted> erase_account(const Request& request, const EraseAccount& order,
                                 Appends& appends);
  Result<Accepted> record_change(const Request& request, OperatorChange change, Appends& appends);
  /// HOST:PORT of a listed server, or nothing.
  [[nodiscard]] std::string address_of(const NodeId& server) const;

  // ---- pages; an empty envelope: the answer waits for a password's key ----

  Result<Envelope> log_in(const Request& request, const LogIn& command, Instant now,
                          Appends& appends);
  Result<Envelope> log_in_by_password(const Request& request, const LogIn& command, Instant now,
                                      Appends& appends);
  Result<Envelope> open(const Request& request, const LogIn& command, AccountPage page,
                        Appends& appends);
  Result<Accepted> log_out(const Request& request, const LogOut& command, Appends& appends);
  Result<AccountShown> show_account(const Request& request, const ShowAccount& question,
                                    Appends& appends);
  Result<void> look(const Request& request, const SessionId& id, Appends& appends);
  Result<Envelope> change_account(const Request& request, const ChangeAccount& command,
                                  Appends& appends);
  [[nodiscard]] Result<AccountPage> managed_page(const Request& request);
  [[nodiscard]] Result<AccountPage> named_page(const Request& request);
  Result<Envelope> derive(const std::string& password, const seal::PasswordSalt& salt);
  void give_back_waiting(Effects<Command>& effects);

  // ---- pairing ----

  Result<PairingOffered> offer_pairing(const Request& request, const OfferPairing& command,
                                       Appends& appends);
  Result<Envelope> offer_of_member(const Request& request);
  Result<Envelope> show_pairing(const Request& request, const ShowPairing& command, Instant now);
  Result<Envelope> refuse_pairing(const Request& request, const RefusePairing& command, Instant now,
                                  Appends& appends);
  Result<Envelope> vouch_for_manager(const Request& request);
  [[nodiscard]] Result<PairingBook::Guesser> guesser_of(const Request& request, Instant now) const;
  /// Whoever approves is a manager of the account, and has been shown the device.
  [[nodiscard]] Result<void> may_approve(const Request& request,
                                         const chain::AccountChain& account);
  Result<Envelope> check_offer(const Request& request, const std::string& code,
                               const Device& device, Instant now);
  Result<PairingOffer> find_offer(const Request& request, const std::string& code, Instant now);

  Config config_;
  const WallClock& clock_;
  const storage::LogReader* log_ = nullptr;
  bool decides_ = false;
  bool is_timed_ = false;
  storage::Sequence sequence_ = 0;  ///< Of the last event, committed or not, while we decide.
  AccountCache cache_;
  ClaimBook claims_;                         ///< While we decide.
  PairingBook pairings_;                     ///< While we decide, of the map's group.
  ShareBook shares_;                         ///< While we decide.
  ErasureBook erasures_;                     ///< While we decide.
  UsageBook usage_;                          ///< While we decide.
  SuspensionBook suspensions_;               ///< While we decide.
  HistoryBook history_;                      ///< While we decide.
  AccountPages pages_;                       ///< While we decide.
  std::map<std::uint64_t, Claim> asked_;     ///< By token: those that are being settled.
  std::map<std::uint64_t, ShareNews> told_;  ///< Likewise: news under way.
  std::uint64_t token_last_ = 0;

  GuessLimit<PasswordGuesser> wrong_passwords_{wrong_passwords_max};
  std::map<std::uint64_t, Delivered> deriving_;  ///< By token: they wait for a password's key.
  // For the request that is decided now:
  std::optional<DerivePassword> wanted_;           ///< It has to wait for that.
  const Result<KeptPassword>* derived_ = nullptr;  ///< It has waited for that.
  std::vector<TelemetryEvent> emitted_;
};

}  // namespace hearth::directory
