#include "nodes/common/http/session_exchange.hpp"

#include "messages/base/check.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/response_text.hpp"

#include <ctime>
#include <utility>

namespace hearth::http {

SessionExchange::SessionExchange(std::shared_ptr<Session> session, Request request)
    : session_(std::move(session)), request_(std::move(request)) {}

SessionExchange::~SessionExchange() {
  if (!begun_ && session_->is_open()) {
    respond(problem(500, "not_answered", "Nobody answered this request."));
  } else if (left_ != 0) {
    session_->close();
  }
}

void SessionExchange::respond(Response response) {
  queue_head(response, response.body.size());
  session_->send_last(bodiless(response.status) ? std::string() : std::move(response.body));
}

void SessionExchange::begin(Response head, std::uint64_t length) {
  queue_head(head, length);
  if (length == 0 || bodiless(head.status)) {
    session_->send_last({});
    return;
  }
  left_ = length;
  session_->reset_on_close(length == length_unknown && !is_chunked_);
}

void SessionExchange::write(Bytes chunk, std::function<void()> taken) {
  HEARTH_CHECK(begun_ && chunk.size() <= left_);
  left_ -= chunk.size();
  if (is_chunked_ && !chunk.empty()) {
    session_->frame_chunk(chunk.size());
  }
  session_->send_chunk(std::move(chunk), left_ == 0, std::move(taken));
}

void SessionExchange::lend_socket(std::function<void(int socket)> ready) {
  HEARTH_CHECK(left_ != 0 && !is_chunked_);
  session_->lend_socket(std::move(ready));
}

void SessionExchange::end() {
  if (std::exchange(left_, 0) != 0) {
    session_->send_last(is_chunked_ ? "0\r\n\r\n" : "");
  }
}

void SessionExchange::abort() {
  if (left_ != 0 && request_.is_secure) {
    session_->reset_on_close(true);  // Relays then discard what they have buffered.
  }
  begun_ = true;
  left_ = 0;
  session_->close();
}

void SessionExchange::on_client_gone(std::function<void()> gone) {
  session_->watch(std::move(gone));
}

void SessionExchange::mark_authenticated() {
  if (auto* budget = session_->budget()) {
    budget->lift();
  }
}

void SessionExchange::queue_head(Response& response, std::uint64_t length) {
  HEARTH_CHECK(!begun_);
  begun_ = true;
  session_->count(response.status);
  if (auto* budget = session_->budget()) {
    if (!request_.is_lan) {
      PublicSite::finish(response);
    }
    budget->count_response(bodiless(response.status) || length == length_unknown ? 0 : length);
    request_.keep_alive =
        request_.keep_alive && !budget->is_spent() && !session_->is_winding_down();
  }
  const bool closes = response.closes || (length == length_unknown && request_.http_1_0);
  is_chunked_ = length == length_unknown && !closes;
  const Framing framing{length, request_.keep_alive && !closes, std::time(nullptr), is_chunked_,
                        session_->context().capitalises_fields};
  session_->send_head(head_text(response, framing), framing.keep_alive);
}

bool SessionExchange::bodiless(unsigned status) const {
  return request_.method == "HEAD" || status == 204 || status == 304;
}

}  // namespace hearth::http
