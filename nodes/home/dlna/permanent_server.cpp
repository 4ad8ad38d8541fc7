#include "nodes/home/dlna/permanent_server.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <chrono>
#include <fmt/format.h>
#include <sstream>
#include <utility>

namespace hearth::dlna {

PermanentServer::PermanentServer(const Parts& parts, MediaServerOptions options,
                                 std::function<bool()> has_visit)
    : parts_(parts), options_(std::move(options)), has_visit_(std::move(has_visit)) {
  options_.networks = &parts_.networks;
}

Result<void> PermanentServer::start(SettingSource source) {
  setting_ = std::move(source);
  const auto given = std::exchange(options_.interface, "auto");
  const bool is_recalled = setting_.fixed_by.empty() && recall();
  // An older data folder learns of an overridden flag only after its flags were read.
  if (is_recalled && (!setting_.is_flag || is_flag_overridden(setting_.file, {given}))) {
    parts_.networks.choose(is_on_ ? interface() : "", ApprovedNetworks::Occasion::start);
    open_when_possible();
    if (is_on_ && !server_) {
      logs::warning("dlna.waiting", problem());
    }
    return {};
  }
  is_on_ = !given.empty();
  options_.interface = is_on_ ? given : options_.interface;
  parts_.networks.choose(given, ApprovedNetworks::Occasion::start);
  auto done = is_on_ ? open() : Result<void>();
  done = done && setting_.is_flag ? remember(is_on_) : done;
  return !done && done.error().code == ErrorCode::disk_full ? Result<void>() : done;
}

Result<void> PermanentServer::turn(bool is_on) {
  if (is_on == is_on_) {
    return read_choice(setting_.file) ? Result<void>() : remember(is_on);
  }
  if (is_on && has_visit_()) {
    return Error{ErrorCode::in_use, "a visit shows only some folders to TVs: end it first"};
  }
  if (is_on && !check_interface(options_.interface)) {
    options_.interface = "auto";
  }
  if (is_on) {
    parts_.networks.choose(interface(), ApprovedNetworks::Occasion::request);
  }
  auto done = is_on ? open() : Result<void>();
  if (done) {
    done = remember(is_on);
  }
  if (done) {
    is_on_ = is_on;
    override_flag(setting_.file);
  }
  if (!is_on_) {
    timer_.reset();
    server_.reset();
    parts_.networks.choose("", ApprovedNetworks::Occasion::request);
  }
  return done;
}

Result<void> PermanentServer::approve_networks() {
  if (server_) {
    server_->follow_networks();  // The network may be newer than the server's last look.
  }
  if (needs_approval() && has_visit_()) {
    return Error{ErrorCode::in_use, "a visit shows only some folders to TVs: end it first"};
  }
  for (auto* networks : approvals_) {
    HEARTH_TRY(networks->approve());
  }
  if (server_) {
    server_->follow_networks();
  }
  return {};
}

Result<void> PermanentServer::forget_networks() {
  Result<void> outcome;
  for (auto* networks : approvals_) {
    if (auto forgotten = networks->forget(); !forgotten) {
      outcome = forgotten;
    }
  }
  return outcome;
}

Task<bool> PermanentServer::lacks_folders() const {
  if (!is_on_) {
    co_return false;
  }
  co_return co_await parts_.household.lacks_choice();
}

std::string PermanentServer::problem() const {
  if (needs_approval()) {
    return fmt::format(
        "DLNA does not serve the network {}, because you have not approved it: if it is yours, "
        "approve it in the app, or run `hearth network approve`",
        parts_.networks.waiting());
  }
  if (!is_on_ || (server_ && !server_->interfaces().empty())) {
    return {};
  }
  return interface() == "auto"
             ? "TVs cannot find the home, because its computer is in no local network: connect it"
             : "TVs cannot find the home, because the interface " + interface() +
                   " is not connected: connect it, or name another one with home.dlna";
}

Result<void> PermanentServer::open() {
  HEARTH_TRY_VALUE(started, MediaServer::start(parts_.loop, parts_.glib, parts_.source, options_));
  server_ = std::move(started);
  return {};
}

void PermanentServer::open_when_possible() {
  if (is_on_ && !open()) {
    timer_ = parts_.loop.after(std::chrono::seconds(5), [this] { open_when_possible(); });
  }
}

/// The file keeps the interface while the server is off, so that the switch never widens it.
bool PermanentServer::recall() {
  std::string state;
  std::string named;
  std::istringstream(choice_or_fallback(setting_.file)) >> state >> named;
  if (named.empty()) {
    return false;
  }
  is_on_ = state == "on";
  options_.interface = named;
  return true;
}

Result<void> PermanentServer::remember(bool is_on) const {
  return setting_.file.empty()
             ? Result<void>()
             : save_choice(setting_.file, (is_on ? "on " : "off ") + interface() + '\n');
}

}  // namespace hearth::dlna
