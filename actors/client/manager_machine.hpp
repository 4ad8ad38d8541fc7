#pragma once
// A device that has something to say about accounts. It follows the chain of its account, decides
// what a wish comes to, signs that and has a directory append it; when the account has changed
// meanwhile it fetches, decides and signs anew. Directories that do not answer are left for the
// next, for as long as the command may take. Step machine of the actor "manager", in the node of a
// client, or of a home that wants to be paired.

#include "actors/chain/chain_follower.hpp"
#include "actors/client/account_wishes.hpp"
#include "actors/client/hedged_reads.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/header.hpp"
#include "messages/seal/identity.hpp"

#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace hearth::client {

struct AccountCommand {
  std::uint64_t id = 0;
  AccountRequest request;
  /// Then it ends, with what has kept it: `no_quorum`, `unreachable`, `timed_out`, `overloaded`, or
  /// `outcome_unknown` where it may have happened. Empty: it is tried until there is an answer.
  std::optional<Millis> budget = {};
};

struct AccountAnswer {
  std::uint64_t id = 0;
  std::uint32_t tries = 1;      ///< In all that may have changed something.
  Result<AccountReply> answer;  ///< An error is final. Also: `chain_forked`, `format_newer`.
  /// How far the chain is verified now; nothing: not as far as it was before.
  std::optional<chain::ChainPin> pin;
};

class ManagerMachine {
 public:
  using External = AccountCommand;
  using Command = AccountAnswer;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "manager";
  /// In different regions, where there are so many: one more than stay connected for reading
  /// (`directories_wanted`), since a change may have to find the side that has a majority.
  static constexpr std::size_t directories_asked = 3;

  /// `directories`: the nearest first. `pin`: what an earlier life has verified.
  ManagerMachine(seal::Identity self, std::vector<NodeId> directories,
                 std::optional<chain::ChainPin> pin = std::nullopt)
      : self_(std::move(self)), directories_(std::move(directories)), known_(pin) {}

