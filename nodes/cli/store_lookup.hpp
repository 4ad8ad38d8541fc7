#pragma once
// Which object store a command means.

#include "messages/seal/node_list.hpp"
#include "nodes/common/store/object_store.hpp"

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace hearth::cli {

/// RunningServer is a directory, super-peer or edge on this machine that has named its store.
struct RunningServer {
  std::filesystem::path data;
  std::string store;
};

/// Those in `data`, which is a folder as for `find_local_nodes`, or empty for all of this user's.
[[nodiscard]] std::vector<RunningServer> running_servers(const std::string& data);

/// Opens the first of these: `flag`; HEARTH_STORE__LOCATION, unless `data` is given; the store of
/// the running servers; that of a stopped `hearth serve`, role or `hearth up`.
/// Errors: `not_found`, `value_invalid` (the servers have different stores), those of `open_store`.
[[nodiscard]] Result<std::shared_ptr<store::ObjectStore>> find_store(const std::string& flag,
                                                                     const std::string& data = {});

/// The node list of a server in `data`, or on this machine, that uses `store`. It is empty if there
/// is no such server. Blocks for at most 2 s.
[[nodiscard]] seal::NodeList servers_behind(const store::ObjectStore& store,
                                            const std::string& data);

}  // namespace hearth::cli
