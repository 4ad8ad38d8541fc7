#include "nodes/home/visit/visit_service.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/visit/surroundings.hpp"

#include <array>
#include <fmt/format.h>
#include <utility>

namespace hearth::visit {

namespace {

constexpr Millis observation_period{1000};

Result<void> allow_device(Visit& visit, const std::string& device) {
  const auto typed = normalize_typed(device);
  const auto address = is_ipv4(typed) ? typed : visit.policy.address_of(device);
  if (address && !visit.lan.contains(address.value())) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("{} is outside the network of the visit, in which this computer is {}/{}",
                    address.value(), visit.lan.address, visit.lan.prefix)};
  }
  return address ? visit.policy.allow(address.value()) : address.error();
}

/// Allows all of them, or none.
Result<void> allow_devices(Visit& visit, const std::vector<std::string>& devices) {
  const auto before = visit.policy;
  for (const auto& device : devices) {
    if (auto allowed = allow_device(visit, device); !allowed) {
      visit.policy = before;
      return allowed;
    }
  }
  return {};
}

}  // namespace

const char* end_word(EndReason reason) {
  constexpr std::array words{"command", "expired", "revoked", "network_changed"};
  return words.at(static_cast<std::size_t>(reason));
}

VisitService::VisitService(http::EventLoop& loop, dlna::GlibThread& glib,
                           media::MediaSource& source, Options options)
    : loop_(loop),
      glib_(glib),
      whole_(source),
      options_(std::move(options)),
      narrowed_(loop, source) {}

Result<dlna::LanInterface> VisitService::free_lan(const std::string& choice) {
  if (current() != nullptr) {
    return Error{ErrorCode::in_use, "a visit is running: end it with `hearth visit end` first"};
  }
  auto lan = choose_lan(choice);
  if (lan && options_.permanent() != nullptr) {
    for (const auto& served : options_.permanent()->interfaces()) {
      if (served.interface.contains(lan.value().address)) {
        return Error{ErrorCode::in_use,
                     fmt::format("--dlna already shows the library to every device on {}: restart "
                                 "without it to show only a visit",
                                 served.interface.name)};
      }
    }
  }
  return lan;
}

Task<> VisitService::start(VisitRequest request) {
  co_await free_lan(request.interface);
  const auto choice = co_await check_folders(loop_, whole_, request.folders);
  co_return begin(request, choice);
}

Result<void> VisitService::begin(const VisitRequest& request, const FolderChoice& choice) {
  HEARTH_TRY_VALUE(lan, free_lan(request.interface));  // Another request may have been faster.
  auto started = std::make_unique<Visit>(
      Visit{request.name.empty() ? "Hearth: " + choice.homes.front().name : request.name, lan,
            choice.folders,
            VisitPolicy(current_moment(), request.length, current_network(lan), choice.homes)});
  HEARTH_TRY(allow_devices(*started, request.allowed));
  dlna::MediaServerOptions serving;
  serving.interface = lan.name;
  serving.port = dlna::usual_port;
  serving.name = started->name;
  serving.profiles_file = options_.profiles_file;
  serving.has_personal_data = false;
  serving.admit = [this](const auto& address, const auto& agent) { return admit(address, agent); };
  narrowed_.set_scope(choice.scope());
  auto server = dlna::MediaServer::start(loop_, glib_, narrowed_, std::move(serving));
  if (!server) {
    narrowed_.set_scope({});
    return server.error();
  }
  started->server = std::move(server.value());
  visit_ = std::move(started);
  logs::info("visit.started", "a visit has started");
  options_.on_started(lan.name);
  tick();
  return {};
}

bool VisitService::admit(const std::string& address, const std::string& user_agent) {
  if (!visit_ || !visit_->lan.contains(address)) {
    return false;
  }
  visit_->policy.observe_time(
      current_moment());  // After a suspend, a request may precede the tick.
  return visit_->policy.admit({address, dlna::mac_of(visit_->lan.name, address), user_agent});
}

Result<void> VisitService::allow(const std::vector<std::string>& devices) {
  if (current() == nullptr) {
    return Error{ErrorCode::not_found, "no visit is running: start one with `hearth visit start`"};
  }
  auto allowed = allow_devices(*visit_, devices);
  if (allowed) {
    visit_->server->refresh();
  }
  return allowed;
}

void VisitService::end(EndReason reason) {
  if (!visit_) {
    return;
  }
  visit_.reset();
  narrowed_.set_scope({});
  last_end_ = reason;
  logs::info("visit.ended", "the visit has ended", {{"reason", end_word(reason)}});
  options_.on_ended();
}

const Visit* VisitService::current() {
  if (visit_) {
    observe();
  }
  return visit_.get();
}

void VisitService::observe() {
  auto& policy = visit_->policy;
  policy.observe_time(current_moment());
  policy.observe_network(current_network(visit_->lan));
  for (const auto& device : policy.devices()) {
    policy.rename(device.address, options_.announced_name(device.address));
  }
  if (const auto reason = policy.ended()) {
    end(*reason);
  }
}

void VisitService::tick() {
  if (current() == nullptr) {
    return;
  }
  visit_->timer = loop_.after(observation_period, [this] { tick(); });
  if (!visit_->homes_check.is_pending()) {
    visit_->homes_check = observe_homes();
  }
}

/// The visit owns this task, and its last step may end the visit.
Task<> VisitService::observe_homes() {
  const auto view = co_await media::homes_of(whole_).result();
  visit_->policy.observe_homes(view);
  observe();
  co_return {};
}

Task<std::string> VisitService::m3u_url(NodeId home, ItemId container) {
  if (current() != nullptr) {
    narrowed_.reveal(container);
  }
  const media::Library library(visit_ ? narrowed_ : *options_.permanent_source, home);
  const auto item = co_await media::with_deadline(loop_, library.show(container)).result();
  auto* server = visit_ ? visit_->server.get() : options_.permanent();
  if (server == nullptr) {
    co_return Error{
        ErrorCode::not_found,
        "nothing serves this network: run `hearth visit start`, or start Hearth with --dlna"};
  }
  if (!item && visit_ && kind_of(item.error().code) == ErrorKind::refused) {
    co_return Error{item.error().code, "this is outside the folders that the visit shows"};
  }
  if (!item && item.error().code == ErrorCode::item_unknown) {
    co_return Error{
        ErrorCode::item_unknown,
        "DLNA does not show this: show the playlist to the family, or choose the folder "
        "with `hearth dlna on --folder`"};
  }
  if (const auto shown = co_await item; shown.kind != home::ItemKind::container) {
    co_return Error{ErrorCode::value_invalid,
                    "this is one file: name an album, playlist or folder"};
  }
  co_return server->m3u_url(home, container);
}

}  // namespace hearth::visit
