#include "nodes/launch/serve.hpp"

#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/cluster/admin/stopped_directory.hpp"
#include "nodes/cluster/roles/disk_reserve.hpp"
#include "nodes/cluster/roles/roster.hpp"
#include "nodes/cluster/roles/server_overview.hpp"
#include "nodes/cluster/roles/service_files.hpp"
#include "nodes/cluster/roles/store_settings.hpp"
#include "nodes/common/health/disk_health.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/journal.hpp"
#include "nodes/common/support/network/public_address.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/program/stop_signals.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/launch/first_start.hpp"
#include "nodes/launch/port_book.hpp"
#include "nodes/launch/server_admin.hpp"
#include "nodes/launch/server_edge.hpp"
#include "nodes/launch/server_setup_text.hpp"
#include "nodes/launch/supervisor.hpp"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;
using Port = ServerEntry::Port;

Error needs_address() {
  return {ErrorCode::value_invalid,
          "--public is needed at the first start: give the DNS name or IP address at which "
          "households reach this machine"};
}

/// What the flags say of this server. What they leave out is empty.
Result<ServerEntry> entry_from(const ServeFlags& flags) {
  if (!flags.region.empty() && !seal::is_region(flags.region)) {
    return Error{ErrorCode::value_invalid, "--region must be 1 to 16 of a-z, 0-9 and '-'"};
  }
  HEARTH_TRY_VALUE(address, flags.address.empty() ? Result(seal::Endpoint{})
                                                  : parse_server_address(flags.address));
  return ServerEntry{address, flags.region, {}, {}};
}

/// A folder that the cluster has gone on without may hold the only copy of the changes that were
/// lost. Nothing records the refusal, because the directory that answers may be a stolen one.
Result<void> check_history(const ServerFolder& folder) {
  const auto own = stored_term(folder.path() / "directory", folder.cluster().groups);
  if (own == 0 || !replication::predates_recovery(own, ask_for_term(folder.list()))) {
    return {};
  }
  return Error{ErrorCode::wrong_role,
               fmt::format("{} is from before the cluster was recovered or restored, so its "
                           "accounts may contradict the cluster's, and it cannot be admitted. Move "
                           "the folder aside, and start with an empty one, --public and --join",
                           folder.path().string())};
}

/// Once the server has joined, its invitation's file may be deleted and its store is remembered.
Result<void> check_first_join(const ServeFlags& flags, const Result<Invitation>& invitation,
                              const std::string& store) {
  if (!flags.invitation || ServerFolder::is_set_up(flags.data)) {
    return {};
  }
  HEARTH_TRY(invitation);
  HEARTH_TRY_VALUE(own, absolute_path(fs::path(flags.data) / "store"));
  if (!flags.store.empty() || own != store) {
    return {};
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("servers need one store that all of them reach, or each finds only its "
                           "own avatars, packages and events: give this one and the others the "
                           "same --store FOLDER or s3://BUCKET/PREFIX (docs/operating/store.md). "
                           "To do without, give it `--store {}`",
                           own.string())};
}

/// The entry with which the server in `data` ran last, read without changing its folder.
std::optional<ServerEntry> remembered_entry(const fs::path& data) {
  const auto cluster = load_cluster(data / "cluster.toml");
  const auto filed =
      cluster ? load_node_list(data / "node_list", cluster.value()) : cluster.error();
  const auto own = load_identity(data / "directory" / "identity");
  if (!filed || !own) {
    return std::nullopt;
  }
  const auto servers = servers_of(filed.value().list);
  const auto found = std::ranges::find(servers, own.value().id, &ServerEntry::id);
  return found == servers.end() ? std::nullopt : std::optional(*found);
}

/// The roles would find a taken port only after the cluster is founded, or its list signed anew.
Result<void> check_server_ports(const ServeFlags& flags, const ServerEntry& given,
                                ServerEdge& edge) {
  HEARTH_TRY(edge.check_ports());
  const auto self = flags.address.empty() ? remembered_entry(flags.data) : given;
  if (!self) {
    return {};
  }
  for (const auto port : {Port::control, Port::data, Port::directory, Port::super_peer_admin,
                          Port::directory_admin}) {
    const auto free =
        up::check_free({port > Port::directory ? flags.admin : "::", self->port(port)});
    if (!free && free.error().code == ErrorCode::in_use) {
      return Error{ErrorCode::in_use, free.error().detail +
                                          "; stop the program that has the port, or choose other "
                                          "ports with --public HOST:PORT"};
    }
  }
  return {};
}

