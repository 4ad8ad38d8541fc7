// HomeMachine: what it answers to super-peers, devices, logins, app passwords and share links.

#include "actors/access/credentials.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/home/place_guard.hpp"
#include "actors/home/playlist_links.hpp"
#include "actors/home/served_caller.hpp"
#include "actors/library/catalogue/merged_items.hpp"
#include "actors/library/library_machine.hpp"
#include "actors/library/links/linked_item.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/probe.hpp"
#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "messages/link/features.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/ticket.hpp"

#include <utility>

namespace hearth::home {

namespace {

template <class Value>
Result<LibraryAnswer> library_answer(Result<Value> value) {
  return value ? Result<LibraryAnswer>(std::move(value.value())) : value.error();
}

}  // namespace

template <class Input>
bool HomeMachine::must_wait(const Input& input, const AccessCaller& caller,
                            const LibraryQuestion& question, Instant now, HomeEffects& effects) {
  const auto served = served_by(question, caller, access_);
  if (!served) {
    return false;
  }
  const auto account = served.value().personal_account();
  const auto prepare = [&] {
    if (const auto id = sole_id(question); access_.is_link(id)) {
      const auto link = access_.holding(id, access_context(now));
      return !link || library_->prepare_link(link.value().item, family_scopes());
    }
    return library_->prepare(question, library_caller(served.value(), now), effects);
  };
  const bool changes = std::holds_alternative<PersonalChange>(question);
  const bool waits = waiting_.hold(input, changes ? std::optional(account) : std::nullopt, prepare);
  schedule_work(effects);
  return waits;
}

void HomeMachine::schedule_work(HomeEffects& effects) {
  if ((!waiting_.is_empty() || library_->has_work()) && !std::exchange(is_work_scheduled_, true)) {
    effects.timers.push_back({work_timer, Millis{0}});
  }
}

void HomeMachine::work(Instant now, HomeEffects& effects) {
  is_work_scheduled_ = false;
  if (waiting_.is_empty()) {
    library_->work(effects);
  } else {
    waiting_.resume([&](const WaitingQuestions::Request& request) {
      std::visit([&](const auto& input) { take(input, now, effects); }, request);
    });
  }
  schedule_work(effects);
}

/// Prebuilds the lists that apps show first, for only a few family members, as lists take memory.
void HomeMachine::warm_persons(Instant now) {
  constexpr std::size_t warm_persons_max = 4;
  auto persons = access_.persons();
  persons.resize(std::min(persons.size(), warm_persons_max));
  for (const auto& person : persons) {
    library_->warm({scope_of(AccessCaller{.person = person}, now), account_of_person(person)});
  }
}

void HomeMachine::on_client(const PeerInfo& peer, Instant now, HomeEffects& effects) {
  stay_awake(now, effects);
  // The home checks the device itself, and accepts sessions without a tunnel only in an outage.
  if ((!peer.tunnelled && !lan_.is_open()) || !is_trusted(peer.keys, now)) {
    HEARTH_PROBE(true, "home: a stranger is turned away");
    effects.link.emplace_back(DropPeer{peer.node, peer.session});
    return;
  }
  // Without a session it gets no answer, stream or key. It stays connected, to be told why.
  if (link::is_outdated(peer.features)) {
    if (outdated_.insert(peer.node).second) {
      const auto guest = trust_.find_guest(peer.node);
      const auto* device = guest ? &guest->device : trust_.find(peer.node);
      effects.commands.emplace_back(
          RaiseAlarm{{ErrorCode::version_unsupported, device == nullptr ? "" : device->name}});
    }
    return;
  }
  outdated_.erase(peer.node);
  sessions_.add(peer);
  if (!peer.tunnelled) {  // Give the session's key to the listener for streams without a relay.
    static_cast<void>(direct_.show(sessions_, peer.session, effects.commands));
  }
}

HomeEffects HomeMachine::step(const Delivered& input, Instant now) {
  HomeEffects effects;
  take(input, now, effects);
  schedule_work(effects);
  return effects;
}

void HomeMachine::take(const Delivered& input, Instant now, HomeEffects& effects) {
  const auto header = header_of(input.envelope);
  if (header && header.value().kind != relay::LeaveRelay::kind) {
    on_use(now, effects);
    if (dormancy_.hold(input)) {
      return;
    }
  }
  const bool is_from_client = header && sessions_.has(input.from);
  if (is_from_client && header.value().kind == FetchObject::kind && input.reply_to) {
    objects_.take(input, header.value(), object_locator(now), effects);
    return;
  }
  // A library request can hold 10,000 ids, so decode it once, and only for an admitted client.
  const auto question = is_from_client ? unpack_question(header.value().kind, input.envelope)
                                       : Error{ErrorCode::not_allowed, ""};
  if (question && input.reply_to &&
      must_wait(input, caller_of(input.from), question.value(), now, effects)) {
    return;
  }
  auto result =
      answer({input.from, input.role, input.session}, input.envelope, question, now, effects);
  wish_parking(now, effects);
  if (input.reply_to) {
    revocations_.send(Reply{*input.reply_to, std::move(result)}, effects);
  } else {
    revocations_.send_nothing();
  }
}

Result<Envelope> HomeMachine::answer(const Asker& asker, const Envelope& request,
                                     const Result<LibraryQuestion>& question, Instant now,
                                     HomeEffects& effects) {
  HEARTH_TRY_VALUE(header, header_of(request));
  if (asker.role == Role::super_peer) {
    return answer_super_peer(asker, header, request, now, effects);
  }
  if (outdated_.contains(asker.node)) {
    return Error{ErrorCode::version_unsupported, "the device must be upgraded"};
  }
  if (!sessions_.has(asker.node)) {
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  parking_.asked(asker.node, header.kind);
  if (header.kind != HandEvents::kind) {
    return answer_client(asker, header, question, now, effects);
  }
  return trust_.find(asker.node) == nullptr ? Error{ErrorCode::not_allowed, "not for guests"}
                                            : on_handed(header, request, now, effects);
}

Result<Envelope> HomeMachine::answer_super_peer(const Asker& asker, const Header& header,
                                                const Envelope& request, Instant now,
                                                HomeEffects& effects) {
  switch (header.kind) {
    case relay::OfferTunnel::kind: return on_tunnel(asker, header, request, now, effects);
    case relay::LeaveRelay::kind:
      close_super_peer(asker.node, now, effects);
      return pack(answer_header(header), Accepted{});
    default: return on_dial(asker, header, request, now, effects);
  }
}

Result<Envelope> HomeMachine::answer_client(const Asker& asker, const Header& header,
                                            const Result<LibraryQuestion>& question, Instant now,
                                            HomeEffects& effects) {
  const bool is_guest = trust_.find(asker.node) == nullptr;
  switch (header.kind) {
    case RenewTicket::kind: return new_ticket(asker, header, now);
    case DescribeHome::kind: return describe(header, is_guest);
    case ShowAddresses::kind:
      return pack(answer_header(header), direct_.show(sessions_, asker.session, effects.commands));
    default: break;
  }
  if (is_guest && !trust_.find_guest(asker.node)) {
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  HEARTH_TRY(question);
  HEARTH_TRY_VALUE(answered, answer_caller(caller_of(asker.node), question.value(), now, effects));
  return std::visit([&](const auto& body) { return pack(answer_header(header), body); }, answered);
}

/// A guest gets no scan progress, because that would reveal the size of the library.
Result<Envelope> HomeMachine::describe(const Header& header, bool is_guest) const {
  auto described = library_->describe();
  described.account_sequence = trust_.chain().length();
  described.account_head = trust_.chain().head();
  described.scan = is_guest ? ScanProgress{} : described.scan;
  return pack(answer_header(header), described);
}

Result<Envelope> HomeMachine::new_ticket(const Asker& asker, const Header& header, Instant now) {
  const auto time = time_.at(now);
  const auto keys = keys_of(asker.node);
  if (!time || !keys || attachments_.empty()) {
    return Error{ErrorCode::home_offline, "home is attached to no super-peer"};
  }
  seal::Ticket ticket;
  ticket.issuer = config_.self.id;
  ticket.client = asker.node;
  ticket.client_exchange = keys->exchange;
  ticket.home = config_.self.id;
  ticket.super_peers = attachments_.for_ticket();
  ticket.not_before = *time;
  ticket.not_after = *time + limits::ticket_life;
  ticket.serial = seal::random_u64();
  return pack(answer_header(header),
              directory::TicketIssued{seal::sign_ticket(ticket, config_.self.signing_seed)});
}

Result<Envelope> HomeMachine::on_tunnel(const Asker& asker, const Header& header,
                                        const Envelope& request, Instant now,
                                        HomeEffects& effects) {
  HEARTH_TRY_VALUE(offer, unpack<relay::OfferTunnel>(request));
  if (!may_come_in(offer.client, now)) {
    // The device may have been enrolled a moment ago, so refetch the account's history soon.
    directories_.ask_at(Question::chain, {});
    guests_.hasten();
    wake_within(tick_busy, now, effects);
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  parking_.offered(offer.client, asker.node);
  effects.link.emplace_back(
      AttachTunnel{asker.node, asker.session, offer.tunnel, offer.client, {}, false});
  return pack(answer_header(header), Accepted{});
}

Result<Envelope> HomeMachine::on_dial(const Asker& asker, const Header& header,
                                      const Envelope& request, Instant now, HomeEffects& effects) {
  HEARTH_TRY_VALUE(order, unpack<relay::OrderDial>(request));
  const auto* listed = config_.nodes.find(asker.node);
  const auto super_peer = attachments_.connected().find(asker.node);
  if (listed == nullptr || super_peer == attachments_.connected().end()) {
    return Error{ErrorCode::not_allowed, "dial order of a super-peer that is not ours"};
  }
  HEARTH_TRY_VALUE(stream, admit(order.client, order.sealed_request, now));
  stream.data = listed->data;
  stream.data_key = seal::data_key(super_peer->second.exported);
  stream.pair = order.pair;
  effects.commands.emplace_back(std::move(stream));
  return pack(answer_header(header), Accepted{});
}

Result<ServeStream> HomeMachine::admit(const NodeId& client, BytesView sealed_request,
                                       Instant now) {
  if (!may_come_in(client, now)) {
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  HEARTH_TRY_VALUE(stream, sessions_.open(client, sealed_request));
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

/// A home that has not received the service's time, such as a standalone one, uses its own clock.
AccessContext HomeMachine::access_context(Instant now) const {
  const auto find_item = [this](const ItemId& id) -> Result<Item> {
    HEARTH_TRY_VALUE(page, library_->linked(id).answer(ShowItem{id}));
    return page.items.front();
  };
  return {
      now,
      time_.at(now).value_or(clock_.now()),
      [this, now](const Grant& grant) { return standing_of(grant, now); },
      find_item,
      library_->is_disk_full(),
      [this](const Grant& link, bool is_approved) { return library_->updated(link, is_approved); },
      [this](Grant& grant) {
        for (auto& folder : grant.folders) {
          folder = survivor_of(folder, library_->store());
        }
        grant.lost = library_->lost_by(grant);
        grant.doubts = library_->doubts(grant, family_scopes());
      },
      [this](const AccountId& id) { return !library_->personal().log().of(id).is_empty(); },
      [this](const ItemId& id) {
        return has_recordings(library_->files_of(id), library_->store(), /*with_covers=*/false);
      }};
}

AccessCaller HomeMachine::caller_of(const NodeId& client) const {
  AccessCaller who{.device = client};
  if (trust_.find(client) != nullptr) {
    who.rights = {UserKind::owner};
  } else if (const auto guest = trust_.find_guest(client)) {
    who.account = guest->account;
    who.rights = {UserKind::guest};
  }
  return who;
}

Result<AccessCaller> HomeMachine::caller_with(const GrantId& grant, Instant now) const {
  if (grant.is_zero()) {
    return AccessCaller::of(local_token());
  }
  HEARTH_TRY_VALUE(held, access_.holding(grant, access_context(now)));
  if (const auto kind = held.kind;
      kind != GrantKind::login && kind != GrantKind::app_password && kind != GrantKind::screen) {
    return Error{ErrorCode::not_allowed, "only a login, app password or TV acts for an account"};
  }
  return AccessCaller::of(held);
}

/// Handles a request from a program at the home. A home that has stopped polling for revocations
/// first catches up, if the request manages access or uses a credential or share link.
void HomeMachine::take(const LocalQuestion& input, Instant now, HomeEffects& effects) {
  const bool manages = manages_access(*input.question);
  if (manages || !input.grant.is_zero() || access_.is_link(sole_id(*input.question))) {
    stay_awake(now, effects);
    if (dormancy_.hold(input)) {
      return;
    }
  }
  const auto caller = caller_with(input.grant, now);
  if (!caller) {
    effects.commands.emplace_back(LocalAnswer{input.id, caller.error()});
    return;
  }
  if (must_wait(input, caller.value(), *input.question, now, effects)) {
    return;
  }
  auto answered = answer_caller(caller.value(), *input.question, now, effects);
  if (answered && manages) {
    on_use(now, effects);  // An active home learns sooner that a grant's device was revoked.
  }
  revocations_.send(LocalAnswer{input.id, std::move(answered)}, effects);
}

void HomeMachine::take(const LocateStream& input, Instant now, HomeEffects& effects) {
  if (!input.grant.is_zero() || access_.is_link(sole_id(input.request.within))) {
    stay_awake(now, effects);
    if (dormancy_.hold(input)) {
      return;
    }
  }
  auto found = locate(caller_with(input.grant, now), input.request, now);
  effects.commands.emplace_back(
      StreamLocated{input.id, std::move(found.header), std::move(found.source)});
}

Result<LibraryAnswer> HomeMachine::answer_caller(const AccessCaller& caller,
                                                 const LibraryQuestion& question, Instant now,
                                                 HomeEffects& effects) {
  const auto recorded = [&, first = effects.appends.size()](Result<LibraryAnswer> answered) {
    if (answered) {
      revocations_.note(question, caller.personal_account(), first, clock_.now(), effects);
    }
    return answered;
  };
  if (const auto* manage = std::get_if<AccessQuestion>(&question)) {
    const auto* person = manage->as<SetPerson>();
    const auto persons_before = person != nullptr ? access_.persons().size() : 0;
    auto shown = access_.answer(*manage, caller, access_context(now), effects.appends);
    if (person != nullptr && access_.persons().size() > persons_before) {
      // The owner was not asked about a name without data, but the node may have a token for it.
      const auto account = account_of_person(person->name);
      if (library_->personal().log().of(account).is_empty()) {
        effects.commands.emplace_back(PersonalNotice{PersonalNotice::Kind::erased, account});
      }
    }
    if (const auto* erasure = manage->as<ErasePerson>(); erasure != nullptr && shown) {
      const auto account = account_of_person(erasure->name);
      effects.commands.emplace_back(PersonalNotice{PersonalNotice::Kind::erased, account});
      if (!library_->erase_personal(account, effects) && shown.value().grants.empty()) {
        return Error{ErrorCode::not_found, "there is no such person, and no data of one"};
      }
    }
    if (const auto* choice = manage->as<SetSharePlace>(); choice != nullptr && shown) {
      shown = set_share_place(*choice, effects);
    }
    if (shown && changes_persons(*manage)) {
      warm_persons(now);
    }
    return recorded(library_answer(std::move(shown)));
  }
  if (!caller.rights.is_owner() && !is_for_guests(question)) {
    return Error{ErrorCode::not_allowed, "not for guests"};
  }
  HEARTH_TRY_VALUE(served, served_by(question, caller, access_));
  auto asker = library_caller(served, now);
  if (const auto id = sole_id(question);
      caller.rights.is_owner() && asker.scope.is_all() && access_.is_link(id)) {
    HEARTH_TRY_VALUE(link, access_.holding(id, access_context(now)));
    HEARTH_TRY_VALUE(linked, library_->open_link(link, family_scopes()));
    const PlaceGuard guard{library_->store(), withheld_by(link)};
    return guard.describe(library_answer(linked.answer(question)));
  }
  const auto guard = guard_for(caller, now);
  asker.conceals = guard.conceals();
  if (std::holds_alternative<PersonalChange>(question)) {
    const PlaylistLinks links{*library_, access_, access_context(now)};
    return recorded(guard.describe(links.change(question, asker, effects)));
  }
  return guard.describe(library_->answer(question, asker, effects));
}

FoundStream HomeMachine::locate(const Result<AccessCaller>& caller, const StreamRequest& request,
                                Instant now) const {
  const auto refusal = [](const Error& why) {
    return FoundStream{{static_cast<std::uint16_t>(why.code), {}, 0, 0, {}}, {}};
  };
  if (!caller) {
    return refusal(caller.error());
  }
  const auto scope = scope_of(caller.value(), now);
  const auto id = sole_id(request.within);
  if (!caller.value().rights.is_owner() || !scope.is_all() || !access_.is_link(id)) {
    auto found = library_->find(request, scope);
    found.source.asker = id_hash(caller.value().personal_account().view());
    found.source.may_use_preview = caller.value().rights.is_household();
    found.source.may_name_drive = caller.value().rights.is_household() && scope.is_all();
    found.source.viewer =
        viewer_of(caller.value(), device_name(caller.value()), scope, found.source);
    return guard_for(caller.value(), now).admit(request, std::move(found));
  }
  const auto link = access_.holding(id, access_context(now));
  if (!link) {
    return refusal(link.error());
  }
  const auto linked = library_->open_link(link.value(), family_scopes());
  if (!linked) {
    return refusal(linked.error());
  }
  auto asked = request;
  asked.within.clear();
  asked.item = survivor_of(request.item, library_->store());
  const auto& open = linked.value();
  auto found =
      library_->find(asked, open.scope_for(asked.item), open.knows_cards(), open.approved());
  found.source.asker = id_hash(id.view());
  found.source.viewer = {.kind = StreamViewer::Kind::link, .share = link.value().name};
  return PlaceGuard{library_->store(), withheld_by(link.value())}.admit(asked, std::move(found));
}

ObjectRequests::Locate HomeMachine::object_locator(Instant now) const {
  return [this, now](const NodeId& client, const StreamRequest& request) {
    const auto caller = may_come_in(client, now)
                            ? Result<AccessCaller>(caller_of(client))
                            : Error{ErrorCode::not_allowed, "device is not trusted by this home"};
    auto found = locate(caller, request, now);
    return StreamLocated{0, std::move(found.header), std::move(found.source)};
  };
}

}  // namespace hearth::home
