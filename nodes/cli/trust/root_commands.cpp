// cluster replace-root|roots, node trust

#include "nodes/cli/trust/root_commands.hpp"

#include "messages/base/result.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/local_directory.hpp"
#include "nodes/cluster/admin/node_list_text.hpp"
#include "nodes/cluster/admin/root_replacement.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/account/joined_cluster.hpp"
#include "nodes/common/process/root_census_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

struct RootFlags {
  std::string data;
  trust::RootOrder order;
  std::string reason;
  bool lost_keys = false;
  bool yes = false;
  bool json = false;
};

constexpr const char* who_follows_both_keys = R"(
Homes, gateways, commands and servers follow by themselves, also those that are off now, provided
that one address of their list or invitation still answers. Phones, TVs and links are not affected.
)";

constexpr const char* who_follows_lost_keys = R"(
Nobody follows by themselves. Every other server, home and gateway keeps its present list and trusts
the old keys, until its owner types `hearth node trust INVITATION` there. They are cut off once
the servers of their list are gone. Earlier invitations stop working.
)";

std::vector<LocalNode> nodes_in(const fs::path& data) {
  auto found = find_local_nodes(data);
  return found ? std::move(found.value()) : std::vector<LocalNode>();
}

/// The census of a directory that runs in `data`, or on this machine if that is empty.
std::optional<link::RootCensus> census_in(const fs::path& data) {
  for (const auto& node : nodes_in(data)) {
    if (node.role == "directory" && is_in_use(node.data)) {
      return read_root_census(node.data);
    }
  }
  return std::nullopt;
}

std::string census_text(const std::optional<link::RootCensus>& census) {
  if (!census) {
    return "\nWhere a directory runs, `hearth cluster roots` counts the homes and servers.\n";
  }
  return fmt::format(
      "\nOnline now:\nhomes that have followed: {}\nhomes that have not: {}\n"
      "servers that are behind: {}\n",
      census->following, census->behind, census->servers);
}

std::string fingerprint_in_force(BytesView signed_list, const Cluster& cluster) {
  return to_text(fingerprint_of(seal::root_history(signed_list, cluster.roots).back()));
}

/// Makes `node` trust `roots`, and forget the lists of the keys before. cluster.toml comes last, so
/// an interrupted command can be repeated.
Result<void> pin_roots(const LocalNode& node, const seal::RootKeys& roots, const Bytes& list) {
  HEARTH_TRY_VALUE(cluster, load_cluster(node.cluster_file));
  HEARTH_TRY(write_file(node.node_list, list, 0644));
  for (const auto* file : {"node_list_followed", "node_list_newest"}) {
    if (std::error_code ignored; !node.data.empty()) {
      fs::remove(node.data / file, ignored);
    }
  }
  cluster.roots = roots;
  return save_cluster(node.cluster_file, cluster);
}

// ---- cluster replace-root ----

fs::path folder_to_sign_in(const std::string& data) {
  if (!data.empty() || is_there(trust::cluster_file)) {
    return data.empty() ? "." : data;
  }
  for (const auto& node : nodes_in({})) {
    if (node.role == "directory") {
      return node.cluster_file.parent_path();
    }
  }
  return ".";
}

void print_root_plan(const trust::RootOrder& order, const trust::RootPlan& plan) {
  if (!plan.present.empty()) {
    fmt::print("The key in {} is removed, and the one in {} stays.\n", order.removed.string(),
               order.kept.string());
  }
  fmt::print("This list will be signed. If a node is not yours, stop and use --nodes.\n{}",
             trust::node_list_table(plan.cluster.name, plan.next, wall_now()));
  for (const auto& node : plan.newest.list.nodes) {
    if (plan.next.find(node.id()) == nullptr) {
      fmt::print("It removes {}, {}.\n", trust::node_text(node),
                 node.role == Role::directory ? "and ends the permits of its edges"
                                              : "which returns only if it has a join token");
    }
  }
  fmt::print("{}", plan.present.empty() ? who_follows_lost_keys : who_follows_both_keys);
  static_cast<void>(flush_stdout());
}

Result<void> publish_root_change(const trust::RootOrder& order, const trust::RootPlan& plan,
                                 const SignedList& list) {
  const LocalNode files{{}, {}, order.folder / trust::cluster_file, order.folder / "node_list"};
  HEARTH_TRY(trust::record_nodes(order.folder, list.list.nodes, list.list.nodes));
  if (!order.kept.empty()) {
    // Until a server has the list, a command elsewhere would amend the old one, and be undone.
    const LocalDirectory server{order.folder, order.folder / "directory", plan.cluster,
                                plan.newest};
    return is_in_use(server.data) ? server.publish(list, std::nullopt)
                                  : write_file(files.node_list, list.bytes, 0644);
  }
  const auto roots = seal::root_history(list.bytes, {}).back();
  HEARTH_TRY(pin_roots(files, roots, list.bytes));
  for (const auto& node : nodes_in(order.folder)) {
    HEARTH_TRY(pin_roots(node, roots, list.bytes));
  }
  return {};
}

