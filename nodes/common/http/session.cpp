#include "nodes/common/http/session.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/response_text.hpp"
#include "nodes/common/http/session_exchange.hpp"

#include <boost/asio/buffer.hpp>
#include <ctime>
#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>
#include <utility>

namespace hearth::http {

namespace {

namespace asio = boost::asio;
using ErrorCodeOf = boost::system::error_code;

constexpr auto linger_time = 2s;
constexpr Millis hang_up_check_period{200};
/// More than the largest body, so that who sends one that is a little too large can read why.
constexpr std::size_t linger_bytes_max = 1U << 20U;
constexpr std::string_view interim = "HTTP/1.1 100 Continue\r\n\r\n";

}  // namespace

Session::Session(std::shared_ptr<Transport> transport,
                 std::shared_ptr<const SessionContext> context, std::function<void()> closed)
    : transport_(std::move(transport)),
      socket_(transport_->socket()),
      context_(std::move(context)),
      closed_(std::move(closed)),
      reader_(context_->limits.head_bytes_max, context_->limits.body_bytes_max,
              context_->limits.long_query_path),
      since_(EventLoop::now()) {}

void Session::start() {
  ErrorCodeOf ignored;
  local_ = socket_.local_endpoint(ignored);
  enter(Phase::fresh);
  read_more();
}

void Session::close() {
  deadline_.reset();
  ErrorCodeOf ignored;
  if (is_lent_) {
    socket_.shutdown(Socket::shutdown_both, ignored);
  }
  socket_.close(ignored);
  if (const auto gone = std::exchange(gone_, nullptr)) {
    gone();
  }
  if (const auto closed = std::exchange(closed_, nullptr)) {
    closed();
  }
}

void Session::retire() {
  if (phase_ == Phase::idle || phase_ == Phase::fresh) {
    linger();
  }
}

void Session::wind_down() {
  is_winding_down_ = true;
  if (phase_ == Phase::idle) {
    linger();
  }
}

void Session::count(unsigned status) const {
  if (context_->observer.answered) {
    context_->observer.answered(status);
  }
}

// ---- reading ----

void Session::enter(Phase phase) {
  phase_ = phase;
  since_ = EventLoop::now();
  const auto& limits = context_->limits;
  const auto closing_time = discards_body_ ? limits.body_deadline : Millis{linger_time};
  const auto allowed = phase == Phase::idle        ? limits.idle_deadline
                       : phase == Phase::body      ? limits.body_deadline
                       : phase == Phase::answering ? limits.stall_deadline
                       : phase == Phase::closing   ? closing_time
                                                   : limits.head_deadline;
  deadline_ = context_->loop.after(allowed, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) {
      self->expired();
    }
  });
}

void Session::expired() {
  if (!sending_interim_ && (phase_ == Phase::head || phase_ == Phase::body)) {
    refuse({408, "request_too_slow", "The request did not come in time."});
  } else {
    close();
  }
}

void Session::next_request() {
  auto outcome = reader_.next();
  if (auto* request = std::get_if<Request>(&outcome)) {
    dispatch(std::move(*request));
    return;
  }
  if (const auto* refusal = std::get_if<Refusal>(&outcome)) {
    refuse(*refusal);
    return;
  }
  const auto phase = reader_.in_body() ? Phase::body : reader_.idle() ? Phase::idle : Phase::head;
  if (phase != phase_ && !(phase == Phase::head && phase_ == Phase::fresh)) {
    enter(phase);
  } else {
    phase_ = phase;  // the time that a fresh connection has includes its first head
  }
  if (reader_.take_expects_continue()) {
    send_interim();
  } else {
    read_more();
  }
}

void Session::send_interim() {
  sending_interim_ = true;
  transport_->write({asio::buffer(interim)}, [self = shared_from_this()](bool is_ok) {
    self->sending_interim_ = false;
    if (is_ok) {
      self->read_more();
    } else {
      self->close();
    }
  });
}

void Session::read_more() {
  transport_->read([self = shared_from_this()](std::string_view bytes) {
    if (self->phase_ == Phase::answering || self->phase_ == Phase::closing) {
      return;  // refused meanwhile
    }
    if (bytes.empty()) {
      self->close();
      return;
    }
    self->reader_.feed(bytes);
    self->next_request();
  });
}

// ---- answering ----

void Session::refuse(const Refusal& refusal) {
  context_->count_refusal(refusal.code);
  Request request;
  request.keep_alive = false;
  discards_body_ = refusal.status == 413 && context_->body_too_large.has_value();
  answer_now(std::move(request), discards_body_
                                     ? *context_->body_too_large
                                     : problem(refusal.status, refusal.code, refusal.detail));
}

void Session::answer_now(Request request, Response response) {
  enter(Phase::answering);
  SessionExchange{shared_from_this(), std::move(request)}.respond(std::move(response));
}

std::optional<Refusal> Session::admit_locally(Request& request) const {
  if (context_->host_optional) {
    const auto own = local_.address().is_v6() ? fmt::format("[{}]", request.local) : request.local;
    if (request.host == own || (request.host.empty() && request.http_1_0)) {
      request.host = fmt::format("{}:{}", own, local_.port());
    }
  }
  const auto verdict = context_->hosts.judge(request.host);
  if (verdict == HostVerdict::malformed) {
    return Refusal{400, "request_malformed", "Host is no host."};
  }
  if (verdict == HostVerdict::not_served) {
    return Refusal{421, "host_not_served", context_->hosts.refusal()};
  }
  const auto origin = request.fields.find("origin");
  if (origin && !context_->hosts.own_origin(*origin)) {
    return Refusal{403, "origin_not_allowed", "Pages of other sites may not use this."};
  }
  return std::nullopt;
}

