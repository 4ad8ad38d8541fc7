#include "nodes/common/http/transport.hpp"

#include "nodes/common/http/all_at_once.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <utility>

namespace hearth::http {

namespace {

namespace asio = boost::asio;
using ErrorCodeOf = boost::system::error_code;

constexpr std::size_t input_bytes = 16U << 10U;

}  // namespace

Transport::Transport(Socket socket, std::string peer, std::shared_ptr<ConnectionBudget> budget)
    : socket_(std::move(socket)), peer_(std::move(peer)), budget_(std::move(budget)) {}

void Transport::read(Received received) {
  input_.resize(input_bytes);
  socket_.async_read_some(asio::buffer(input_),
                          [self = shared_from_this(), then = std::move(received)](
                              const ErrorCodeOf& error, std::size_t size) {
                            const bool is_ok = !error && self->may_receive(size);
                            then(std::string_view{self->input_}.substr(0, is_ok ? size : 0));
                          });
}

void Transport::write(const Parts& parts, Done done) {
  if (!may_send(asio::buffer_size(parts))) {
    complete(std::move(done), false);
    return;
  }
  asio::async_write(socket_, parts, all_at_once,
                    [self = shared_from_this(), then = std::move(done)](
                        const ErrorCodeOf& error, std::size_t) { then(!error); });
}

void Transport::linger(std::size_t bytes_max, std::function<void()> ended) {
  ErrorCodeOf ignored;
  socket_.shutdown(Socket::shutdown_send, ignored);
  socket_.cancel(ignored);
  drain(bytes_max, std::move(ended));
}

void Transport::drain(std::size_t left, std::function<void()> ended) {
  Transport::read([this, left, then = std::move(ended)](std::string_view bytes) {
    if (bytes.empty() || bytes.size() >= left) {
      then();
    } else {
      drain(left - bytes.size(), then);
    }
  });
}

void Transport::close() {
  ErrorCodeOf ignored;
  socket_.close(ignored);
}

bool Transport::may_send(std::size_t bytes) const {
  return !budget_ || budget_->send(bytes);
}

bool Transport::may_receive(std::size_t bytes) const {
  return !budget_ || budget_->receive(bytes);
}

void Transport::complete(Done done, bool is_ok) {
  asio::post(socket_.get_executor(), [then = std::move(done), is_ok] { then(is_ok); });
}

}  // namespace hearth::http
