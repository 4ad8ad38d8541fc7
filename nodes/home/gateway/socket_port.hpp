#pragma once

#include "actors/client/fetch_port.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/home/gateway/library_client.hpp"

#include <memory>

namespace hearth::gateway {

/// The port of a gateway's streams, on the loop's thread. All three must outlive it.
[[nodiscard]] std::shared_ptr<client::FetchPort> socket_port(http::EventLoop& loop, DataPool& pool,
                                                             LibraryClient& library);

}  // namespace hearth::gateway
