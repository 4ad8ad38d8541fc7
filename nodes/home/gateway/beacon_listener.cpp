#include "nodes/home/gateway/beacon_listener.hpp"

#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <boost/asio/buffer.hpp>
#include <fcntl.h>
#include <utility>

namespace hearth::gateway {

namespace {

constexpr Millis subnets_period{2000};
/// After each datagram. It bounds the work that a flood causes; the kernel drops the rest.
constexpr Millis beacon_pause{5};

}  // namespace

BeaconListener::BeaconListener(http::EventLoop& loop, LibraryClient::Post post)
    : loop_(loop), post_(std::move(post)), socket_(loop.context()) {
  using boost::asio::ip::udp;
  boost::system::error_code error;
  socket_.open(udp::v4(), error);
  if (!error) {
    ::fcntl(socket_.native_handle(), F_SETFD, FD_CLOEXEC);
    socket_.set_option(udp::socket::reuse_address(true), error);  // For several gateways.
  }
  if (!error) {  // No router forwards a datagram to this address.
    socket_.bind({boost::asio::ip::address_v4::broadcast(), home::beacon_port}, error);
  }
  if (error) {
    logs::warning("direct.no_beacons",
                  "UDP port 24377 cannot be opened, so without a server a home is found only at "
                  "its last address",
                  {{"why", error.message()}});
    return;
  }
  receive();
}

void BeaconListener::watch_subnets() {
  const auto now = http::EventLoop::now();
  if (now < look_at_) {
    return;
  }
  look_at_ = now + subnets_period;
  if (auto subnets = local_subnets(); subnets != subnets_) {
    subnets_ = std::move(subnets);
    post_({0, client::LanSeen{subnets_}});
  }
}

void BeaconListener::receive() {
  datagram_.resize(home::beacon_bytes + 1);  // A longer datagram is cut, and must not pass.
  const auto received = [this](const boost::system::error_code& error, std::size_t size) {
    if (!error && size == home::beacon_bytes) {
      watch_subnets();
      datagram_.resize(size);
      post_({0, client::LanSeen{subnets_, home::Beacon{sender_.address().to_string(), datagram_}}});
    }
    pause_ = loop_.after(beacon_pause, [this] { receive(); });
  };
  socket_.async_receive_from(boost::asio::buffer(datagram_), sender_, received);
}

}  // namespace hearth::gateway
