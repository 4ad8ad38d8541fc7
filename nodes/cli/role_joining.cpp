#include "nodes/cli/role_joining.hpp"

#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/account/commands.hpp"
#include "nodes/cli/account/joining.hpp"
#include "nodes/common/account/device_name.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/home/backup/rejoin.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/home_join.hpp"
#include "nodes/home/setup/held_input.hpp"
#include "nodes/launch/role_settings.hpp"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

/// A home or gateway as it is to join.
struct JoiningNode {
  NodeOptions options;
  account::Joiner device;
  std::vector<fs::path> media;
  std::string manager;  ///< The folder of the person's device. Empty: the usual one.
};

Result<JoiningNode> joining_node(const std::string& role, const Settings& settings) {
  using directory::DeviceKind;
  if (role == "home") {
    HEARTH_TRY_VALUE(home, home_options(settings));
    return JoiningNode{
        home.node, {{}, Role::home, DeviceKind::home, home.name}, home.media, home.manager};
  }
  HEARTH_TRY_VALUE(gateway, gateway_options(settings));
  return JoiningNode{gateway.node,
                     {{}, Role::client, DeviceKind::gateway, {}},
                     {},
                     settings.text("gateway.manager")};
}

/// The text of `joined_file`: what flags say now, and what they said at an earlier `--join`.
Result<std::string> remembered_flags(const Settings& settings, const JoiningNode& node) {
  std::string text =
      "# The flags given with --join. Configuration files and flags override them.\n";
  for (const auto& [name, setting] : settings.all()) {
    const bool is_given =
        setting.origin.starts_with("--") || setting.origin.find(joined_file) != std::string::npos;
    if (!is_given || name == "node.data" || name == "home.lan" || name == "home.backup_folder" ||
        name == "home.media_roots" || name.starts_with("log.") ||
        std::ranges::any_of(setting.values, setup::is_descriptor_path)) {
      continue;
    }
    const bool is_media = name == "home.media";
    const bool is_path = name.ends_with(".manager") || name.ends_with(".token_file");
    auto values =
        is_media ? std::vector<std::string>(node.media.begin(), node.media.end()) : setting.values;
    for (auto& value : values) {
      if (!is_utf8(value)) {
        return Error{ErrorCode::value_invalid,
                     fmt::format("{} is not UTF-8, so it cannot be remembered: rename it", name)};
      }
      const auto path = absolute_path(value);
      value = json_text(is_path && path ? path.value().string() : value);
    }
    text += fmt::format("{} = {}\n", name,
                        is_media || values.size() != 1 ? json_array(values) : values.front());
  }
  return text;
}

/// A list replaces the remembered one, which surprises whoever meant to add a folder.
void warn_of_dropped_media(const JoiningNode& node) {
  for (const auto& folder : served_folders(node.options.data)) {
    const auto is_same = [&](const fs::path& each) { return each / "" == folder / ""; };
    if (std::none_of(node.media.begin(), node.media.end(), is_same)) {
      write_stderr(
          fmt::format("warning: {} is no longer served. To add a folder, name every folder "
                      "with --media.\n",
                      printable(folder.string())));
    }
  }
}

Result<void> pair_by_code(const JoiningNode& node) {
  HEARTH_TRY_VALUE(nodes, account::load_cluster_nodes(
                              {node.options.data, node.options.cluster, node.options.node_list}));
  HEARTH_TRY_VALUE(joined, account::join_account(node.device, nodes));
  write_stderr(account::to_text(joined));
  return {};
}