  [[nodiscard]] Result<void> recover(const storage::LogReader&) { return {}; }
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const AccountCommand& input, Instant now);
  [[nodiscard]] Effects step(const Answered& input, Instant now);
  [[nodiscard]] Effects step(const TimerFired& input, Instant now);
  [[nodiscard]] Effects step(const Delivered&, Instant) { return {}; }
  [[nodiscard]] Effects step(const NodesListed& input, Instant now);
  [[nodiscard]] Effects step(const PeerUp& input, Instant now);
  [[nodiscard]] Effects step(const PeerDown& input, Instant now);
  [[nodiscard]] Effects step(const PeerHealth& input, Instant now);

 private:
  /// How long a command is tried, and what has kept it so far.
  struct Trial {
    Instant ends = Instant::max();
    ErrorCode why = ErrorCode::timed_out;

    void hindered_by(const Error& error, bool is_change);
    /// `may_happen`: a change is under way.
    [[nodiscard]] Error outcome(bool may_happen) const {
      return {may_happen ? ErrorCode::outcome_unknown : why, {}};
    }
  };
  /// A question that waits for its answer, or for the timer.
  struct Question {
    std::uint64_t id = 0;
    DirectoryQuestion request;
    std::uint32_t tries = 0;
    std::size_t directory = 0;  ///< That it was sent to last.
    RequestId command = {};     ///< Of a change; the same in every try.
    Trial trial = {};
    bool is_due = false;  ///< Sent again at the next timer.
  };
  /// Wishes are granted in rounds: the chain is fetched to its end once for all that wait then, and
  /// their events go out together, each following the one before. Changes that are wished for
  /// meanwhile go with them, and later ones follow the draft without another fetch.
  struct Waiting {
    std::uint64_t id = 0;
    Wish wish;
    Trial trial;
    bool in_round = false;
    std::uint32_t appends = 0;
    std::optional<directory::AppendEvent> event;  ///< Signed; the same in every try.
    std::uint64_t token = 0;                      ///< Of the append under way; 0: none.
    std::size_t directory = 0;                    ///< That it was sent to last.
  };

  void ask(std::uint64_t token, Envelope envelope, Effects& effects);
  [[nodiscard]] Header header() const;
  void send(std::uint64_t token, Question& question, Effects& effects);
  void on_answer(const Answered& input, Effects& effects);
  void on_question(std::uint64_t token, const Answered& input, Effects& effects);
  void try_again(Effects& effects);
  void end_late(Instant now, Effects& effects);
  void hedge_reads(Instant now, Effects& effects);
  /// To be asked now. Zero, whom nobody can reach, where the node list has none.
  [[nodiscard]] NodeId directory() const { return directory_at(directory_); }
  [[nodiscard]] NodeId directory_at(std::size_t turn) const;
  /// Connected, and not silent.
  [[nodiscard]] bool is_usable(const NodeId& directory) const;
  /// The tokens of what waits for an answer from `directory`.
  [[nodiscard]] std::vector<std::uint64_t> tokens_at(const NodeId& directory) const;
  /// That one first.
  [[nodiscard]] std::vector<NodeId> directories_in_turn() const;

  /// Sends what waits, as far as the session takes more.
  void send_changes(Effects& effects);
  void open_session(Effects& effects);
  void on_session(const Result<AccountReply>& answer, Effects& effects);
  void on_changed(std::uint64_t token, Result<AccountReply> answer, Effects& effects);

  /// Begins a round, if none is under way.
  void advance(Effects& effects);
  void extend_draft(Effects& effects);
  void fetch(Effects& effects);
  void on_fetched(const Result<Envelope>& answer, Effects& effects);
  void take(const directory::ChainPage& page, Effects& effects);
  void decide_round(Effects& effects);
  [[nodiscard]] bool may_take_late() const;
  void append(Waiting& waiting, Effects& effects);
  void on_appended(Waiting& waiting, const Result<Envelope>& answer, Effects& effects);
  void finish(std::uint64_t id, Result<AccountReply> answer, Effects& effects);
  void end_round(const Error& error, Effects& effects);
  void prefer_nearest(Instant now);
  /// Asks the next one that is connected from now on, if `directory` is the one that is asked.
  void leave(std::size_t directory);
  /// Tries again when the timer fires.
  void rest(Millis pause, Effects& effects);
  /// Likewise; elsewhere, if nothing better is to be had of `directory`.
  void rest(std::size_t directory, const Error& why, Effects& effects);

  seal::Identity self_;
  std::vector<NodeId> directories_;
  std::size_t directory_ = 0;                  ///< Whom to ask now, modulo their number.
  std::map<NodeId, std::uint64_t> connected_;  ///< Sessions, by node.
  Instant nearest_at_{};                       ///< When a command last had the nearest before it.
  bool is_patient_ = false;                    ///< The last answer was none.
  unsigned refusals_ = 0;                      ///< Rounds without one, of the directory asked now.
  unsigned retries_ = 0;                       ///< Likewise, of any directory.
  std::set<NodeId> silent_;                    ///< Lost, or answering no pings.
  std::set<NodeId> late_;
  chain::ChainFollower known_;
  /// `known_` and the events signed since. Empty before a fetch, and after one of them failed.
  std::optional<chain::ChainFollower> draft_;
  std::list<Waiting> wishes_;  ///< In the order in which they came.
  std::uint64_t fetch_token_ = 0;
  std::uint64_t fetch_after_ = 0;  ///< Length known then. Own events may be acknowledged meanwhile.
  std::size_t fetch_directory_ = 0;        ///< That was asked.
  std::optional<std::uint64_t> moved_at_;  ///< Length known when it was told `chain_moved`.
  bool is_resting_ = false;                ///< Nothing of wishes is sent before the timer.
  bool has_timer_ = false;
  std::map<std::uint64_t, Question> questions_;  ///< By token.
  HedgedReads reads_;                            ///< Those among the questions.
  Instant hedged_at_ = Instant::max();           ///< A timer is set for it.
  std::uint64_t token_last_ = 0;

  std::deque<Question> changes_;     ///< That were not sent yet.
  SessionId session_;                ///< In which changes are sent; zero: none.
  std::uint64_t session_token_ = 0;  ///< Of the question that opens it; 0: none is under way.
  std::uint64_t counter_last_ = 0;   ///< Of the session.
};

}  // namespace hearth::client
