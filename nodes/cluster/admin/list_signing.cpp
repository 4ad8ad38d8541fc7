#include "nodes/cluster/admin/list_signing.hpp"

#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>
#include <map>
#include <utility>

namespace hearth::cli::trust {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t name_size_max = 64;

bool is_cluster_name(const std::string& name) {
  return !name.empty() && name.size() <= name_size_max &&
         std::all_of(name.begin(), name.end(), [](unsigned char c) {
           return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
         });
}

std::vector<NodeId> directories_of(const std::vector<seal::ListedNode>& nodes) {
  std::vector<NodeId> found;
  for (const auto& node : nodes) {
    if (node.role == Role::directory) {
      found.push_back(node.id());
    }
  }
  return found;
}

/// What the list that is to be replaced says; serial 0 before the first one.
Result<SignedList> list_before(const fs::path& path, const Cluster& cluster) {
  auto loaded = load_node_list(path, cluster);
  if (loaded && loaded.value().list.is_delegated()) {
    // Other servers may have changed the list since. `hearth serve` has its directory beside it.
    const auto folder = path.parent_path();
    auto known = newest_node_list(std::move(loaded.value()), folder / "directory", cluster);
    return refresh_node_list(std::move(known), cluster, folder, Refresh::thorough);
  }
  if (loaded || loaded.error().code != ErrorCode::not_found) {
    return loaded;
  }
  if (!cluster.founders.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("{} is not there, and cluster.toml has founders: lists were signed "
                             "before. Take the last one from any node, its serial is needed",
                             path.string())};
  }
  return SignedList{};
}

/// Checks `list`, and signs it behind the root changes of `before`.
Result<SignedList> sign_behind(const SignedList& before, seal::NodeList list,
                               const seal::Identity& root) {
  const auto generation = seal::generation_of(before.bytes);
  if (const auto end = seal::first_serial_of(generation + 1);
      before.list.serial >= end || list.serial >= end) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("the newest node list has the serial {}, which no operator reaches: "
                             "if a root key was stolen, type `hearth cluster replace-root`",
                             before.list.serial)};
  }
  if (auto checked = seal::check_node_list(list); !checked) {
    return checked.error();
  }
  if (directories_of(list.nodes).empty()) {
    return Error{ErrorCode::value_invalid,
                 "no directory is listed: nobody would know accounts and homes"};
  }
  auto bytes = seal::with_root_changes(seal::sign_node_list(list, root.signing_seed), before.bytes);
  return SignedList{std::move(bytes), std::move(list)};
}

}  // namespace

Result<seal::Identity> load_root(const fs::path& path, const Cluster& cluster,
                                 BytesView signed_list) {
  auto root = load_identity(path);
  const auto history = seal::root_history(signed_list, cluster.roots);
  const auto& known = history.back();
  if (root && std::find(known.begin(), known.end(), root.value().keys.signing) == known.end()) {
    if (history.size() > 1) {
      return Error{ErrorCode::identity_unknown,
                   fmt::format("{} is not one of the present root keys, which `hearth cluster "
                               "roots` shows: it was replaced, or is another cluster's",
                               path.string())};
    }
    return Error{ErrorCode::identity_unknown,
                 fmt::format("{}, {}, is no root key of the cluster {}: cluster.toml names {} and "
                             "signs with none else",
                             path.string(), to_text(root.value().keys.signing), cluster.name,
                             to_text(known.front()))};
  }
  return root;
}

Result<Cluster> make_trust_root(const fs::path& folder, const std::string& name,
                                std::uint32_t groups) {
  if (!is_cluster_name(name)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("'{}' is no name of a cluster: 1 to {} letters, digits, '.', '-' and "
                             "'_' are wanted",
                             name, name_size_max)};
  }
  if (auto made = make_folder(folder); !made) {
    return made.error();
  }
  Cluster cluster{name, {}, {}, groups};
  for (const auto file : root_files) {
    auto root = load_or_create_identity(folder / file);
    if (!root) {
      return root.error();
    }
    cluster.roots.push_back(root.value().keys.signing);
  }
  auto saved = save_cluster(folder / cluster_file, cluster);
  return saved ? Result<Cluster>(cluster) : saved.error();
}

