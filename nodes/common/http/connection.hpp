#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/exchange.hpp"
#include "nodes/common/http/host_check.hpp"
#include "nodes/common/http/public_site.hpp"
#include "nodes/common/http/server.hpp"

#include <optional>
#include <string_view>

namespace hearth::http {

/// What all connections of a server share. Outlives them.
struct SessionContext {
  EventLoop& loop;
  ServerLimits limits;
  ServerObserver observer;
  Handler handler;
  HostCheck hosts = {};
  bool host_optional = false;
  bool capitalises_fields = false;
  std::optional<Response> body_too_large = {};
  std::optional<PublicSite> site = {};  ///< If the server is public. It replaces `hosts`.

  void count_refusal(std::string_view reason) const {
    if (observer.refused) {
      observer.refused(reason);
    }
  }
};

/// Connection is what a server needs of an HTTP/1.1 or HTTP/2 session.
class Connection {
 public:
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  virtual ~Connection() = default;

  virtual void start() = 0;
  virtual void close() = 0;
  /// Its budget is spent: it finishes the requests that have begun, and then ends.
  virtual void retire() = 0;
  /// Its route is going away: like `retire`, but a new connection still serves its first request.
  virtual void wind_down() = 0;
  /// No request is being answered: may be closed for a newer connection.
  [[nodiscard]] virtual bool waiting() const = 0;
};

}  // namespace hearth::http
