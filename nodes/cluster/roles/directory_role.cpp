#include "actors/replication/quorum_recovery.hpp"
#include "actors/replication/replicas.hpp"
#include "actors/roles/directory_roles.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/fleet/admission.hpp"
#include "nodes/cluster/roles/certificate_file.hpp"
#include "nodes/cluster/roles/certificate_orders.hpp"
#include "nodes/cluster/roles/export_health.hpp"
#include "nodes/cluster/roles/history_sender.hpp"
#include "nodes/cluster/roles/replica_health.hpp"
#include "nodes/cluster/roles/roles.hpp"
#include "nodes/cluster/roles/roster.hpp"
#include "nodes/cluster/roles/server_overview.hpp"
#include "nodes/cluster/roles/service_files.hpp"
#include "nodes/common/process/avatar_workers.hpp"
#include "nodes/common/process/log_copy.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "nodes/common/process/password_workers.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "storage/rocks_event_log.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace hearth::cli {

namespace {

/// What is wrong with the log of a directory, and how it comes back: never under the same id.
Error with_way_back(const Error& error, const DirectoryOptions& options) {
  const auto& data = options.node.data;
  // A folder is made with its log first, and then the keys.
  const bool is_gone = error.code == ErrorCode::not_found && is_there(data / "identity") &&
                       !is_there(data / "log" / "acked");
  if (!is_gone && error.code != ErrorCode::log_lost && error.code != ErrorCode::log_corrupt) {
    return error;
  }
  // The storage layer goes on to advise a backup, with which a directory would vote twice.
  const auto cause = error.detail.substr(0, error.detail.rfind(". Keep a copy"));
  const auto* remedy = exports::server_above(data)
                           ? "move the folder of `hearth serve` aside. If it was the only server, "
                             "restore it from an "
                             "export. Otherwise start it with --join"
                           : "make a new one with `hearth node init directory --data FOLDER`";
  return {is_gone ? ErrorCode::log_lost : error.code,
          data.string() +
              " has lost what this directory promised, so it must not "
              "vote under its old id (" +
              (is_gone ? "its keys are there, and its log is not" : cause) + "): " + remedy +
              ", and let it take this one's place with `hearth cluster admit NEW --replace OLD`"};
}

/// The service's findings name hosts, so only the operator's socket has them, and /readyz does not.
HealthChecks operators_checks(const NodeProcess& process, const CertificateFile& certificates,
                              const directory::ServiceView& service,
                              const CertificateOrders& orders, const Roster& roster) {
  auto all = process.link_checks();
  std::ranges::copy(certificates.checks(), std::back_inserter(all));
  auto found = service_findings(service.state());
  // Directories that run by themselves need not take avatars, so they may do without a store.
  if (!exports::server_above(process.data())) {
    found.warnings.clear();
  }
  std::ranges::move(orders.warnings(), std::back_inserter(found.warnings));
  auto drains = roster.drains();
  std::ranges::move(drains.warnings, std::back_inserter(found.warnings));
  for (const auto& warning : found.warnings) {
    found.problems.push_back(std::string(OperatorSocket::warning_prefix) + warning);
  }
  all.push_back({"service", std::move(found.problems)});
  all.push_back({"roster", roster.findings()});
  all.push_back({"drained", std::move(drains.problems)});
  all.push_back({"restarts", roster.restarting_servers()});
  all.push_back({"requests", roster.failing_servers()});
  return all;
}

std::function<Result<void>()> log_copier(const NodeProcess& process) {
  return [&process] { return process.log().copy_to(LogCopy::path_in(process.data()).string()); };
}

std::function<void(TelemetryEvent)> event_emitter(
    NodeProcess& process, const std::shared_ptr<EventDump>& dump,
    const std::shared_ptr<CertificateOrders>& orders) {
  return [&process, dump, orders](TelemetryEvent event) {
    orders->take(event, process.metrics());
    dump->emit(std::move(event));
  };
}

/// A key that the newest list has removed is no root key any more.
std::function<bool(const SigningKey&)> root_check(const NodeProcess& process) {
  return [&process, pinned = process.roots()](const SigningKey& key) {
    return std::ranges::contains(seal::root_history(process.signed_list(), pinned).back(), key);
  };
}

/// CopyWatch advances the folder's mark at the start and the stop. A copy stays marked as one, also
/// across restarts, until it has its vote back in every group.
class CopyWatch final : public HealthSource {
 public:
  CopyWatch(std::filesystem::path data, std::shared_ptr<const ReplicaHealth> replicas)
      : data_(std::move(data)),
        replicas_(std::move(replicas)),
        is_copy_(backup::is_copied_folder(data_)) {
    backup::renew_mark(data_);
  }

