#include "nodes/cluster/fleet/member.hpp"

#include "nodes/common/process/drain_socket.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <utility>

namespace hearth::cli {
namespace {

constexpr Millis join_patience{60'000};
/// The first directory's pod may see its node list two minutes after the other pods.
constexpr Millis pod_join_patience{240'000};
constexpr Millis join_pause{1000};
/// A killed predecessor at the same address keeps its session for 5 s.
constexpr Millis address_patience{10'000};
/// An edge keeps accepting for this long, until DNS and load balancers have seen it unready.
constexpr Millis edge_linger{15'000};
/// After its last stream is cut, a super-peer gets this long to report the usage.
constexpr Millis usage_patience{15'000};

Millis patience_with(ErrorCode code) {
  const bool is_pod = std::getenv("KUBERNETES_SERVICE_HOST") != nullptr;
  return code == ErrorCode::unreachable      ? (is_pod ? pod_join_patience : join_patience)
         : code == ErrorCode::already_exists ? address_patience
                                             : Millis{0};
}

}  // namespace

class FleetMember::Readiness final : public HealthSource {
 public:
  void set_leaving() { is_leaving_ = true; }

  [[nodiscard]] HealthChecks checks() const override {
    HealthCheck check{"member", {}, true};
    if (is_leaving_) {
      check.problems.emplace_back("it was asked to stop, and exits when it has drained");
    }
    return {check};
  }

  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::atomic<bool> is_leaving_ = false;
};

FleetMember::FleetMember(NodeOptions node, MemberOptions options, Role role, StopSource& signals)
    : node_(std::move(node)), options_(std::move(options)), role_(role), signals_(signals) {}

Result<bool> FleetMember::join() {
  if (!options_.tokens.is_set()) {
    return true;
  }
  HEARTH_TRY_VALUE(opened, JoinClient::open(node_, options_, role_));
  auto& client = client_.emplace(std::move(opened));
  const auto began = std::chrono::steady_clock::now();
  for (auto joined = client.join({}); !joined; joined = client.join({})) {
    if (std::chrono::steady_clock::now() - began >= patience_with(joined.error().code)) {
      return joined.error();
    }
    logs::warning("fleet.waiting", "not admitted yet", {{"why", joined.error().detail}});
    if (signals_.wait(join_pause)) {
      return false;
    }
  }
  // The process follows a copy: a root's new list omits every member, and such a file would end it.
  node_.node_list = node_.data / "node_list_joined";
  HEARTH_TRY(write_file(node_.node_list, client.list().bytes, 0644));
  return true;
}

void FleetMember::attach(NodeProcess& process, EdgeHooks edge) {
  if (client_) {
    process_ = &process;
    permit_ = client_->permit();
    edge_ = std::move(edge);
    readiness_ = std::make_shared<Readiness>();
    process.watch(readiness_);
  }
}

void FleetMember::detach() {
  rejoin_ = {};
  if (process_ != nullptr) {
    client_->learn(process_->signed_list());
  }
  process_ = nullptr;
  edge_ = {};
}

void FleetMember::leave() {
  if (!departure_ || role_ != Role::super_peer) {
    return;
  }
  auto left = client_->leave();
  if (left) {
    left = store_node_list(node_.data, client_->list());
  }
  if (left) {
    logs::info("fleet.left", "this super-peer is no longer listed");
  } else {
    logs::warning("fleet.not_left", "this super-peer may stay listed until a directory removes it",
                  {{"why", left.error().detail}});
  }
}

void FleetMember::fail(Error error) {
  signals_.fail(std::move(error));
}

std::optional<Result<void>> FleetMember::wait(Millis patience) {
  if (process_ != nullptr && role_ == Role::super_peer && !has_undrained_ && !departure_) {
    // The drain before its last exit is still in its log.
    has_undrained_ = ask_super_peer(node_.data, {0, false}).ok();
  }
  auto ended = signals_.wait(patience);
  if (process_ == nullptr || (ended && (!*ended || departure_))) {
    return ended;
  }
  const auto now = std::chrono::steady_clock::now();
  if (ended) {
    begin_departure(now);
  }
  keep_place(now);
  if (departure_ && departure_->is_over(is_idle(), now)) {
    return Result<void>();
  }
  return std::nullopt;
}

void FleetMember::begin_departure(Instant now) {
  logs::info("fleet.leaving", "draining before the exit; a second signal ends it now");
  readiness_->set_leaving();
  const auto time = options_.drain_time;
  if (role_ != Role::super_peer) {
    edge_.begin_drain();
    departure_.emplace(std::min(edge_linger, time), time, now);
    return;
  }
  departure_.emplace(Millis{0}, time + usage_patience, now);
  if (const auto drains = ask_super_peer(node_.data, {0, true, time}); !drains) {
    logs::warning("fleet.not_draining", "the drain may not have started",
                  {{"why", drains.error().detail}});
  }
}

bool FleetMember::is_idle() const {
  if (role_ != Role::super_peer) {
    return edge_.is_idle();
  }
  const auto shown = ask_super_peer(node_.data, {});
  if (!shown) {
    return false;
  }
  const auto& counts = shown.value().counts;
  return counts.homes + counts.tunnels + counts.streams + counts.bills == 0;
}

/// Directories refuse a super-peer that is not in their list, so it may never be sent that list.
void FleetMember::keep_place(Instant now) {
  if (rejoined_.valid()) {
    if (rejoined_.wait_for(Millis{0}) != std::future_status::ready) {
      return;
    }
    if (const auto joined = rejoined_.get(); !joined) {
      logs::warning("fleet.waiting", "not admitted again yet", {{"why", joined.error().detail}});
      return;
    }
    process_->offer_list(client_->list().bytes);
    if (edge_.take_permit && std::exchange(permit_, client_->permit()) != client_->permit()) {
      edge_.take_permit(client_->permit());
    }
  }
  client_->learn(process_->signed_list());
  const bool is_cut_off = !process_->has_directory();
  const bool has_place = client_->has_place() && !is_cut_off;
  const bool rejoins = rejoin_timer_.is_due(has_place, now);
  const auto serial = client_->list().list.serial;
  const bool owes_proof = has_place && client_->owes_proof();
  const bool proves =
      proof_timer_.is_due(!owes_proof, now) || (owes_proof && serial != proof_serial_);
  if (!rejoins && !proves) {
    return;
  }
  if (proves) {
    proof_serial_ = serial;
  } else if (is_cut_off) {
    // Otherwise the file's list, which has no members, could reach the directories through here.
    client_->reread_file();
  }
  std::packaged_task<Result<void>(std::stop_token)> task(
      [this, proves](const std::stop_token& stop) {
        return proves ? client_->prove(stop) : client_->join(stop);
      });
  rejoined_ = task.get_future();
  rejoin_ = std::jthread(std::move(task));
}

}  // namespace hearth::cli
