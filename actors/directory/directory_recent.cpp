// DirectoryMachine: what may be a little old, from the rows that are here.

#include "actors/directory/account_rows.hpp"
#include "actors/directory/chain_rows.hpp"
#include "actors/directory/directory_machine.hpp"
#include "actors/directory/recent_view.hpp"
#include "actors/directory/support_queries.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/probe.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/ticket.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace hearth::directory {

namespace {

/// What need not be the newest: tickets are short-lived, and a home takes no chain that is shorter
/// than its own.
bool may_be_recent(const Question& question) {
  const auto kind = question.header.kind;
  if (kind == FetchChain::kind) {
    const auto request = unpack<FetchChain>(question.envelope);
    return request && request.value().recovery.is_zero() &&
           (question.asker.role == Role::home || !request.value().account.is_zero());
  }
  return kind == ListHomes::kind || kind == RequestTicket::kind || kind == FindAccount::kind;
}

Error unknown_device() {
  return {ErrorCode::device_unknown, "device is enrolled in no account"};
}

}  // namespace

bool DirectoryMachine::is_recent(GroupId group, Instant now) const {
  const auto port = config_.groups.find(group);
  const auto since = port == config_.groups.end() ? Instant{} : port->second.recent_since();
  return since != Instant{} && now - since <= recent;
}

/// Callers return to a restarted directory as soon as super-peers do. One that heard "nowhere"
/// would believe it for seconds, whereas a refusal sends it to the next directory at once.
Result<void> DirectoryMachine::require_whole_presence() const {
  if (presence_.is_filling() &&
      std::ranges::count(config_.nodes.nodes, Role::directory, &seal::ListedNode::role) > 1) {
    HEARTH_PROBE(true, "directory: it has just started, and cannot say where a home is");
    return Error{ErrorCode::unreachable,
                 "this directory has not heard from all super-peers yet: ask another"};
  }
  return {};
}

/// Rows that cannot be read vouch for nobody: the account's group is asked.
bool DirectoryMachine::signs(const AccountId& account, const SigningKey& key, Instant now) {
  const auto group = config_.map->get()->group_of(bucket_of(account.view()));
  if (!is_recent(group, now)) {
    return false;
  }
  const auto found = account_here(account);
  return found && found.value() != nullptr && found.value()->require_signer(key);
}

std::optional<Result<Envelope>> DirectoryMachine::answer_recent(const Question& question,
                                                                Instant now) {
  if (question.header.kind == ListSuspended::kind) {
    const auto request = question.asker.role == Role::super_peer
                             ? unpack<ListSuspended>(question.envelope)
                             : Error{ErrorCode::not_allowed, "only super-peers may ask"};
    return answer_envelope(
        question.header, request ? RecentView(config_, known_, now).suspended(request.value().after)
                                 : request.error());
  }
  const auto& device = question.asker.node;
  const auto map = config_.map->get();
  if (!may_be_recent(question) || !is_recent(map->group_of(bucket_of(device.view())), now)) {
    return std::nullopt;
  }
  const auto claim = claim_on(claim_on_device(device));
  if (!claim || !claim.value()) {
    return claim ? unknown_device() : Result<Envelope>(claim.error());
  }
  const auto& id = claim.value()->account;
  const auto group = map->group_of(bucket_of(id.view()));
  if (!is_recent(group, now)) {
    return std::nullopt;
  }
  const auto account = account_here(id);
  if (!account || account.value() == nullptr) {
    return account ? unknown_device() : Result<Envelope>(account.error());
  }
  if (const auto open = account.value()->require_open(); !open) {
    // Only the proof of it is told.
    return question.header.kind == FetchChain::kind ? answer_from(*account.value(), question, now)
                                                    : Result<Envelope>(open.error());
  }
  const bool is_member = account.value()->find(device) != nullptr;
  HEARTH_PROBE(!is_member, "directory: a device that is no member any longer asks");
  return is_member ? answer_from(*account.value(), question, now) : unknown_device();
}

Result<Envelope> DirectoryMachine::answer_from(const chain::AccountChain& account,
                                               const Question& question, Instant now) {
  const auto& asker = question.asker;
  const auto& header = question.header;
  const auto with = [&]<class Message>(std::type_identity<Message>, auto handle) {
    const auto message = unpack<Message>(question.envelope);
    return message ? answer_envelope(header, handle(message.value()))
                   : Result<Envelope>(message.error());
  };
  switch (header.kind) {
    case ListHomes::kind: {
      const auto listed = list_homes(account);
      const auto is_nowhere = [](const HomeRecord& home) { return home.super_peers.empty(); };
      const auto whole = listed && std::ranges::any_of(listed.value().homes, is_nowhere)
                             ? require_whole_presence()
                             : Result<void>();
      return whole ? answer_envelope(header, listed) : whole.error();
    }
    case FetchChain::kind:
      return with(std::type_identity<FetchChain>{},
                  [&](const auto& m) { return fetch_chain(account, asker, m, now); });
    case FindAccount::kind:
      return with(std::type_identity<FindAccount>{},
                  [&](const auto& m) { return find_account(account, asker, m, now); });
    default:
      return with(std::type_identity<RequestTicket>{},
                  [&](const auto& m) { return issue_ticket(account, asker, m, now); });
  }
}