  [[nodiscard]] bool is_copy() const { return is_copy_; }
  void finish() {
    poll({});
    backup::renew_mark(data_);
  }

  [[nodiscard]] HealthChecks checks() const override { return {}; }
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant /*now*/) override {
    if (is_copy_ && replicas_->votes_everywhere() && backup::forget_mark(data_)) {
      is_copy_ = false;
      backup::renew_mark(data_);
    }
  }

 private:
  std::filesystem::path data_;
  std::shared_ptr<const ReplicaHealth> replicas_;
  bool is_copy_;
};

/// Hands each reply of the replicas to whoever has asked.
std::function<void(replication::OperatorReply)> reply_router(
    OperatorSocket& socket, const std::shared_ptr<ReplicaHealth>& replicas,
    const std::shared_ptr<HistorySender>& history) {
  return [&socket, replicas, history](const replication::OperatorReply& reply) {
    if (reply.id == ReplicaHealth::request_id) {
      replicas->take(reply.answer);
    } else if (!history->take(reply)) {
      socket.answer(reply);
    }
  };
}

}  // namespace

Result<void> run_directory(const DirectoryOptions& options, StopSignals& stop) {
  auto opened = NodeProcess::open(options.node, Role::directory, "directory", options.listen, stop);
  if (!opened) {
    return with_way_back(opened.error(), options);
  }
  auto& process = *opened.value();
  LogCopy::clear_left_over(process.data());
  const auto dump = EventDump::open(process, options.node, "directory");
  if (!dump) {
    return dump.error();
  }
  const auto orders = std::make_shared<CertificateOrders>();
  const auto emit = event_emitter(process, dump.value(), orders);
  const ServiceFiles files(process.identity().id, process.data(),
                           options.node.store ? options.node.store->location() : "");
  const auto& service = files.view();
  service->set_own(&directory::ServiceSettings::quota,
                   directory::quota_setting(process.membership().quota_bytes));
  const auto certificates = std::make_shared<CertificateFile>(options.node.cluster, service);
  process.watch(certificates);
  Roster roster(process, service, {});
  ServerOverview overview(process, *service, roster);
  const auto checks = [&process, certificates, service, orders, &roster] {
    return operators_checks(process, *certificates, *service, *orders, roster);
  };
  ActorInput<replication::OperatorRequest> input;
  const auto post = [&input](replication::OperatorRequest order) { input.post(std::move(order)); };
  HEARTH_TRY_VALUE(listening,
                   OperatorSocket::serve(process.data(), {post, log_copier(process), checks}));
  auto& socket = *listening;
  const auto groups = process.membership().groups;
  const auto replicas = std::make_shared<ReplicaHealth>(
      groups, post, emit, replication::highest_term(process.log(), groups) > 0);
  process.watch(replicas);
  process.watch(std::make_shared<ExportHealth>(process.data()));
  const auto history = std::make_shared<HistorySender>(process, *service, post);
  process.watch(history);
  const auto answer = reply_router(socket, replicas, history);
  HEARTH_TRY_VALUE(admission, admission_actors(process, options.admission));
  const auto mark = std::make_shared<CopyWatch>(process.data(), replicas);
  process.watch(mark);
  PasswordWorkers passwords;
  AvatarWorkers avatars(options.node.store);
  auto actors =
      directory_actors(process.membership(), process.clock(),
                       {answer, input.spawned(), [&process] { return process.clock_ahead(); }, emit,
                        [&overview](auto leader) { overview.watch_leader(std::move(leader)); }},
                       [&passwords](directory::DerivePassword wanted, PasswordWorkers::Done done) {
                         passwords.work(std::move(wanted), std::move(done));
                       },
                       {.group = {.raft = {}, .is_copy = mark->is_copy()},
                        .avatars = options.node.store ? avatars.port() : nullptr,
                        .service = service,
                        .is_root = root_check(process)});
  actors.insert(actors.end(), admission.begin(), admission.end());
  actors.insert(actors.end(), {dump.value()->actor(), roster.actor()});
  auto served = process.start(std::move(actors), [service] { return service->homes_online(); });
  if (served) {
    served = process.serve({});
  }
  passwords.stop();
  avatars.stop();
  dump.value()->finish(served);
  process.stop();
  mark->finish();
  return served ? served : Result<void>(with_way_back(served.error(), options));
}

}  // namespace hearth::cli
