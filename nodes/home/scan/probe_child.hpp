#pragma once

namespace hearth::home {

/// The whole life of a probe worker's child: answers until `socket` closes.
/// It returns, with an exit code, only if the process cannot be confined.
int run_probe_worker(int socket);

}  // namespace hearth::home
