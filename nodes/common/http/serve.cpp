#include "nodes/common/http/serve.hpp"

#include "nodes/common/http/problem.hpp"

#include <utility>

namespace hearth::http {

namespace {

Task<> respond_to_error(ExchangePtr exchange, Task<> handler) {
  if (const auto handled = co_await std::move(handler).result(); !handled) {
    exchange->respond(problem_of(handled.error()));
  }
  co_return {};
}

Task<> respond_with(ExchangePtr exchange, Task<Response> handler) {
  auto response = co_await std::move(handler);
  exchange->respond(std::move(response));
  co_return {};
}

}  // namespace

void serve(const ExchangePtr& exchange, Task<> handler, bool only_reads) {
  auto task = respond_to_error(exchange, std::move(handler));
  if (only_reads && task.is_pending()) {
    exchange->on_client_gone(std::move(task).detach_cancellable());
  } else {
    std::move(task).detach();
  }
}

void serve(const ExchangePtr& exchange, Task<> handler) {
  const auto& method = exchange->request().method;
  serve(exchange, std::move(handler), method == "GET" || method == "HEAD");
}

void serve(const ExchangePtr& exchange, Task<Response> handler) {
  serve(exchange, respond_with(exchange, std::move(handler)));
}

}  // namespace hearth::http
