// How the relay machine enforces suspensions. It checks the identities of a stream's client and
// home, so a home cannot evade a suspension by issuing a ticket itself.

#include "actors/relay/relay_machine.hpp"
#include "messages/envelope/codec.hpp"

#include <iterator>
#include <utility>

namespace hearth::relay {

std::vector<NodeId> RelayMachine::connected_directories() const {
  auto directories = presence_.directories();
  std::erase_if(directories, [this](const NodeId& id) { return !peers_.contains(id); });
  return directories;
}

void RelayMachine::ask_for_suspensions(Instant now, Effects& out) {
  const auto directories = connected_directories();
  if (const auto request = directories.empty() ? std::nullopt : suspended_.due(now)) {
    const auto to = choose_directory(directories, suspended_.failures());
    ask(SuspensionsAsked{},
        {.to = to, .budget = Millis{4000}, .envelope = pack(header_to(to, "accounts"), *request)},
        out);
  }
}

void RelayMachine::on(const SuspensionsAsked& /*asked*/, const Answered& answer, Instant now,
                      Effects& out) {
  const auto page = answer.answer ? unpack<directory::SuspendedListed>(answer.answer.value())
                                  : answer.answer.error();
  for (const auto& account : suspended_.answered(page, now)) {
    // Its usage reports were refused while it was suspended; do not take that for a used-up quota.
    usage_.forget_used_up(account, this_month());
  }
  if (page && suspended_.accounts() > 0) {
    cut_suspended(out);
    overdue_at_ = now;  // The next tick closes the idle data connections of suspended peers.
  }
  ask_for_suspensions(now, out);
}

Result<void> RelayMachine::check_suspension(const PeerInfo& client, const NodeId& home) const {
  if (!is_suspended({client.node, home})) {
    return {};
  }
  return Error{ErrorCode::account_suspended, "the account is suspended"};
}

/// Whether the client, the home, or the account in the home's certificate is suspended. The account
/// is checked because the list of suspended devices omits revoked homes.
bool RelayMachine::is_suspended(const ClientAndHome& parties) const {
  const auto* home = attached(parties.home);
  return suspended_.has(parties.client) || suspended_.has(parties.home) ||
         (home != nullptr && suspended_.has(home->account));
}

/// Ends the streams and tunnels of suspended accounts. Homes stay connected, to resume quickly.
void RelayMachine::cut_suspended(Effects& out) {
  std::vector<PairId> pairs;
  for (const auto& [pair, each] : pairs_) {
    if (suspended_.has(each.account) || is_suspended(each.parties)) {
      pairs.push_back(pair);
    }
  }
  cut(std::move(pairs), ErrorCode::account_suspended, out);
  for (auto at = standings_.begin(); at != standings_.end();) {
    const bool ends = is_suspended(at->first);
    if (ends) {
      end_tunnels(at->first, at->second, 0, out);
    }
    at = ends ? standings_.erase(at) : std::next(at);
  }
}

}  // namespace hearth::relay
