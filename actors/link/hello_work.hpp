#pragma once

#include "messages/base/types.hpp"
#include "messages/seal/noise.hpp"

#include <cstdint>
#include <optional>

namespace hearth::link {

/// HelloWork is the responder's side of a Noise handshake, which is half of what a new session
/// costs a server. It shares nothing with its link, so that any thread may `run` it.
struct HelloWork {
  seal::NoiseHandshake handshake;
  Bytes hello;
  std::optional<Bytes> answer = {};  ///< The handshake reply. Stays empty if the handshake fails.
  std::uint64_t connection = 0;

  void run() {
    if (!handshake.read(hello)) {
      return;
    }
    if (const auto written = handshake.write({}); written && handshake.done()) {
      answer = written.value();
    }
  }
};

}  // namespace hearth::link
