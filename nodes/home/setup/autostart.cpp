#include "nodes/home/setup/autostart.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/home/setup/embedded_files.hpp"
#include "nodes/home/setup/held_input.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstab.h>
#include <fstream>
#include <pwd.h>
#include <sstream>
#include <string_view>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace hearth::setup {

namespace {

constexpr const char* unit_name = "hearth-home.service";
constexpr std::string_view own_mark = "# Written by `hearth autostart on`.";
constexpr std::size_t unit_bytes_max = 1U << 20U;

bool is_system_wide() {
  return ::geteuid() == 0;
}

std::filesystem::path unit_folder() {
  return is_system_wide() ? "/etc/systemd/system"
                          : user_folder(UserFolder::config).parent_path() / "systemd/user";
}

std::filesystem::path enabling_link() {
  return unit_folder() / (is_system_wide() ? "multi-user.target.wants" : "default.target.wants") /
         unit_name;
}

/// It is apart from the unit, which every user can read, because a proxy's URL may hold a password.
std::filesystem::path environment_file() {
  return unit_folder() / "hearth-home.env";
}

/// A user's systemd that lingers has read its units before an encrypted home folder was open. The
/// desktop runs this entry afterwards. Source: the Autostart specification of freedesktop.org.
std::filesystem::path login_entry() {
  return user_folder(UserFolder::config).parent_path() / "autostart/hearth-home.desktop";
}

Result<void> write_login_entry() {
  const auto made = make_folder(login_entry().parent_path());
  return made
             ? write_file(login_entry(),
                          fmt::format("[Desktop Entry]\nType=Application\nName=Hearth\n"
                                      "NoDisplay=true\nExec=sh -c \"systemctl --user daemon-reload "
                                      "&& systemctl --user start {}\"\n",
                                      unit_name),
                          0644)
             : made;
}

bool lingers() {
  passwd user{};
  passwd* found = nullptr;
  std::array<char, 4096> texts{};
  ::getpwuid_r(::geteuid(), &user, texts.data(), texts.size(), &found);
  return found != nullptr && is_there(std::string("/var/lib/systemd/linger/") + user.pw_name);
}

/// Returns the last line of its output, or nothing. The unit is in place whether or not these
/// succeed, and `autostart_state` tells the outcome.
std::string tell_systemd(std::vector<std::string> command) {
  constexpr Millis patience{10'000};
  command.front() = sandbox::find_program(command.front());
  const auto run = sandbox::run_program(std::move(command), sandbox::own_environment());
  return run && run.value().wait(patience) == 0 ? sandbox::last_line(run.value().output) : "";
}

std::string systemctl(std::vector<std::string> words) {
  words.insert(words.begin(), {"systemctl", is_system_wide() ? "--system" : "--user"});
  return tell_systemd(std::move(words));
}

void reload_units() {
  systemctl({"daemon-reload"});
}

std::string unit_property(const char* name) {
  return systemctl({"show", "--value", "--property", name, unit_name});
}

/// Source: "Command lines" in systemd.service(5). The program's own path expands no variables.
std::string unit_word(const std::string& word, bool is_program) {
  std::string text = "\"";
  for (const char c : word) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20 || byte >= 0x7F || c == '"' || c == '\\') {
      text += fmt::format("\\x{:02x}", byte);
    } else {
      text.append(c == '%' || (c == '$' && !is_program) ? 2 : 1, c);
    }
  }
  return text + '"';
}

/// Undoes `unit_word`, for the text between the quotes.
std::string plain_word(std::string_view text, bool is_program) {
  std::string word;
  while (!text.empty()) {
    std::size_t size = text.starts_with("%%") || (text.starts_with("$$") && !is_program) ? 2 : 1;
    auto byte = static_cast<unsigned char>(text.front());
    if (text.starts_with("\\x") && text.size() >= 4) {
      size = 4;
      std::from_chars(text.data() + 2, text.data() + size, byte, 16);
    }
    word += static_cast<char>(byte);
    text.remove_prefix(size);
  }
  return word;
}

std::string own_unit_text() {
  const auto text = read_text_file(unit_folder() / unit_name, unit_bytes_max);
  return text && text.value().starts_with(own_mark) ? text.value() : "";
}

/// Source: "EnvironmentFile=" in systemd.exec(5).
std::string environment_text() {
  std::string text;
  for (const auto& name : kept_variables()) {
    text += name + "=\"";
    const char* value = std::getenv(name.c_str());
    for (const char c : std::string_view(value == nullptr ? "" : value)) {
      text += std::string_view("\"\\`$").find(c) == std::string_view::npos ? "" : "\\";
      text += c;
    }
    text += "\"\n";
  }
  return text;
}