/// Checks the ports and takes the folder's lock. Only then may a full disk cost the reserve.
Result<std::unique_ptr<DataFolder>> take_server_folder(const ServeFlags& flags,
                                                       const ServerEntry& given, ServerEdge& edge) {
  // A server that runs in this folder has the ports too, and the lock's error explains that better.
  const bool is_running = is_in_use(flags.data);
  HEARTH_TRY(is_running ? Result<void>() : check_server_ports(flags, given, edge));
  auto lock = DataFolder::open(flags.data, ServerFolder::role);
  if (!lock && lock.error().code == ErrorCode::disk_full) {
    draw_on_disk_reserve(flags.data);
    lock = DataFolder::open(flags.data, ServerFolder::role);
  }
  HEARTH_TRY(lock && is_running ? check_server_ports(flags, given, edge) : Result<void>());
  return lock;
}

/// Opens a folder that has run before. One that is refused stays as it is, in every file.
Result<ServerFolder> resume(const fs::path& data, const Result<Invitation>& invitation,
                            const NodeId& self) {
  const auto more = invitation ? invitation.value().addresses : std::vector<seal::Endpoint>();
  HEARTH_TRY_VALUE(folder, ServerFolder::read(data, more));
  if (!folder.find(self)) {
    HEARTH_TRY(check_history(folder));
  }
  HEARTH_TRY(invitation ? folder.keep_invitation(invitation.value()) : Result<void>());
  HEARTH_TRY(folder.store_list());
  return std::move(folder);
}

/// Makes the keys that are missing, founds or joins the cluster, and completes `self`.
Result<ServerFolder> set_up(const fs::path& data, const ServeFlags& flags,
                            const Result<Invitation>& invitation, ServerEntry& self) {
  HEARTH_TRY_VALUE(directory, init_node_folder(data / "directory", "directory"));
  HEARTH_TRY_VALUE(super_peer, init_node_folder(data / "super-peer", "super-peer"));
  self.directory = directory.keys;
  self.super_peer = super_peer.keys;
  self.region = flags.region.empty() ? self.own_region() : flags.region;
  const bool is_new = !ServerFolder::is_set_up(data);
  if (is_new) {
    HEARTH_TRY(invitation ? ServerFolder::join(data, invitation.value())
                          : ServerFolder::found(data, self, SystemClock().now()));
  }
  HEARTH_TRY_VALUE(folder, resume(data, is_new ? Error{} : invitation, self.id()));
  const auto listed = folder.find(self.id());
  if (listed) {
    self.address = flags.address.empty() ? listed->address : self.address;
    self.region = flags.region.empty() ? listed->region : self.region;
  } else if (!flags.invitation) {
    return Error{ErrorCode::identity_unknown,
                 fmt::format("the directory in {} is not in the node list: it was retired, never "
                             "admitted, or has lost its data. Give --public and --join to ask "
                             "another server to admit it, or restore the accounts from an export",
                             data.string())};
  }
  if (self.address.host.empty()) {
    return needs_address();
  }
  return std::move(folder);
}

/// Makes the changes to the list that this machine has the keys for.
Result<void> update_entry(ServerFolder& folder, const ServerEntry& self) {
  const auto listed = folder.find(self.id());
  if (!listed || *listed == self) {
    return {};
  }
  if (listed->address == self.address && listed->region == self.region) {
    return folder.replace_super_peer(self);
  }
  if (listed->address != self.address) {
    write_stderr(fmt::format(
        "Warning: a household that knows no other address than {} must start once with --join and "
        "a current invitation.\n",
        to_text(listed->address)));
  }
  const auto roots = folder.root_files();
  return roots.empty() ? Result<void>()
                       : folder.sign_own_entry(self, roots.front(), SystemClock().now());
}

/// Lets the processes on this machine reach the server without its router.
std::vector<UniqueFd> claim_ports(const ServerEntry& self, const ServerEdge& edge) {
  std::vector<UniqueFd> claims;
  for (const auto port : {Port::control, Port::data, Port::directory}) {
    claims.push_back(claim_endpoint({self.address.host, self.port(port)}));
  }
  // An edge on loopback has its proxy on this machine. Other ports may be the router's alone.
  if (edge.is_on() && (edge.bound().port == edge.service.port || is_loopback(edge.bound()))) {
    claims.push_back(claim_endpoint({any_edge, edge.service.port}));
  }
  return claims;
}

