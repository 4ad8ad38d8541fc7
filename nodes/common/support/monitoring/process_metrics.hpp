#pragma once

#include "nodes/common/support/monitoring/metrics.hpp"

namespace hearth {

/// Adds the `process_*` metrics that Prometheus' client libraries define: resident memory, open
/// and allowed descriptors, CPU time and start time. One that /proc does not give is left as it
/// was.
void observe_process(Metrics& metrics);

}  // namespace hearth