Result<void> replace_root(const RootFlags& flags) {
  auto order = flags.order;
  order.folder = folder_to_sign_in(flags.data);
  if (!flags.lost_keys && (order.removed.empty() || order.kept.empty())) {
    return Error{ErrorCode::value_invalid,
                 "both root keys must sign the change: name the one to remove, and give the other "
                 "with --root. If you no longer have both, use --lost-keys"};
  }
  HEARTH_TRY_VALUE(plan, trust::plan_root_change(order, wall_now()));
  if (!plan.undecided.empty()) {
    return trust::undecided_error(plan.undecided);
  }
  print_root_plan(order, plan);
  if (!flags.yes && (::isatty(STDIN_FILENO) == 0 || !agrees("Go on? [y/N] "))) {
    return Error{ErrorCode::value_invalid, "nothing was changed: --yes confirms this plan"};
  }
  HEARTH_TRY_VALUE(list, trust::sign_root_change(order, plan));
  HEARTH_TRY(publish_root_change(order, plan, list));
  note_change(order.folder, "replace-root",
              "the keys have the fingerprint " + fingerprint_in_force(list.bytes, plan.cluster),
              flags.reason);
  fmt::print(
      "\ndone: the root keys have the fingerprint {}\nnext: {}. Take {} offline, keep the new "
      "node_list and cluster.toml with each key,\ndestroy the removed key, make an export, and "
      "hand out the new invitation.\n"
      "`hearth cluster roots` shows who has followed.\n",
      fingerprint_in_force(list.bytes, plan.cluster),
      flags.lost_keys ? "restart the servers of this folder"
                      : "if no server runs on this folder, publish its node_list",
      order.out.string());
  return {};
}

// ---- cluster roots ----

Result<void> show_roots(const RootFlags& flags) {
  const auto is_bare_folder = !flags.data.empty() && !role_of_folder(flags.data);
  HEARTH_TRY_VALUE(
      known, newest_list_at(
                 is_bare_folder ? (fs::path(flags.data) / "node_list").string() : flags.data, ""));
  const auto& [cluster, list] = known;
  const auto history = seal::root_history(list.bytes, cluster.roots);
  const auto fingerprint = fingerprint_in_force(list.bytes, cluster);
  const auto census = census_in(flags.data);
  std::string lines;
  std::vector<std::string> keys;
  for (const auto& key : history.back()) {
    lines += fmt::format("root         {}\n", to_text(key));
    keys.push_back(json_text(to_text(key)));
  }
  if (!flags.json) {
    fmt::print("fingerprint  {}\n{}changes      {}\n{}", fingerprint, lines, history.size() - 1,
               history.size() > 1 ? census_text(census) : "");
    return {};
  }
  const auto homes = census ? json_object({{"following", std::to_string(census->following)},
                                           {"behind", std::to_string(census->behind)}})
                            : "null";
  fmt::print("{}\n",
             json_object({{"fingerprint", json_text(fingerprint)},
                          {"roots", json_array(keys)},
                          {"changes", std::to_string(history.size() - 1)},
                          {"homes", homes},
                          {"serversBehind", census ? std::to_string(census->servers) : "null"}}));
  return {};
}

// ---- node trust ----

/// No flag answers the question, because a flag could be handed out together with the invitation.
Result<void> confirm_roots(const std::string& folders, const Invitation& invitation) {
  write_stderr(fmt::format(
      "{}The invitation's root keys: {}\nNothing proves that they are your service's. Whoever has "
      "them chooses your servers.\nAsk the operator for the fingerprint in a way that you trust, "
      "not the one that brought the invitation.\n",
      folders, to_text(invitation.roots)));
  if (::isatty(STDIN_FILENO) == 0 || !agrees("Does the operator confirm it? [y/N] ")) {
    return Error{
        ErrorCode::value_invalid,
        "nothing was changed: new root keys must be confirmed at this computer's terminal"};
  }
  return {};
}

