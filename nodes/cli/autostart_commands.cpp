#include "messages/base/result.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/role_flags.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/home/roles/home_settings.hpp"
#include "nodes/home/setup/autostart.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>

namespace hearth::cli {
namespace {

const char* autostart_words(setup::Autostart state) {
  switch (state) {
    case setup::Autostart::unavailable:
      return "This machine does not run systemd, so Hearth cannot tell what starts with it.";
    case setup::Autostart::off: return "The home does not start with the computer.";
    case setup::Autostart::at_login:
      if (setup::is_home_opened_at_login()) {
        return "The home starts when you log in, because your home folder is closed until then.";
      }
      return "The home starts when you log in. For it to start with the computer, run `sudo "
             "loginctl enable-linger $USER`.";
    case setup::Autostart::on: break;
  }
  return "The home starts with the computer.";
}

Result<void> turn_autostart_on(const RoleFlags& flags) {
  HEARTH_TRY_VALUE(settings, settings_of("home", flags));
  HEARTH_TRY_VALUE(home, home_options_without_media(settings));
  if (const auto& data = home.node.data; !is_there(data / "role")) {
    return Error{ErrorCode::not_found,
                 fmt::format("there is no home in {}: start `hearth home` once, or name its "
                             "folder with --data",
                             data.string())};
  }
  HEARTH_TRY(home_options(settings));
  const auto words = service_flags(flags, settings);
  HEARTH_TRY(setup::enable_autostart(words));
  fmt::print("The unit hearth-home.service runs: hearth home {}\n",
             printable(fmt::format("{}", fmt::join(words, " "))));
  if (const auto kept = setup::kept_variables(); !kept.empty()) {
    fmt::print("It keeps the present values of {}.\n", fmt::join(kept, ", "));
  }
  return {};
}

}  // namespace

void add_autostart_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("autostart", "Start the home with the computer");
  group->require_subcommand(1);
  const auto finish = [&invocation](const Result<void>& done) {
    if (done) {
      fmt::print("{}\n", autostart_words(setup::autostart_state()));
    }
    report(invocation, done);
  };
  const auto flags = std::make_shared<RoleFlags>();
  auto* on =
      group->add_subcommand("on", "From the next boot on, run `hearth home` with these flags");
  add_setting_flags(*on, "home", *flags);
  on->callback([finish, flags] { finish(turn_autostart_on(*flags)); });
  group->add_subcommand("off", "Undo that. A home that is running goes on")->callback([finish] {
    finish(setup::disable_autostart());
  });
  group->add_subcommand("status", "Say whether it does")->callback([finish] { finish({}); });
}

}  // namespace hearth::cli
