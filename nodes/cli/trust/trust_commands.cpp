// cluster init|sign|nodes

#include "messages/seal/random.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/trust/root_commands.hpp"
#include "nodes/cli/trust/sign_review.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/node_list_text.hpp"
#include "nodes/cluster/admin/nodes_file.hpp"
#include "nodes/common/account/own_device.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

using trust::Nodes;
using trust::without;

struct TrustFlags {
  std::string name;
  std::string out;
  std::uint32_t groups = Cluster{}.groups;
  std::string nodes;
  std::string root;
  std::string cluster;
  std::int64_t days = trust::node_list_life.count();
  std::optional<bool> delegates;
  std::string invite_file;
  bool opens_sign_up = false;
  trust::Decisions decisions;
  bool yes = false;
  bool json = false;
};

// ---- init ----

constexpr const char* next_steps = R"(
next:
1. Keep the root keys offline, each on a medium of its own, one of them in another place. Either
   signs for the whole cluster: whoever has one decides who is a directory. No node needs them.
2. On each machine: `hearth node init ROLE --data DIR`, then `hearth node show --data DIR`; gather
   the blocks that it prints in one file, nodes.toml.
3. `hearth cluster sign nodes.toml --root root-1.key --delegate` makes node_list and the
   households' invitation, and writes the founders into cluster.toml.
4. Give both, cluster.toml and node_list, to every machine, in /etc/hearth.
docs/operating/founding.md tells more.
)";

Result<void> check_unfounded(const fs::path& folder) {
  for (const auto file : {trust::root_files[0], trust::root_files[1], trust::cluster_file}) {
    if (is_there(folder / file)) {
      return Error{
          ErrorCode::already_exists,
          fmt::format("{} is already there: a cluster is made once, in a folder of its own",
                      (folder / file).string())};
    }
  }
  return {};
}

Result<ExitCode> init(const TrustFlags& flags) {
  const auto folder = absolute_path(flags.out);
  auto free = folder ? check_unfounded(folder.value()) : folder.error();
  const auto made = free ? trust::make_trust_root(folder.value(), flags.name, flags.groups)
                         : Result<Cluster>(free.error());
  if (!made) {
    return made.error();
  }
  const auto path_of = [&](std::string_view file) { return (folder.value() / file).string(); };
  std::vector<std::string> roots;
  for (std::size_t i = 0; i < trust::root_files.size(); ++i) {
    const auto key = to_text(made.value().roots[i]);
    const auto path = path_of(trust::root_files[i]);
    roots.push_back(flags.json ? json_object({{"file", json_text(path)}, {"key", json_text(key)}})
                               : fmt::format("root     {}  {}\n", key, path));
  }
  const auto cluster = path_of(trust::cluster_file);
  if (flags.json) {
    fmt::print("{}\n", json_object({{"name", json_text(flags.name)},
                                    {"cluster", json_text(cluster)},
                                    {"groups", std::to_string(flags.groups)},
                                    {"roots", json_array(roots)}}));
  } else {
    fmt::print("cluster  {}  {}\n{}{}{}", flags.name, cluster, roots[0], roots[1], next_steps);
  }
  return ExitCode::ok;
}

// ---- sign ----

std::string ids_json(const Nodes& nodes) {
  std::vector<std::string> ids;
  for (const auto& node : nodes) {
    ids.push_back(json_text(to_text(node.id())));
  }
  return json_array(ids);
}

std::string lines(std::string_view word, const Nodes& nodes) {
  std::string text;
  for (const auto& node : nodes) {
    text += fmt::format("{} {}\n", word, trust::short_text(node));
  }
  return text;
}

/// Signing changes nothing until the list is published, so the operator can still prevent both.
void warn_of_losses(const trust::ListSigned& done) {
  const auto gone = without(done.before, done.list.nodes);
  // The list before may have members, which no root key signs.
  if (std::ranges::any_of(gone, [&done](const auto& node) {
        return node.role == Role::directory || !done.list.is_delegated();
      })) {
    write_stderr(
        "warning: phones cannot connect through an edge whose permit a removed node has signed. "
        "Before you publish this list, see `hearth cluster edges` at a directory that stays\n");
  }
  const auto is_still_reached = [&done](const seal::ListedNode& known) {
    return std::ranges::any_of(done.list.nodes, [&known](const auto& node) {
      return std::ranges::find_first_of(node.control, known.control) != node.control.end();
    });
  };
  if (!done.before.empty() && std::ranges::none_of(done.before, is_still_reached)) {
    write_stderr(
        "warning: no address of the last list is left, so a household that is off now must start "
        "once with --join and a current invitation, or get the new list\n");
  }
}

