#pragma once
// What was acknowledged to households about the folders that they share.

#include "actors/client/manager_machine.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::sim {

/// Accounts go by their founders, as in `AccountRecord`. Time is the world's.
class ShareRecord final {
 public:
  struct Kept {
    std::uint64_t number = 0;  ///< 0: not acknowledged.
    NodeId founder;            ///< Of the account that shares it.
    directory::ShareGranted granted;
    Instant sent_at{};
    std::optional<Instant> granted_at;  ///< Acknowledged.
    std::optional<Instant> revoke_sent_at;
    std::optional<Instant> revoked_at;  ///< Acknowledged.
  };

  void sent(const NodeId& founder, const client::AccountCommand& command, Instant at);
  void answered(const client::AccountAnswer& answer, Instant at);

  [[nodiscard]] std::optional<AccountId> account_of(const NodeId& founder) const;
  [[nodiscard]] const std::vector<Kept>& all() const { return kept_; }
  /// Shares that were acknowledged and are not in a list, or the other way round; empty: none.
  [[nodiscard]] const std::string& lost() const { return lost_; }

 private:
  struct Sent {
    NodeId founder;
    client::AccountCommand command;
    Instant at;
  };
  void granted(const Sent& sent, const client::AccountReply& reply, Instant at);
  void compare(const Sent& sent, const client::DevicesListed& listed);

  std::map<std::uint64_t, Sent> waiting_;
  std::map<NodeId, AccountId> account_by_founder_;
  std::vector<Kept> kept_;
  std::string lost_;
};

}  // namespace hearth::sim
