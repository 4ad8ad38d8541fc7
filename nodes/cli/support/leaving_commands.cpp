// cluster export-account|erase-account

#include "actors/client/account_decision.hpp"
#include "actors/replication/group_health.hpp"
#include "messages/base/names.hpp"
#include "messages/directory/erasure_record.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cli/support/commands.hpp"
#include "nodes/cli/support/support_session.hpp"
#include "nodes/cli/support/support_text.hpp"
#include "nodes/cluster/admin/history_outbox.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/common/account/export_text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <fmt/format.h>
#include <memory>
#include <unistd.h>

namespace hearth::cli {
namespace {

struct LeavingFlags {
  AccountChoice account;
  std::string out;
  std::string root;
  std::string reason;
  bool dry_run = false;
  bool yes = false;
  bool json = false;
};

/// Verifies every event, as the account's own devices do.
Result<chain::ChainFollower> fetch_whole_chain(const ClusterClient& client, const AccountId& id) {
  chain::ChainFollower known;
  while (true) {
    HEARTH_TRY_VALUE(page, client.support<directory::ChainPage>(
                               directory::FetchChain{known.length(), {}, {}, id}));
    HEARTH_TRY_VALUE(fresh, known.fresh(page));
    if (fresh.empty()) {
      return known;
    }
    HEARTH_TRY(known.apply(fresh));
  }
}

Result<void> export_subscriber(const LeavingFlags& flags) {
  if (is_there(flags.out)) {
    return Error{ErrorCode::already_exists, flags.out + " is there already: give another --out"};
  }
  HEARTH_TRY_VALUE(session, SupportSession::open(flags.account.data));
  HEARTH_TRY_VALUE(shown, session.find_open(flags.account));
  const auto& client = session.client;
  const auto& [id, name] = std::tie(shown.subscriber->account, shown.subscriber->name);
  HEARTH_TRY_VALUE(known, fetch_whole_chain(client, id));
  HEARTH_TRY_VALUE(rest, client.support<directory::AccountExported>(directory::ExportAccount{id}));
  const auto usage = client.change(directory::AccountQuota{name});
  if (!usage) {
    return with_explanation(usage.error());
  }
  const account::AccountExport all{client::devices_of(*known.chain()), known.events(), rest.homes,
                                   rest.page, usage.value()};
  const auto text = account::to_json(all, {}, wall_now()) + "\n";
  HEARTH_TRY(flags.out.empty() ? Result<void>() : write_file(flags.out, text, 0600));
  if (auto filed = file_change(
          session.folder, {.action = "export", .account = id, .author = author_with(flags.reason)});
      !filed) {
    std::error_code ignored;  // No copy may exist that is not on record.
    std::filesystem::remove(flags.out, ignored);
    return filed;
  }
  if (flags.out.empty()) {
    fmt::print("{}", text);
    return {};
  }
  fmt::print("Wrote {}. Give it only to somebody who has proven that {} is theirs.\n", flags.out,
             printable(name));
  return {};
}

Result<void> check_suspension(const directory::Subscriber& subscriber) {
  const auto name = printable(subscriber.name);
  const auto days = directory::suspension_before_erasure.count();
  if (subscriber.suspended_ms == 0) {
    return Error{
        ErrorCode::not_allowed,
        fmt::format("{} {}: run `hearth account suspend`, and erase it {} days later", name,
                    subscriber.state == directory::SubscriberState::active
                        ? "is not suspended"
                        : "is suspended, but no directory knows since when",
                    days)};
  }
  const auto due = WallTime(Millis(subscriber.suspended_ms)) + directory::suspension_before_erasure;
  if (wall_now() < due) {
    return Error{ErrorCode::not_allowed,
                 fmt::format("{} must stay suspended for {} days, so that its household can "
                             "object: erase it after {}",
                             name, days, time_text(due))};
  }
  return {};
}

/// Any member may come to lead, and one of an earlier release would tell devices of a closing. The
/// link cannot refuse it, because directories of 0.8 to 0.10 announce the same features.
Result<void> check_members(const SupportSession& session) {
  HEARTH_TRY_VALUE(surveys, session.client.survey_all());
  for (const auto& survey : surveys) {
    for (const auto& each : replication::health_of(survey).each) {
      const auto& replica = each.report->replica;
      if (each.member && !(replica && replica->knows_erasure)) {
        return Error{ErrorCode::change_under_way,
                     with_hosts(fmt::format("nothing was erased, because directory {} {}",
                                            replication::label_of(*each.report),
                                            replica ? "runs an earlier release: upgrade it first"
                                                    : "does not answer: start or retire it first"),
                                session.nodes.list)};
      }
    }
  }
  return {};
}

void print_erasure_plan(const directory::SubscriberShown& shown) {
  const auto& subscriber = *shown.subscriber;
  write_stderr(fmt::format(
      "This erases the account {} ({:.8}), which has been suspended since {}.\n"
      "Every directory forgets its name, its {} devices, its {} shares, its profile and its usage, "
      "and\nnobody can take the name again. Its homes keep all their data and play in their own "
      "networks,\nbut never through this service. `hearth cluster export-account` makes a copy "
      "first.\n",
      printable(subscriber.name), to_text(subscriber.account),
      time_text_of_ms(subscriber.suspended_ms), shown.devices, shown.shares));
}

/// Returns whether the account is erased now.
Result<bool> erase_subscriber(const LeavingFlags& flags, const SupportSession& session,
                              const directory::SubscriberShown& shown) {
  const auto& subscriber = *shown.subscriber;
  if (subscriber.name.empty()) {
    return true;
  }
  HEARTH_TRY_VALUE(root, trust::load_root(flags.root, session.cluster, session.nodes.bytes));
  HEARTH_TRY(check_suspension(subscriber));
  HEARTH_TRY(check_members(session));
  print_erasure_plan(shown);
  if (flags.dry_run) {
    return false;
  }
  if (!flags.yes && (flags.json || ::isatty(STDIN_FILENO) == 0 ||
                     name_key(typed_answer("Type the account's name to erase it: ")) !=
                         name_key(subscriber.name))) {
    return Error{ErrorCode::value_invalid,
                 "nothing was erased: type the account's name at a terminal, or give --yes"};
  }
  const auto erased = session.client.change(directory::EraseAccount{
      subscriber.account,
      directory::sign_erasure(subscriber.account, subscriber.suspended_ms, root.signing_seed),
      author_with(flags.reason)});
  if (!erased && erased.error().code == ErrorCode::not_allowed) {
    return Error{ErrorCode::not_allowed,
                 "nothing was erased, because the suspension or the root keys have just changed, "
                 "or a server's clock is wrong: repeat this command"};
  }
  return erased ? Result(true) : with_explanation(erased.error());
}

Result<void> run_erasure(const LeavingFlags& flags) {
  HEARTH_TRY_VALUE(session, SupportSession::open(flags.account.data));
  HEARTH_TRY_VALUE(shown, session.find(flags.account));
  HEARTH_TRY_VALUE(is_erased, erase_subscriber(flags, session, shown));
  if (flags.json) {
    fmt::print("{}\n", json_object({{"id", json_text(to_text(shown.subscriber->account))},
                                    {"erased", json_bool(is_erased)}}));
  } else if (shown.subscriber->name.empty()) {
    fmt::print("The account was {} already.\n", state_text(shown.subscriber->state));
  } else {
    fmt::print("{}\n", is_erased ? "The account is erased." : "Nothing was erased.");
  }
  return {};
}

}  // namespace

void add_leaving_commands(CLI::App& cluster, Invocation& invocation) {
  const auto flags = std::make_shared<LeavingFlags>();
  auto* exporting = cluster.add_subcommand(
      "export-account", "Write what directories have of an account whose owner has lost the keys");
  add_account_choice(*exporting, flags->account);
  exporting->add_option("--out", flags->out, "New file for the JSON [standard output]");
  add_reason_option(*exporting, flags->reason);
  exporting->callback([flags, &invocation] { report(invocation, export_subscriber(*flags)); });

  auto* erasing = cluster.add_subcommand(
      "erase-account", "Erase an account that has been suspended for 7 days, for good");
  add_account_choice(*erasing, flags->account);
  erasing->add_option("--root", flags->root, "File of a root key")->required();
  add_reason_option(*erasing, flags->reason);
  erasing->add_flag("--dry-run", flags->dry_run, "Only say what would be erased");
  erasing->add_flag("--yes", flags->yes, "Do not ask for the account's name");
  erasing->add_flag("--json", flags->json, "Print JSON");
  erasing->callback([flags, &invocation] { report(invocation, run_erasure(*flags)); });
}

}  // namespace hearth::cli