/// Creates the account with this user's commands as its manager, unless they are that already.
Result<void> ensure_account(const account::Places& manager, const JoinFlags& flags) {
  account::AccountFlags wish;
  wish.places = manager;
  wish.name = flags.account;
  wish.recovery_key_file = flags.recovery_key_file;
  if (wish.recovery_key_file.empty() && ::isatty(STDERR_FILENO) == 0) {
    wish.recovery_key_file = fs::path(manager.data) / "recovery-key.txt";
  }
  auto created = account::create_account(wish);
  static_cast<void>(flush_stdout());
  if (!created && created.error().code == ErrorCode::name_taken) {
    return Error{ErrorCode::name_taken,
                 fmt::format("the account name \"{}\" is taken: choose another one, or if the "
                             "account is yours, leave out --account to get a pairing code",
                             flags.account)};
  }
  if (created && is_there(wish.recovery_key_file)) {
    write_stderr(
        fmt::format("The recovery key is in {}. Move it off this machine: only it brings "
                    "the account back if this machine is lost.\n",
                    wish.recovery_key_file));
  }
  return created;
}

Result<void> enrol_directly(const JoiningNode& node, const JoinFlags& flags,
                            const std::optional<Invitation>& invitation) {
  const char* chosen = std::getenv("HEARTH_CLIENT_DATA");
  account::Places manager;
  manager.data = !node.manager.empty()                  ? node.manager
                 : chosen != nullptr && *chosen != '\0' ? chosen
                                                        : account::usual_folder().string();
  if (invitation) {
    manager.invitation = invitation_text(*invitation);
  } else {
    manager.cluster = node.options.cluster;
    manager.node_list = node.options.node_list;
  }
  HEARTH_TRY(ensure_account(manager, flags));
  HEARTH_TRY_VALUE(own, account::open_device(manager));
  auto session = account::session_of(own);
  return account::enrol_local_node(session, own, node.device, node.options.data);
}

Result<void> enter_account(const JoiningNode& node, const JoinFlags& flags,
                           const std::optional<Invitation>& invitation) {
  auto entered =
      flags.account.empty() ? pair_by_code(node) : enrol_directly(node, flags, invitation);
  if (entered) {
    end_standalone(node.options.data);
  }
  return entered;
}

Result<void> make_keys(const std::string& role, JoiningNode& node) {
  HEARTH_TRY_VALUE(identity, init_node_folder(node.options.data, role));
  node.device.identity = identity;
  node.device.name = account::joining_device_name(node.device.name, node.device.kind, identity.id);
  return {};
}

/// A home that was revoked while it was off has not heard of it, so the directories are asked. A
/// script may give --join at every start: that waits only briefly, and keeps keys that are merely
/// unknown, as they are to a directory that was restored from an old export.
bool needs_new_keys(const JoiningNode& node) {
  constexpr Millis timeout{3000};
  const auto& data = node.options.data;
  if (!is_there(data / joined_file) || is_in_use(data)) {
    return false;
  }
  auto answer = ErrorCode::unreachable;
  if (const auto nodes = account::load_cluster_nodes({data, {}, {}})) {
    const auto& home = node.device;
    const auto offered =
        DirectorySession(home.identity, Role::home, nodes.value())
            .ask<directory::PairingOffered>(
                directory::OfferPairing{{home.identity.keys, home.kind, home.name}}, timeout);
    answer = offered ? ErrorCode::none : offered.error().code;
  }
  return answer == ErrorCode::not_allowed || answer == ErrorCode::account_closed ||
         (answer != ErrorCode::device_exists && backup::is_revoked(data));
}

Result<void> join_again(JoiningNode node, const JoinFlags& flags, const Invitation& invitation,
                        const std::string& remembered) {
  const auto folder = node.options.data / backup::rejoin_folder;
  write_stderr("This home was revoked, or its account was deleted, so it joins anew.\n");
  HEARTH_TRY_VALUE(keys, backup::begin_rejoin(node.options.data));
  node.device.identity = keys;
  node.options.cluster = folder / "cluster.toml";
  node.options.node_list = folder / "node_list";
  HEARTH_TRY(join_home({folder, invitation, true, remembered,
                        [&] { return enter_account(node, flags, invitation); }}));
  HEARTH_TRY(backup::finish_rejoin(node.options.data));
  write_stderr(fmt::format("The home has joined again: {}.\n", backup::rejoin_effects));
  return {};
}

