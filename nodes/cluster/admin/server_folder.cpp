#include "nodes/cluster/admin/server_folder.hpp"

#include "messages/seal/random.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/account/joined_cluster.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* server_list_file = "node_list";

Invitation invitation_to(const std::vector<ServerEntry>& servers, const Cluster& cluster,
                         BytesView signed_list, const seal::SignUpSecret& secret) {
  Invitation invitation{
      {}, fingerprint_of(seal::root_history(signed_list, cluster.roots).back()), secret};
  for (const auto& server : servers) {
    if (invitation.addresses.size() < Invitation::addresses_max) {
      invitation.addresses.push_back(
          {server.address.host, server.port(ServerEntry::Port::directory)});
    }
  }
  return invitation;
}

}  // namespace

Result<void> check_owner(const fs::path& path) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0 || status.st_uid == ::geteuid()) {
    return {};
  }
  const auto* owner = ::getpwuid(status.st_uid);
  return Error{ErrorCode::not_allowed,
               fmt::format("{} belongs to another user: put `sudo -u {}` before this command",
                           path.string(), owner == nullptr ? "OWNER" : owner->pw_name)};
}

ServerFolder::ServerFolder(fs::path path, Cluster cluster, SignedList nodes)
    : path_(std::move(path)), cluster_(std::move(cluster)), nodes_(std::move(nodes)) {}

bool ServerFolder::is_set_up(const fs::path& path) {
  // A damaged file counts, so that it is reported and not overwritten.
  const auto cluster = load_cluster(path / trust::cluster_file);
  return cluster ? !cluster.value().founders.empty() : cluster.error().code != ErrorCode::not_found;
}

Result<void> ServerFolder::found(const fs::path& path, const ServerEntry& server, WallTime now) {
  // Only a founding that was interrupted is repeated. A second one would strike the other servers.
  const bool has_run = is_there(path / "directory" / "node_list_followed");
  if (has_run ||
      (is_there(path / server_list_file) && !is_there(path / trust::root_files.front()))) {
    return Error{ErrorCode::already_exists,
                 fmt::format("{} belongs to a cluster but has no complete cluster.toml: "
                             "restore that file from a backup",
                             path.string())};
  }
  HEARTH_TRY_VALUE(cluster, trust::make_trust_root(path, role, Cluster{}.groups));
  const auto invitation =
      invitation_to({server}, cluster, {}, seal::random_id<seal::SignUpSecret>());
  cluster.name = cluster_name_of(invitation.roots);
  HEARTH_TRY(save_cluster(path / trust::cluster_file, cluster));
  HEARTH_TRY(save_invitation(path, invitation));
  const trust::ListOrder order{path / trust::cluster_file,
                               path / trust::root_files.front(),
                               path / server_list_file,
                               trust::node_list_life,
                               true,
                               seal::sign_up_key_of(invitation.secret)};
  HEARTH_TRY(trust::sign_nodes(order, server.nodes(), now));
  return {};
}

Result<void> ServerFolder::join(const fs::path& path, const Invitation& invitation) {
  HEARTH_TRY(account::join_cluster(invitation, path));
  HEARTH_TRY_VALUE(folder, open(path));
  auto& cluster = folder.cluster_;
  if (!cluster.founders.empty()) {
    return {};
  }
  // All that a directory that joins must know of the founders is that it is not one of them.
  for (const auto& server : servers_of(folder.list())) {
    cluster.founders.push_back(server.id());
  }
  return save_cluster(path / trust::cluster_file, cluster);
}

Result<void> ServerFolder::keep_invitation(Invitation given) const {
  // A command line that is used at every start may hold an invitation that was replaced here.
  if (const auto current = invitation()) {
    given.secret = current.value().secret;
  }
  return account::join_cluster(given, path_);
}

Result<ServerFolder> ServerFolder::open(const fs::path& path) {
  HEARTH_TRY_VALUE(folder, read(path));
  HEARTH_TRY(folder.store_list());
  return std::move(folder);
}

Result<void> ServerFolder::store_list() const {
  const auto filed = read_file(path_ / server_list_file, nodes_.bytes.size());
  return filed && filed.value() == nodes_.bytes
             ? Result<void>()
             : write_file(path_ / server_list_file, nodes_.bytes, 0644);
}

