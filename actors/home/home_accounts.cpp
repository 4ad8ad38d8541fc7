// HomeMachine: how it follows its own account and those of its guests, whom it therefore trusts,
// and how it cuts off those whom it trusts no longer.

#include "actors/access/credentials.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/access/viewers.hpp"
#include "actors/home/closing_page.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/home/place_guard.hpp"
#include "actors/home/served_caller.hpp"
#include "actors/library/library_machine.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/probe.hpp"
#include "messages/directory/return_event.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/identity.hpp"

#include <range/v3/algorithm/find.hpp>

#include <utility>

namespace hearth::home {

bool HomeMachine::has_heard(Instant now) const {
  return now - devices_heard_ < config_.offline_grace && !unconfirmed_.contains({}) &&
         !dormancy_.is_stale();
}

bool HomeMachine::is_trusted(const PublicKeys& keys, Instant now) const {
  const auto id = seal::node_id_of(keys.signing);
  return keys_of(id) == keys && may_come_in(id, now);
}

/// Own devices, and guests as long as something is shared with them.
bool HomeMachine::may_come_in(const NodeId& client, Instant now) const {
  const auto given = folders_for(client, now);
  return has_heard(now) &&
         (trust_.find(client) != nullptr || given.is_everything || !given.some.empty());
}

std::optional<PublicKeys> HomeMachine::keys_of(const NodeId& client) const {
  if (const auto* device = trust_.find(client)) {
    return device->keys;
  }
  const auto guest = trust_.find_guest(client);
  return guest ? std::optional(guest->device.keys) : std::nullopt;
}

std::string HomeMachine::device_name(const AccessCaller& caller) const {
  if (const auto* grant = access_.find(caller.grant)) {
    return grant->name;
  }
  const auto* device = trust_.find(caller.device);
  return device == nullptr ? "" : device->name;
}

/// What is shared with the account of `client`, if that is a guest's device.
GivenFolders<FolderId> HomeMachine::folders_for(const NodeId& client, Instant now) const {
  const auto guest = trust_.find_guest(client);
  return guest ? guests_.folders_of(guest->account, time_.at(now)) : GivenFolders<FolderId>{};
}

LibraryScope HomeMachine::scope_of(const NodeId& client, Instant now) const {
  if (!has_heard(now)) {
    return {};
  }
  return trust_.find(client) != nullptr ? LibraryScope::all()
                                        : library_->scope_of(folders_for(client, now));
}

/// A viewer gets what both they and the TV may see, so anybody at the TV may choose them.
LibraryScope HomeMachine::scope_of(const AccessCaller& caller, Instant now) const {
  const auto scope_given_to = [this, now](const std::string& person, const NodeId& device) {
    if (!person.empty()) {
      if (const auto given = access_.folders_of(person); !given.is_everything) {
        return library_->scope_of_items(given.some);
      }
    }
    return device.is_zero() ? LibraryScope::all() : scope_of(device, now);
  };
  auto own = scope_given_to(caller.person, caller.device);
  if (caller.rights.kind != UserKind::screen) {
    return own;
  }
  const auto context = access_context(now);
  auto tv = access_.holding(caller.grant, context);
  if (tv && is_viewer(tv.value())) {
    tv = access_.holding(viewed_tv(tv.value()), context);
  }
  return tv ? common_scope(own, scope_given_to(tv.value().person, tv.value().device))
            : LibraryScope();
}

FamilyScopes HomeMachine::family_scopes() const {
  return [this](const AccountId& account) {
    const auto persons = access_.persons();
    const auto found = std::ranges::find(persons, account, account_of_person);
    return found == persons.end() ? LibraryScope() : scope_of(AccessCaller{.person = *found}, {});
  };
}

LibraryCaller HomeMachine::library_caller(const AccessCaller& caller, Instant now) const {
  return {.scope = scope_of(caller, now),
          .account = caller.personal_account(),
          .now = clock_.now(),
          .family = family_of(caller, access_),
          .family_scopes = family_scopes(),
          .tv = caller.tv};
}

/// Whether a login or share link is still valid, given its account and the device that made it. One
/// made at the home itself has no device, and stays valid however long no directory answers.
Standing HomeMachine::standing_of(const Grant& grant, Instant now) const {
  if (trust_.chain().is_closed()) {
    return Standing::ended;
  }
  if (unconfirmed_.may_be_closed()) {
    return Standing::unknown;
  }
  const auto held = revocations_.is_paused() ? Standing::paused : Standing::valid;
  if (grant.device.is_zero()) {
    return held;
  }
  const auto guest = grant.account.is_zero() ? std::nullopt : trust_.find_guest(grant.device);
  const bool is_enrolled = grant.account.is_zero() ? trust_.find(grant.device) != nullptr
                                                   : guest && guest->account == grant.account;
  if (!is_enrolled) {
    return Standing::ended;
  }
  return may_come_in(grant.device, now) ? held : Standing::unknown;
}

void HomeMachine::repeat_revocations(HomeEffects& effects) {
  if (revocations_.lacks_devices() && trust_.chain().length() != 0) {
    unconfirmed_.await_directory(effects.appends);
  }
  revocations_.repeat(access_.grants(), *library_, effects);
}

// ---- where photos and clips were taken ----

/// A friend gets a file whole if any of their shares that holds it gives the originals.
PlaceGuard HomeMachine::guard_for(const AccessCaller& caller, Instant now) const {
  if (caller.account.is_zero()) {
    return {library_->store()};
  }
  GivenFolders<FolderId> whole;
  auto shares = trust_.shares(time_.at(now));
  for (const auto& each : shares[caller.account]) {
    if (share_places_.of(each.number) != PlaceRule::hidden) {
      whole.is_everything = whole.is_everything || each.granted.folder.is_zero();
      whole.some.push_back(each.granted.folder);
    }
  }
  return {library_->store(), whole.is_everything ? Withheld::nothing : Withheld::recordings,
          library_->scope_of(whole)};
}

/// The choice may arrive before the event that grants the share.
AccessShown HomeMachine::set_share_place(const SetSharePlace& command, HomeEffects& effects) {
  if (command.place != PlaceRule::unstated) {
    effects.appends.push_back(
        {trust_stream, 0, {}, {share_places_.set(command.share, command.place)}, {}, 0});
  }
  const auto place = share_places_.of(command.share);
  const bool is_to_come = place == PlaceRule::unstated && command.share > trust_.chain().length();
  return {{Grant{.place = is_to_come ? PlaceRule::hidden : place}}};
}

/// The links and shares of earlier releases get what they lack before a run, or one that was put
/// off, adds any file. A link to a playlist, which has no folders, must learn of a restore by then.
void HomeMachine::complete_earlier_grants(Instant now, HomeEffects& effects) {
  auto context = access_context(now);
  context.updated = [this](const Grant& stored, bool /*is_approved*/) {
    const auto link = with_place_rule(stored, *library_);
    const auto& reach = link.reach;
    const bool is_due = !reach.has_files || (reach.folders.empty() && reach.work == Work{});
    return is_due ? library_->updated(link, false) : link;
  };
  access_.note_contents(context, effects.appends);
  const auto& store = library_->store();
  for (const auto& [grantee, shares] : trust_.shares(WallTime{})) {
    for (const auto& each : shares) {
      if (share_places_.of(each.number) != PlaceRule::unstated) {
        continue;
      }
      const auto scope = library_->scope_of({each.granted.folder.is_zero(), {each.granted.folder}});
      auto files = store.slots();
      std::erase_if(files, [&](Slot file) { return !store.is_in(scope, file); });
      const bool is_shown = has_recordings(files, store, /*with_covers=*/true);
      auto row = share_places_.set(each.number, is_shown ? PlaceRule::shown : PlaceRule::hidden);
      effects.appends.push_back({trust_stream, 0, {}, {std::move(row)}, {}, 0});
    }
  }
}

// ---- following the chains ----

void HomeMachine::ask_directory(Instant now, HomeEffects& effects) {
  const auto up = directories_.current();
  if (!up || dormancy_.is_dormant()) {
    return;
  }
  const auto header = header_to(*up, "accounts");
  if (now >= directories_.due(Question::certificate) && !trust_.chain().is_closed() &&
      !is_pending(Purpose::certificate, *up)) {
    ask(Purpose::certificate, *up, pack(header, directory::RegisterHome{}), effects);
  }
  if (now >= directories_.due(Question::chain) && !is_pending(Purpose::devices, *up)) {
    directories_.chain_asked(is_idle(now), now);
    const directory::FetchChain fetch{trust_.chain().length(), {}, {}};
    ask(Purpose::devices, *up, pack(header, fetch), effects);
    // The nearest is tried alongside, so that no revocation waits for it while it is cut off. It
    // may reach only this account's group, so every guest's chain is first fetched elsewhere.
    const auto nearest = directories_.nearest_passed_over();
    if (nearest && !dormancy_.is_waking() && !is_pending(Purpose::nearest, *nearest) &&
        !guests_.rely_on(*nearest)) {
      ask(Purpose::nearest, *nearest, pack(header_to(*nearest, "accounts"), fetch), effects);
    }
  }
  ask_grantees(*up, now, effects);
}

/// Less than is known may come of a directory that lags, or withholds: it is not what the grace
/// waits for, and is told the rest.
void HomeMachine::on_page(const directory::ChainPage& page, const NodeId& from, Instant now,
                          HomeEffects& effects) {
  const auto known = trust_.chain().length();
  const auto fresh = trust_.decide(page);
  if (!fresh && tells_of_closing(page)) {
    raise_alarm({fresh.error().code, unverified_closing}, effects);
    unconfirmed_.add({}, effects.appends);
    drop_strangers(now, effects);
    return;
  }
  if (!fresh) {
    raise_alarm(fresh.error(), effects);
    return;
  }
  trust(fresh.value(), effects);
  if (page.length >= known) {
    if (page.length <= trust_.chain().length()) {
      confirm_account(effects);
      dormancy_.heard(now);
    }
    devices_heard_ = now;
    lan_.heard(effects.appends);
  } else if (!is_pending(Purpose::handing, from)) {
    const auto missing = trust_.chain().after(page.length).front();
    ask(Purpose::handing, from, pack(header_to(from, "accounts"), directory::ReturnEvent{missing}),
        effects);
  }
  if (!fresh.value().empty() && page.length > trust_.chain().length()) {
    directories_.ask_at(Question::chain, now);  // there is more
    wake_within(tick_busy, now, effects);
  }
  drop_strangers(now, effects);
}

/// A device of the account knows more of its chain than the directories told.
Result<Envelope> HomeMachine::on_handed(const Header& header, const Envelope& request, Instant now,
                                        HomeEffects& effects) {
  const auto handed = unpack<HandEvents>(request);
  if (!handed) {
    return handed.error();
  }
  const auto fresh = trust_.decide(handed.value());
  if (!fresh) {
    raise_alarm(fresh.error(), effects);
    return fresh.error();
  }
  HEARTH_PROBE(!fresh.value().empty(), "home: a client tells what no directory told");
  trust(fresh.value(), effects);
  drop_strangers(now, effects);
  return pack(answer_header(header), Accepted{});
}

/// Once for what goes on being so.
void HomeMachine::raise_alarm(const Error& why, HomeEffects& effects) {
  HEARTH_PROBE(why.code != ErrorCode::account_closed, "home: the account's history is another one");
  if (alarm_ != why.detail) {
    alarm_ = why.detail;
    effects.commands.emplace_back(RaiseAlarm{why});
  }
}

/// The restored histories of guests may lack revocations too, so each waits for its own page.
void HomeMachine::confirm_account(HomeEffects& effects) {
  if (alarm_ == unverified_closing) {
    alarm_.clear();
  }
  if (unconfirmed_.is_restored()) {
    for (const auto& [grantee, shares] : trust_.shares(WallTime{})) {
      unconfirmed_.add(grantee, effects.appends);
    }
    guests_.hasten();
  }
  unconfirmed_.remove({}, effects.appends);
}

void HomeMachine::trust(const std::vector<TrustEvent>& events, HomeEffects& effects) {
  const auto share_count = [this] {
    std::size_t count = 0;
    for (const auto& [grantee, shares] : trust_.shares(WallTime{})) {
      count += shares.size();
    }
    return count;
  };
  bool has_revoked = false;
  for (const auto& event : events) {
    const auto before = trust_.devices();
    const auto shares_before = share_count();
    const auto known = trust_.chain().length();
    if (auto applied = trust_.apply(event); !applied) {
      effects.stop = applied.error();  // it was verified a moment ago
      return;
    }
    const auto after = trust_.devices();
    has_revoked = has_revoked || after.size() < before.size() || share_count() < shares_before;
    end_streams(before, after, effects);
    effects.appends.push_back({trust_stream, 0, {encode(event)}, {}, {}, 0});
    for (const auto& [grantee, shares] : trust_.shares(WallTime{})) {
      for (const auto& each : shares) {
        if (each.number > known && share_places_.of(each.number) == PlaceRule::unstated) {
          effects.appends.back().rows.push_back(share_places_.set(each.number, PlaceRule::hidden));
        }
      }
    }
    if (const auto* forgotten = std::get_if<directory::AccountForgotten>(&event)) {
      unconfirmed_.remove(forgotten->account, effects.appends);
    }
  }
  if (has_revoked) {
    revocations_.note_devices(clock_.now(), effects);
  }
  if (trust_.chain().is_closed()) {  // also when it was so before the home started
    raise_alarm({ErrorCode::account_closed, "the account was deleted"}, effects);
  }
}

void HomeMachine::ask_grantees(const NodeId& directory, Instant now, HomeEffects& effects) {
  while (const auto grantee = guests_.next_due(now)) {
    const auto token = ++token_last_;
    guests_.asked({*grantee, directory}, token, now);
    const directory::FetchChain fetch{trust_.length_of(*grantee), {}, {}, *grantee};
    effects.asks.push_back({token, directory, ask_budget, link::TrafficClass::command,
                            pack(header_to(directory, "accounts"), fetch)});
  }
}

/// True: it was the answer to a question about another account.
bool HomeMachine::take_grantee(const Answered& input, Instant now, HomeEffects& effects) {
  const auto question = guests_.answered(input.token, now);
  if (!question) {
    return false;
  }
  const auto& grantee = question->account;
  const auto page = input.answer ? unpack<directory::ChainPage>(input.answer.value())
                                 : Result<directory::ChainPage>(input.answer.error());
  const auto fresh = page ? trust_.decide_on(grantee, page.value())
                          : Result<std::vector<TrustEvent>>(page.error());
  if (!fresh) {
    const bool is_closed = fresh.error().code == ErrorCode::account_closed;  // it has no devices
    HEARTH_PROBE(page.ok() && !is_closed, "home: a guest's account tells another history");
    if (is_closed) {
      guests_.closed(grantee, now);
    }
    if (!page) {
      directories_.turn_from(question->directory);
    } else if (tells_of_closing(page.value())) {
      unconfirmed_.add(grantee, effects.appends);
      drop_strangers(now, effects);
    }
    wake_within(GuestAccounts::retry, now, effects);
    return true;
  }
  const bool is_behind = page.value().length < trust_.length_of(grantee);
  if (!is_behind) {
    guests_.heard(grantee, now);
  }
  const auto length = page.value().length;
  trust(fresh.value(), effects);
  if (!is_behind && length <= trust_.length_of(grantee)) {
    unconfirmed_.remove(grantee, effects.appends);
  }
  if (!fresh.value().empty() && length > trust_.length_of(grantee)) {
    guests_.ask_at(grantee, now);  // there is more
  }
  if (guests_.has_more_to_ask(grantee, now)) {
    ask_directory(now, effects);
  }
  drop_strangers(now, effects);
  return true;
}

// ---- cutting off ----

void HomeMachine::drop_strangers(Instant now, HomeEffects& effects) {
  review_lan(now, effects);
  review_guests(now, effects);
  access_.review(access_context(now), effects.appends);
  for (const auto& peer : sessions_.all()) {
    if (!is_trusted(peer.keys, now)) {
      sessions_.remove(peer.session);
      effects.link.emplace_back(DropPeer{peer.node, peer.session});
    }
  }
  direct_.review(sessions_, !attachments_.empty(), now, effects.commands);
  const bool cut_off = !has_heard(now);
  if (cut_off && !cut_off_) {
    end_streams(trust_.devices(), {}, effects);
  }
  cut_off_ = cut_off;
  wish_parking(now, effects);
}

void HomeMachine::review_lan(Instant now, HomeEffects& effects) {
  if (!direct_.carries_sessions()) {
    return;
  }
  // Where the home needs a detour to its directories, a gateway beside it reaches none.
  const bool has_directory = directories_.is_connected_without_detour();
  const bool is_served = !attachments_.empty() &&
                         (dormancy_.is_stale() || (has_directory && directories_.is_answering()));
  lan_.review(is_served, std::chrono::duration_cast<Millis>(now - devices_heard_), now,
              effects.appends);
  // The home is a device of its own account: if it may not come in, nobody may.
  const bool is_open = lan_.is_open() && may_come_in(config_.self.id, now);
  // A dormant home does not notice that the servers have failed until a gateway knocks.
  direct_.take_sessions(is_open || dormancy_.is_dormant(), is_open, effects.commands);
  for (const auto& peer : lan_.keeps_sessions() ? std::vector<PeerInfo>{} : sessions_.all()) {
    if (!peer.tunnelled) {
      sessions_.remove(peer.session);
      effects.link.emplace_back(DropPeer{peer.node, peer.session});
      if (lan_.is_grace_over()) {
        effects.commands.emplace_back(EndStreams{peer.node});
      }
    }
  }
}

void HomeMachine::review_guests(Instant now, HomeEffects& effects) {
  const auto time = time_.at(now);
  const auto shares = trust_.shares(time);
  if (guests_.follow(shares, now)) {
    wake_within(tick_busy, now, effects);
  }
  for (const auto& grantee : guests_.accounts()) {
    if (guests_.review(grantee, shares, !unconfirmed_.contains(grantee), now)) {
      cut_guests(grantee, now, effects);
    }
  }
  trust(trust_.decide_to_forget(time), effects);
}

/// Streams outlive sessions: of those that go on, what is shared no longer ends.
void HomeMachine::cut_guests(const AccountId& grantee, Instant now, HomeEffects& effects) {
  for (const auto& device : trust_.devices_of(grantee)) {
    const auto id = seal::node_id_of(device.keys.signing);
    effects.commands.emplace_back(EndStreams{id, scope_of(id, now)});
  }
}

/// Ends the guests' streams of items that have left what is shared with them.
void HomeMachine::cut_moved(const std::vector<ItemId>& moved, Instant now,
                            HomeEffects& effects) const {
  for (const auto& grantee : guests_.accounts()) {
    for (const auto& device : trust_.devices_of(grantee)) {
      const auto id = seal::node_id_of(device.keys.signing);
      if (auto lost = library_->moved_out_of(scope_of(id, now), moved); !lost.empty()) {
        effects.commands.emplace_back(EndStreams{id, LibraryScope::all(), std::move(lost)});
      }
    }
  }
}

/// Streams outlive the session that asked for them, so whose session is over may still have some.
void HomeMachine::end_streams(const std::vector<directory::Device>& trusted,
                              const std::vector<directory::Device>& still, HomeEffects& effects) {
  for (const auto& device : trusted) {
    if (ranges::find(still, device.keys, &directory::Device::keys) == still.end()) {
      effects.commands.emplace_back(EndStreams{seal::node_id_of(device.keys.signing)});
    }
  }
}

}  // namespace hearth::home