Result<void> join_by_invitation(const std::string& role, const Settings& settings,
                                const JoinFlags& flags, JoiningNode& node) {
  for (const auto* key : {"node.cluster", "node.node_list"}) {
    if (settings.origin(key) != "default") {
      return Error{ErrorCode::value_invalid,
                   fmt::format("{} sets {}, and --join names the cluster too: remove one of them",
                               settings.origin(key), key)};
    }
  }
  const auto& data = node.options.data;
  HEARTH_TRY_VALUE(invitation, read_invitation(*flags.invitation));
  HEARTH_TRY_VALUE(remembered, remembered_flags(settings, node));
  HEARTH_TRY(make_keys(role, node));
  if (role == "home" && needs_new_keys(node)) {
    return join_again(node, flags, invitation, remembered);
  }
  node.options.cluster = data / "cluster.toml";
  node.options.node_list = data / "node_list";
  const auto enter = [&] {
    return is_there(data / joined_file) ? Result<void>() : enter_account(node, flags, invitation);
  };
  return join_home({data, invitation, node.options.is_standalone, remembered, enter});
}

/// A home without folders leaves their choice to its page. Plain `hearth home` does so only for a
/// person at a terminal: for scripts and services, it stays the usage error that it always was.
/// A new home that is to serve its own network needs no server, so it becomes standalone.
Result<void> prepare_home(const Settings& settings, const JoinFlags& flags) {
  const auto home = home_options_without_media(settings);
  HEARTH_TRY(home);
  const auto& data = home.value().node.data;
  if (flags.standalone && is_there(data / joined_file)) {
    write_stderr(
        "warning: this home has joined a server: start it without --standalone to reach it from "
        "elsewhere\n");
  }
  const bool is_new = !flags.invitation && !flags.pair && flags.account.empty() &&
                      !home.value().is_cluster_given && !is_there(data / "role");
  const bool is_new_for_phones = is_new && home.value().phones.is_on();
  if (home.value().media_origin != "default") {
    const auto whole = is_new_for_phones ? home_options(settings) : home;
    return !whole ? whole.error() : is_new_for_phones ? init_standalone_home(data) : Result<void>();
  }
  const bool is_at_terminal = ::isatty(STDIN_FILENO) != 0 && ::isatty(STDOUT_FILENO) != 0;
  return flags.standalone || is_new_for_phones || (is_new && is_at_terminal)
             ? prepare_first_run(data)
             : Result<void>();
}

}  // namespace

Result<void> join_role(const std::string& role, const Settings& settings, const JoinFlags& flags) {
  HEARTH_TRY(role == "home" ? prepare_home(settings, flags) : Result<void>());
  HEARTH_TRY_VALUE(node, joining_node(role, settings));
  node.device.page = flags.page;
  if (role == "home" && !is_in_use(node.options.data)) {
    warn_of_dropped_media(node);
  }
  if (flags.invitation) {
    return join_by_invitation(role, settings, flags, node);
  }
  const bool enters = flags.pair || !flags.account.empty();
  if (!enters && (flags.standalone || node.options.is_standalone)) {
    return {};
  }
  const auto& data = node.options.data;
  if (is_there(data / "invitation") && !is_there(data / joined_file) &&
      settings.origin("node.cluster") == "default") {
    return Error{
        ErrorCode::not_found,
        fmt::format("this {} was interrupted while it joined: repeat the command with --join {}",
                    role, (data / "invitation").string())};
  }
  if (!is_there(enters ? node.options.cluster : data / "role")) {
    return Error{
        ErrorCode::not_found,
        fmt::format(
            "this {0} has joined no server ({1} is not set up): start it once as "
            "`hearth {0} --join INVITATION`{2}",
            role, (enters ? node.options.cluster : data).string(),
            role == "home"
                ? ", or for no server with --lan auto (phones in your network) or --standalone"
                : "")};
  }
  if (!enters) {
    return {};
  }
  const auto made = make_keys(role, node);
  return made ? enter_account(node, flags, std::nullopt) : made;
}

}  // namespace hearth::cli