Result<ChainPage> DirectoryMachine::fetch_chain(const chain::AccountChain& account,
                                                const Asker& asker, const FetchChain& request,
                                                Instant now) {
  const auto& id = account.state().account;
  if (!request.account.is_zero() && request.account != id) {
    return fetch_other(account, asker, request, now);
  }
  const auto& port = config_.groups.at(config_.map->get()->group_of(bucket_of(id.view())));
  return read_chain(*port.rows, AccountGroup::stream, account.state(), request.after);
}

Result<HomesListed> DirectoryMachine::list_homes(const chain::AccountChain& account) {
  HomesListed listed;
  for (const auto& [id, number, device] : account.members()) {
    if (device.kind == DeviceKind::home) {
      listed.homes.push_back({device.keys, presence_.super_peers_of(id)});
    }
  }
  listed.length = account.state().length;
  const auto added = add_shared_homes(account.state().account, listed);
  return added ? Result<HomesListed>(std::move(listed)) : added.error();
}

Result<SupportAnswered> DirectoryMachine::support(const Delivered& input, Instant now) {
  if (input.from != config_.self.id) {
    return Error{ErrorCode::not_allowed, "only this directory's operator may ask"};
  }
  HEARTH_TRY_VALUE(request, unpack<AskSupport>(input.envelope));
  const SupportQueries queries{
      config_, presence_, agreement_.view().quota_bytes().value_or(config_.quota_bytes),
      clock_.now(), [this](const chain::AccountChain& account) { return list_homes(account); }};
  const bool is_stale = std::ranges::any_of(
      config_.groups, [this, now](const auto& group) { return !is_recent(group.first, now); });
  auto answered = queries.answer(request.question);
  // Old rows do not show that an account is unknown.
  if (!answered && answered.error().code == ErrorCode::account_unknown && is_stale) {
    return Error{ErrorCode::no_quorum,
                 "this directory knows no such account, but is not up to date: run `hearth cluster "
                 "check`"};
  }
  HEARTH_TRY(answered);
  return SupportAnswered{std::move(answered.value()), is_stale};
}

/// The homes of an account and those shared with it follow its chain. They are woken before an
/// event is committed, because it may remove them from the list, and this directory may fail. They
/// then look out for news far longer than a tick, so the events of one tick share one more wake.
void DirectoryMachine::wake_homes(const AccountId& id, Effects<Command>& effects) {
  if (const auto [woken, is_first] = woken_.try_emplace(id, false); !is_first) {
    woken->second = true;
    return;
  }
  if (!config_.groups.contains(config_.map->get()->group_of(bucket_of(id.view())))) {
    return;
  }
  const auto account = account_here(id);
  const auto listed = account && account.value() ? list_homes(*account.value()) : HomesListed{};
  if (!listed) {
    return;
  }
  for (const auto& home : listed.value().homes) {
    for (const auto& super_peer : home.super_peers) {
      effects.link.emplace_back(WakeHome{super_peer, seal::node_id_of(home.keys.signing)});
    }
  }
}

Result<TicketIssued> DirectoryMachine::issue_ticket(const chain::AccountChain& account,
                                                    const Asker& asker,
                                                    const RequestTicket& request, Instant now) {
  if (const auto trusted = clock_.trusted(); !trusted) {
    return trusted.error();
  }
  const auto* home = account.find(request.home);
  const auto shared = home == nullptr ? is_shared_with(request.home, account.state().account, now)
                                      : Result<bool>(false);
  if (!shared) {
    return shared.error();
  }
  if (!shared.value() && (home == nullptr || home->kind != DeviceKind::home)) {
    return Error{ErrorCode::home_unknown, "no such home in this account"};
  }
  RecentView view(config_, known_, now);
  auto allowed = view.require_unsuspended(account.state().account);
  if (allowed && shared.value()) {
    const auto owner = view.account_of(request.home);
    allowed = owner ? view.require_unsuspended(owner.value()->state().account) : owner.error();
  }
  if (allowed = allowed ? check_quota(request.home) : allowed; !allowed) {
    return allowed.error();
  }
  auto super_peers = presence_.super_peers_of(request.home);
  if (super_peers.empty()) {
    if (const auto whole = require_whole_presence(); !whole) {
      return whole.error();
    }
    HEARTH_PROBE(true, "directory: a ticket is asked for a home that is away");
    return Error{ErrorCode::home_offline, "home is attached to no super-peer"};
  }
  super_peers.resize(std::min(super_peers.size(), limits::super_peers_per_ticket_max));
  const auto time = clock_.now();
  seal::Ticket ticket;
  ticket.issuer = config_.self.id;
  ticket.client = asker.node;
  ticket.client_exchange = account.find(asker.node)->keys.exchange;
  ticket.home = request.home;
  ticket.super_peers = std::move(super_peers);
  ticket.not_before = time;
  ticket.not_after = time + limits::ticket_life;
  ticket.serial = seal::random_u64();
  return TicketIssued{seal::sign_ticket(ticket, config_.self.signing_seed)};
}

}  // namespace hearth::directory
