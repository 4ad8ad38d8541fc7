#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/gateway/library_client.hpp"

#include <boost/asio/ip/udp.hpp>
#include <memory>
#include <vector>

namespace hearth::gateway {

/// BeaconListener tells the client machine what it needs to find homes without a server: the
/// device's subnets, and the beacons that are broadcast there. It sends nothing. Use it on the
/// loop's thread, or while the loop does not run, and destroy it after the loop has stopped.
class BeaconListener final {
 public:
  /// If the port cannot be opened it logs why, and still reports the subnets.
  BeaconListener(http::EventLoop& loop, LibraryClient::Post post);

  /// Reports the subnets if they have changed. Call it before each question.
  void watch_subnets();

 private:
  void receive();

  http::EventLoop& loop_;
  LibraryClient::Post post_;
  boost::asio::ip::udp::socket socket_;
  boost::asio::ip::udp::endpoint sender_;
  Bytes datagram_;
  std::shared_ptr<void> pause_;
  std::vector<AddressRange> subnets_;
  Instant look_at_{};
};

}  // namespace hearth::gateway