Result<void> keep_environment() {
  if (const auto text = environment_text(); !text.empty()) {
    return write_file(environment_file(), text, 0600);
  }
  std::error_code ignored;  // The unit does not name the file then.
  std::filesystem::remove(environment_file(), ignored);
  return {};
}

std::string environment_line() {
  std::string path;
  for (const char c : environment_file().string()) {
    path.append(c == '%' ? 2 : 1, c);
  }
  return kept_variables().empty() ? "" : "EnvironmentFile=" + path + "\n";
}

void fill_in(std::string& text, std::string_view name, std::string_view value) {
  text.replace(text.find(name), name.size(), value);
}

std::string autostart_unit(const std::vector<std::string>& command, bool is_system) {
  std::string line;
  for (const auto& word : command) {
    line += line.empty() ? unit_word(word, true) : ' ' + unit_word(word, false);
  }
  std::string unit(embedded_file("hearth-home.service.in"));
  unit.erase(0, unit.find("[Unit]"));
  // Only with User= does a system unit get HOME, below which the account's keys are.
  fill_in(unit, "@COMMON@\n",
          std::string(embedded_file("common.conf")) + (is_system ? "User=root\n" : "") +
              environment_line());
  fill_in(unit, "default.target", is_system ? "multi-user.target" : "default.target");
  fill_in(unit, "@HEARTH@ home", line);
  return fmt::format("{} `hearth autostart off` removes it.\n{}", own_mark, unit);
}

}  // namespace

std::string shell_word(const std::string& word) {
  std::string text = "'";
  for (const char c : word) {
    text += c == '\'' ? std::string("'\\''") : std::string(1, c);
  }
  return text + '\'';
}

const char* name_of(Autostart state) {
  constexpr std::array names{"unavailable", "off", "at-login", "on"};
  return names.at(static_cast<std::size_t>(state));
}

bool is_home_opened_at_login() {
  constexpr auto zfs_magic = 0x2FC12FC1;
  const char* home = std::getenv("HOME");
  struct statx status {};
  struct statfs disk {};
  if (is_system_wide() || home == nullptr || ::statx(AT_FDCWD, home, 0, 0, &status) != 0 ||
      ::statfs(home, &disk) != 0) {
    return false;
  }
  // eCryptfs, systemd-homed and pam_mount mount the folder. What is mounted at boot is in fstab,
  // or is a dataset of ZFS. fscrypt encrypts it in place.
  const bool is_listed = ::getfsfile(home) != nullptr;
  ::endfsent();
  return (status.stx_attributes & STATX_ATTR_ENCRYPTED) != 0 ||
         ((status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0 && !is_listed &&
          disk.f_type != zfs_magic);
}

Autostart autostart_state() {
  if (!is_there("/run/systemd/system")) {  // Source: sd_booted(3).
    return Autostart::unavailable;
  }
  if (!is_there(enabling_link())) {
    return Autostart::off;
  }
  const bool starts_at_boot = is_system_wide() || (lingers() && !is_home_opened_at_login());
  return starts_at_boot ? Autostart::on : Autostart::at_login;
}

std::vector<std::string> unit_command() {
  const auto text = is_there(enabling_link()) ? own_unit_text() : "";
  const auto start = std::min(text.find("\nExecStart=\""), text.size());
  std::istringstream line(text.substr(start, text.find('\n', start + 1) - start));
  std::vector<std::string> command;
  for (std::string word; std::getline(line, word, '"') && std::getline(line, word, '"');) {
    command.push_back(plain_word(word, command.empty()));
  }
  return command;
}

std::filesystem::path unit_data() {
  const auto command = unit_command();
  const auto flag = std::ranges::find(command, "--data");
  return command.end() - flag > 1 ? flag[1] : "";
}

bool is_unit_of(const std::filesystem::path& data) {
  const auto own = unit_data();
  std::error_code ignored;
  return !own.empty() && (own / "" == data / "" || std::filesystem::equivalent(own, data, ignored));
}

/// $INVOCATION_ID would not do, because a desktop's terminals inherit one too.
bool is_run_by_unit() {
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    if (line.ends_with(fmt::format("/{}", unit_name))) {
      return true;
    }
  }
  return false;
}

bool has_enabled_unit() {
  const auto state = autostart_state();
  return (state == Autostart::on || state == Autostart::at_login) &&
         unit_property("LoadState") == "loaded";
}

bool has_unit_ended() {
  const auto state = unit_property("SubState");
  return state == "dead" || state == "failed" || state.starts_with("auto-restart");
}