Result<ListSigned> sign_nodes(const ListOrder& order, std::vector<seal::ListedNode> nodes,
                              WallTime now) {
  auto cluster = load_cluster(order.cluster);
  if (!cluster) {
    return cluster.error();
  }
  const auto signed_before =
      order.newest ? *order.newest : list_before(order.list, cluster.value());
  const auto chain = signed_before ? signed_before.value().bytes : Bytes();
  const auto root = load_root(order.root, cluster.value(), chain);
  if (!root || !signed_before) {
    return root ? signed_before.error() : root.error();
  }
  const auto& before = signed_before.value().list;
  const auto generation = seal::generation_of(chain);
  const auto serial =
      std::max(before.serial + 1, seal::first_serial_of(generation) + order.serial_least);
  ListSigned done{{serial, now + order.life, std::move(nodes)},
                  before.nodes.get(),
                  cluster.value().founders.empty()};
  if (order.delegates.value_or(before.is_delegated())) {
    done.list.lease = order.life;
  }
  done.list.sign_up_key = order.sign_up_key.value_or(before.sign_up_key);
  const auto made = sign_behind(signed_before.value(), done.list, root.value());
  auto written = made ? write_file(order.list, made.value().bytes, 0644) : made.error();
  written =
      written ? record_nodes(order.list.parent_path(), done.list.nodes, done.list.nodes) : written;
  if (!written) {
    return written.error();
  }
  // After the list: what a crash leaves without founders is founded by the next one.
  if (done.founded) {
    cluster.value().founders = directories_of(done.list.nodes);
    if (auto saved = save_cluster(order.cluster, cluster.value()); !saved) {
      return saved.error();
    }
  }
  return done;
}

WallTime next_expiry(const seal::NodeList& before, WallTime now) {
  return before.is_delegated() ? now + before.lease
                               : std::clamp<WallTime>(before.not_after, now + node_list_life,
                                                      now + node_list_life_max);
}

Result<SignedList> sign_change(const SignedList& before, Nodes nodes, const seal::Identity& root,
                               WallTime now) {
  auto next = before.list;
  next.serial += change_serial_step;
  next.revision = 0;
  next.not_after = next_expiry(before.list, now);
  next.nodes = std::move(nodes);
  return sign_behind(before, std::move(next), root);
}

SignedList keep_amended_keys(const SignedList& before, SignedList next,
                             const seal::Identity& directory) {
  const auto of_root = signed_nodes(before, false);
  const auto in_force = signed_nodes(before, true);
  auto amended = next.list;
  for (std::size_t i = 0; i < of_root.size(); ++i) {
    std::ranges::replace(amended.nodes.edit(), of_root[i], in_force[i]);
  }
  if (amended == next.list) {
    return next;
  }
  ++amended.revision;
  auto bytes = seal::amend_node_list(next.bytes, amended, directory);
  return bytes ? SignedList{std::move(bytes.value()), std::move(amended)} : next;
}

std::vector<fs::path> root_keys_in(const fs::path& folder, const Cluster& cluster,
                                   BytesView signed_list) {
  std::map<SigningKey, fs::path> files;  // A copy of one key is not the other key.
  std::error_code error;
  for (fs::directory_iterator file(folder, error), end; !error && file != end;
       file.increment(error)) {
    std::error_code ignored;
    if (file->path().extension() == ".key" && file->is_regular_file(ignored)) {
      if (const auto key = load_root(file->path(), cluster, signed_list)) {
        files.emplace(key.value().keys.signing, file->path());
      }
    }
  }
  std::vector<fs::path> found;
  for (const auto& [key, path] : files) {
    found.push_back(path);
  }
  std::ranges::sort(found);
  return found;
}

}  // namespace hearth::cli::trust
