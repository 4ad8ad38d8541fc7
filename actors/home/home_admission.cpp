// HomeMachine: whom it lets in.

#include "actors/home/closing_page.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/probe.hpp"
#include "messages/directory/return_event.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/identity.hpp"

#include <range/v3/algorithm/find.hpp>

#include <algorithm>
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
  return has_heard(now) && (trust_.find(client) != nullptr || !folders_for(client, now).empty());
}

std::optional<PublicKeys> HomeMachine::keys_of(const NodeId& client) const {
  if (const auto* device = trust_.find(client)) {
    return device->keys;
  }
  const auto guest = trust_.find_guest(client);
  return guest ? std::optional(guest->device.keys) : std::nullopt;
}

void HomeMachine::on_client(const PeerInfo& peer, Instant now, HomeEffects& effects) {
  stay_awake(now, effects);
  // The home judges last, whatever tickets said: only keys that it trusts, only end to end.
  if ((!peer.tunnelled && !lan_.is_open()) || !is_trusted(peer.keys, now)) {
    HEARTH_PROBE(true, "home: a stranger is turned away");
    effects.link.emplace_back(DropPeer{peer.node, peer.session});
    return;
  }
  sessions_.add(peer);
  if (!peer.tunnelled) {  // Its streams have no other way than the door.
    static_cast<void>(direct_.show(sessions_, peer.session, effects.commands));
  }
}

Result<ServeStream> HomeMachine::admit(const NodeId& client, BytesView sealed_request,
                                       Instant now) {
  if (!may_come_in(client, now)) {
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  auto opened = sessions_.open(client, sealed_request);
  if (!opened) {
    return opened.error();
  }
  auto& stream = opened.value();
  auto found = locate(caller_of(client), stream.request, now);
  return ServeStream{{},
                     {},
                     0,
                     std::move(stream.context),
                     std::move(stream.grants),
                     stream.request,
                     std::move(found.header),
                     std::move(found.source),
                     client};
}

void HomeMachine::on_direct(const OpenDirect& input, Instant now, HomeEffects& effects) {
  on_use(now, effects);
  auto stream = admit(input.client, input.sealed_request, now);
  if (!stream) {
    effects.commands.emplace_back(RefuseDirect{input.connection, stream.error().code});
    return;
  }
  stream.value().direct = input.connection;
  direct_.served(input.client);
  effects.commands.emplace_back(std::move(stream.value()));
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
      const auto peer = directories_up_.find(from);
      dormancy_.heard(
          peer != directories_up_.end() && (peer->second.features & link::feature_idle) != 0, now);
    }
    devices_heard_ = now;
    lan_.heard(effects.appends);
  } else if (!is_pending(Purpose::handing, from)) {
    const auto missing = trust_.chain().after(page.length).front();
    ask(Purpose::handing, from, pack(header_to(from, "accounts"), directory::ReturnEvent{missing}),
        effects);
  }
  if (!fresh.value().empty() && page.length > trust_.chain().length()) {
    devices_due_ = now;  // there is more
    wake_within(tick_busy, now, effects);
  }
  drop_strangers(now, effects);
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
    hasten_grantees();
  }
  unconfirmed_.remove({}, effects.appends);
}

void HomeMachine::trust(const std::vector<TrustEvent>& events, HomeEffects& effects) {
  for (const auto& event : events) {
    const auto before = trust_.devices();
    if (auto applied = trust_.apply(event); !applied) {
      effects.stop = applied.error();  // it was verified a moment ago
      return;
    }
    end_streams(before, trust_.devices(), effects);
    effects.appends.push_back({trust_stream, 0, {encode(event)}, {}, {}, 0});
    if (const auto* forgotten = std::get_if<directory::AccountForgotten>(&event)) {
      unconfirmed_.remove(forgotten->account, effects.appends);
    }
  }
  if (trust_.chain().is_closed()) {  // also when it was so before the home started
    raise_alarm({ErrorCode::account_closed, "the account was deleted"}, effects);
  }
}

void HomeMachine::review_lan(Instant now, HomeEffects& effects) {
  if (!direct_.carries_sessions()) {
    return;
  }
  // Where the home needs a detour to its directories, a gateway beside it reaches none.
  const bool has_directory =
      std::ranges::any_of(directories_up_, [](const auto& each) { return !each.second.tunnelled; });
  const bool is_served =
      !attached_.empty() && (dormancy_.is_stale() || (has_directory && unheard_ == 0));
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
  direct_.review(sessions_, !attached_.empty(), now, effects.commands);
  const bool cut_off = !has_heard(now);
  if (cut_off && !cut_off_) {
    end_streams(trust_.devices(), {}, effects);
  }
  cut_off_ = cut_off;
  wish_parking(now, effects);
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
