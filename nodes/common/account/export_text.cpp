#include "nodes/common/account/export_text.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/common/account/device_text.hpp"
#include "nodes/common/account/share_text.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::cli::account {

namespace {

std::string account_json(const client::DevicesListed& account) {
  return json_object({{"id", json_text(to_text(account.account))},
                      {"name", json_text(account.name)},
                      {"words", json_text(seal::account_words(account.account))}});
}

std::string devices_json(const client::DevicesListed& account, const NodeId& self) {
  std::vector<std::string> all;
  for (const auto& device : account.devices) {
    all.push_back(json_object({{"device", to_json(device, self)},
                               {"signingKey", json_text(to_text(device.keys.signing))},
                               {"exchangeKey", json_text(to_text(device.keys.exchange))}}));
  }
  return json_array(all);
}

std::string shares_json(const client::DevicesListed& account, WallTime now) {
  std::vector<std::string> all;
  for (const auto& share : account.shares) {
    const auto home =
        std::find_if(account.devices.begin(), account.devices.end(), [&](const auto& device) {
          return seal::node_id_of(device.keys.signing) == share.granted.home;
        });
    const auto name = home == account.devices.end() ? std::string() : home->name;
    all.push_back(to_json(GivenShare{share, name, {}, {}}, now.time_since_epoch().count()));
  }
  return json_array(all);
}

/// Where each home is, and whose it is; the names of others are their directory's word.
std::string homes_json(const directory::HomesListed& homes) {
  std::vector<std::string> all;
  for (const auto& home : homes.homes) {
    std::vector<std::string> super_peers;
    for (const auto& id : home.super_peers) {
      super_peers.push_back(json_text(to_text(id)));
    }
    const auto owner = home.owner.is_zero() ? std::string() : to_text(home.owner);
    all.push_back(json_object({{"id", json_text(to_text(seal::node_id_of(home.keys.signing)))},
                               {"superPeers", json_array(super_peers)},
                               {"owner", json_text_or_null(owner)}}));
  }
  return json_array(all);
}

std::string granters_json(const directory::HomesListed& homes) {
  std::vector<std::string> all;
  for (const auto& granter : homes.granters) {
    all.push_back(json_object(
        {{"account", json_text(to_text(granter.account))}, {"name", json_text(granter.name)}}));
  }
  return json_array(all);
}

std::string events_json(const std::vector<directory::RecordedEvent>& events) {
  std::vector<std::string> all;
  for (const auto& told : told_of(events)) {
    const auto& event = events[static_cast<std::size_t>(told.number) - 1].event;
    all.push_back(json_object({{"event", event_json(told)},
                               {"body", json_text(to_hex(event.body))},
                               {"signature", json_text(to_text(event.signature))}}));
  }
  return json_array(all);
}

std::string profile_json(const directory::AccountShown& page) {
  const auto& [display_name, avatar] = page.profile;
  return json_object(
      {{"displayName", json_text_or_null(display_name)},
       {"avatar", json_text_or_null(avatar.is_zero() ? std::string() : to_text(avatar))},
       {"password", json_bool(page.has_password)}});
}

/// Who has changed the account lately, or looked at it with the password.
std::string sessions_json(const directory::AccountShown& page) {
  std::vector<std::string> all;
  for (const auto& session : page.sessions) {
    all.push_back(json_object({{"id", json_text(to_text(session.id))},
                               {"device", json_text(to_text(session.client))},
                               {"byPassword", json_bool(session.by_password)},
                               {"ended", json_bool(session.ended)},
                               {"used", json_text(time_text(WallTime(Millis(session.used_ms))))},
                               {"commands", std::to_string(session.counter_last)}}));
  }
  return json_array(all);
}

/// Puts the answer to `question` into `answer`.
template <class Answer>
Result<void> fetch(const AskAccount& ask, const client::AccountRequest& question, Answer& answer) {
  auto told = client::answer_in<Answer>(ask(question));
  if (!told) {
    return told.error();
  }
  answer = std::move(told.value());
  return {};
}

}  // namespace

Result<AccountExport> collect_export(const AskAccount& ask) {
  AccountExport all;
  client::EventsListed events;
  auto fetched = fetch(ask, client::ListDevices{}, all.account);
  fetched = fetched ? fetch(ask, client::ListEvents{}, events) : fetched;
  fetched = fetched ? fetch(ask, directory::ListHomes{}, all.homes) : fetched;
  fetched = fetched ? fetch(ask, directory::ShowAccount{}, all.page) : fetched;
  fetched = fetched ? fetch(ask, directory::AccountQuota{}, all.usage) : fetched;
  if (!fetched) {
    return fetched.error();
  }
  all.events = std::move(events.events);
  return all;
}

std::string to_json(const AccountExport& all, const NodeId& self, WallTime now) {
  const auto text = json_object({{"format", json_text("hearth account export 1")},
                                 {"exported", json_text(time_text(now))},
                                 {"account", account_json(all.account)},
                                 {"devices", devices_json(all.account, self)},
                                 {"shares", shares_json(all.account, now)},
                                 {"homes", homes_json(all.homes)},
                                 {"sharedBy", granters_json(all.homes)},
                                 {"profile", profile_json(all.page)},
                                 {"sessions", sessions_json(all.page)},
                                 {"usage", usage_json(all.usage)},
                                 {"events", events_json(all.events)}});
  return escape_json_controls(
      input::dump_json(input::json_or_null<nlohmann::ordered_json>(text), 2));
}

}  // namespace hearth::cli::account