Result<ServerFolder> ServerFolder::read(const fs::path& path,
                                        const std::vector<seal::Endpoint>& more) {
  HEARTH_TRY(check_owner(path));
  if (const auto found = role_of_folder(path); !found || found.value() != role) {
    return Error{
        ErrorCode::not_found,
        fmt::format("{} is not the data folder of `hearth serve`: type this on the server, "
                    "with the same --data",
                    path.string())};
  }
  HEARTH_TRY_VALUE(cluster, load_cluster(path / trust::cluster_file));
  HEARTH_TRY_VALUE(filed, load_node_list(path / server_list_file, cluster));
  const auto known = newest_node_list(filed, path / "directory", cluster);
  auto asked = known;
  for (const auto& address : more) {
    asked.list.nodes.edit().push_back({{}, Role::directory, {}, {address}, {}});
  }
  const auto fresh = refresh_node_list(asked, cluster, path, Refresh::thorough);
  return ServerFolder(path, std::move(cluster), fresh.bytes == known.bytes ? known : fresh);
}

std::optional<ServerEntry> ServerFolder::find(const NodeId& directory) const {
  for (auto& server : servers_of(list())) {
    if (server.id() == directory) {
      return std::move(server);
    }
  }
  return std::nullopt;
}

std::vector<fs::path> ServerFolder::root_files() const {
  return trust::root_keys_in(path_, cluster_, nodes_.bytes);
}

Result<void> ServerFolder::sign_own_entry(const ServerEntry& self, const fs::path& root,
                                          WallTime now) {
  auto before = list();
  before.nodes = trust::signed_nodes(nodes_, false);
  const auto after = with_server(before, self);
  const auto vouched = trust::vouched_nodes(path_, nodes_);
  write_stderr("The node list changes:\n" + trust::change_text(before.nodes, after, vouched));
  HEARTH_TRY_VALUE(key, trust::load_root(root, cluster_, nodes_.bytes));
  HEARTH_TRY_VALUE(next, trust::sign_change(nodes_, after, key, now));
  HEARTH_TRY_VALUE(directory, load_identity(path_ / "directory" / "identity"));
  nodes_ = trust::keep_amended_keys(nodes_, std::move(next), directory);
  HEARTH_TRY(write_file(path_ / server_list_file, nodes_.bytes, 0644));
  return trust::record_nodes(path_, after, vouched, self.nodes());
}

Result<void> ServerFolder::amend(seal::NodeList amended) {
  ++amended.revision;
  HEARTH_TRY_VALUE(directory, load_identity(path_ / "directory" / "identity"));
  HEARTH_TRY_VALUE(bytes, seal::amend_node_list(nodes_.bytes, amended, directory));
  HEARTH_TRY(write_file(path_ / server_list_file, bytes, 0644));
  nodes_ = {std::move(bytes), std::move(amended)};
  return {};
}

Result<void> ServerFolder::wait_until_followed(const SignedList& before) const {
  constexpr int pause_ms = 100;
  const auto directory = path_ / "directory";
  for (int waited_ms = 0; waited_ms < 10'000; waited_ms += pause_ms) {
    const bool is_followed = !supersedes(nodes_, newest_node_list(before, directory, cluster_));
    if (is_followed || !is_in_use(directory)) {
      return {};
    }
    ::poll(nullptr, 0, pause_ms);
  }
  return Error{ErrorCode::outcome_unknown,
               "the new node list is written, but the server has not taken it: read its log"};
}

Result<void> ServerFolder::replace_super_peer(const ServerEntry& server) {
  auto amended = list();
  amended.nodes = with_server(amended, server);
  return amend(std::move(amended));
}

Result<Invitation> ServerFolder::invitation() const {
  const auto kept = load_invitation(path_);
  if (!kept || seal::sign_up_key_of(kept.value().secret) != list().sign_up_key) {
    return Error{ErrorCode::not_found,
                 "this server does not have the current invitation: type `hearth invite` on the "
                 "server that replaced it, or `hearth invite --replace` here"};
  }
  return invitation_to(servers_of(list()), cluster_, nodes_.bytes, kept.value().secret);
}

Result<void> ServerFolder::replace_invitation() {
  const auto before = nodes_;
  const auto secret = seal::random_id<seal::SignUpSecret>();
  auto amended = list();
  amended.sign_up_key = seal::sign_up_key_of(secret);
  HEARTH_TRY(amend(std::move(amended)));
  HEARTH_TRY(
      save_invitation(path_, invitation_to(servers_of(list()), cluster_, nodes_.bytes, secret)));
  return wait_until_followed(before);
}

}  // namespace hearth::cli
