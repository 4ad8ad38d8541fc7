#include "nodes/cluster/admin/signing_record.hpp"

#include "nodes/cluster/admin/nodes_file.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>

namespace hearth::cli::trust {
namespace {

constexpr const char* retired_nodes_file = "retired_nodes.toml";
constexpr std::size_t retired_nodes_max = 64;

}  // namespace

bool is_server_folder(const std::filesystem::path& folder) {
  const auto role = role_of_folder(folder);
  return role && role.value() == ServerFolder::role;
}

Nodes vouched_nodes(const std::filesystem::path& folder, const SignedList& filed) {
  const auto record = read_nodes_file(folder / signing_record_file);
  auto vouched = record ? record.value().nodes : Nodes();
  if (!is_server_folder(folder)) {
    return is_there(folder / signing_record_file) ? vouched : signed_nodes(filed, false);
  }
  for (const auto* role : {"directory", "super-peer"}) {
    const auto own = load_identity(folder / role / "identity");
    const auto* listed = own ? filed.list.find(own.value().id) : nullptr;
    if (listed != nullptr && !has_keys(vouched, *listed)) {
      std::erase_if(vouched, [listed](const auto& old) { return share_an_address(old, *listed); });
      vouched.push_back(*listed);
    }
  }
  return vouched;
}

Result<void> record_nodes(const std::filesystem::path& folder, const Nodes& listed,
                          const Nodes& vouched, const Nodes& named) {
  std::string text = "# The nodes that were signed from this folder. Hearth writes this file.\n";
  for (const auto& node : listed) {
    if (has_entry(vouched, node) || has_entry(named, node)) {
      text += "\n" + block_of(node);
    }
  }
  return write_file(folder / signing_record_file, text, 0644);
}

Nodes retired_nodes(const std::filesystem::path& folder) {
  const auto file = read_nodes_file(folder / retired_nodes_file);
  return file ? file.value().nodes : Nodes();
}

Result<void> record_retired(const std::filesystem::path& folder, const Nodes& leaving) {
  if (leaving.empty()) {
    return {};
  }
  // Of two blocks with one address the first is read, so the newest come first.
  auto nodes = leaving;
  std::ranges::copy(without(retired_nodes(folder), leaving), std::back_inserter(nodes));
  nodes.resize(std::min(nodes.size(), retired_nodes_max));
  std::string text = "# The nodes that were removed from this folder. Hearth writes this file.\n";
  for (const auto& node : nodes) {
    text += "\n" + block_of(node);
  }
  return write_file(folder / retired_nodes_file, text, 0644);
}

}  // namespace hearth::cli::trust
