// account export|delete

#include "nodes/cli/account/commands.hpp"
#include "nodes/common/account/closing.hpp"
#include "nodes/common/account/export_text.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <string>
#include <unistd.h>

namespace hearth::cli::account {

namespace {

/// Nobody else may read it. The account that it is of.
Result<AccountId> write_export(DirectorySession& session, const NodeId& self,
                               const std::string& file) {
  const auto all = collect_export(
      [&session](const auto& request) { return session.answer_to(request, patience); });
  if (!all) {
    return explained_to_member(all.error(), "what directories have of the account");
  }
  const auto text = to_json(all.value(), self, wall_now()) + "\n";
  const auto written = file.empty() ? Result<void>() : write_file(file, text, 0600);
  if (!written) {
    return written.error();
  }
  if (file.empty()) {
    fmt::print("{}", text);
  }
  return all.value().account.account;
}

Result<void> check_free(const std::string& file) {
  return is_there(file) ? Error{ErrorCode::already_exists,
                                file + " is there already: give another name, or --overwrite"}
                        : Result<void>();
}

/// Whoever deletes an account has been offered what it would lose, and has typed its name.
Result<void> confirm(DirectorySession& session, const NodeId& self,
                     const client::DevicesListed& account) {
  if (::isatty(STDIN_FILENO) == 0) {
    return Error{ErrorCode::value_invalid, "deleting wants a person at a terminal, or --yes"};
  }
  const auto name = printable(account.name);
  const auto file = typed_answer(fmt::format(
      "Deleting {} is for good: {} devices are let in no more, {} shares end, and nobody "
      "can take the name again. Media stay where they are.\n"
      "File to write first what the directories have of it [none]: ",
      name, account.devices.size(), account.shares.size()));
  if (!file.empty()) {
    const auto may_write = check_free(file);
    const auto written = may_write ? write_export(session, self, file) : may_write.error();
    if (!written) {
      return written.error();
    }
  }
  return typed_answer(fmt::format("Type the account's name, {}, to delete it: ", name)) ==
                 account.name
             ? Result<void>()
             : Error{ErrorCode::not_allowed, "nothing was deleted"};
}

}  // namespace

Result<void> export_account(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  const bool may_be_there = flags.overwrite || flags.file.empty();
  if (auto checked = may_be_there ? Result<void>() : check_free(flags.file); !checked) {
    return checked;
  }
  auto session = session_of(own.value());
  const auto written = write_export(session, own.value().identity.id, flags.file);
  if (written && flags.json && !flags.file.empty()) {
    fmt::print("{}\n", json_object({{"account", json_text(to_text(written.value()))},
                                    {"file", json_text(flags.file)}}));
  }
  return written ? Result<void>() : written.error();
}

Result<void> delete_account(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  const auto& self = own.value().identity.id;
  auto session = session_of(own.value());
  const auto account = own_account(session);
  if (!account) {
    return account.error().code == ErrorCode::account_closed ? show_closed(session, flags.json)
                                                             : account.error();
  }
  const auto& signers = account.value().signers;
  if (std::find(signers.begin(), signers.end(), self) == signers.end()) {
    return Error{ErrorCode::not_allowed, "only a manager device may delete the account"};
  }
  if (auto agreed = flags.yes ? Result<void>() : confirm(session, self, account.value()); !agreed) {
    return agreed;
  }
  const auto done = session.ask<directory::EventAppended>(client::CloseAccount{}, patience);
  if (!done && done.error().code != ErrorCode::account_closed) {  // by another manager: it is so
    return explained(done.error(), fmt::format("account \"{}\"", printable(account.value().name)));
  }
  print_closed({account.value().account, wall_now()}, flags.json);
  return {};
}

}  // namespace hearth::cli::account
