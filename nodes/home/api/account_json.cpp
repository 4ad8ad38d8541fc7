#include "nodes/home/api/account_json.hpp"

#include "messages/seal/identity.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/home/api/item_json.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

using Json = nlohmann::ordered_json;

Json month_json(directory::UsageMonth month, const directory::UsageBytes& used) {
  return {{"month", cli::month_text(month)},
          {"toPlayers", used.to_clients},
          {"toHomes", used.to_homes}};
}

}  // namespace

Json account_json(const client::DevicesListed& account, const NodeId& self, bool manages) {
  return {{"id", to_text(account.account)},
          {"name", account.name},
          {"words", seal::account_words(account.account)},
          {"events", account.sequence},
          {"device", to_text(self)},
          {"manages", manages}};
}

Json device_json(const directory::Device& device, const NodeId& self) {
  const auto id = seal::node_id_of(device.keys.signing);
  return {{"id", to_text(id)},
          {"name", device.name},
          {"kind", cli::account::name_of(device.kind)},
          {"words", seal::key_words(device.keys)},
          {"self", id == self}};
}

Json profile_json(const directory::AccountShown& account) {
  const auto& [display_name, avatar] = account.profile;
  Json json{{"password", account.has_password}};
  if (!display_name.empty()) {
    json["displayName"] = display_name;
  }
  if (!avatar.is_zero()) {
    json["avatar"] = to_text(avatar);
  }
  return json;
}

Json usage_json(const directory::UsageShown& usage) {
  auto json = month_json(usage.month, usage.used);
  json["usedUp"] = usage.is_used_up();
  if (usage.is_suspended) {
    json["suspended"] = true;
  }
  if (usage.quota != 0) {
    json["quota"] = usage.quota;
  }
  if (usage.month_before != 0) {
    json["before"] = month_json(usage.month_before, usage.used_before);
  }
  return json;
}

Json other_account_json(const AccountId& account, const std::string& name) {
  Json json{{"id", to_text(account)}, {"words", seal::account_words(account)}};
  if (!name.empty()) {
    json["name"] = name;
  }
  return json;
}

Json share_json(const directory::Share& share, const std::string& grantee) {
  const auto& granted = share.granted;
  Json json{{"number", share.number},
            {"account", other_account_json(granted.grantee, grantee)},
            {"home", to_text(granted.home)},
            {"everything", granted.folder.is_zero()}};
  if (!granted.folder.is_zero()) {
    json["folder"] = to_text(granted.folder);
  }
  if (granted.expires_ms != 0) {
    json["expiresAt"] = time_text(granted.expires_ms);
  }
  return json;
}

Json event_json(const cli::account::Told& event) {
  Json json{{"number", event.number},
            {"at", time_text(event.at.time_since_epoch().count())},
            {"what", event.what}};
  const auto add = [&json](const char* name, bool applies, Json value) {
    if (applies) {
      json[name] = std::move(value);
    }
  };
  add("device", !event.device.is_zero(), to_text(event.device));
  add("name", !event.name.empty(), event.name);
  add("kind", !event.kind.empty(), event.kind);
  add("account", !event.grantee.is_zero(), to_text(event.grantee));
  add("share", event.share != 0, event.share);
  add("by", !event.by.is_zero(), to_text(event.by));
  return json;
}

Json pairing_json(const std::string& code, const directory::PairingShown& shown,
                  const NodeId& self) {
  Json json{{"code", code},
            {"device", device_json(shown.device, self)},
            {"keys", to_text(seal::key_fingerprint(shown.device.keys))},
            {"lifeMs", shown.life_ms}};
  if (!shown.source.empty()) {
    json["place"] = shown.source;
  }
  return json;
}

}  // namespace hearth::gateway
