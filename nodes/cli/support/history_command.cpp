// cluster history

#include "nodes/cli/support/commands.hpp"
#include "nodes/cli/support/support_session.hpp"
#include "nodes/cli/support/support_text.hpp"
#include "nodes/cluster/admin/history_outbox.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <set>

namespace hearth::cli {
namespace {

struct HistoryFlags {
  AccountChoice account;
  std::string since;
  bool json = false;
};

struct HistoryEntry {
  directory::ListedChange listed;
  bool is_replicated = true;
};

Result<WallTime> start_of(const std::string& typed) {
  if (const auto age = parse_duration(typed)) {
    return wall_now() - *age;
  }
  for (const auto& text : {typed, typed + "T00:00:00Z"}) {
    if (const auto time = read_time(text)) {
      return *time;
    }
  }
  if (!typed.empty()) {
    return Error{ErrorCode::value_invalid,
                 "--since takes an age such as 7d, or a date such as 2027-01-31"};
  }
  return WallTime{};
}

/// Oldest first, and each change once.
Result<std::vector<HistoryEntry>> read_history(const SupportSession& session) {
  // A file is deleted only after the log has its change, so the files are read first.
  const auto waiting = waiting_changes(session.folder);
  std::vector<HistoryEntry> entries;
  std::set<directory::ChangeId> seen;
  const auto add = [&](directory::ListedChange listed, bool is_replicated) {
    if (listed.change.id.is_zero() || seen.insert(listed.change.id).second) {
      entries.push_back({std::move(listed), is_replicated});
    }
  };
  for (auto next = std::optional(directory::ListChanges{}); next;) {
    HEARTH_TRY_VALUE(page, session.client.support<directory::ChangesListed>(*next));
    for (auto& listed : page.changes) {
      add(std::move(listed), true);
    }
    next = page.next;
  }
  for (const auto& [file, change] : waiting) {
    add({change, {}}, false);
  }
  std::ranges::stable_sort(entries, {}, [](const auto& each) { return each.listed.change.at_ms; });
  return entries;
}

std::string line_of(const HistoryEntry& entry) {
  const auto& [change, name] = entry.listed;
  auto what = change.subject;
  if (!change.account.is_zero()) {
    what = (name.empty() ? fmt::format("account {:.8}", to_text(change.account)) : name) +
           (what.empty() ? "" : " to " + what);
  }
  return printable(fmt::format(
      "{}  {:<12}  {}; by {}{}{}", time_text_of_ms(change.at_ms), change.action, what,
      author_text(change), change.author.reason.empty() ? "" : "; reason: " + change.author.reason,
      entry.is_replicated ? "" : "; not replicated yet"));
}

Result<void> show_history(const HistoryFlags& flags) {
  HEARTH_TRY_VALUE(since, start_of(flags.since));
  HEARTH_TRY_VALUE(session, SupportSession::open(flags.account.data));
  AccountId account;
  if (!flags.account.typed.empty()) {
    HEARTH_TRY_VALUE(shown, session.find(flags.account));
    account = shown.subscriber->account;
  }
  HEARTH_TRY_VALUE(entries, read_history(session));
  std::erase_if(entries, [&](const HistoryEntry& entry) {
    const auto& change = entry.listed.change;
    return WallTime(Millis(change.at_ms)) < since ||
           (!account.is_zero() && change.account != account);
  });
  std::vector<std::string> lines;
  lines.reserve(entries.size());
  for (const auto& entry : entries) {
    lines.push_back(flags.json ? change_json(entry.listed, entry.is_replicated) : line_of(entry));
  }
  if (flags.json) {
    lines = {json_object({{"changes", json_array(lines)}})};
  } else if (lines.empty()) {
    lines = {"No change is on record."};
  }
  for (const auto& line : lines) {
    fmt::print("{}\n", line);
  }
  return {};
}

}  // namespace

void add_history_command(CLI::App& cluster, Invocation& invocation) {
  auto* command = cluster.add_subcommand("history", "List what operators have changed, and why");
  const auto flags = std::make_shared<HistoryFlags>();
  add_account_choice(*command, flags->account);
  command->get_option("account")->required(false);
  command->add_option("--since", flags->since, "An age such as 7d, or a date in UTC [all]");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, show_history(*flags)); });
}

}  // namespace hearth::cli
