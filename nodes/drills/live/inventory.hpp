#pragma once
// An inventory describes a deployed cluster to a drill: its servers, the commands that break and
// heal them, and the test account's gateway. docs/drills/deployed.md has the format.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace hearth::drill {

/// InventoryServer is what one command strikes. It may run several roles, as `hearth serve` does.
struct InventoryServer {
  std::string name;
  std::string host;
  std::string region;
  std::string unit;
  std::vector<std::string> roles;  ///< As `name_of(Role)`.
  std::string directory_id;        ///< A prefix of its directory's id. It may be empty.
};

struct Inventory {
  static constexpr std::size_t file_bytes_max = 1U << 20U;
  static constexpr std::size_t servers_max = 64;

  std::string cluster;  ///< The name that the operator types before a run.
  std::string gateway;
  std::filesystem::path token_file;  ///< Empty: the gateway is asked for its token.
  std::filesystem::path data;        ///< Has the cluster's files, for account commands. Optional.
  std::string link;                  ///< What phones and screens fetch. Optional.
  std::string trusted_root;          ///< PEM. Empty: the system's CAs.
  std::filesystem::path folder;      ///< Of the inventory file. Relative paths start here.
  /// Argument lists with placeholders, by action, such as "kill".
  std::map<std::string, std::vector<std::string>> commands;
  std::vector<InventoryServer> servers;
};

/// Errors: those of `read_toml_file`, and `value_invalid` with file and line.
[[nodiscard]] Result<Inventory> read_inventory(const std::filesystem::path& file);

/// The arguments of `action` for `server`, with `lasts` rounded up to seconds. Placeholders never
/// hold a character that a shell would interpret, because ssh hands its arguments to one.
/// Precondition: the inventory has that action.
[[nodiscard]] std::vector<std::string> command_for(const Inventory& inventory,
                                                   const std::string& action,
                                                   const InventoryServer& server, Millis lasts);

}  // namespace hearth::drill