/// Returns false if a signal came first.
Result<bool> wait_for_admission(ServerFolder& folder, const ServerEntry& self, bool json) {
  if (folder.find(self.id()) == self) {
    return true;
  }
  if (json) {
    std::puts(json_object({{"admissionRequest", json_text(admission_request(self))}}).c_str());
    std::fflush(stdout);
  }
  write_stderr(
      fmt::format("{}Then type this on a running server, with the file of a root key for KEY:\n\n"
                  "    hearth cluster admit '{}' --root KEY\n\n"
                  "Leave out --root if the keys are still in that server's folder.\n"
                  "Waiting to be admitted.\n",
                  ports_text(self), admission_request(self)));
  for (StopSignals stop; !stop.wait(Millis{1000});) {
    HEARTH_TRY_VALUE(again, ServerFolder::open(folder.path()));
    folder = std::move(again);
    if (folder.find(self.id()) == self) {
      return true;
    }
  }
  return false;
}

up::ProcessPlan process_of(const std::string& role, const fs::path& data, const ServerEntry& self,
                           const ServeFlags& flags, const ServerEdge& edge) {
  const bool is_directory = role == "directory";
  const bool is_edge = role == "edge";
  const auto admin = self.port(is_edge        ? Port::edge_admin
                               : is_directory ? Port::directory_admin
                                              : Port::super_peer_admin);
  up::ProcessPlan plan{role, role, {}, data / role, {role, "--isolated"}};
  const auto add = [&plan](const char* flag, const std::string& value) {
    plan.arguments.insert(plan.arguments.end(), {flag, value});
  };
  add("--data", plan.data);
  add("--cluster", data / "cluster.toml");
  add("--node-list", data / "node_list");
  // The edge's port wraps around if the server has one of the highest first ports.
  std::ranges::copy(admin_arguments(flags, admin < self.address.port ? std::uint16_t{0} : admin),
                    std::back_inserter(plan.arguments));
  add("--log-level", flags.log_level);
  add("--log-format", "logfmt");
  if (is_edge) {
    std::ranges::copy(edge.listen_flags(), std::back_inserter(plan.arguments));
    add("--region", self.region);
    return plan;
  }
  add("--listen",
      fmt::format("[::]:{}", self.port(is_directory ? Port::directory : Port::control)));
  if (!is_directory) {
    add("--data-listen", fmt::format("[::]:{}", self.port(Port::data)));
  }
  return plan;
}

/// Those that the domain's DNS records should name.
std::vector<std::string> public_hosts(const ServerFolder& folder) {
  return edge_hosts(folder.path() / "directory", folder.list()).with_edge;
}

/// Comes before the DNS records, which would otherwise invite the operator to create a typo.
std::string other_domain_text(const ServerFolder& folder, const ServerEdge& edge) {
  const auto agreed = stored_service_record(folder.path() / "directory").edges;
  if (agreed.domain.empty() || agreed == edge.service || servers_of(folder.list()).size() == 1) {
    return {};
  }
  return fmt::format(
      "\nThe service's domain is {0}:{1} so far. If you did not mean to change it,\n"
      "restart with `--domain {0}:{1}`, and create none of the records below.\n"
      "Otherwise give the new domain to every server that has an edge.\n",
      agreed.domain, agreed.port);
}

/// `invitation` is empty where it must not or cannot be shown.
std::string summary_text(const ServerFolder& folder, const ServerEntry& self,
                         const ServerEdge& edge, const std::string& invitation) {
  auto text = fmt::format("\nHearth serves at {}.\n{}\n", self.address.host, ports_text(self));
  text +=
      invitation.empty()
          ? "`hearth invite` prints the invitation.\n"
          : fmt::format("The invitation, with which anybody can create an account here:\n\n{}\n",
                        invitation);
  text +=
      "\nOn the PC with the media:  hearth home --join INVITATION --account NAME --media FOLDER\n"
      "On every other computer:   hearth gateway --join INVITATION\n";
  text +=
      edge.is_on() ? other_domain_text(folder, edge) + edge_text(edge, public_hosts(folder)) : "";
  if (const auto roots = folder.root_files(); roots.size() > 1) {
    text += fmt::format(
        "\nThe root keys are {} and {} in {}.\nWhoever copies both can take the service over, so "
        "move each to an offline medium, with a copy of cluster.toml.\n"
        "They are needed only to add, move, remove or restore a server.\n",
        roots.front().filename().string(), roots.back().filename().string(),
        folder.path().string());
  }
  return text;
}

std::string edge_json(const ServerEdge& edge, const std::string& host) {
  return !edge.is_on()
             ? "null"
             : json_object({{"domain", json_text(edge.service.domain)},
                            {"port", std::to_string(edge.service.port)},
                            {"listen", json_text(to_text(edge.bound()))},
                            {"dns", json_text(dns_record("*." + edge.service.domain, host))}});
}

std::string records_json(const ServerEdge& edge, const ServerFolder& folder) {
  auto records = edge.is_on() ? dns_records(edge.service.domain, public_hosts(folder))
                              : std::vector<std::string>();
  for (auto& record : records) {
    record = json_text(record);
  }
  return json_array(records);
}

