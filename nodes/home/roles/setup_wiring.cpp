#include "nodes/home/roles/setup_wiring.hpp"

#include "messages/base/result.hpp"
#include "messages/seal/recovery_key.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/roles/home_account.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/home_join.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

fs::path unconfirmed_key_file(const fs::path& data) {
  return data / "recovery-key.txt";
}

std::string unconfirmed_key(const fs::path& data) {
  const auto key = stored_recovery_key(unconfirmed_key_file(data));
  return key ? seal::recovery_key_text(key.value()) : "";
}

/// Folders that `--join` remembered are the home's own record, which the page may replace.
Result<void> forget_remembered_folders(const fs::path& data) {
  constexpr std::size_t file_bytes_max = 1U << 20U;
  if (!is_there(data / joined_file)) {
    return {};
  }
  HEARTH_TRY_VALUE(bytes, read_file(data / joined_file, file_bytes_max));
  std::istringstream lines(std::string(bytes.begin(), bytes.end()));
  std::string kept;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("home.media = [") || !line.ends_with(']')) {
      kept += line + "\n";
    }
  }
  return write_file(data / joined_file, kept, 0600);
}

/// Rewords what names flags that a person in a browser has not typed.
Error for_the_page(Error error, const setup::JoinWish& wish) {
  if (error.code == ErrorCode::name_taken) {
    error.detail = fmt::format(
        "the account name \"{}\" is taken: choose another one, or if the account is yours, pair "
        "this home with it",
        wish.new_account.value_or(""));
  }
  if (error.code == ErrorCode::device_exists && wish.new_account) {
    error.detail =
        "this PC already manages an account of another name: give that name to add the home to it";
  }
  if (constexpr std::string_view flag = ", and give it with --join"; error.detail.ends_with(flag)) {
    error.detail.resize(error.detail.size() - flag.size());
  }
  return error;
}

Result<setup::Joined> join_from_page(const HomeOptions& options, const setup::JoinWish& wish,
                                     const setup::SetupPorts::ShowPairing& show,
                                     const std::stop_token& stop) {
  const auto& data = options.node.data;
  if (options.is_cluster_given) {
    return Error{ErrorCode::value_invalid,
                 "node.cluster or node.node_list names a cluster already: remove that setting, "
                 "and start the home again"};
  }
  JoinObserver observer;
  observer.pairing = [&show](const account::PairingPrompt& prompt) {
    show({prompt.code, prompt.words, prompt.link, SystemClock().now() + prompt.life});
  };
  observer.account_created = [](const fs::path& /*recovery_key_file*/) {};
  observer.warning = [](const Error& error) {
    logs::warning("setup.warning", "the join goes on", {{"why", error.detail}});
  };
  const auto joined = join_home({data, options.name, wish.invitation, wish.new_account,
                                 manager_folder(options), unconfirmed_key_file(data)},
                                observer, stop);
  if (!joined) {
    return for_the_page(joined.error(), wish);
  }
  if (std::error_code ignored; !wish.new_account) {
    // The key of an interrupted attempt is kept, but need not be that of the paired account.
    fs::rename(unconfirmed_key_file(data), data / "recovery-key-interrupted.txt", ignored);
  }
  return setup::Joined{joined.value().name, unconfirmed_key(data)};
}

/// A user has one unit, and it may be that of another home.
bool is_unit_of_another(const fs::path& data) {
  return !setup::unit_data().empty() && !setup::is_unit_of(data);
}

setup::Autostart autostart_of(const fs::path& data) {
  const auto state = setup::autostart_state();
  const bool is_off = state != setup::Autostart::unavailable && is_unit_of_another(data);
  return is_off ? setup::Autostart::off : state;
}

Result<void> switch_autostart(bool is_on, const fs::path& data,
                              const std::vector<std::string>& flags) {
  if (!is_unit_of_another(data)) {
    return is_on ? setup::enable_autostart(flags) : setup::disable_autostart();
  }
  if (!is_on) {
    return {};
  }
  return Error{ErrorCode::in_use,
               "the home in " + setup::unit_data().string() +
                   " starts with the computer, and each user can have only one such home: run "
                   "`hearth autostart off` first"};
}

}  // namespace