void print_signed(const TrustFlags& flags, const trust::ListSigned& done) {
  const auto& list = done.list;
  const auto added = without(list.nodes, done.before);
  const auto gone = without(done.before, list.nodes);
  if (flags.json) {
    fmt::print("{}\n", json_object({{"nodeList", json_text(flags.out)},
                                    {"serial", std::to_string(list.serial)},
                                    {"notAfter", json_text(time_text(list.not_after))},
                                    {"founded", json_bool(done.founded)},
                                    {"added", ids_json(added)},
                                    {"struck", ids_json(gone)}}));
    return;
  }
  fmt::print("{}{}signed {} with the serial {}: {} nodes, good until {}\n", lines("added ", added),
             lines("struck", gone), flags.out, list.serial, list.nodes.size(),
             time_text(list.not_after));
  if (done.founded) {
    fmt::print("its directories are the founders, written into {}\n", flags.cluster);
  }
  if (done.founded && !flags.invite_file.empty()) {
    fmt::print("new accounts need the invitation in {}\n", flags.invite_file);
  }
}

/// The cluster's files are in the current folder, or else beside nodes.toml. The first list
/// demands an invitation unless the operator opens sign-up, and later ones keep what it has.
TrustFlags with_default_files(TrustFlags flags) {
  const bool is_beside = flags.cluster.empty() && !is_there(trust::cluster_file);
  const auto folder = is_beside ? fs::path(flags.nodes).parent_path() : fs::path();
  flags.cluster = flags.cluster.empty() ? (folder / trust::cluster_file).string() : flags.cluster;
  flags.out = flags.out.empty() ? (folder / "node_list").string() : flags.out;
  const auto cluster = load_cluster(flags.cluster);
  const bool is_first = cluster && cluster.value().founders.empty() && !is_there(flags.out);
  if (is_first && flags.invite_file.empty() && !flags.opens_sign_up) {
    flags.invite_file = fs::path(flags.out).replace_filename("invitation").string();
  }
  return flags;
}

/// Writes the invitation to the directories of `nodes`, with the secret that the file has or a new
/// one, and returns its sign-up key. It comes before the list, which must not demand a lost secret.
Result<std::optional<SigningKey>> write_invite_file(const TrustFlags& flags, const Nodes& nodes) {
  if (flags.invite_file.empty()) {
    return flags.opens_sign_up ? std::optional(SigningKey{}) : std::nullopt;
  }
  const auto cluster = load_cluster(flags.cluster);
  auto invitation =
      !cluster ? cluster.error()
      : is_there(flags.invite_file)
          ? read_invitation(flags.invite_file)
          : Invitation{
                {}, fingerprint_of(cluster.value().roots), seal::random_id<seal::SignUpSecret>()};
  if (!invitation) {
    return invitation.error();
  }
  auto& [addresses, roots, secret] = invitation.value();
  const auto last = load_node_list(flags.out, cluster.value());
  const auto history =
      seal::root_history(last ? last.value().bytes : Bytes(), cluster.value().roots);
  if (!is_pinned_in(invitation.value(), history)) {
    return Error{
        ErrorCode::already_exists,
        fmt::format("{} invites to other root keys: name another file", flags.invite_file)};
  }
  roots = fingerprint_of(history.back());
  addresses.clear();
  for (const auto& node : nodes) {
    if (node.role == Role::directory && addresses.size() < Invitation::addresses_max) {
      addresses.push_back(node.control.front());
    }
  }
  const auto written =
      addresses.empty()
          ? Result<void>()
          : write_file(flags.invite_file, invitation_text(invitation.value()) + "\n", 0600);
  return written ? Result(std::optional(seal::sign_up_key_of(secret))) : written.error();
}

Result<Nodes> nodes_in_file(const std::string& path) {
  auto file = trust::read_nodes_file(path);
  if (!file) {
    return file.error();
  }
  const auto& problems = file.value().problems;
  if (!problems.empty()) {
    for (const auto& problem : problems) {
      write_stderr(printable(problem) + "\n");
    }
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} has {} {}: nothing was signed", path, problems.size(),
                             problems.size() == 1 ? "problem" : "problems")};
  }
  for (const auto& doubt : trust::doubts_about(file.value().nodes)) {
    write_stderr("warning: " + doubt + "\n");
  }
  return std::move(file.value().nodes);
}

struct ChosenNodes {
  Nodes nodes;
  bool match_the_file = true;
};

/// The nodes of nodes.toml or, without one, the present ones. `review` is empty at the founding.
Result<ChosenNodes> nodes_to_sign(const TrustFlags& flags,
                                  const std::optional<trust::SignReview>& review) {
  if (flags.nodes.empty() && !review) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("{} is not there: name a nodes.toml to sign the first list", flags.out)};
  }
  const auto filed = flags.nodes.empty() ? Nodes() : nodes_in_file(flags.nodes);
  if (!filed || !review) {
    return filed ? Result(ChosenNodes{filed.value()}) : filed.error();
  }
  const auto nodes =
      flags.nodes.empty() ? review->present_nodes() : review->nodes_for_file(filed.value());
  if (!nodes) {
    return nodes.error();
  }
  return ChosenNodes{nodes.value(), nodes.value() == filed.value()};
}

