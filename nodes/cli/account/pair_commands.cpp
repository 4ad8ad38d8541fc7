// pair CODE, pair LINK, pair --new

#include "messages/directory/pairing_code.hpp"
#include "messages/directory/pairing_link.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/cli/account/commands.hpp"
#include "nodes/cli/account/joining.hpp"
#include "nodes/common/account/device_name.hpp"
#include "nodes/common/account/device_text.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <cstdio>
#include <fmt/format.h>
#include <string>
#include <string_view>
#include <unistd.h>

namespace hearth::cli::account {

namespace {

Result<void> offer_device(const AccountFlags& flags) {
  auto own = open_or_make_device(flags.places);
  if (!own) {
    return own.error();
  }
  const auto& identity = own.value().identity;
  const auto kind =
      flags.kind == "manager" ? directory::DeviceKind::manager : directory::DeviceKind::player;
  const Joiner joiner{identity,   Role::client,
                      kind,       joining_device_name(flags.device_name, kind, identity.id),
                      flags.page, own.value().memory};
  const auto joined = join_account(joiner, own.value().nodes);
  if (!joined) {
    return joined.error();
  }
  const auto& account = joined.value().account;
  if (flags.json) {
    fmt::print("{}\n", json_object({{"account", json_text(to_text(account.account))},
                                    {"name", json_text(account.name)},
                                    {"device", json_text(to_text(identity.id))}}));
  } else {
    fmt::print("{}", to_text(joined.value()));
  }
  return {};
}

std::string description_of(const directory::PairingShown& shown) {
  return fmt::format("device    {} ({})\nplace     {}\nwords     {}\n",
                     printable(shown.device.name), name_of(shown.device.kind),
                     shown.source.empty() ? "unknown" : printable(shown.source),
                     seal::key_words(shown.device.keys));
}

/// What was typed: a code, or a link that has one.
Result<directory::PairingLink> read_offer(const std::string& text) {
  if (const auto link = directory::read_pairing_link(text)) {
    return *link;
  }
  const auto code = directory::read_pairing_code(text);
  return code ? Result<directory::PairingLink>(directory::PairingLink{*code, {}})
              : Error{ErrorCode::value_invalid,
                      fmt::format("\"{}\" is no code: 6 letters and digits, without I, O, 0 and 1",
                                  printable(text))};
}

/// Whoever answers has seen what it is. `is_compared`: a link had its keys.
Result<bool> approves(const AccountFlags& flags, const directory::PairingShown& shown,
                      bool is_compared) {
  write_stderr(description_of(shown));
  if (flags.yes) {
    return true;
  }
  if (::isatty(STDIN_FILENO) == 0) {
    return Error{ErrorCode::value_invalid, "approving wants a person at a terminal, or --yes"};
  }
  return agrees(is_compared
                    ? "Its keys are those of the link. Did the device itself show you that, "
                      "and may it come in? [y/N] "
                    : "Does the device show the same words, and may it come in? [y/N] ");
}

/// Says no to the device, which hears it at once.
Error refuse(DirectorySession& session, const std::string& code, std::string_view why) {
  const auto told = session.ask<Accepted>(directory::RefusePairing{code}, patience);
  return {ErrorCode::not_allowed,
          fmt::format("{}: {}", why,
                      told ? "the device has been refused"
                           : "no directory could be told, the code ends by itself")};
}

Result<void> answer_offer(const AccountFlags& flags) {
  const auto offer = read_offer(flags.code);
  auto own = offer ? open_device(flags.places) : Result<OwnDevice>(offer.error());
  if (!own) {
    return own.error();
  }
  const auto& [code, keys] = offer.value();
  auto session = session_of(own.value());
  const auto what = "code " + code;
  const auto shown = session.ask<directory::PairingShown>(directory::ShowPairing{code}, patience);
  if (!shown) {
    return explained_to_member(shown.error(), what);
  }
  const auto& device = shown.value().device;
  if (!keys.is_zero() && keys != seal::key_fingerprint(device.keys)) {
    return refuse(session, code, "somebody has put in other keys than the link has");
  }
  const auto approved = approves(flags, shown.value(), !keys.is_zero());
  if (!approved || !approved.value()) {
    return approved ? refuse(session, code, "not approved") : approved.error();
  }
  const auto done =
      session.ask<directory::EventAppended>(client::ApprovePairing{code, device}, patience);
  if (!done) {
    return explained(done.error(), what);
  }
  fmt::print("{}", flags.json ? to_json(device, own.value().identity.id) + "\n"
                              : to_table({device}, own.value().identity.id));
  return {};
}

}  // namespace

Result<void> pair(const AccountFlags& flags) {
  if (flags.offer == !flags.code.empty()) {
    return Error{ErrorCode::value_invalid,
                 "give the code or the link that the new device shows, or --new on the new device"};
  }
  return flags.offer ? offer_device(flags) : answer_offer(flags);
}

}  // namespace hearth::cli::account
