#pragma once
// The keys of the person who types: a device of its own, in a folder of the user. A program that
// only asks; nothing of it runs when no command does.

#include "messages/base/result.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/common/account/directory_session.hpp"
#include "nodes/common/support/files/data_folder.hpp"

#include <filesystem>
#include <memory>
#include <stop_token>
#include <string>

namespace hearth::cli::account {

/// Where a command finds keys and cluster. Empty: the usual place.
struct Places {
  std::string data;             ///< Else $XDG_DATA_HOME/hearth/client.
  std::string cluster;          ///< Else the one that `data` has joined, or as `place_of` says.
  std::string node_list;        ///< Likewise, beside it.
  std::string invitation = {};  ///< To join first; see `read_invitation`.
  std::stop_token stop = {};    ///< Cuts downloads of the node list short.
};

/// Holds the folder, so that two commands do not take each other's connection.
struct OwnDevice {
  std::unique_ptr<DataFolder> folder;
  seal::Identity identity;
  seal::NodeList nodes;
  ChainMemory memory;  ///< The file `chain` in the folder.
};

/// The device that was made before. Errors: `not_found` (it was never made), `in_use`,
/// `not_readable`, and those of cluster and node list.
[[nodiscard]] Result<OwnDevice> open_device(const Places& places);

/// Likewise, and makes it where it is missing.
[[nodiscard]] Result<OwnDevice> open_or_make_device(const Places& places);

/// The newest list of a cluster, verified, expired or not; it names a directory. The servers are
/// asked for a newer one, which is stored if `places.data` exists. Errors: `not_found`,
/// `not_readable`, `value_invalid`, and those of `seal::verify_node_list`.
[[nodiscard]] Result<seal::NodeList> load_cluster_nodes(const Places& places);

/// `given`, or where `file` of a cluster usually is when that is empty: in /etc/hearth, or else
/// in the folder of this user's `hearth up`, or else in `usual_folder`.
[[nodiscard]] std::filesystem::path place_of(const std::string& given, const char* file);

/// Where the keys of this user's commands are.
[[nodiscard]] std::filesystem::path usual_folder();

/// Of this machine.
[[nodiscard]] std::string host_name();

}  // namespace hearth::cli::account