Result<ExitCode> sign(const TrustFlags& given) {
  const auto flags = with_default_files(given);
  trust::ListOrder order{flags.cluster, flags.root, flags.out, std::chrono::days(flags.days),
                         flags.delegates};
  const auto opened = trust::SignReview::open(order, flags.decisions, flags.nodes);
  if (!opened) {
    return opened.error();
  }
  const auto& review = opened.value();
  const auto request = review ? review->sign_request(flags.nodes, flags.yes)
                              : Result(std::optional<trust::ListSigned>());
  if (!request) {
    return request.error();
  }
  if (request.value()) {
    auto shown = flags;
    shown.out = flags.nodes;
    print_signed(shown, *request.value());
    write_stderr(fmt::format("Take {} back, and repeat the command that wrote it.\n", flags.nodes));
    return ExitCode::ok;
  }
  const auto chosen = nodes_to_sign(flags, review);
  const auto key = chosen ? write_invite_file(flags, chosen.value().nodes) : chosen.error();
  if (!key) {
    return key.error();
  }
  order.sign_up_key = key.value();
  const auto& [wanted, match_the_file] = chosen.value();
  HEARTH_TRY_VALUE(done, review ? review->sign(wanted, match_the_file, key.value())
                                : trust::sign_nodes(order, wanted, wall_now()));
  warn_of_losses(done);
  print_signed(flags, done);
  return ExitCode::ok;
}

// ---- nodes ----

Result<ExitCode> nodes(const TrustFlags& flags) {
  const auto known = newest_list_at(flags.nodes, flags.cluster);
  if (!known) {
    return known.error();
  }
  const auto& list = known.value().nodes.list;
  const auto& name = known.value().cluster.name;
  const auto now = wall_now();
  fmt::print("{}", flags.json ? trust::node_list_json(name, list, now) + "\n"
                              : trust::node_list_table(name, list, now));
  return trust::wants_renewal(list, now) ? ExitCode::degraded : ExitCode::ok;
}

}  // namespace

void add_trust_commands(CLI::App& cluster, Invocation& invocation) {
  const auto add = [&](const char* name, const char* help,
                       Result<ExitCode> (*task)(const TrustFlags&)) {
    auto* command = cluster.add_subcommand(name, help);
    const auto flags = std::make_shared<TrustFlags>();
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback([flags, task, &invocation] {
      const auto ended = task(*flags);
      invocation.exit_code =
          ended ? static_cast<int>(ended.value()) : report_failure(ended.error());
    });
    return std::pair(command, flags);
  };
  const auto [init_command, made] =
      add("init", "Make the trust root of a new cluster: two root keys and cluster.toml", init);
  init_command->add_option("name", made->name, "Its name")->required();
  init_command->add_option("--out", made->out, "Folder to make them in")->required();
  init_command->add_option("--groups", made->groups, "Of accounts, for good [16]")
      ->check(CLI::Range(1, 1024));

  const auto [sign_command, order] =
      add("sign", "Sign the first node list or a request of --offline, or renew the list", sign);
  sign_command->add_option("nodes", order->nodes,
                           "A request, or a nodes.toml with all nodes [the present nodes]");
  add_decision_options(*sign_command, order->decisions);
  sign_command->add_flag("--yes", order->yes, "Sign a request without asking");
  sign_command->add_option("--root", order->root, "File of a root key")->required();
  sign_command->add_option("--cluster", order->cluster,
                           "[cluster.toml here, or else beside nodes.toml]");
  sign_command->add_option("--out", order->out, "List to replace by the new one [node_list]");
  // CLI11 would give an optional a value even without the flag.
  sign_command->add_flag_function(
      "--delegate,!--no-delegate",
      [flags = order](std::int64_t count) { flags->delegates = count > 0; },
      "Let the directories renew the list by themselves [as in the list before]");
  auto* invite_file = sign_command->add_option(
      "--invite-file", order->invite_file,
      "New accounts need the invitation in this file, made if it is missing [for the first list: "
      "invitation, beside it]");
  sign_command
      ->add_flag("--open-sign-up", order->opens_sign_up,
                 "Let anybody create an account, without an invitation [as in the list before]")
      ->excludes(invite_file);
  sign_command->add_option("--days", order->days, "How long it shall be good [30]")
      ->check(CLI::Range(std::int64_t{1}, std::int64_t{node_list_life_max.count()}));

  const auto [nodes_command, shown] =
      add("nodes", "Show a node list: exit code 7 if it is over, or will be within 7 days", nodes);
  nodes_command->add_option("node_list,--data", shown->nodes,
                            "The list, or a data folder [the list that this machine follows]");
  nodes_command->add_option("--cluster", shown->cluster, "[cluster.toml beside the list]");
}

}  // namespace hearth::cli
