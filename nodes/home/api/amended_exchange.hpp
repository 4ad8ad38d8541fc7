#pragma once

#include "nodes/common/http/exchange.hpp"

#include <functional>
#include <memory>
#include <utility>

namespace hearth::gateway {

/// AmendedExchange keeps `owner` alive while somebody works on its answer, and lets `amend` add
/// header fields to that answer.
class AmendedExchange final : public http::Exchange {
 public:
  using Amend = std::function<void(const http::Request&, http::Response&)>;

  AmendedExchange(http::ExchangePtr inner, std::shared_ptr<void> owner, Amend amend)
      : owner_(std::move(owner)), inner_(std::move(inner)), amend_(std::move(amend)) {}

  [[nodiscard]] const http::Request& request() const override { return inner_->request(); }
  void respond(http::Response response) override {
    amend_(request(), response);
    inner_->respond(std::move(response));
  }
  void begin(http::Response head, std::uint64_t length) override {
    amend_(request(), head);
    inner_->begin(std::move(head), length);
  }
  void write(Bytes chunk, std::function<void()> taken) override {
    inner_->write(std::move(chunk), std::move(taken));
  }
  void lend_socket(std::function<void(int socket)> ready) override {
    inner_->lend_socket(std::move(ready));
  }
  void end() override { inner_->end(); }
  void abort() override { inner_->abort(); }
  void on_client_gone(std::function<void()> gone) override {
    inner_->on_client_gone(std::move(gone));
  }
  void mark_authenticated() override { inner_->mark_authenticated(); }

 private:
  std::shared_ptr<void> owner_;
  http::ExchangePtr inner_;
  Amend amend_;
};

}  // namespace hearth::gateway
