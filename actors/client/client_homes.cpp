// ClientMachine: which homes there are, as verified chains say, and where, as directories do.

#include "actors/client/client_machine.hpp"
#include "actors/client/home_questions.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/identity.hpp"

#include <range/v3/algorithm/find.hpp>

#include <algorithm>
#include <span>
#include <utility>

namespace hearth::client {

namespace {

/// Between polls while a user waits for a home: only the list shows that it is back.
constexpr Millis absent_home_period{1000};
constexpr Millis directory_budget{3000};
constexpr Millis handing_budget{1500};

/// Pages and media servers poll a home's state while nobody looks.
bool is_use(const Question& question) {
  const auto* ask = std::get_if<AskHome>(&question);
  return ask != nullptr ? home::message_kind_of(*ask->question) != home::ShowScan::kind
                        : !std::holds_alternative<AskAddresses>(question);
}

}  // namespace

/// Nobody asks, every home could be asked and found again; or nobody has enrolled this client.
bool ClientMachine::is_idle(Instant now) const {
  return schedule_.is_unused(now) &&
         std::all_of(homes_.begin(), homes_.end(), [](const auto& entry) {
           return entry.second.session->up() && entry.second.session->attached();
         });
}

void ClientMachine::wish_parking(Instant now, ClientEffects& effects) {
  for (const auto& [id, waiting] : waiting_) {
    if (waiting.token == 0 && is_use(waiting.question.question)) {
      parking_.use(home_of(waiting.question.question));
    }
  }
  link::ParkingWishes::Places places;
  for (const auto& [id, home] : homes_) {
    places.emplace(id, home.session->parking_places(super_peers_up_, config_.nodes));
  }
  for (auto& wish : parking_.changes(places, now)) {
    effects.commands.push_back({0, Answer{std::move(wish)}});
  }
}

void ClientMachine::on_lan_seen(const LanSeen& seen, Instant now, ClientEffects& effects) {
  lan_.set_subnets(seen.subnets);
  for (auto& [id, home] : homes_) {
    if (seen.beacon) {
      lan_.heard(*home.session, *seen.beacon, now, effects);
    }
  }
}

void ClientMachine::search_lan(Instant now, ClientEffects& effects) {
  for (auto& [id, home] : homes_) {
    const auto is_for_it = [&home_id = id](const auto& entry) {
      return home_of(entry.second.question.question) == home_id;
    };
    const bool is_awaited =
        !home.session->up() &&
        (!surveys_.empty() || std::any_of(waiting_.begin(), waiting_.end(), is_for_it));
    lan_.advance(*home.session, is_awaited, now, effects);
  }
}

bool ClientMachine::is_over(const Survey& survey, Instant now) const {
  if (now >= survey.deadline) {
    return true;
  }
  // Where a home was found without the servers, nothing more is to be expected of them.
  const bool is_offline = (!directory() || super_peers_up_.empty()) &&
                          std::any_of(homes_.begin(), homes_.end(), [](const auto& entry) {
                            return entry.second.session->is_in_lan();
                          });
  // A home that is attached somewhere may be about to come; one that is nowhere is not.
  const auto settled = [&](const auto& entry) {
    const auto& [id, home] = entry;
    return survey.views.contains(id) || survey.failed.contains(id) ||
           (!home.session->up() && (is_offline || !home.session->attached()));
  };
  const bool knows_homes = homes_told_ && is_list_current(now);
  return (knows_homes || is_offline) && std::all_of(homes_.begin(), homes_.end(), settled);
}

void ClientMachine::on_described(const Answered& input, ClientEffects& effects) {
  const auto [survey_id, home] = description_by_token_.extract(input.token).mapped();
  auto described = input.answer ? unpack<home::HomeDescribed>(input.answer.value())
                                : Result<home::HomeDescribed>(input.answer.error());
  if (described) {
    hand_events(home, described.value(), effects);
  }
  const auto code = described ? ErrorCode::none : described.error().code;
  const auto* session = session_of(home);
  if (const auto one = std::ranges::find(surveys_, survey_id, &Survey::id); one != surveys_.end()) {
    if (described) {
      one->views[home] = HomeView{
          home, {}, true, described.value().scan, events_shared_with(home, described.value())};
    } else if (code == ErrorCode::outcome_unknown ||
               (code == ErrorCode::timed_out && session != nullptr && session->is_cut_off())) {
      one->asked.erase(home);  // The session has ended or is about to, so the next one is asked.
    } else {
      one->failed.insert(home);
    }
  }
}

/// Who keeps a ticket may have a stream: it has to hear at once when its way to the home is lost.
void ClientMachine::rest(bool is_at_rest, ClientEffects& effects) {
  is_at_rest = is_at_rest && std::none_of(homes_.begin(), homes_.end(), [](const auto& entry) {
                 return entry.second.session->keeps_ticket();
               });
  if (std::exchange(is_at_rest_, is_at_rest) != is_at_rest) {
    effects.link.emplace_back(Rest{is_at_rest});
  }
}

ClientEffects ClientMachine::step(const PeerHealth& input, Instant now) {
  ClientEffects effects;
  for (auto& [id, home] : homes_) {
    home.session->report(input);
  }
  if (input.is_silent) {
    reads_.fell_silent(input.node);
  }
  if (input.is_silent || input.is_late ? silent_.insert(input.node).second
                                       : silent_.erase(input.node) > 0) {
    advance(now, effects);
  }
  return effects;
}

void ClientMachine::choose_directories(std::size_t count, ClientEffects& effects) {
  const auto before = std::exchange(
      directories_,
      choose_nodes(config_.nodes, Role::directory, config_.region, config_.self, count));
  move_connections(before, directories_, effects.link);
}

/// A further directory stands in while the nearest are away for longer than a restart takes.
void ClientMachine::review_directories(Instant now, ClientEffects& effects) {
  constexpr Millis stand_in_after{10'000};
  const auto nearest =
      std::span(directories_).first(std::min(directories_.size(), directories_wanted));
  const bool has_one =
      std::ranges::any_of(nearest, [this](const auto& id) { return directories_up_.contains(id); });
  directories_lost_at_ = has_one ? std::nullopt : std::optional(directories_lost_at_.value_or(now));
  const bool needs_more = !has_one && now - *directories_lost_at_ >= stand_in_after;
  if (needs_more != (directories_.size() > directories_wanted)) {
    choose_directories(directories_wanted + (needs_more ? 1 : 0), effects);
  }
}

bool ClientMachine::is_list_current(Instant now) const {
  return !schedule_.is_awaited(now) ||
         (homes_token_ == 0 && chain_token_ == 0 && granter_by_token_.empty());
}

/// The chains are as long as they were listed, and every home is reached and has its standby.
bool ClientMachine::misses_nothing() const {
  const auto super_peers =
      std::ranges::count(config_.nodes.nodes, Role::super_peer, &seal::ListedNode::role);
  const auto is_known = [this](const directory::Granter& each) {
    const auto found = granters_.find(each.account);
    return found != granters_.end() && each.length > 0 && each.length <= found->second.length();
  };
  const auto is_reached = [super_peers](const auto& entry) {
    const auto& session = *entry.second.session;
    return session.up() && session.attachments() >= (super_peers > 1 ? 2U : 1U);
  };
  return lists_come_ && listed_.length <= known_.length() &&
         std::ranges::all_of(listed_.granters, is_known) && std::ranges::all_of(homes_, is_reached);
}

void ClientMachine::poll_homes(Instant now, ClientEffects& effects) {
  const auto to = directory();
  if (homes_token_ != 0 || !to) {
    return;
  }
  if (!misses_nothing()) {
    schedule_.hurry();
  }
  if (!schedule_.is_due(now)) {
    return;
  }
  schedule_.polled(is_idle(now), now);
  const auto waits_for_an_absent_home = [this](const auto& entry) {
    const auto& question = entry.second.question.question;
    const auto* session = session_of(home_of(question));
    return is_use(question) && session != nullptr && !session->up() && !session->attached();
  };
  if (std::ranges::any_of(waiting_, waits_for_an_absent_home)) {
    schedule_.ask_by(now + absent_home_period);
  }
  homes_token_ = ++number_last_;
  effects.asks.push_back({homes_token_, *to, directory_budget, link::TrafficClass::command,
                          pack(header_to(*to, "accounts"), directory::ListHomes{})});
}

/// Directories show a revoked device no chain, so their refusal is the only evidence. One refusal
/// may come from a replica that lags, and a home that still serves this device contradicts them.
Result<void> ClientMachine::require_not_revoked() const {
  const bool is_revoked = unknown_in_a_row_ >= 2 && known_.was_enrolled(config_.self) &&
                          std::none_of(homes_.begin(), homes_.end(), [](const auto& entry) {
                            return entry.second.session->up();
                          });
  return is_revoked ? Error{ErrorCode::not_allowed, revoked_detail} : Result<void>();
}

void ClientMachine::note_membership(const Result<Envelope>& listing, ClientEffects& effects) {
  const bool is_unknown = !listing && listing.error().code == ErrorCode::device_unknown;
  unknown_in_a_row_ = is_unknown ? unknown_in_a_row_ + 1 : 0;
  const auto member = require_not_revoked();
  while (!member && !waiting_.empty()) {
    answer(waiting_.begin()->first, member.error(), effects);
  }
}

/// The list of shares lags behind the owners' chains. If it omits the owner of a home that still
/// serves this client, that owner stays listed, with length 0, and the owner's chain decides.
void ClientMachine::on_homes(directory::HomesListed listed, Instant now, ClientEffects& effects) {
  for (const auto& [id, home] : homes_) {
    if (!home.owner.is_zero() && home.session->up() &&
        ranges::find(listed.granters, home.owner, &directory::Granter::account) ==
            listed.granters.end()) {
      listed.granters.push_back({home.owner, home.owner_name, 0});
      fetch_granter(home.owner, effects);
    }
  }
  listed_ = std::move(listed);
  take_listed(now, effects);
}

/// As far as the chains that it tells of are known; the others are fetched.
void ClientMachine::take_listed(Instant now, ClientEffects& effects) {
  if (listed_.length > known_.length()) {
    fetch_chain(effects);
    return;
  }
  if (known_.chain() == nullptr) {
    return;
  }
  if (known_.is_closed()) {
    HEARTH_PROBE(true, "client: its account is closed");
    listed_ = {};  // nobody shares with it any more
  }
  homes_listed_ = true;
  for (const auto& [account, owner_name, length] : listed_.granters) {
    if (length > granter(account).length()) {
      fetch_granter(account, effects);
    }
  }
  std::map<NodeId, std::vector<NodeId>> places;
  for (const auto& record : listed_.homes) {
    places[seal::node_id_of(record.keys.signing)] = record.super_peers;
  }
  const auto present = homes_now(now);
  for (const auto& [id, home] : present) {
    const auto known = homes_.find(id);
    if (known == homes_.end() || known->second.session->keys() != home.keys ||
        known->second.owner != home.owner || known->second.owner_name != home.owner_name ||
        known->second.name != home.name) {
      remember(home, effects);
    }
    session_of(id)->located(places[id]);
  }
  forget_others(present, effects);
}

/// Own ones, and those that somebody shares with this account: the owner's chain says that the home
/// is the owner's, and that the share is live.
std::map<NodeId, HomeRemembered> ClientMachine::homes_now(Instant now) const {
  std::map<NodeId, HomeRemembered> homes;
  for (const auto& [id, number, device] : known_.chain()->members()) {
    if (device.kind == directory::DeviceKind::home) {
      homes.emplace(id, HomeRemembered{device.keys, device.name});
    }
  }
  for (const auto& [account, owner_name, length] : listed_.granters) {
    for (const auto& share : shares_of(account, now)) {
      const auto& home = share.granted.home;
      const auto* device = granters_.at(account).chain()->find(home);  // else no share lives
      homes.try_emplace(home, HomeRemembered{device->keys, device->name, account, owner_name});
    }
  }
  return homes;
}

/// Live ones for this account, of any home.
std::vector<directory::Share> ClientMachine::shares_of(const AccountId& granter,
                                                       Instant now) const {
  std::vector<directory::Share> live;
  const auto found = granters_.find(granter);
  if (found == granters_.end() || found->second.chain() == nullptr || known_.chain() == nullptr) {
    return live;
  }
  const auto time = time_.at(now);
  for (const auto& share : found->second.chain()->shares()) {
    if (share.granted.grantee == known_.chain()->state().account &&
        chain::is_live(share.granted, time)) {
      live.push_back(share);
    }
  }
  return live;
}

void ClientMachine::forget_others(const std::map<NodeId, HomeRemembered>& present,
                                  ClientEffects& effects) {
  std::vector<ClientEvent> forgotten;
  for (const auto& [id, home] : homes_) {
    if (!present.contains(id)) {
      HEARTH_PROBE(true, "client: a home is forgotten");
      forgotten.emplace_back(HomeForgotten{id});
      lan_.forget(id, effects);
    }
  }
  for (const auto& [account, follower] : granters_) {
    if (ranges::find(listed_.granters, account, &directory::Granter::account) ==
        listed_.granters.end()) {
      forgotten.emplace_back(directory::AccountForgotten{account});
    }
  }
  for (const auto& event : forgotten) {
    remember(event, effects);
  }
}

// ---- chains ----

chain::ChainFollower& ClientMachine::granter(const AccountId& account) {
  return granters_.try_emplace(account, chain::ChainPin{account, 0, {}}).first->second;
}

void ClientMachine::fetch_chain(ClientEffects& effects) {
  const auto to = directory();
  if (chain_token_ == 0 && to) {
    chain_token_ = ++number_last_;
    effects.asks.push_back(
        {chain_token_, *to, directory_budget, link::TrafficClass::command,
         pack(header_to(*to, "accounts"), directory::FetchChain{known_.length(), {}, {}})});
  }
}

void ClientMachine::fetch_granter(const AccountId& account, ClientEffects& effects) {
  const auto to = directory();
  const bool is_under_way = std::any_of(granter_by_token_.begin(), granter_by_token_.end(),
                                        [&](const auto& each) { return each.second == account; });
  if (!is_under_way && to) {
    granter_by_token_[++number_last_] = account;
    effects.asks.push_back(
        {number_last_, *to, directory_budget, link::TrafficClass::command,
         pack(header_to(*to, "accounts"),
              directory::FetchChain{granter(account).length(), {}, {}, account})});
  }
}

/// What cannot be verified changes nothing; the next look at the homes asks again. `account`: zero
/// for the client's own.
void ClientMachine::on_chain(const Answered& input, const AccountId& account, Instant now,
                             ClientEffects& effects) {
  const auto page = input.answer ? unpack<directory::ChainPage>(input.answer.value())
                                 : Result<directory::ChainPage>(input.answer.error());
  const auto is_unlisted = [&account](const directory::Granter& each) {
    return each.account == account && each.length == 0;
  };
  if (!page && page.error().code == ErrorCode::account_unknown &&
      std::erase_if(listed_.granters, is_unlisted) > 0) {
    take_listed(now, effects);
  }
  auto fresh = !page               ? Result<chain::ChainFollower::Events>(page.error())
               : account.is_zero() ? known_.fresh(page.value())
                                   : granter(account).fresh(page.value());
  HEARTH_PROBE(!fresh && fresh.error().code == ErrorCode::chain_forked,
               "client: the account's history is another one");
  if (!fresh || fresh.value().empty()) {
    return;
  }
  if (account.is_zero()) {
    remember(directory::ChainExtended{std::move(fresh.value())}, effects);
  } else {
    remember(directory::AccountFollowed{account, std::move(fresh.value())}, effects);
  }
  take_listed(now, effects);
}

/// A home that a directory tells less than this client has verified hears it from here. Where it
/// was told something else it hears that too, and raises an alarm: one of the two was lied to.
void ClientMachine::hand_events(const NodeId& home, const home::HomeDescribed& described,
                                ClientEffects& effects) {
  const auto found = homes_.find(home);
  if (found == homes_.end() || !found->second.owner.is_zero()) {
    return;  // another account's home follows another chain
  }
  if (described.account_sequence == 0 || known_.length() == 0) {
    return;
  }
  // A home that was told more than is known here may still have another event of the last number.
  const auto told = std::min(described.account_sequence, known_.length());
  const bool is_shared = events_shared_with(home, described) == told;
  const auto shared = is_shared ? told : told - 1;
  if (shared < known_.length()) {
    effects.asks.push_back({++number_last_, home, handing_budget, link::TrafficClass::command,
                            pack(header_to(home, "home"), home::HandEvents{known_.after(shared)})});
  }
}

/// Up to which event a home has the account's history. Nothing where it has another one, or where
/// this client has yet to hear of what the home knows. Whoever revokes a device relies on it.
std::uint64_t ClientMachine::events_shared_with(const NodeId& home,
                                                const home::HomeDescribed& described) const {
  const auto found = homes_.find(home);
  const bool is_own = found != homes_.end() && found->second.owner.is_zero();
  const auto told = described.account_sequence;
  const bool is_shared =
      told > 0 && told <= known_.length() && described.account_head == known_.hash_at(told);
  return is_shared || !is_own ? told : 0;
}

void ClientMachine::add_owner(const Remembered& home, HomeView& view) const {
  view.owner = home.owner;
  view.owner_name = home.owner_name;
  const auto found = granters_.find(home.owner);
  if (found == granters_.end() || found->second.chain() == nullptr) {
    return;
  }
  for (const auto& share : found->second.chain()->shares()) {
    if (share.granted.home == view.home &&
        share.granted.grantee == known_.chain()->state().account) {
      view.shares.push_back(share);
    }
  }
}

}  // namespace hearth::client
