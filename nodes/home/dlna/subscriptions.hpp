#pragma once
// Eventing. Source: UPnP Device Architecture 1.0, section 4.

#include "nodes/home/dlna/event_delivery.hpp"
#include "nodes/home/dlna/service_control.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace hearth::dlna {

/// Subscriptions keeps the subscribers of one server and sends them events. A subscriber gets at
/// most one event in two seconds, and every event carries the whole state.
class Subscriptions {
 public:
  using Admit = std::function<bool(const std::string& address, const std::string& user_agent)>;

  Subscriptions(http::EventLoop& loop, LibraryAccess& library, const ServiceControl& control,
                Admit admit)
      : loop_(loop), library_(library), control_(control), admit_(std::move(admit)) {}

  /// Answers SUBSCRIBE and UNSUBSCRIBE.
  [[nodiscard]] http::Response handle(const Service& service, const http::Request& request);
  /// Drops subscriptions that have expired, and sends the events that are due.
  void tick();
  [[nodiscard]] bool empty() const { return subscribers_.empty(); }

 private:
  struct Subscriber {
    const Service* service = nullptr;
    EventCallback callback = {};
    std::string user_agent = {};
    Instant quiet_until = {};
    Instant expires_at = {};
    std::uint32_t sequence = 0;
    std::uint32_t update_id = 0;  ///< Of the last event.
    std::shared_ptr<void> delivery = {};
  };

  [[nodiscard]] http::Response subscribe(const Service& service, const http::Request& request);
  [[nodiscard]] http::Response renew(const std::string& sid, const http::Request& request);
  Task<> send_first_event();
  void make_room(const std::string& address);
  void notify(const std::string& sid, Subscriber& subscriber);

  http::EventLoop& loop_;
  LibraryAccess& library_;
  const ServiceControl& control_;
  Admit admit_;
  std::map<std::string, Subscriber> subscribers_;
};

}  // namespace hearth::dlna