std::string unit_restarts() {
  return unit_property("NRestarts");
}

void start_unit() {
  if (const auto command = unit_command(); !command.empty() && !is_there(command.front())) {
    auto text = own_unit_text();
    const auto old = unit_word(command.front(), true);
    if (text.find(old) != std::string::npos) {  // Else somebody has edited it.
      fill_in(text, old, unit_word(companion_program("hearth"), true));
      static_cast<void>(write_file(unit_folder() / unit_name, text, 0644));
      reload_units();
    }
  }
  systemctl({"reset-failed", unit_name});  // Or a few failures in a row would forbid the start.
  // "start" would sit out the pause before the next attempt.
  const bool is_pausing = unit_property("SubState").starts_with("auto-restart");
  systemctl({is_pausing ? "restart" : "start", unit_name});
}

void stop_unit() {
  systemctl({"--no-block", "stop", unit_name});
}

std::string unit_failure() {
  // The journal may not know the unit of a process that has ended at once, but it knows its id.
  const auto said = tell_systemd({"journalctl", "--quiet", "--boot", "--all", "--output=cat",
                                  "--lines=1", "_PID=" + unit_property("ExecMainPID")});
  return fmt::format("`journalctl {}--unit hearth-home` {}", is_system_wide() ? "" : "--user ",
                     said.empty() ? "says why" : "ends with " + said);
}

std::vector<std::string> kept_variables() {
  std::vector<std::string> names{"https_proxy", "HTTPS_PROXY",   "http_proxy",
                                 "all_proxy",   "ALL_PROXY",     "no_proxy",
                                 "NO_PROXY",    "SSL_CERT_FILE", "SSL_CERT_DIR"};
  std::erase_if(names, [](const auto& name) { return std::getenv(name.c_str()) == nullptr; });
  return names;
}

Result<void> enable_autostart(const std::vector<std::string>& arguments) {
  std::vector<std::string> command{companion_program("hearth"), "home"};
  command.insert(command.end(), arguments.begin(), arguments.end());
  if (const auto pipe = std::ranges::find_if(command, is_descriptor_path); pipe != command.end()) {
    return Error{ErrorCode::value_invalid,
                 pipe[-1] +
                     " names a pipe or descriptor, which a later start cannot read: give a "
                     "regular file"};
  }
  if (autostart_state() == Autostart::unavailable) {
    std::ranges::transform(command, command.begin(), shell_word);
    const auto kept = kept_variables();
    return Error{
        ErrorCode::not_found,
        fmt::format("this machine does not run systemd: give a container a restart "
                    "policy, or have cron (@reboot) or the task scheduler run {}{}",
                    fmt::join(command, " "),
                    kept.empty() ? "" : fmt::format(", with your {}", fmt::join(kept, ", ")))};
  }
  const auto file = unit_folder() / unit_name;
  if (is_there(file) && own_unit_text().empty()) {
    return Error{ErrorCode::in_use,
                 file.string() +
                     " was not written by Hearth: enable it with systemctl, or move it "
                     "away and try again"};
  }
  const auto link = enabling_link();
  HEARTH_TRY(make_folder(link.parent_path()));
  HEARTH_TRY(keep_environment());
  HEARTH_TRY(write_file(file, autostart_unit(command, is_system_wide()), 0644));
  std::error_code failed;
  std::filesystem::remove(link, failed);
  std::filesystem::create_symlink(file, link, failed);
  if (failed) {
    return file_error(failed.value(), link, "cannot create");
  }
  reload_units();
  if (is_home_opened_at_login()) {
    HEARTH_TRY(write_login_entry());
  } else if (autostart_state() == Autostart::at_login) {
    tell_systemd({"loginctl", "--no-ask-password", "enable-linger"});
  }
  if (is_in_use(unit_data())) {
    start_unit();
  }
  return {};
}

Result<void> disable_autostart() {
  std::error_code failed;
  std::filesystem::remove(enabling_link(), failed);
  if (const auto file = unit_folder() / unit_name; !failed && !own_unit_text().empty()) {
    std::filesystem::remove(login_entry(), failed);
    std::filesystem::remove(environment_file(), failed);
    std::filesystem::remove(file, failed);
    reload_units();
  }
  return failed ? file_error(failed.value(), unit_folder(), "cannot change") : Result<void>();
}

void end_autostart_retries() {
  const auto text = own_unit_text();
  const std::string rule = "RestartPreventExitStatus=203\n";
  if (!text.empty() && text.find(rule) == std::string::npos) {
    static_cast<void>(write_file(unit_folder() / unit_name, text + "\n[Service]\n" + rule, 0644));
  }
}

}  // namespace hearth::setup
