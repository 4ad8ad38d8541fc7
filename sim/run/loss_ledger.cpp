#include "sim/run/loss_ledger.hpp"

#include "actors/directory/account_group.hpp"
#include "actors/directory/account_pages.hpp"
#include "actors/directory/chain_rows.hpp"
#include "messages/seal/identity.hpp"
#include "sim/promises/group_copy.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <string>
#include <variant>

namespace hearth::sim {

namespace {

using Acknowledged = AccountRecord::Acknowledged;
using Action = std::optional<directory::ChainAction>;

/// The event of the chain that a wish asks for.
struct WishedAction {
  Action operator()(const client::EnrolDevice& wish) const {
    return directory::DeviceEnrolled{wish.device};
  }
  Action operator()(const client::ApprovePairing& wish) const {
    return directory::DeviceEnrolled{wish.device};
  }
  Action operator()(const client::RecoverAccount& wish) const {
    return directory::DeviceEnrolled{wish.device};
  }
  Action operator()(const client::RevokeDevice& wish) const {
    return directory::DeviceRevoked{wish.device};
  }
  Action operator()(const client::RenameDevice& wish) const {
    return directory::DeviceRenamed{wish.device, wish.name};
  }
  Action operator()(const client::GrantShare& wish) const { return wish.share; }
  Action operator()(const client::RevokeShare& wish) const {
    return directory::ShareRevoked{wish.share};
  }
  Action operator()(const client::CloseAccount& /*wish*/) const {
    return directory::AccountClosed{};
  }
  /// Reads change nothing, and all accounts are opened before the first fault or export.
  Action operator()(const auto& /*wish*/) const { return std::nullopt; }
};

Action action_of(const Acknowledged& change) {
  const auto* wish = std::get_if<client::Wish>(&change.command.request);
  return wish == nullptr ? std::nullopt : std::visit(WishedAction{}, *wish);
}

const directory::ChangeAccount* profile_change_of(const Acknowledged& change) {
  const auto* question = std::get_if<client::DirectoryQuestion>(&change.command.request);
  return question == nullptr ? nullptr : std::get_if<directory::ChangeAccount>(question);
}

/// When the change to `name` was acknowledged; the end of time if it was not yet. The workload
/// never repeats a display name. Acknowledgements come in the order of the log, which is not that
/// of the commands: a change with a password takes longer.
Instant acknowledged_at(const std::string& name, const std::vector<Acknowledged>& changes) {
  const auto found = std::find_if(changes.begin(), changes.end(), [&name](const auto& change) {
    const auto* profile = profile_change_of(change);
    return profile != nullptr && profile->display_name == name;
  });
  return found == changes.end() ? Instant::max() : found->at;
}

/// What a directory has of one account.
struct StoredAccount {
  bool is_closed = false;  ///< Everything else was then erased on purpose.
  std::map<std::uint64_t, directory::ChainAction> actions;  ///< By the number of the event.
  Instant profile_until = Instant::min();  ///< It has the profile changes acknowledged by then.
};

StoredAccount read_account(const storage::LogReader& rows, const AccountId& account,
                           const std::vector<Acknowledged>& changes) {
  constexpr auto stream = directory::AccountGroup::stream;
  StoredAccount stored;
  const auto state = directory::read_state(rows, stream, account);
  stored.is_closed = state && state.value().is_closed();
  for (std::uint64_t number = 1; state && number <= state.value().length; ++number) {
    const auto kept = directory::read_chain_event(rows, stream, account, number);
    if (!kept || !kept.value()) {
      continue;
    }
    if (const auto read = directory::read_event(kept.value()->event)) {
      stored.actions.emplace(number, read.value().event.action);
    }
  }
  const auto page = directory::AccountPages::read(rows, account);
  if (page && !page.value().profile.display_name.empty()) {
    stored.profile_until = acknowledged_at(page.value().profile.display_name, changes);
  }
  return stored;
}

/// Nothing for a command that changes nothing.
std::optional<bool> is_kept(const Acknowledged& change, const StoredAccount& stored) {
  if (profile_change_of(change) != nullptr) {
    return stored.is_closed || change.at <= stored.profile_until;
  }
  const auto action = action_of(change);
  if (!action) {
    return std::nullopt;
  }
  // Only a share can be asked for twice with the same words, and its answer names its event.
  const bool is_share = std::holds_alternative<directory::ShareGranted>(*action);
  return stored.is_closed ||
         std::any_of(stored.actions.begin(), stored.actions.end(), [&](const auto& event) {
           return event.second == *action && (!is_share || event.first == change.number);
         });
}

std::string short_id(const NodeId& id) {
  constexpr std::size_t digits = 12;
  return to_text(id).substr(0, digits);
}

/// Fills in the kind, the id and the text of a lost event.
struct ActionText {
  const std::map<NodeId, std::string>& device_names;