void forget_replaced_folders(const HomeOptions& options) {
  const auto& data = options.node.data;
  const auto joined = load_settings(home_schema(), {{data / joined_file}, {}, {}, {}});
  if (!joined || joined.value().origin("home.media") == "default" ||
      std::ranges::equal(joined.value().list("home.media"), options.media, {}, {},
                         &fs::path::native)) {
    return;
  }
  if (const auto forgotten = forget_remembered_folders(data); !forgotten) {
    logs::warning("home.media_not_remembered", "the next start will serve the earlier folders",
                  {{"why", forgotten.error().detail}});
  }
}

void remember_media_roots(const HomeOptions& options) {
  if (!options.media_roots_origin.starts_with("--")) {
    return;
  }
  if (const auto saved = save_media_roots(options.node.data, options.media_roots); !saved) {
    logs::warning("home.roots_not_remembered", "the next start will allow the earlier roots",
                  {{"why", saved.error().detail}});
  }
}

setup::SetupStatus setup_status(const HomeOptions& options) {
  const auto& data = options.node.data;
  const bool are_folders_given = options.media_origin != "default";
  setup::SetupStatus status;
  status.is_first_run = is_first_run(data) && !are_folders_given;
  status.folders = options.media;
  status.fixed_folders = options.fixed_media;
  status.folders_fixed_by = fixing_origin(options.media_origin);
  status.roots = options.media_roots;
  status.roots_fixed_by = fixing_origin(options.media_roots_origin);
  status.backup_folder_fixed_by = fixing_origin(options.backup_folder_origin);
  status.data = data;
  status.autostart = autostart_of(data);
  status.can_create_account = page_may_sign(options);
  if (!options.node.is_standalone || is_cluster_member(data)) {
    status.state = setup::JoinState::done;
    status.joined.recovery_key = page_may_sign(options) ? unconfirmed_key(data) : "";
  }
  return status;
}

setup::SetupPorts setup_ports(const HomeOptions& options, HomeRunner& runner) {
  const auto& data = options.node.data;
  setup::SetupPorts ports;
  // The folders in use are also in `media_folders`, so a crash between the steps loses nothing.
  ports.set_folders = [data, &runner](const setup::Folders& folders) -> Result<void> {
    const bool drops_one = std::ranges::any_of(served_folders(data), [&](const fs::path& folder) {
      return std::ranges::count(folders, folder) == 0;
    });
    HEARTH_TRY(forget_remembered_folders(data));
    // The choice of the first run is what a later --media replaces.
    HEARTH_TRY(is_first_run(data) ? Result<void>() : note_added_folders(data, folders));
    HEARTH_TRY(runner.set_media(folders));
    if (drops_one) {  // Added folders stay beside those of the flag anyway.
      override_flag(data / "media_folders");
    }
    return {};
  };
  ports.set_roots = [data](const setup::Folders& roots) {
    auto saved = save_media_roots(data, roots);
    if (saved) {
      override_flag(data / "media_roots");
    }
    return saved;
  };
  ports.restore = [&runner](const fs::path& backup) { runner.restart_from(backup); };
  ports.join = [options](const auto& wish, const auto& show, const auto& stop) {
    return join_from_page(options, wish, show, stop);
  };
  ports.restart = [&runner] { runner.restart_as_member(); };
  ports.stop = [data, &runner] {
    if (setup::is_unit_of(data) && !setup::is_run_by_unit()) {
      setup::stop_unit();  // It would take over.
    }
    runner.upkeep().request_stop();
  };
  ports.erase_recovery_key = [data] { return remove_file(unconfirmed_key_file(data)); };
  ports.end_first_run = [data] { return end_first_run(data); };
  ports.set_autostart = [data, flags = options.service_flags](bool is_on) {
    const auto done = switch_autostart(is_on, data, flags);
    return done ? Result(autostart_of(data)) : done.error();
  };
  return ports;
}

}  // namespace hearth::cli
