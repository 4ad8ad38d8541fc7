#pragma once
// Keeps homes safe from the host's `exit` and `fork`. The library never destroys its own static
// objects. Those of RocksDB and OpenSSL are destroyed only after every home has stopped.

#include "messages/base/result.hpp"

namespace hearth::embed {

class EmbeddedHome;

/// Has `home` closed when the process exits. Error: `wrong_state` if it exits already.
[[nodiscard]] Result<void> close_at_exit(EmbeddedHome& home);
/// Undoes that. It waits while the process is closing its homes.
void forget_at_exit(EmbeddedHome& home);

/// Whether this process was forked while its parent had a home. It then has that home's locks and
/// descriptors, but none of its threads.
[[nodiscard]] bool has_inherited_homes();

}  // namespace hearth::embed
