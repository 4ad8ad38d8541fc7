#pragma once

#include "nodes/common/http/http2_session.hpp"

namespace hearth::http {

/// The exchange on one stream of an HTTP/2 session. See `Http2Session::abort`.
class Http2Exchange final : public Exchange {
 public:
  Http2Exchange(std::shared_ptr<Http2Session> session, std::shared_ptr<Http2Stream> stream,
                Request request);
  ~Http2Exchange() override;

  [[nodiscard]] const Request& request() const override { return request_; }
  void respond(Response response) override;
  void begin(Response head, std::uint64_t length) override;
  void write(Bytes chunk, std::function<void()> taken) override;
  /// The socket carries TLS, so this aborts.
  void lend_socket(std::function<void(int socket)> ready) override;
  void end() override;
  void abort() override;
  void on_client_gone(std::function<void()> gone) override;
  void mark_authenticated() override;

 private:
  std::shared_ptr<Http2Session> session_;
  std::shared_ptr<Http2Stream> stream_;
  Request request_;
  bool begun_ = false;
  std::uint64_t left_ = 0;
};

}  // namespace hearth::http
