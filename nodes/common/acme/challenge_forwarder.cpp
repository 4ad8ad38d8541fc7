#include "nodes/common/acme/challenge_forwarder.hpp"

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <fcntl.h>
#include <tuple>

namespace hearth::https {

namespace {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;
using SocketError = boost::system::error_code;

constexpr std::size_t probes_max = 32;
constexpr std::size_t probe_bytes_max = 64U << 10U;
constexpr Millis probe_time_max{10'000};

}  // namespace

class ChallengeForwarder::Probe : public std::enable_shared_from_this<Probe> {
 public:
  explicit Probe(http::EventLoop& loop)
      : outer_{Tcp::socket(loop.context())}, lego_{Tcp::socket(loop.context())} {}

  void start(http::EventLoop& loop, UniqueFd socket, std::uint16_t port) {
    SocketError error;
    outer_.socket.assign(Tcp::v4(), socket.get(), error);
    if (!error) {
      std::ignore = socket.release();
      lego_.socket.open(Tcp::v4(), error);
    }
    if (error) {
      return;
    }
    ::fcntl(lego_.socket.native_handle(), F_SETFD, FD_CLOEXEC);
    deadline_ = loop.after(probe_time_max, [this] { close(); });
    lego_.socket.async_connect({asio::ip::address_v4::loopback(), port},
                               [self = shared_from_this()](const SocketError& failure) {
                                 if (!failure) {
                                   self->copy(self->outer_, self->lego_);
                                   self->copy(self->lego_, self->outer_);
                                 }
                               });
  }

  void close() {
    SocketError ignored;
    outer_.socket.close(ignored);
    lego_.socket.close(ignored);
  }

 private:
  struct Side {
    Tcp::socket socket;
    std::array<char, 4096> buffer{};
    std::size_t bytes_read = 0;
  };

  void copy(Side& from, Side& to) {
    const auto written = [self = shared_from_this(), &from, &to](const SocketError& error,
                                                                 std::size_t) {
      if (error) {
        self->close();
      } else {
        self->copy(from, to);
      }
    };
    from.socket.async_read_some(
        asio::buffer(from.buffer), [written, &from, &to](SocketError error, std::size_t size) {
          from.bytes_read += size;
          if (error || from.bytes_read > probe_bytes_max) {
            to.socket.shutdown(Tcp::socket::shutdown_send, error);
          } else {
            asio::async_write(to.socket, asio::buffer(from.buffer, size), written);
          }
        });
  }

  Side outer_;
  Side lego_;
  std::shared_ptr<void> deadline_;
};

ChallengeForwarder::~ChallengeForwarder() {
  for (const auto& weak : probes_) {
    if (const auto probe = weak.lock()) {
      probe->close();
    }
  }
}

void ChallengeForwarder::forward(UniqueFd socket) {
  std::erase_if(probes_, [](const auto& probe) { return probe.expired(); });
  if (probes_.size() >= probes_max) {
    probes_.front().lock()->close();
    probes_.pop_front();
  }
  const auto probe = std::make_shared<Probe>(loop_);
  probes_.push_back(probe);
  probe->start(loop_, std::move(socket), port_);
}

}  // namespace hearth::https
