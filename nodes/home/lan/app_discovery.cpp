#include "nodes/home/lan/app_discovery.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <utility>

namespace hearth::lan {
namespace {

using Udp = boost::asio::ip::udp;

constexpr std::uint16_t discovery_port = 7359;
/// Jellyfin does not share this port, and a container that publishes it would fail to start. So
/// whatever starts with the computer gets the port first.
constexpr Millis wait_after_boot = std::chrono::minutes(2);

class AppDiscovery : public std::enable_shared_from_this<AppDiscovery> {
 public:
  AppDiscovery(http::EventLoop& loop, std::string server_id, OriginFor origin_for,
               std::function<void()> on_port_taken)
      : socket_(loop.context()),
        server_id_(std::move(server_id)),
        origin_for_(std::move(origin_for)),
        on_port_taken_(std::move(on_port_taken)) {
    const auto uptime = std::chrono::floor<Millis>(http::EventLoop::now().time_since_epoch());
    timer_ = loop.after(std::max(wait_after_boot - uptime, Millis{0}), [this] { listen(); });
  }

 private:
  /// It tries once, because a retry would take the port from a Jellyfin that restarts.
  void listen() {
    boost::system::error_code failure;
    socket_.assign(Udp::v4(), ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), failure);
    socket_.non_blocking(true, failure);
    socket_.set_option(Udp::socket::reuse_address(true), failure);  // For further homes.
    socket_.bind({Udp::v4(), discovery_port}, failure);
    if (failure) {
      logs::info("lan.discovery_off",
                 "another program has UDP port 7359, so type the home's address into TV apps");
      on_port_taken_();
    } else {
      receive();
    }
  }

  void receive() {
    socket_.async_wait(Udp::socket::wait_read,
                       [weak = weak_from_this()](const boost::system::error_code& ended) {
                         if (const auto self = weak.lock(); self && !ended) {
                           self->answer();
                           self->receive();
                         }
                       });
  }

  void answer() {
    std::array<char, 64> question{};
    Udp::endpoint peer;
    boost::system::error_code ignored;
    const auto bytes = socket_.receive_from(boost::asio::buffer(question), peer, 0, ignored);
    if (!ascii_lower({question.data(), bytes}).starts_with("who is jellyfinserver?")) {
      return;
    }
    if (const auto origin = origin_for_(peer.address().to_string()); !origin.empty()) {
      const auto text = json_object({{"Address", json_text(origin)},
                                     {"Id", json_text(server_id_)},
                                     {"Name", json_text("Hearth")}});
      socket_.send_to(boost::asio::buffer(text), peer, 0, ignored);
    }
  }

  Udp::socket socket_;
  std::string server_id_;
  OriginFor origin_for_;
  std::function<void()> on_port_taken_;
  std::shared_ptr<void> timer_;
};

}  // namespace

std::shared_ptr<void> answer_app_discovery(http::EventLoop& loop, std::string server_id,
                                           OriginFor origin_for,
                                           std::function<void()> on_port_taken) {
  return std::make_shared<AppDiscovery>(loop, std::move(server_id), std::move(origin_for),
                                        std::move(on_port_taken));
}

}  // namespace hearth::lan