  [[nodiscard]] drill::LostEvent of_device(const char* kind, const NodeId& device,
                                           const std::string& what) const {
    const auto name = device_names.find(device);
    return {{},
            kind,
            short_id(device),
            {},
            fmt::format("\"{}\" was {}", name == device_names.end() ? "?" : name->second, what)};
  }
  drill::LostEvent operator()(const directory::DeviceEnrolled& event) const {
    return of_device("device_enrolled", seal::node_id_of(event.device.keys.signing), "enrolled");
  }
  drill::LostEvent operator()(const directory::DeviceRevoked& event) const {
    return of_device("device_revoked", event.device, "revoked");
  }
  drill::LostEvent operator()(const directory::DeviceRenamed& event) const {
    return of_device("device_renamed", event.device, fmt::format("renamed to \"{}\"", event.name));
  }
  drill::LostEvent operator()(const directory::ShareGranted& event) const {
    return of_device("share_granted", event.home, "shared with another account");
  }
  drill::LostEvent operator()(const directory::ShareRevoked& event) const {
    return {{}, "share_revoked", std::to_string(event.share), {}, "a share was revoked"};
  }
  drill::LostEvent operator()(const auto& /*event*/) const {
    return {{}, "account_closed", "-", {}, "the account was deleted"};
  }
};

}  // namespace

LossLedger::Comparison LossLedger::compare(GroupId group, const storage::LogReader& rows) const {
  const auto map = directory::founding_map(world_.groups());
  std::map<AccountId, StoredAccount> accounts;
  Comparison comparison;
  const auto changes = record_.accounts().acknowledged();
  for (const auto& change : changes) {
    const auto account = record_.shares().account_of(change.founder);
    if (!account || map.group_of(directory::bucket_of(account->view())) != group) {
      continue;
    }
    if (!accounts.contains(*account)) {
      accounts.emplace(*account, read_account(rows, *account, changes));
    }
    if (const auto kept = is_kept(change, accounts.at(*account))) {
      (*kept ? comparison.kept : comparison.missing).push_back(change);
    }
  }
  return comparison;
}

void LossLedger::secure(const storage::EventLog& log) {
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    if (const auto rows = copy_in(log, GroupId{number})) {
      for (const auto& change : compare(GroupId{number}, *rows).kept) {
        secured_.insert(change.command.id);
      }
    }
  }
}

void LossLedger::recovered(GroupId group, const storage::EventLog& log) {
  const auto rows = copy_in(log, group);
  for (const auto& change : rows ? compare(group, *rows).missing : std::vector<Change>{}) {
    missing_.insert(change.command.id);
    record_.count("changes missing after the recovery");
    if (secured_.contains(change.command.id)) {
      report_unexcused(change);
    }
  }
}

std::vector<drill::LostEvent> LossLedger::finish() {
  std::map<std::uint64_t, drill::LostEvent> lost;
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    const auto rows = newest_copy(world_, GroupId{number});
    const auto last = rows ? compare(GroupId{number}, *rows) : Comparison{};
    for (const auto& change : last.missing) {
      lost.emplace(change.command.id, describe(change));
      if (!missing_.contains(change.command.id)) {
        report_unexcused(change);
      }
    }
    for (const auto& change : last.kept) {
      if (!missing_.contains(change.command.id)) {
        continue;
      }
      // Nobody hands a profile back: this one only seems kept because a later change followed.
      if (profile_change_of(change) != nullptr) {
        lost.emplace(change.command.id, describe(change));
      } else {
        record_.count("changes handed back");
      }
    }
  }
  std::vector<drill::LostEvent> ordered;
  ordered.reserve(lost.size());
  for (auto& [id, event] : lost) {
    ordered.push_back(std::move(event));
  }
  return ordered;
}

drill::LostEvent LossLedger::describe(const Change& change) const {
  std::map<NodeId, std::string> device_names;
  for (const auto& other : record_.accounts().acknowledged()) {
    const auto action = action_of(other);
    if (const auto* enrolled =
            action ? std::get_if<directory::DeviceEnrolled>(&*action) : nullptr) {
      device_names.emplace(seal::node_id_of(enrolled->device.keys.signing), enrolled->device.name);
    }
  }
  drill::LostEvent event;
  if (const auto* profile = profile_change_of(change)) {
    event = {{},
             "profile_changed",
             std::to_string(change.command.id),
             {},
             fmt::format("the display name became \"{}\"{}", profile->display_name.value_or(""),
                         profile->password ? ", and the password was set" : "")};
  } else if (const auto action = action_of(change)) {
    event = std::visit(ActionText{device_names}, *action);
  }
  event.stream = "account " + world_.household_of(*world_.find(change.founder)).account;
  event.at = std::chrono::duration_cast<Millis>(change.at - record_.zero());
  return event;
}

void LossLedger::report_unexcused(const Change& change) {
  const auto event = describe(change);
  record_.violate("P1", event.stream,
                  fmt::format("lost although the recovery had it, or came first: {}", event.text));
}

}  // namespace hearth::sim
