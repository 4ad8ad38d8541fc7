#pragma once

#include "nodes/common/link/data_pool.hpp"
#include "nodes/drills/stress/node_host.hpp"
#include "nodes/drills/stress/plan.hpp"
#include "nodes/drills/stress/report.hpp"
#include "nodes/drills/stress/track_set.hpp"
#include "nodes/home/local/stream_server.hpp"

namespace hearth::stress {

/// What the homes and clients of a run share. It outlives them, and they use it on `loop`'s thread.
struct LoadContext {
  const Plan& plan;
  const TrackSet& tracks;
  http::EventLoop& loop;
  NodeHost& host;
  home::StreamServer& stream_server;
  DataPool& data_pool;
  Tally& tally;
};

}  // namespace hearth::stress
