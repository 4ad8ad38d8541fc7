#pragma once

#include "actors/directory/service_view.hpp"
#include "actors/replication/operator_desk.hpp"
#include "nodes/common/process/node_process.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <vector>

namespace hearth::cli {

/// HistorySender brings the changes that wait in a directory's folder into the replicated log, and
/// deletes each file once that has it. It also files what no command here has recorded: a node list
/// that a root key has signed, perhaps offline, and a new setting of the service. Every directory
/// gives those the same id, so the history shows each once.
class HistorySender final : public HealthSource {
 public:
  /// Hands a request to the replicas, which answer later.
  using Post = std::function<void(replication::OperatorRequest)>;

  /// `process` and `service` outlive the last `poll`.
  HistorySender(const NodeProcess& process, const directory::ServiceView& service, Post post);

  /// Returns false if `reply` answers somebody else's request. Any thread.
  bool take(const replication::OperatorReply& reply);

  [[nodiscard]] HealthChecks checks() const override { return {}; }
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant now) override;

 private:
  static constexpr std::size_t in_flight_max = 16;

  void notice_list();
  void notice_settings();

  const NodeProcess& process_;
  const directory::ServiceView& service_;
  Post post_;
  Bytes list_seen_;
  directory::ServiceRecord settings_seen_;
  std::mutex mutex_;
  /// The operator's socket counts its ids up from 1.
  std::uint64_t last_id_ = std::uint64_t{1} << 63U;
  std::map<std::uint64_t, std::filesystem::path> in_flight_;
  std::vector<std::filesystem::path> recorded_;
};

}  // namespace hearth::cli