void Session::dispatch(Request request) {
  request.peer = transport_->peer();
  request.local = local_.address().to_string();
  if (budget() != nullptr) {
    budget()->count_request();
  }
  const auto refusal = context_->site ? context_->site->admit(request) : admit_locally(request);
  if (refusal && refusal->status == 400) {
    refuse(*refusal);
    return;
  }
  if (refusal) {
    context_->count_refusal(refusal->code);
    answer_now(std::move(request), problem(refusal->status, refusal->code, refusal->detail));
    return;
  }
  enter(Phase::answering);
  deadline_.reset();  // handlers have deadlines of their own
  context_->handler(std::make_shared<SessionExchange>(shared_from_this(), std::move(request)));
}

void Session::send_head(std::string head, bool keep_alive) {
  head_ = std::move(head);
  if (std::exchange(head_made_, Head::whole) == Head::first_byte_sent) {
    head_.erase(0, 1);
  }
  keep_alive_ = keep_alive;
}

void Session::frame_chunk(std::size_t bytes) {
  head_ += fmt::format("{:x}\r\n", bytes);
  tail_ = "\r\n";
}

void Session::lend_socket(std::function<void(int socket)> ready) {
  if (!transport_->is_plain()) {
    close();
    return;
  }
  write([self = shared_from_this(), borrow = std::move(ready)] {
    if (self->socket_.is_open()) {
      self->is_lent_ = true;
      borrow(self->socket_.native_handle());
    }
  });
}

void Session::reset_on_close(bool on) {
  if (std::exchange(resets_on_close_, on) != on) {
    ErrorCodeOf ignored;
    socket_.set_option(Socket::linger(on, 0), ignored);
  }
}

void Session::send_last(std::string body) {
  tail_ = std::move(body);
  write([self = shared_from_this()] { self->exchange_over(); });
}

void Session::send_chunk(Bytes chunk, bool last, std::function<void()> taken) {
  chunk_ = std::move(chunk);
  write([self = shared_from_this(), last, done = std::move(taken)] {
    if (last) {
      self->exchange_over();
    }
    done();
  });
}

void Session::write(std::function<void()> done) {
  if (phase_ == Phase::answering) {
    enter(Phase::answering);  // a deadline of its own for every chunk
  }
  transport_->write({asio::buffer(head_), asio::buffer(chunk_), asio::buffer(tail_)},
                    [self = shared_from_this(), then = std::move(done)](bool is_ok) {
                      self->head_.clear();
                      self->chunk_.clear();
                      std::string().swap(self->tail_);
                      if (self->phase_ == Phase::answering) {
                        self->deadline_.reset();
                      }
                      if (is_ok) {
                        then();
                      } else {
                        self->close();
                      }
                    });
}

void Session::exchange_over() {
  is_lent_ = false;
  head_made_ = Head::none;
  reset_on_close(false);
  gone_ = nullptr;
  transport_->rest();
  if (!keep_alive_) {
    linger();
    return;
  }
  // Posted, so that a client's pipelined requests do not nest.
  context_->loop.post([self = shared_from_this()] {
    if (self->socket_.is_open() && self->is_winding_down_) {
      self->linger();
    } else if (self->socket_.is_open()) {
      self->next_request();
    }
  });
}

// ---- ends ----

void Session::linger() {
  enter(Phase::closing);
  transport_->linger(discards_body_ ? SIZE_MAX : linger_bytes_max,
                     [self = shared_from_this()] { self->close(); });
}

void Session::watch(std::function<void()> gone) {
  gone_ = std::move(gone);
  if (!socket_.is_open()) {
    context_->loop.post([self = shared_from_this()] { self->close(); });
  } else if (!std::exchange(watching_, true)) {
    watch_for_reset();
  }
  if (socket_.is_open() && phase_ == Phase::answering && head_made_ == Head::none) {
    watch_for_hang_up();
  }
}

/// A client that gives up before its first byte sends a FIN and no reset. So does one that has only
/// shut down its sending side, and still waits. Every answer begins with the "H" of "HTTP", so that
/// byte is sent ahead: the first client answers it with a reset, and the second one reads on.
void Session::watch_for_hang_up() {
  deadline_ = context_->loop.after(hang_up_check_period, [weak = weak_from_this()] {
    const auto self = weak.lock();
    if (!self || self->head_made_ != Head::none) {
      return;
    }
    pollfd peer{self->socket_.native_handle(), POLLRDHUP, 0};
    if (::poll(&peer, 1, 0) <= 0) {
      self->watch_for_hang_up();
    } else if (!self->transport_->is_plain()) {
      self->close();  // TLS 1.2 has no half-closed connections, and HTTP clients make none in 1.3.
    } else if (::send(peer.fd, "H", 1, MSG_DONTWAIT | MSG_NOSIGNAL) == 1) {
      self->head_made_ = Head::first_byte_sent;
    }
  });
}

void Session::watch_for_reset() {
  socket_.async_wait(Socket::wait_error, [weak = weak_from_this()](const ErrorCodeOf& error) {
    if (const auto self = weak.lock(); self && !error) {
      self->close();
    }
  });
}

}  // namespace hearth::http
