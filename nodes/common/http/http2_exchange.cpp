#include "nodes/common/http/http2_exchange.hpp"

#include "messages/base/check.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/response_text.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

namespace hearth::http {

namespace {

/// RFC 9113 8.2.2 forbids these, and clients reset a stream that has one.
bool is_connection_specific(std::string_view name) {
  return name == "connection" || name == "keep-alive" || name == "proxy-connection" ||
         name == "transfer-encoding" || name == "upgrade";
}

Fields http2_fields_of(const Response& head, std::uint64_t length) {
  Fields fields;
  fields.add(":status", std::to_string(head.status));
  for (const auto& field : head.fields.all()) {
    if (!is_connection_specific(field.name)) {
      fields.add(field.name, clean_field_value(field.value));
    }
  }
  fields.set("x-content-type-options", "nosniff");
  fields.set("hearth-answer", "1");
  fields.add("date", http_date(std::time(nullptr)));
  if (head.status != 204 && head.status != 304 && length != length_unknown) {
    fields.add("content-length", std::to_string(length));
  }
  return fields;
}

}  // namespace

Http2Exchange::Http2Exchange(std::shared_ptr<Http2Session> session,
                             std::shared_ptr<Http2Stream> stream, Request request)
    : session_(std::move(session)), stream_(std::move(stream)), request_(std::move(request)) {}

Http2Exchange::~Http2Exchange() {
  if (!begun_ && stream_->phase != Http2Stream::Phase::over) {
    respond(problem(500, "not_answered", "Nobody answered this request."));
  } else if (left_ != 0) {
    abort();
  }
}

void Http2Exchange::respond(Response response) {
  const auto body = std::exchange(response.body, {});
  begin(std::move(response), body.size());
  if (left_ != 0) {
    write(Bytes(body.begin(), body.end()), nullptr);
  }
}

void Http2Exchange::begin(Response head, std::uint64_t length) {
  HEARTH_CHECK(!begun_);
  begun_ = true;
  const bool is_bodiless = request_.method == "HEAD" || head.status == 204 || head.status == 304;
  left_ = is_bodiless ? 0 : length;
  if (const auto& answered = session_->context().observer.answered) {
    answered(head.status);
  }
  PublicSite::finish(head);
  session_->send_head(*stream_, http2_fields_of(head, length), left_);
}

void Http2Exchange::write(Bytes chunk, std::function<void()> taken) {
  HEARTH_CHECK(begun_ && chunk.size() <= left_);
  left_ -= chunk.size();
  session_->send_chunk(*stream_, std::move(chunk), left_ == 0, std::move(taken));
}

void Http2Exchange::lend_socket(std::function<void(int socket)> /*ready*/) {
  abort();
}

void Http2Exchange::end() {
  if (std::exchange(left_, 0) != 0) {
    session_->send_chunk(*stream_, {}, true, nullptr);
  }
}

void Http2Exchange::abort() {
  begun_ = true;
  left_ = 0;
  // `gone` may own this exchange.
  const auto session = session_;
  const auto stream = stream_;
  session->abort(*stream);
}

void Http2Exchange::on_client_gone(std::function<void()> gone) {
  if (stream_->phase != Http2Stream::Phase::over) {
    stream_->gone = std::move(gone);
  } else if (!begun_ || left_ != 0) {
    session_->context().loop.post(std::move(gone));
  }
}

void Http2Exchange::mark_authenticated() {
  session_->budget().lift();
}

}  // namespace hearth::http
