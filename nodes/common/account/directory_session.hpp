#pragma once
// What a command says to the directories, over a link of its own; and a gateway's page, over the
// gateway's.

#include "actors/chain/chain_follower.hpp"
#include "actors/client/account_wishes.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <stop_token>

namespace hearth {
struct Membership;
struct NodeActor;
}  // namespace hearth

namespace hearth::cli {

/// How far the account's chain was verified, where that is kept between commands.
struct ChainMemory {
  std::optional<chain::ChainPin> pin;
  std::function<void(const chain::ChainPin&)> keep = {};  ///< Called by `ask`; may be empty.
};

/// One device's session. One thread. Precondition of all: the list has a directory.
class DirectorySession final {
 public:
  /// `role` is home or client, as the device is. At `stop`, questions end as `unreachable`.
  DirectorySession(const seal::Identity& self, Role role, const seal::NodeList& nodes,
                   ChainMemory memory = {}, const std::stop_token& stop = {});
  /// Without a node of its own: `actor` has to be one of a node that runs and ends before this.
  explicit DirectorySession(ChainMemory memory);
  DirectorySession(const DirectorySession&) = delete;
  DirectorySession& operator=(const DirectorySession&) = delete;
  ~DirectorySession();

  /// What asks for this session, as `member`.
  [[nodiscard]] NodeActor actor(const Membership& member);

  /// Asks until there is a final answer, at most for `budget`. `Request` is a wish, or a question
  /// about pairing, and `Answer` what answers it. All may be asked again after any error.
  /// Errors: what a directory says, without a detail; `chain_forked`; when the budget is spent
  /// those of `client::AccountCommand::budget`.
  template <class Answer, class Request>
  [[nodiscard]] Result<Answer> ask(const Request& request, Millis budget) {
    return client::answer_in<Answer>(answer_to(request, budget));
  }

  /// Likewise, whatever is asked.
  [[nodiscard]] Result<client::AccountReply> answer_to(const client::AccountRequest& request,
                                                       Millis budget);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace hearth::cli
