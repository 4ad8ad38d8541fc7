#include "nodes/drills/live/browser_dial.hpp"

#include "nodes/common/support/text/time_text.hpp"
#include "sim/drill/browser_habits.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstring>
#include <sys/socket.h>
#include <vector>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;

/// A port on loopback that refuses connections, until it is told otherwise.
struct DialledPort {
  DialledPort() : at(addresses_of("http://127.0.0.1:1/", 0).at(0)) {
    std::memset(&name()->sa_data, 0, 2);  // Any free port.
    EXPECT_EQ(::bind(socket.get(), name(), at.length), 0);
    EXPECT_EQ(::getsockname(socket.get(), name(), &at.length), 0);
  }

  sockaddr* name() { return reinterpret_cast<sockaddr*>(&at.address); }
  [[nodiscard]] DialAddress listening() const {
    EXPECT_EQ(::listen(socket.get(), 0), 0);
    return at;
  }
  /// Linux drops a SYN while the queue of the listener is full.
  DialAddress silent() {
    filler = dial_like_a_browser({listening()}, steady_now() + 1min);
    return at;
  }
  [[nodiscard]] bool is_peer_of(const UniqueFd& connection) const {
    DialAddress peer{{}, sizeof(sockaddr_storage)};
    ::getpeername(connection.get(), reinterpret_cast<sockaddr*>(&peer.address), &peer.length);
    return std::memcmp(&peer.address, &at.address, at.length) == 0;
  }

  UniqueFd socket{::socket(AF_INET, SOCK_STREAM, 0)};
  DialAddress at;
  UniqueFd filler;
};

TEST(BrowserDial, PassesOneSilentAddressAndThoseThatRefuse) {
  DialledPort silent;
  const DialledPort refusing;
  DialledPort good;
  EXPECT_TRUE(good.is_peer_of(dial_like_a_browser(
      {refusing.at, silent.silent(), refusing.at, good.listening()}, steady_now() + 1min)));
}

TEST(BrowserDial, HangsOnTwoSilentAddresses) {
  DialledPort silent;
  DialledPort good;
  const auto address = silent.silent();
  EXPECT_FALSE(dial_like_a_browser({address, address, good.listening()},
                                   steady_now() + (3 * second_attempt_after)));
}

TEST(BrowserDial, FailsWhenNoAddressIsLeft) {
  const DialledPort refusing;
  EXPECT_FALSE(dial_like_a_browser({refusing.at}, steady_now() + 24h));
  EXPECT_FALSE(dial_like_a_browser(addresses_of("no URL", 5), steady_now() + 24h));
}

}  // namespace
}  // namespace hearth::drill
