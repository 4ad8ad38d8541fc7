#pragma once
// Runs a task as the handler of a request.

#include "nodes/common/http/exchange.hpp"
#include "nodes/common/http/task.hpp"

namespace hearth::http {

/// Runs `handler`, which answers `exchange` itself. An error of it becomes a problem document.
///
/// If the client leaves, a handler that only reads is cancelled. Any other runs to its end, because
/// a page that closes sends its last change and leaves. This uses `Exchange::on_client_gone`, which
/// the handler may take over only after its last wait, as a stream does.
void serve(const ExchangePtr& exchange, Task<> handler, bool only_reads);

/// The handler only reads if the method is GET or HEAD.
void serve(const ExchangePtr& exchange, Task<> handler);
void serve(const ExchangePtr& exchange, Task<Response> handler);

}  // namespace hearth::http
