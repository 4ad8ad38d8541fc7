#include "nodes/common/account/own_device.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/account/chain_memory.hpp"
#include "nodes/common/account/joined_cluster.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth::cli::account {

namespace {

namespace fs = std::filesystem;

constexpr const char* role = "client";

fs::path user_data() {
  return user_folder(UserFolder::data);
}

Result<void> accept_invitation(const Places& places, const fs::path& data) {
  const auto invitation = read_invitation(places.invitation);
  const auto folder = invitation ? DataFolder::open(data, role) : invitation.error();
  if (!folder) {
    return folder.error();
  }
  // A device that came into its account without an invitation goes by the machine's cluster.
  const auto usual = place_of({}, "cluster.toml");
  const bool goes_by_usual =
      is_there(data / "chain") && !is_there(data / "cluster.toml") && is_there(usual);
  const auto same =
      goes_by_usual ? check_same_cluster(invitation.value(), usual, data) : Result<void>();
  return same ? join_cluster(invitation.value(), data, places.stop) : same;
}

/// A home's data folder stands for the device that has enrolled that home on this machine.
Result<fs::path> device_folder_for(const fs::path& given) {
  if (const auto found = role_of_folder(given); !found || found.value() != "home") {
    return given;
  }
  if (is_there(given / "manager" / "identity")) {
    return given / "manager";
  }
  const char* chosen = std::getenv("HEARTH_CLIENT_DATA");
  for (const auto& folder :
       {chosen == nullptr ? usual_folder() : fs::path(chosen), usual_folder()}) {
    // `enrol_local_node` has left this link.
    if (std::error_code ignored; fs::equivalent(folder / "home", given, ignored)) {
      return folder;
    }
  }
  return Error{
      ErrorCode::wrong_role,
      fmt::format("{} holds the data of a home, and no device that manages its account was "
                  "found: give --data the folder of such a device's keys (usually {}), or "
                  "type this where the account was made. A standalone home has no account.",
                  given.string(), usual_folder().string())};
}

Result<OwnDevice> open(const Places& places, bool make) {
  const auto given = absolute_path(places.data.empty() ? usual_folder() : fs::path(places.data));
  const auto path = given ? device_folder_for(given.value()) : given;
  if (!path) {
    return path.error();
  }
  const auto joined =
      places.invitation.empty() ? Result<void>() : accept_invitation(places, path.value());
  auto nodes =
      joined ? load_cluster_nodes({path.value(), places.cluster, places.node_list, {}, places.stop})
             : joined.error();
  if (!nodes) {
    return nodes.error();
  }
  auto folder =
      make ? DataFolder::open(path.value(), role) : DataFolder::open_existing(path.value(), role);
  auto identity = !folder ? Result<seal::Identity>(folder.error())
                  : make  ? folder.value()->load_or_create_identity()
                          : folder.value()->identity();
  if (identity) {
    auto memory = chain_memory_in(folder.value()->path());
    return memory
               ? Result<OwnDevice>(OwnDevice{std::move(folder.value()), identity.value(),
                                             std::move(nodes.value()), std::move(memory.value())})
               : memory.error();
  }
  if (identity.error().code == ErrorCode::not_found) {
    return Error{ErrorCode::not_found,
                 fmt::format("no device of yours in {}: make an account with `hearth account "
                             "create`, or come into one with `hearth pair --new`",
                             path.value().string())};
  }
  return identity.error();
}

}  // namespace

fs::path place_of(const std::string& given, const char* file) {
  if (!given.empty()) {
    return given;
  }
  const auto installed = fs::path("/etc/hearth") / file;
  for (const auto& place : {installed, user_data() / "up" / file, usual_folder() / file}) {
    if (is_there(place)) {
      return place;
    }
  }
  return installed;
}

fs::path usual_folder() {
  return user_data() / "client";
}

Result<OwnDevice> open_device(const Places& places) {
  return open(places, false);
}

Result<OwnDevice> open_or_make_device(const Places& places) {
  return open(places, true);
}

Result<seal::NodeList> load_cluster_nodes(const Places& places) {
  const fs::path data = places.data;
  const bool has_joined = !data.empty() && is_there(data / "cluster.toml");
  const auto find = [&](const std::string& given, const char* file) {
    return given.empty() && has_joined ? data / file : place_of(given, file);
  };
  const auto cluster_file = find(places.cluster, "cluster.toml");
  if (places.cluster.empty() && !is_there(cluster_file)) {
    return Error{
        ErrorCode::not_found,
        fmt::format("this user manages no account on this machine, and {} is not there: type this "
                    "where the account was made, or give an invitation with --join",
                    cluster_file.string())};
  }
  const auto trusted = load_cluster(cluster_file);
  const auto path = find(places.node_list, "node_list");
  auto loaded = trusted ? load_node_list(path, trusted.value()) : trusted.error();
  if (!loaded) {
    return loaded.error();
  }
  const auto known = newest_node_list(std::move(loaded.value()), data, trusted.value());
  // Commands may not run for years, while a home or gateway beside them follows every change. The
  // device's folder has a link to those that it enrolled on this machine.
  auto newest = known;
  for (const auto* node : {"home", "gateway"}) {
    for (const auto& folder : {data / node, user_data() / node}) {
      newest = newest_node_list(std::move(newest), folder, trusted.value());
    }
  }
  loaded = refresh_node_list(std::move(newest), trusted.value(), cluster_file.parent_path(),
                             Refresh::quick, places.stop);
  if (loaded.value().bytes != known.bytes && is_there(data)) {
    static_cast<void>(store_node_list(data, loaded.value()));  // Else it is fetched again.
  }
  const auto& nodes = loaded.value().list.nodes;
  if (std::none_of(nodes.begin(), nodes.end(),
                   [](const auto& node) { return node.role == Role::directory; })) {
    return Error{ErrorCode::value_invalid, path.string() + " names no directory"};
  }
  return std::move(loaded.value().list);
}

std::string host_name() {
  std::array<char, limits::name_bytes_max> name{};
  return ::gethostname(name.data(), name.size() - 1) == 0 && name[0] != '\0' ? name.data()
                                                                             : "computer";
}

}  // namespace hearth::cli::account
