// account create|show|audit|usage

#include "messages/base/names.hpp"
#include "messages/seal/key_words.hpp"
#include "messages/seal/random.hpp"
#include "nodes/cli/account/commands.hpp"
#include "nodes/cli/account/page_text.hpp"
#include "nodes/cli/account/recovery_key_io.hpp"
#include "nodes/common/account/account_entry.hpp"
#include "nodes/common/account/closing.hpp"
#include "nodes/common/account/device_name.hpp"
#include "nodes/common/account/device_text.hpp"
#include "nodes/common/account/login_file.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::cli::account {

namespace {

directory::Device own_manager(const AccountFlags& flags, const seal::Identity& identity) {
  return {identity.keys, directory::DeviceKind::manager, first_device_name(flags.device_name)};
}

Result<directory::AccountShown> look_at(DirectorySession& session, const Login& login) {
  auto shown = session.ask<directory::AccountShown>(
      directory::ShowAccount{login.account, login.session}, patience);
  if (!shown && shown.error().code == ErrorCode::login_needed) {
    return Error{shown.error().code,
                 "nobody is logged in here any longer: `hearth account login NAME` again, or "
                 "`hearth account logout` to see the account of this device"};
  }
  return shown ? std::move(shown) : explained(shown.error(), "the account");
}

/// Of the account of this device: what its chain says is verified, and the rest a directory's word.
Result<directory::AccountShown> own_page(DirectorySession& session,
                                         std::optional<std::size_t>& devices) {
  const auto listed = own_account(session);
  if (!listed) {
    return listed.error();
  }
  auto shown = session.ask<directory::AccountShown>(directory::ShowAccount{}, patience);
  if (!shown) {
    return explained(shown.error(), "own account");
  }
  const auto& account = listed.value();
  devices = account.devices.size();
  shown.value().account = account.account;
  shown.value().name = account.name;
  shown.value().length = account.sequence;
  return shown;
}

}  // namespace

Result<void> create_account(const AccountFlags& flags) {
  auto own = open_or_make_device(flags.places);
  if (!own) {
    return own.error();
  }
  const auto& identity = own.value().identity;
  auto session = session_of(own.value());
  const auto device = own_manager(flags, identity);
  const auto new_key = [&flags] {
    const auto key = seal::random_secret();
    const auto handed = hand_out(key, flags.recovery_key_file);
    return handed ? Result<seal::SecretKey>(key) : handed.error();
  };
  const auto made = open_new_account(session, own.value(), {flags.name, device, new_key, [&flags] {
                                                              take_back(flags.recovery_key_file);
                                                            }});
  if (!made) {
    return made.error();
  }
  const auto account = made.value().account;
  if (flags.json) {
    fmt::print("{}\n", json_object({{"account", json_text(to_text(account))},
                                    {"name", json_text(visible_name(flags.name))},
                                    {"device", to_json(device, identity.id)}}));
  } else {
    fmt::print("account   {}\nid        {}\nwords     {}\ndevice    {} (manager), keys in {}\n",
               printable(visible_name(flags.name)), to_text(account), seal::account_words(account),
               printable(device.name), own.value().folder->path().string());
  }
  return {};
}

Result<void> show_account(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  const auto login =
      own ? read_login(own.value().folder->path()) : Result<std::optional<Login>>(own.error());
  if (!login) {
    return login.error();
  }
  auto session = session_of(own.value());
  std::optional<std::size_t> devices;
  auto shown = login.value() ? look_at(session, *login.value()) : own_page(session, devices);
  if (!shown) {
    return shown.error().code == ErrorCode::account_closed ? show_closed(session, flags.json)
                                                           : shown.error();
  }
  fmt::print("{}",
             flags.json ? to_json(shown.value(), devices) + "\n" : to_text(shown.value(), devices));
  return {};
}

Result<void> audit_account(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  auto session = session_of(own.value());
  const auto listed = session.ask<client::EventsListed>(client::ListEvents{}, patience);
  if (!listed) {
    return explained_to_member(listed.error(), "what happened on the account");
  }
  const auto told = told_of(listed.value().events);
  if (flags.json) {
    std::vector<std::string> json;
    for (const auto& event : told) {
      json.push_back(event_json(event));
    }
    fmt::print("{}\n", json_array(json));
    return {};
  }
  for (const auto& event : told) {
    fmt::print("{:>5}  {}  {}\n", event.number, time_text(event.at), event_text(event));
  }
  return {};
}

Result<void> show_usage(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  auto session = session_of(own.value());
  const auto shown = session.ask<directory::UsageShown>(directory::AccountQuota{}, patience);
  if (!shown) {
    return explained_to_member(shown.error(), "what the account has used");
  }
  fmt::print("{}", flags.json ? usage_json(shown.value()) + "\n" : usage_text(shown.value()));
  return {};
}

}  // namespace hearth::cli::account
