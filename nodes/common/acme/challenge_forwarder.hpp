#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <deque>
#include <memory>

namespace hearth::https {

/// ChallengeForwarder connects the CA's TLS-ALPN-01 probes to lego's loopback port. Anybody can
/// send such a probe, so it carries 32 at a time, each for 10 s and 64 KiB in either direction.
/// Destroying it closes them.
class ChallengeForwarder final {
 public:
  ChallengeForwarder(http::EventLoop& loop, std::uint16_t port) : loop_(loop), port_(port) {}
  ChallengeForwarder(const ChallengeForwarder&) = delete;
  ChallengeForwarder& operator=(const ChallengeForwarder&) = delete;
  ~ChallengeForwarder();

  void forward(UniqueFd socket);

 private:
  class Probe;

  http::EventLoop& loop_;
  std::uint16_t port_;
  std::deque<std::weak_ptr<Probe>> probes_;  ///< Oldest first.
};

}  // namespace hearth::https
