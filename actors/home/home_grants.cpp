// HomeMachine: who asks the library, be it a device, a login, an app password or a link.

#include "actors/home/home_machine.hpp"
#include "actors/library/linked_item.hpp"

#include <utility>

namespace hearth::home {

namespace {

/// Returns the only id in `within`, which may be that of a link, or zero.
GrantId sole_id(const std::vector<ItemId>& within) {
  return within.size() == 1 ? within.front() : GrantId{};
}

GrantId sole_id(const LibraryQuestion& question) {
  return std::visit(
      [](const auto& each) {
        if constexpr (requires { each.within; }) {
          return sole_id(each.within);
        } else {
          return GrantId{};
        }
      },
      question);
}

/// What they may see of it is for the library to say. Even a share of everything shows no scan.
bool is_for_guests(const LibraryQuestion& question) {
  if (const auto* find = std::get_if<FindFolder>(&question)) {
    return !find->folder.is_zero();
  }
  return std::holds_alternative<BrowseItems>(question) ||
         std::holds_alternative<SearchItems>(question) ||
         std::holds_alternative<ShowItem>(question) ||
         std::holds_alternative<ChangePersonal>(question);
}

template <class Value>
Result<LibraryAnswer> library_answer(Result<Value> value) {
  return value ? Result<LibraryAnswer>(std::move(value.value())) : value.error();
}

}  // namespace

/// A home that has not heard the service's time, such as a standalone one, goes by its own clock.
AccessContext HomeMachine::access_context(Instant now) const {
  const auto find_item = [this](const ItemId& id) -> Result<Item> {
    const auto page = library_.linked(id).answer(ShowItem{id});
    return page ? Result<Item>(page.value().items.front()) : page.error();
  };
  return {now, time_.at(now).value_or(clock_.now()),
          [this, now](const Grant& grant) { return standing_of(grant, now); }, find_item,
          library_.is_disk_full()};
}

/// A grant made at the home itself depends on no directory, so the offline grace does not apply.
Standing HomeMachine::standing_of(const Grant& grant, Instant now) const {
  if (trust_.chain().is_closed()) {
    return Standing::ended;
  }
  if (unconfirmed_.may_be_closed()) {
    return Standing::unknown;
  }
  if (grant.device.is_zero()) {
    return Standing::valid;
  }
  const auto guest = grant.account.is_zero() ? std::nullopt : trust_.find_guest(grant.device);
  const bool is_enrolled = grant.account.is_zero() ? trust_.find(grant.device) != nullptr
                                                   : guest && guest->account == grant.account;
  if (!is_enrolled) {
    return Standing::ended;
  }
  return may_come_in(grant.device, now) ? Standing::valid : Standing::unknown;
}

AccessCaller HomeMachine::caller_of(const NodeId& client) const {
  const auto guest = trust_.find(client) == nullptr ? trust_.find_guest(client) : std::nullopt;
  return {guest ? guest->account : AccountId{}, client};
}

Result<AccessCaller> HomeMachine::caller_with(const GrantId& grant, Instant now) const {
  if (grant.is_zero()) {
    return AccessCaller{};
  }
  const auto held = access_.holding(grant, access_context(now));
  if (!held) {
    return held.error();
  }
  if (held.value().kind != GrantKind::login && held.value().kind != GrantKind::app_password) {
    return Error{ErrorCode::not_allowed, "only a login or an app password acts for an account"};
  }
  return AccessCaller{held.value().account, held.value().device, grant, held.value().person};
}

LibraryScope HomeMachine::scope_of(const AccessCaller& caller, Instant now) const {
  if (!caller.person.empty()) {
    const auto* folders = access_.folders_of(caller.person);
    if (folders == nullptr || !folders->empty()) {
      return folders == nullptr ? LibraryScope() : library_.scope_of_items(*folders);
    }
  }
  return caller.device.is_zero() ? LibraryScope::all() : scope_of(caller.device, now);
}

/// What the owner asks at the home depends on no directory, unless it is about a grant.
void HomeMachine::take(const LocalQuestion& input, Instant now, HomeEffects& effects) {
  const bool manages = std::holds_alternative<ManageAccess>(input.question);
  if (manages || !input.grant.is_zero() || access_.is_link(sole_id(input.question))) {
    stay_awake(now, effects);
    if (dormancy_.hold(input)) {
      return;
    }
  }
  const auto caller = caller_with(input.grant, now);
  auto answered =
      caller ? answer_caller(caller.value(), input.question, now, effects) : caller.error();
  if (answered && manages) {
    on_use(now, effects);  // A home in use hears sooner that a grant's device was revoked.
  }
  effects.commands.emplace_back(LocalAnswer{input.id, std::move(answered)});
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
  if (const auto* manage = std::get_if<ManageAccess>(&question)) {
    return library_answer(access_.answer(*manage, caller, access_context(now), effects.appends));
  }
  if (!caller.is_owner() && !is_for_guests(question)) {
    return Error{ErrorCode::not_allowed, "not for guests"};
  }
  auto scope = scope_of(caller, now);
  if (const auto id = sole_id(question);
      caller.is_owner() && scope.is_all() && access_.is_link(id)) {
    const auto link = access_.holding(id, access_context(now));
    return link ? library_answer(library_.linked(link.value().item).answer(question))
                : link.error();
  }
  return library_.answer(question, {std::move(scope), caller.personal_account(), clock_.now()},
                         effects);
}

LibraryMachine::Found HomeMachine::locate(const Result<AccessCaller>& caller,
                                          const StreamRequest& request, Instant now) const {
  const auto refusal = [](const Error& why) {
    LibraryMachine::Found found;
    found.header.error = static_cast<std::uint16_t>(why.code);
    return found;
  };
  if (!caller) {
    return refusal(caller.error());
  }
  const auto scope = scope_of(caller.value(), now);
  const auto id = sole_id(request.within);
  if (!caller.value().is_owner() || !scope.is_all() || !access_.is_link(id)) {
    return library_.find(request, scope);
  }
  const auto link = access_.holding(id, access_context(now));
  if (!link) {
    return refusal(link.error());
  }
  auto unnarrowed = request;
  unnarrowed.within.clear();
  return library_.find(unnarrowed, library_.linked(link.value().item).scope_for(request.item));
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
