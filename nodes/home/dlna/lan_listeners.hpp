#pragma once

#include "nodes/common/http/server.hpp"
#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/dlna/ssdp_announcer.hpp"

#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::dlna {

/// LanListeners keeps an HTTP server, and if wanted an SSDP announcer, on each chosen address.
class LanListeners {
 public:
  using Handler = std::function<void(const http::ExchangePtr&, const ServedInterface&)>;

  /// `options` must outlive it.
  LanListeners(http::EventLoop& loop, GlibThread& glib, const MediaServerOptions& options,
               std::string uuid, Handler handler)
      : loop_(loop),
        glib_(glib),
        options_(options),
        uuid_(std::move(uuid)),
        handler_(std::move(handler)),
        port_(options.port) {}

  /// Opens and closes listeners to match the system's interfaces. Call it once a second.
  void tick();
  void announce_again();
  [[nodiscard]] std::vector<ServedInterface> interfaces() const;
  /// The interface whose subnet holds `peer`, or null.
  [[nodiscard]] const ServedInterface* facing(const std::string& peer) const;

 private:
  struct Listener {
    std::shared_ptr<ServedInterface> served;
    std::unique_ptr<http::Server> server;
    std::unique_ptr<SsdpAnnouncer> announcer;
  };

  void open(const LanInterface& interface);

  http::EventLoop& loop_;
  GlibThread& glib_;
  const MediaServerOptions& options_;
  std::string uuid_;
  Handler handler_;
  std::uint16_t port_;  ///< It is used again, so that URLs work when an interface returns.
  std::list<Listener> listeners_;
  bool was_empty_ = false;
};

}  // namespace hearth::dlna
