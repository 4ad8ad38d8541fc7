#pragma once

#include "actors/fleet/member_timing.hpp"
#include "nodes/cluster/fleet/join_client.hpp"
#include "nodes/common/process/node_process.hpp"

#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <thread>

namespace hearth::cli {

/// FleetMember is the life of a super-peer or edge that joins with a token. It stands between the
/// process and its signals: it joins again when the node has lost its place, proves its token after
/// each signature of a root key, and turns the first request to stop into a drain. A second one
/// ends the drain. Without a token it changes nothing.
///
/// On one thread: `join`; open the process with `node()` and this as its `StopSource`; `attach`;
/// start and serve; `detach`; stop the process; `leave`.
class FleetMember final : public StopSource {
 public:
  /// What only an edge has. All are called on the thread of `serve`.
  struct EdgeHooks {
    std::function<void()> begin_drain;
    std::function<bool()> is_idle;
    std::function<void(Bytes)> take_permit;
  };

  /// `role` is `super_peer`, or `client` for an edge. `signals` outlives the member.
  FleetMember(NodeOptions node, MemberOptions options, Role role, StopSource& signals);

  /// Tries for up to a minute while no directory answers. Returns false if it was asked to stop
  /// meanwhile. Errors: those of `JoinClient`.
  [[nodiscard]] Result<bool> join();
  [[nodiscard]] const NodeOptions& node() const { return node_; }

  /// Call it before `process.start`.
  void attach(NodeProcess& process, EdgeHooks edge = {});
  /// Afterwards neither the process nor the hooks are used.
  void detach();
  /// Takes a super-peer that has drained out of the list. A failure is only logged, because the
  /// directories strike it later.
  void leave();

  [[nodiscard]] std::optional<Result<void>> wait(Millis patience) override;
  void fail(Error error) override;

 private:
  class Readiness;

  void keep_place(Instant now);
  void begin_departure(Instant now);
  [[nodiscard]] bool is_idle() const;

  NodeOptions node_;
  MemberOptions options_;
  Role role_;
  StopSource& signals_;
  std::optional<JoinClient> client_;  ///< Empty without a token. `rejoin_` borrows it.
  NodeProcess* process_ = nullptr;
  EdgeHooks edge_;
  Bytes permit_;  ///< The one that the edge shows.
  std::shared_ptr<Readiness> readiness_;
  bool has_undrained_ = false;
  std::optional<fleet::Departure> departure_;
  fleet::RejoinTimer rejoin_timer_;
  fleet::RejoinTimer proof_timer_;
  std::uint64_t proof_serial_ = 0;      ///< Of the list for which a proof was last begun.
  std::future<Result<void>> rejoined_;  ///< Valid from the start of `rejoin_` until it is read.
  std::jthread rejoin_;
};

}  // namespace hearth::cli