Result<void> trust_invitation(const std::string& given, const std::string& data) {
  HEARTH_TRY_VALUE(invitation, read_invitation(given));
  HEARTH_TRY_VALUE(nodes, find_local_nodes(data));
  HEARTH_TRY_VALUE(fetched, fetch_cluster(invitation));
  const auto& [offered, list] = fetched;
  std::vector<LocalNode> changing;
  std::string folders;
  for (const auto& node : nodes) {
    const auto own = load_cluster(node.cluster_file);
    if (own && account::claims_descent(list.bytes, offered.roots, own.value().roots)) {
      const auto known = newest_list_of(node);
      const auto held = known ? known.value().nodes.bytes : Bytes();
      if (!is_pinned_in(invitation, seal::root_history(held, own.value().roots))) {
        changing.push_back(node);
        folders += fmt::format("{} trusts the root keys {}\n", printable(node.data.string()),
                               fingerprint_in_force(held, own.value()));
      }
    }
  }
  if (changing.empty()) {
    return Error{ErrorCode::not_found,
                 "no data folder here has earlier root keys of the invitation's cluster: if it is "
                 "elsewhere, name it with --data"};
  }
  HEARTH_TRY(confirm_roots(folders, invitation));
  for (const auto& node : changing) {
    const auto folder = node.cluster_file.parent_path();
    HEARTH_TRY(load_invitation(folder) ? save_invitation(folder, invitation) : Result<void>());
    HEARTH_TRY(pin_roots(node, offered.roots, list.bytes));
  }
  fmt::print("done: all data is kept. Restart Hearth on this computer.\n");
  return {};
}

}  // namespace

std::vector<std::string> root_change_findings(BytesView signed_list, const fs::path& directory) {
  const auto census =
      seal::generation_of(signed_list) == 0 ? link::RootCensus{} : read_root_census(directory);
  std::vector<std::string> findings;
  const auto add = [&findings](std::int64_t count, const char* who, const char* remedy) {
    if (count > 0) {
      findings.push_back(fmt::format("a removed root key is still trusted by {} of the {}: {}",
                                     count, who, remedy));
    }
  };
  add(census.behind, "homes",
      "if this lasts, give their owners the new invitation for `hearth node trust`");
  add(census.servers, "directories and super-peers",
      "after --lost-keys, type `hearth node trust` on each");
  return findings;
}

std::optional<std::string> root_keys_warning(const fs::path& directory) {
  const auto nodes = nodes_in(directory);
  const auto known =
      nodes.empty() ? Error{ErrorCode::not_found, {}} : newest_list_of(nodes.front());
  if (!known) {
    return std::nullopt;
  }
  const auto folder = nodes.front().cluster_file.parent_path();
  const auto role = role_of_folder(folder);
  if ((role && role.value() == "up") ||
      trust::root_keys_in(folder, known.value().cluster, known.value().nodes.bytes).size() < 2) {
    return std::nullopt;
  }
  return fmt::format(
      "{} holds both root keys, so whoever copies it or its backup can take the service over for "
      "good: move them to two offline places (docs/operating/servers.md)",
      folder.string());
}

void add_decision_options(CLI::App& command, trust::Decisions& decisions) {
  command
      .add_option("--keep", decisions.kept,
                  "Host or id of a node in doubt that is to be listed. `others` accepts the rest "
                  "of the cluster's list")
      ->allow_extra_args(false);
  command
      .add_option(
          "--remove", decisions.removed,
          "Host or id of a node in doubt that is to be left out, or `others` for all the rest")
      ->allow_extra_args(false);
}

void add_root_commands(CLI::App& cluster, Invocation& invocation) {
  const auto flags = std::make_shared<RootFlags>();
  auto* replace = cluster.add_subcommand(
      "replace-root", "Replace a root key: households and servers follow by themselves");
  auto* removed = replace->add_option("key", flags->order.removed, "File of the key to remove");
  auto* kept = replace->add_option("--root", flags->order.kept, "File of the key that stays");
  replace->add_option("--out", flags->order.out, "New file for the new key")->required();
  replace
      ->add_flag("--lost-keys", flags->lost_keys,
                 "Make two new keys in the folder --out. Every household must confirm them")
      ->excludes(removed)
      ->excludes(kept);
  replace->add_option("--nodes", flags->order.nodes, "nodes.toml to sign [the present nodes]");
  replace->add_option("--data", flags->data,
                      "Folder with cluster.toml and node_list [this one, or this server's]");
  add_decision_options(*replace, flags->order.decisions);
  add_reason_option(*replace, flags->reason);
  replace->add_flag("--yes", flags->yes, "Do not ask");
  replace->callback([flags, &invocation] { report(invocation, replace_root(*flags)); });

  auto* roots =
      cluster.add_subcommand("roots", "Show the root keys, and who has followed a change");
  roots->add_option("--data", flags->data, "Data folder of a directory or server [one of yours]");
  roots->add_flag("--json", flags->json, "Print JSON");
  roots->callback([flags, &invocation] { report(invocation, show_roots(*flags)); });
}

void add_node_trust_command(CLI::App& node, Invocation& invocation) {
  const auto invitation = std::make_shared<std::string>();
  const auto data = std::make_shared<std::string>();
  auto* command = node.add_subcommand(
      "trust", "Accept new root keys that the old ones have not signed, and keep all data");
  command->add_option("invitation", *invitation, "The new invitation, or its file")->required();
  command->add_option("--data", *data, "Data folder [all of yours on this computer]");
  command->callback([invitation, data, &invocation] {
    report(invocation, trust_invitation(*invitation, *data));
  });
}

}  // namespace hearth::cli
