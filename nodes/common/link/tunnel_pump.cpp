#include "nodes/common/link/tunnel_pump.hpp"

#include "nodes/common/link/data_socket.hpp"
#include "nodes/common/link/socket_setup.hpp"

#include <boost/asio/ssl/impl/src.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <fcntl.h>
#include <sys/socket.h>
#include <utility>

namespace hearth {

TunnelPump::TunnelPump(boost::asio::ip::tcp::socket socket, boost::asio::ssl::context& context)
    : tls(std::move(socket), context), plain(tls.get_executor()), deadline_(tls.get_executor()) {}

void TunnelPump::limit_setup() {
  deadline_.expires_after(std::chrono::seconds(10));
  deadline_.async_wait([weak = weak_from_this()](const Failure& cancelled) {
    if (const auto self = weak.lock(); self && !cancelled && !self->buffers_) {
      self->abort();
    }
  });
}

void TunnelPump::pump() {
  for (const int socket : {tls.next_layer().native_handle(), plain.native_handle()}) {
    ::fcntl(socket, F_SETFD, FD_CLOEXEC);
    tune_for_parking(socket);
    tune_for_stream(socket);
    allow_stalls(socket);
  }
  buffers_ = std::make_unique<std::array<Buffer, 2>>();
  copy(tls, plain, buffers_->front());
  copy(plain, tls, buffers_->back());
}

/// The connection inside is sealed and has its own end, so TLS's close_notify adds nothing.
template <class From, class To>
void TunnelPump::copy(From& from, To& to, Buffer& buffer) {
  const auto pass_on = [this, self = shared_from_this(), &from, &to, &buffer](
                           const Failure& failure, std::size_t size) {
    if (failure == boost::asio::error::eof ||
        failure == boost::asio::ssl::error::stream_truncated) {
      ::shutdown(to.lowest_layer().native_handle(), SHUT_WR);
    } else if (failure) {
      abort();
    } else {
      boost::asio::async_write(
          to, boost::asio::buffer(buffer, size),
          then([this, &from, &to, &buffer](std::size_t /*size*/) { copy(from, to, buffer); }));
    }
  };
  from.async_read_some(boost::asio::buffer(buffer), pass_on);
}

void TunnelPump::abort() {
  is_aborted_ = true;
  Failure ignored;
  reset_on_close(tls.next_layer().native_handle());
  reset_on_close(plain.native_handle());
  tls.next_layer().close(ignored);
  plain.close(ignored);
}

}  // namespace hearth