Result<void> announce_server(const ServerFolder& folder, const ServerEntry& self,
                             const ServeFlags& flags, const ServerEdge& edge) {
  HEARTH_TRY(edge.remember(folder.path()));
  const auto invitation = folder.invitation();
  const auto line = invitation ? invitation_text(invitation.value()) : std::string();
  // Any output but a terminal may be a log. A script that asks for JSON reads it itself.
  const bool may_show = flags.json ? !is_journal(STDOUT_FILENO) : ::isatty(STDOUT_FILENO) == 1;
  const auto shown = may_show ? line : std::string();
  const auto port = [&self](Port which) { return std::to_string(self.port(which)); };
  const auto ports = json_array({port(Port::control), port(Port::data), port(Port::directory)});
  const auto text = flags.json ? json_object({{"host", json_text(self.address.host)},
                                              {"ports", ports},
                                              {"invitation", json_text_or_null(shown)},
                                              {"edge", edge_json(edge, self.address.host)},
                                              {"dnsRecords", records_json(edge, folder)}}) +
                                     "\n"
                               : summary_text(folder, self, edge, shown);
  std::fputs(text.c_str(), stdout);  // The server runs on where nobody can read it.
  std::fflush(stdout);
  return invitation && !flags.invite_file.empty() ? write_file(flags.invite_file, line + "\n", 0600)
                                                  : Result<void>();
}

void warn_of_new_urls(const ServeFlags& flags, const ServerEdge& edge) {
  ServeFlags remembered;
  remembered.data = flags.data;
  if (const auto before = ServerEdge::choose(remembered);
      before && before.value().is_on() && before.value().service != edge.service) {
    write_stderr(fmt::format(
        "Warning: this server leaves {}:{}. If the service follows, phones and TVs must sign in "
        "again, and links that were sent stop working.\n",
        before.value().service.domain, before.value().service.port));
  }
}

}  // namespace

Result<int> serve(const ServeFlags& flags) {
  HEARTH_TRY(check_admin_flags(flags));
  auto entry = entry_from(flags);
  if (entry && flags.address.empty() && !ServerFolder::is_set_up(flags.data)) {
    return needs_address();
  }
  const auto store = entry ? shared_store_location(flags.data, flags.store) : entry.error();
  auto chosen = store ? ServerEdge::choose(flags) : store.error();
  up::Supervisor::block_signals();
  // A founding that was interrupted has its root keys already.
  if (chosen && chosen.value().is_on() && !flags.invitation &&
      !is_there(fs::path(flags.data) / "cluster.toml")) {
    HEARTH_TRY(check_domain_is_free(chosen.value().service));
  }
  HEARTH_TRY_VALUE(edge, chosen);
  const auto invitation = flags.invitation ? read_invitation(*flags.invitation) : Error{};
  HEARTH_TRY(check_first_join(flags, invitation, store.value()));
  auto& self = entry.value();
  HEARTH_TRY_VALUE(lock, take_server_folder(flags, self, edge));
  warn_of_new_urls(flags, edge);
  const auto& data = lock->path();
  HEARTH_TRY_VALUE(folder, set_up(data, flags, invitation, self));
  HEARTH_TRY(update_entry(folder, self));
  if (!flags.store.empty()) {
    HEARTH_TRY(remember_store(data, store.value()));
  }
  HEARTH_TRY_VALUE(is_admitted, wait_for_admission(folder, self, flags.json));
  if (!is_admitted) {
    return static_cast<int>(ExitCode::ok);
  }
  HEARTH_TRY(edge.prepare(data));
  refill_disk_reserve(data);
  if (const auto problem = disk_problem(data)) {
    write_stderr(fmt::format("Warning: {}.\n", *problem));
  }
  const auto claims = claim_ports(self, edge);
  up::SupervisorOptions options;
  options.before_start = [&data] { draw_on_disk_reserve(data); };
  options.program = "/proc/self/exe";
  options.plan.service = {process_of("directory", data, self, flags, edge),
                          process_of("super-peer", data, self, flags, edge)};
  if (edge.is_on()) {
    options.plan.service.push_back(process_of("edge", data, self, flags, edge));
  }
  for (auto& process : options.plan.service) {
    process.arguments.insert(process.arguments.end(), {"--store", store.value()});
  }
  options.all_ready = [&, is_first = true](const auto& /*running*/) mutable {
    return std::exchange(is_first, false) ? announce_server(folder, self, flags, edge)
                                          : Result<void>();
  };
  const auto ending = up::Supervisor(std::move(options)).run();
  if (!ending.line.empty()) {
    write_stderr(ending.line + "\n");
  }
  return ending.exit_code;
}

}  // namespace hearth::cli
