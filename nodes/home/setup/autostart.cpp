#include "nodes/home/setup/autostart.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/home/setup/embedded_files.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <pwd.h>
#include <string_view>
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

bool is_own_unit(const std::filesystem::path& file) {
  const auto text = read_text_file(file, unit_bytes_max);
  return text && text.value().starts_with(own_mark);
}

bool lingers() {
  passwd user{};
  passwd* found = nullptr;
  std::array<char, 4096> texts{};
  ::getpwuid_r(::geteuid(), &user, texts.data(), texts.size(), &found);
  return found != nullptr && is_there(std::string("/var/lib/systemd/linger/") + user.pw_name);
}

/// The unit is in place whether or not these succeed, and `autostart_state` tells the outcome.
void tell_systemd(std::vector<std::string> command) {
  constexpr Millis patience{10'000};
  command.front() = sandbox::find_program(command.front());
  if (const auto run = sandbox::run_program(std::move(command), sandbox::own_environment())) {
    static_cast<void>(run.value().wait(patience));
  }
}

void reload_units() {
  tell_systemd({"systemctl", is_system_wide() ? "--system" : "--user", "daemon-reload"});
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

std::string shell_word(const std::string& word) {
  std::string text = "'";
  for (const char c : word) {
    text += c == '\'' ? std::string("'\\''") : std::string(1, c);
  }
  return text + '\'';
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

const char* name_of(Autostart state) {
  constexpr std::array names{"unavailable", "off", "at-login", "on"};
  return names.at(static_cast<std::size_t>(state));
}

Autostart autostart_state() {
  if (!is_there("/run/systemd/system")) {  // Source: sd_booted(3).
    return Autostart::unavailable;
  }
  if (!is_there(enabling_link())) {
    return Autostart::off;
  }
  return is_system_wide() || lingers() ? Autostart::on : Autostart::at_login;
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
  if (is_there(file) && !is_own_unit(file)) {
    return Error{ErrorCode::in_use,
                 file.string() +
                     " was not written by Hearth: enable it with systemctl, or move it "
                     "away and try again"};
  }
  const auto link = enabling_link();
  auto made = make_folder(link.parent_path());
  made = made ? keep_environment() : made;
  if (auto written =
          made ? write_file(file, autostart_unit(command, is_system_wide()), 0644) : made;
      !written) {
    return written;
  }
  std::error_code failed;
  std::filesystem::remove(link, failed);
  std::filesystem::create_symlink(file, link, failed);
  if (failed) {
    return file_error(failed.value(), link, "cannot create");
  }
  reload_units();
  if (autostart_state() == Autostart::at_login) {
    tell_systemd({"loginctl", "--no-ask-password", "enable-linger"});
  }
  return {};
}

Result<void> disable_autostart() {
  std::error_code failed;
  std::filesystem::remove(enabling_link(), failed);
  if (const auto file = unit_folder() / unit_name; !failed && is_own_unit(file)) {
    std::filesystem::remove(environment_file(), failed);
    std::filesystem::remove(file, failed);
    reload_units();
  }
  return failed ? file_error(failed.value(), unit_folder(), "cannot change") : Result<void>();
}

void end_autostart_retries() {
  const auto file = unit_folder() / unit_name;
  const auto text = read_text_file(file, unit_bytes_max);
  const std::string rule = "RestartPreventExitStatus=203\n";
  if (text && text.value().starts_with(own_mark) && text.value().find(rule) == std::string::npos) {
    static_cast<void>(write_file(file, text.value() + "\n[Service]\n" + rule, 0644));
  }
}

}  // namespace hearth::setup
