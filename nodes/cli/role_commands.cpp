#include "nodes/cli/command.hpp"
#include "nodes/cli/remembered_choices.hpp"
#include "nodes/cli/role_flags.hpp"
#include "nodes/cli/role_joining.hpp"
#include "nodes/cluster/roles/disk_reserve.hpp"
#include "nodes/common/client/outside_client.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/home/backup/damage.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/new_program.hpp"
#include "nodes/home/setup/autostart.hpp"
#include "nodes/home/setup/held_input.hpp"
#include "nodes/launch/role_settings.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fmt/format.h>
#include <map>
#include <memory>
#include <poll.h>
#include <utility>

namespace hearth::cli {
namespace {

template <class Options>
Result<void> run_with(Result<Options> options, int ready_fd, StopSignals& stop,
                      Result<void> (*role_main)(const Options&, StopSignals&)) {
  if (!options) {
    return options.error();
  }
  options.value().node.ready_fd = ready_fd;
  return role_main(options.value(), stop);
}

constexpr std::size_t held_file_bytes_max = 1U << 20U;

/// Turns each input that can be read only once into a flag that names its held copy.
Result<Settings> with_held_inputs(const Settings& settings, RoleFlags& flags) {
  constexpr std::size_t token_bytes_max = 1024;
  auto values = settings.all();
  for (const std::string name :
       {"home.token_file", "home.acme_ca", "home.acme_eab_key_file", "home.tls_certificate",
        "home.tls_key", "home.dlna_profiles", "node.cluster", "node.node_list"}) {
    const auto held = setup::hold_input(
        settings.text(name), name == "home.token_file" ? token_bytes_max : held_file_bytes_max);
    if (!held) {
      return held.error();
    }
    if (held.value() != settings.text(name)) {
      flags.values[name] = values[name].values = {held.value()};
    }
  }
  return Settings(std::move(values));
}

Result<HomeOptions> home_options_with(RoleFlags flags, const Settings& loaded) {
  const auto held = with_held_inputs(loaded, flags);
  if (!held) {
    return held.error();
  }
  const auto& settings = held.value();
  auto options = home_options(settings);
  if (options) {
    auto& node = options.value().node;
    node.is_standalone = node.is_standalone || flags.join.standalone;
    node.admin_may_move = node.is_standalone && settings.origin("node.admin") == "default";
    // The home remembers these, or the app has overridden them.
    std::erase_if(flags.values, [&settings](const auto& flag) {
      return is_flag_remembered(flag.first) || settings.origin(flag.first) == app_origin;
    });
    options.value().is_behind_gateway = flags.ready_fd >= 0;
    options.value().service_flags = service_flags(flags, settings);
    if (!flags.join.invitation && !is_upgraded_process()) {
      options.value().flag_note = note_on_flags(settings);
    }
    if (flags.isolated && options.value().http_may_move) {
      options.value().http.port = 0;  // `hearth up` leaves the usual port to a real home.
    }
  }
  return options;
}

/// `given` are the settings before `without_overridden_flags`.
void note_home_flags(const HomeOptions& options, const Settings& given) {
  const auto& data = options.node.data;
  // The start that follows reports a folder that is in use or cannot be made.
  const bool is_ready =
      is_there(data / "role") || (options.node.is_standalone && init_standalone_home(data));
  // An upgrade leaves flags out, but the unit will repeat them.
  if (is_ready && !is_in_use(data) && !is_upgraded_process()) {
    note_choice_flags(given, data);
  }
}

/// Says how to get a permit, where an edge has keys but none.
Result<EdgeOptions> permitted_edge_options(const Settings& settings) {
  auto options = edge_options(settings);
  if (!options || is_there(options.value().permit) || options.value().member.tokens.is_set()) {
    return options;
  }
  const auto keys = load_identity(options.value().node.data / "identity");
  return Error{ErrorCode::not_found,
               fmt::format("the edge has no permit in {}: {}run `hearth cluster permit-edge {} "
                           "--domain DOMAIN --out FILE` on a server, and copy the file there",
                           options.value().permit.string(),
                           keys ? "" : "make its keys with `hearth node init edge`, ",
                           keys ? to_text(keys.value().id) : "ID")};
}

Result<void> run_role(const std::string& role, const RoleFlags& flags, const Settings& settings,
                      const Settings& given, StopSignals& stop) {
  if (auto started = logs::start(log_options(role, settings)); !started) {
    return started;
  }
  if (role == "directory") {
    return run_with(directory_options(settings), flags.ready_fd, stop, run_directory);
  }
  if (role == "super-peer") {
    return run_with(super_peer_options(settings), flags.ready_fd, stop, run_super_peer);
  }
  if (role == "edge") {
    return run_with(permitted_edge_options(settings), flags.ready_fd, stop, run_edge);
  }
  if (role == "home") {
    auto options = home_options_with(flags, settings);
    if (options) {
      note_home_flags(options.value(), given);
    }
    return run_with(
        std::move(options), flags.ready_fd, stop,
        +[](const HomeOptions& chosen, StopSignals& signals) {
          return run_home(chosen, signals, ask_outside);
        });
  }
  auto options = gateway_options(settings);
  if (const auto owner = options ? role_of_folder(options.value().node.data) : options.error();
      owner && owner.value() == role && !is_in_use(options.value().node.data)) {
    refill_disk_reserve(options.value().node.data, Reserve::quarter);
  }
  return run_with(std::move(options), flags.ready_fd, stop, run_gateway);
}

/// A role listens only after it has joined, remembered its flags and opened its log, so a start
/// that a taken port will refuse is refused here. Other problems are left to the role to explain.
Result<void> check_role_ports(const std::string& role, const RoleFlags& flags,
                              const Settings& settings, const std::filesystem::path& data) {
  const bool is_standalone = flags.join.standalone || !is_cluster_member(data);
  for (const auto& name :
       {role + ".listen", role + ".data_listen", role + ".http", std::string("node.admin")}) {
    if (!settings.all().contains(name) || (role == "home" && settings.origin(name) == "default" &&
                                           (name == "home.http" || is_standalone))) {
      continue;  // A home moves away from such a default.
    }
    for (const auto& value : settings.list(name)) {
      const auto address = parse_endpoint(value);
      const auto listener =
          address ? listen_on(address.value().host, address.value().port) : address.error();
      if (!listener && listener.error().code == ErrorCode::in_use) {
        return listener.error();
      }
    }
  }
  return {};
}

/// Gives up part of the reserve on a full disk, unless the start is going to be refused.
Result<void> prepare_role(const std::string& role, const RoleFlags& flags,
                          const Settings& settings) {
  const auto data = data_folder_of(role, flags);
  if (!data || is_in_use(data.value())) {
    return {};
  }
  HEARTH_TRY(logs::check(log_options(role, settings)));
  HEARTH_TRY(check_role_ports(role, flags, settings, data.value()));
  if (const auto owner = role_of_folder(data.value());
      role != "home" && owner && owner.value() == role && check_settings(role, settings)) {
    draw_on_disk_reserve(data.value());
  }
  return {};
}

Result<void> begin_role(const std::string& role, const RoleFlags& flags) {
  if (flags.isolated) {
    ::unsetenv(join_token_variable);
  }
  const auto given = settings_of(role, flags);
  if (!given) {
    return given.error();
  }
  const auto settings = role == "home" ? without_overridden_flags(given.value()) : given.value();
  auto ended = prepare_role(role, flags, settings);
  if (ended && (role == "home" || role == "gateway")) {
    HEARTH_TRY(join_role(role, settings, flags.join));
  }
  StopSignals stop;
  ended = ended ? run_role(role, flags, settings, given.value(), stop) : ended;
  if (!ended && role == "home" && ended.error().detail.ends_with("in use by another process")) {
    return Error{
        ended.error().code,
        ended.error().detail +
            ": if that is your home, `hearth open` shows it; stop it to start it with other flags"};
  }
  if (ended || !ended.error().detail.ends_with(std::strerror(EADDRINUSE))) {
    return ended;
  }
  const auto* choice = flags.isolated      ? ""
                       : role == "gateway" ? " with --http or --admin"
                       : role == "home"    ? " with --admin or --http"
                                           : " with --listen or --admin";
  return Error{ended.error().code,
               fmt::format("{}; stop the program that has the port, or choose another one{}",
                           ended.error().detail, choice)};
}

/// A unit that finds its home running outside it waits for that home's end. It then ends too, and
/// systemd starts it anew. That gives it the current program, and leaves a home that is only
/// restarting the time to take its folder again.
Result<void> stand_by(const std::filesystem::path& data) {
  constexpr int period_ms = 500;
  write_stderr("The home runs outside this unit, which takes over when that process ends.\n");
  for (; setup::is_unit_of(data); ::poll(nullptr, 0, period_ms)) {
    if (!is_in_use(data)) {
      return Error{ErrorCode::stopping, "the home has ended, so this unit restarts to take over"};
    }
  }
  return {};
}

Result<void> begin_home(RoleFlags flags) {
  const auto config = setup::hold_input(flags.config, held_file_bytes_max);
  if (!config) {
    return config.error();
  }
  flags.config = config.value();
  const auto data = data_folder_of("home", flags);
  if (!data) {
    return begin_role("home", flags);  // It says which setting is wrong.
  }
  const bool is_unit = setup::is_run_by_unit() && setup::is_unit_of(data.value());
  if (is_unit && is_in_use(data.value())) {
    return stand_by(data.value());
  }
  // The unit tries again every few seconds, and so waits for a late disk.
  if (auto found = check_data_disk(data.value(), is_unit); !found) {
    return found;
  }
  auto ended = backup::prepare_start(data.value());
  ended = ended ? begin_role("home", flags) : ended;
  return ended ? ended : backup::with_damage_remedy(ended.error(), data.value());
}

std::string title_of(const std::string& role) {
  static const std::map<std::string, std::string> titles{
      {"directory", "Run a directory: accounts, devices, where homes are"},
      {"super-peer", "Run a super-peer: a relay that homes and devices meet at"},
      {"edge", "Run an edge: passes browsers' TLS connections through to homes"},
      {"home", "Run a home: the library of this PC"},
      {"gateway", "Run a gateway: a household's homes in the browsers of this PC"}};
  return titles.at(role);
}

}  // namespace

void add_role_command(CLI::App& app, Invocation& invocation, const std::string& role) {
  auto* command = app.add_subcommand(role, title_of(role));
  auto flags = std::make_shared<RoleFlags>();
  add_setting_flags(*command, role, *flags);
  // Between `hearth up` and its children.
  command->add_flag("--isolated", flags->isolated)->group("");
  command->add_option("--ready-fd", flags->ready_fd)->group("");
  if (role == "home" || role == "gateway") {
    command->add_option("--join", flags->join.invitation,
                        "Invitation of a server, or a file that has it. The server and the other "
                        "flags are remembered. Without --account it shows a pairing code");
    auto* account = command->add_option(
        "--account", flags->join.account,
        "Create this account, managed from this machine, and add the " + role + " to it");
    command
        ->add_option("--recovery-key-file", flags->join.recovery_key_file,
                     "File to make for the recovery key, instead of showing it once")
        ->needs(account);
    command->add_flag("--pair", flags->join.pair,
                      "First come into an account: show a code, which a manager types at `hearth "
                      "pair`, and wait. Makes folder and keys where they are missing");
    add_page_option(*command, flags->join.page);
  }
  if (role == "home") {
    command
        ->add_flag("--standalone", flags->join.standalone,
                   "Run without a server or an account. A later --join keeps the library")
        ->excludes("--join", "--account", "--pair");
  }
  command->callback([role, flags, &invocation] {
    report(invocation, role == "home" ? begin_home(*flags) : begin_role(role, *flags));
  });
}

}  // namespace hearth::cli
