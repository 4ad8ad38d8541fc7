#include "nodes/home/api/account_routes.hpp"

#include "actors/chain/account_chain.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/identity.hpp"
#include "nodes/common/account/other_devices.hpp"
#include "nodes/home/api/account_call.hpp"
#include "nodes/home/api/account_json.hpp"

#include <array>

namespace hearth::gateway {

namespace {

http::Response show_account(const AccountCall& call) {
  const auto account = look<client::DevicesListed>(call, client::ListDevices{});
  return account
             ? ok(account_json(account.value(), call.port.self, is_managed(call, account.value())))
             : http::problem_of(account.error());
}

/// The newest first.
http::Response list_events(const AccountCall& call) {
  const auto page = page_arguments(call.request);
  const auto listed = page ? look<client::EventsListed>(call, client::ListEvents{})
                           : Result<client::EventsListed>(page.error());
  if (!listed) {
    return http::problem_of(listed.error());
  }
  auto events = cli::account::told_of(listed.value().events);
  std::reverse(events.begin(), events.end());
  return page_of(
      "events", events, page.value(), [](const auto& event) { return key_of(~event.number); },
      event_json);
}

/// By its whole name.
http::Response find_account(const AccountCall& call) {
  const auto& name = call.values.at("name");
  if (!is_utf8(name) || !chain::check_name(name)) {
    return http::problem_of({ErrorCode::account_unknown, {}});
  }
  const auto found = look<directory::AccountFound>(call, directory::FindAccount{name, {}});
  return found ? ok(other_account_json(found.value().account, found.value().name))
               : http::problem_of(found.error());
}

// ---- devices ----

std::string key_of_device(const directory::Device& device) {
  return to_text(seal::node_id_of(device.keys.signing));
}

/// By id: an order that no name changes.
http::Response list_devices(const AccountCall& call) {
  const auto page = page_arguments(call.request);
  const auto account = page ? look<client::DevicesListed>(call, client::ListDevices{})
                            : Result<client::DevicesListed>(page.error());
  if (!account) {
    return http::problem_of(account.error());
  }
  auto devices = account.value().devices;
  std::sort(devices.begin(), devices.end(), [](const auto& left, const auto& right) {
    return key_of_device(left) < key_of_device(right);
  });
  return page_of("devices", devices, page.value(), key_of_device,
                 [&call](const auto& device) { return device_json(device, call.port.self); });
}

/// The device of the path is told to `change`, once it is known that there may be a change.
template <class Change>
http::Response change_device(const AccountCall& call, Change change) {
  const auto device = NodeId::parse(call.values.at("device"));
  const auto allowed =
      device ? require_manager(call) : Result<void>(Error{ErrorCode::device_unknown, {}});
  return allowed ? changed(call.port.sign(change(*device))) : http::problem_of(allowed.error());
}

http::Response rename_device(const AccountCall& call) {
  const auto body = body_of(call.request, {"name"});
  const auto name = body ? body.value().value("name", std::string()) : std::string();
  const auto checked = body ? check_new_name(trimmed_name(name)) : Result<void>(body.error());
  return checked ? change_device(call,
                                 [&](const NodeId& device) {
                                   return client::RenameDevice{device, name};
                                 })
                 : http::problem_of(checked.error());
}

http::Response revoke_device(const AccountCall& call) {
  return change_device(call, [](const NodeId& device) { return client::RevokeDevice{device}; });
}

/// This gateway stays as well: the person asks by it.
http::Response revoke_others(const AccountCall& call) {
  if (const auto allowed = require_manager(call); !allowed) {
    return http::problem_of(allowed.error());
  }
  const auto revoked =
      cli::account::revoke_others(call.port.sign, {call.port.signer(), call.port.self});
  if (!revoked.account) {
    const auto& [code, detail] = revoked.account.error();
    return http::problem_of({code, (detail.empty() ? std::string(explanation_of(code)) : detail) +
                                       cli::account::progress_text(revoked)});
  }
  auto devices = nlohmann::ordered_json::array();
  for (const auto& device : revoked.devices) {
    devices.push_back(device_json(device, call.port.self));
  }
  return ok({{"devices", std::move(devices)}, {"event", revoked.account.value().sequence}});
}

constexpr std::array all_about_the_account{
    AccountRoute{"GET", "/api/v1/account", show_account},
    AccountRoute{"GET", "/api/v1/account/events", list_events},
    AccountRoute{"GET", "/api/v1/accounts/{name}", find_account},
    AccountRoute{"GET", "/api/v1/devices", list_devices},
    AccountRoute{"PATCH", "/api/v1/devices/{device}", rename_device},
    AccountRoute{"DELETE", "/api/v1/devices/{device}", revoke_device},
    AccountRoute{"POST", "/api/v1/devices/revoke-others", revoke_others},
};

void add(http::Router& router, const AccountContext& context, const AccountRoute& route) {
  router.add({route.method, route.path}, [context, answer = route.answer](
                                             const http::ExchangePtr& exchange,
                                             const http::PathValues& values) {
    context.thread.answer(exchange, [context, answer, request = exchange->request(), values] {
      return answer({request, values, context.port, context.now(), context.has_lost_folder,
                     context.choose_originals});
    });
  });
}

}  // namespace

void add_account_routes(http::Router& router, const AccountContext& context) {
  for (const auto& routes : {std::span<const AccountRoute>(all_about_the_account), profile_routes(),
                             leaving_routes(), share_routes(), pairing_routes(), avatar_routes()}) {
    for (const auto& route : routes) {
      add(router, context, route);
    }
  }
}

}  // namespace hearth::gateway
