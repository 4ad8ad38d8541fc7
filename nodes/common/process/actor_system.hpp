#pragma once

#include "nodes/common/link/socket_loop.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>

namespace hearth::cli {

/// How CAF runs in a process of Hearth.
struct SystemConfig : caf::actor_system_config {
  SystemConfig() {
    load<caf::io::middleman>();
    load<SocketLoop::Scheduler>();
    set("scheduler.max-threads", std::size_t{1});
    // Messages are small: a second read would find nothing, nearly always.
    set("middleman.max-consecutive-reads", std::size_t{1});
  }
};

}  // namespace hearth::cli
