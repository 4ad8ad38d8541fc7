#pragma once

#include "actors/client/fetch_port.hpp"
#include "sim/world/sim_pool.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace hearth::sim {

using AskSession = std::function<void(client::Question, client::FetchPort::OnAnswer)>;

/// The port of a simulated client's streams. It must not be called after the end of `pool`.
[[nodiscard]] std::shared_ptr<client::FetchPort> sim_fetch_port(Timers& timers, SimPool& pool,
                                                                std::vector<AddressRange> subnets,
                                                                AskSession ask_session);

}  // namespace hearth::sim
