#include "nodes/home/dlna/subscriptions.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <fmt/format.h>

namespace hearth::dlna {

namespace {

constexpr std::size_t subscribers_max = 128;
constexpr std::size_t subscribers_per_address_max = 16;
constexpr std::uint64_t subscription_seconds_max = 1800;
constexpr Millis event_interval{2000};
/// A subscriber has to learn its SID before the first event arrives.
constexpr Millis first_event_delay{100};

}  // namespace

http::Response Subscriptions::handle(const Service& service, const http::Request& request) {
  const auto sid = request.fields.find("sid");
  if (!sid && request.method == "SUBSCRIBE") {
    return subscribe(service, request);
  }
  if (request.fields.count("callback") != 0 || request.fields.count("nt") != 0) {
    return http::problem(400, "request_malformed", "Only a new subscription has CALLBACK and NT.");
  }
  const auto found = subscribers_.find(sid.value_or(""));
  if (found == subscribers_.end() || found->second.callback.address != request.peer) {
    return http::problem(412, "subscription_unknown", "There is no subscription with this SID.");
  }
  if (request.method == "SUBSCRIBE") {
    return renew(found->first, request);
  }
  subscribers_.erase(found);
  return {};
}

http::Response Subscriptions::subscribe(const Service& service, const http::Request& request) {
  const auto callback = parse_callback(request.fields.find("callback").value_or(""), request.peer);
  if (!callback || request.fields.find("nt") != "upnp:event") {
    return http::problem(412, "callback_refused",
                         "Send NT: upnp:event, and a CALLBACK with your own IP address.");
  }
  make_room(request.peer);
  if (subscribers_.size() >= subscribers_max) {
    return http::problem(503, "limit_reached", "There are too many subscriptions.");
  }
  const auto sid = make_uuid();
  subscribers_[sid] = {&service, *callback, request.fields.find("user-agent").value_or(""),
                       http::EventLoop::now() + first_event_delay};
  library_.tasks().bind(send_first_event()).detach();
  return renew(sid, request);
}

Task<> Subscriptions::send_first_event() {
  co_await library_.catch_up();
  co_await Task<>::after(loop_, first_event_delay);
  tick();
  co_return {};
}

/// A device that restarts leaves its subscriptions behind, so its oldest one gives way.
void Subscriptions::make_room(const std::string& address) {
  std::multimap<Instant, std::string> own;
  for (const auto& [sid, subscriber] : subscribers_) {
    if (subscriber.callback.address == address) {
      own.emplace(subscriber.expires_at, sid);
    }
  }
  if (own.size() >= subscribers_per_address_max) {
    subscribers_.erase(own.begin()->second);
  }
}

http::Response Subscriptions::renew(const std::string& sid, const http::Request& request) {
  const auto timeout = request.fields.find("timeout").value_or("");
  const auto wanted = parse_number(split(timeout, '-').back()).value_or(0);
  const auto seconds =
      wanted == 0 ? subscription_seconds_max : std::min(wanted, subscription_seconds_max);
  subscribers_.at(sid).expires_at = http::EventLoop::now() + std::chrono::seconds(seconds);
  http::Response response;
  response.fields.add("SID", sid);
  response.fields.add("TIMEOUT", fmt::format("Second-{}", seconds));
  response.fields.add("Server", server_product);
  return response;
}

void Subscriptions::tick() {
  const auto now = http::EventLoop::now();
  std::erase_if(subscribers_, [now](const auto& entry) { return entry.second.expires_at <= now; });
  for (auto& [sid, subscriber] : subscribers_) {
    const bool has_news =
        subscriber.sequence == 0 ||
        (subscriber.service == &directory_service && subscriber.update_id != library_.update_id());
    if (!has_news || now < subscriber.quiet_until) {
      continue;
    }
    if (admit_(subscriber.callback.address, subscriber.user_agent)) {
      subscriber.quiet_until = now + event_interval;
      notify(sid, subscriber);
    } else {
      subscriber.expires_at = now;
    }
  }
}

void Subscriptions::notify(const std::string& sid, Subscriber& subscriber) {
  const auto body = control_.property_set(*subscriber.service);
  const auto& to = subscriber.callback;
  auto request = fmt::format(
      "NOTIFY {} HTTP/1.1\r\nHOST: {}:{}\r\nCONTENT-TYPE: text/xml; charset=\"utf-8\"\r\n"
      "CONTENT-LENGTH: {}\r\nNT: upnp:event\r\nNTS: upnp:propchange\r\nSID: {}\r\nSEQ: {}\r\n"
      "CONNECTION: close\r\n\r\n{}",
      to.path, to.address, to.port, body.size(), sid, subscriber.sequence++, body);
  subscriber.update_id = library_.update_id();
  subscriber.delivery = deliver_event(loop_, to, std::move(request));
}

}  // namespace hearth::dlna
