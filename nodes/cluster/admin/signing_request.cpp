#include "nodes/cluster/admin/signing_request.hpp"

#include "nodes/cluster/admin/nodes_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <fmt/format.h>
#include <sstream>

namespace hearth::cli::trust {
namespace {

constexpr std::string_view list_prefix = "# hearth-list-1 ";
/// Three lists of the largest size in hexadecimal, and the blocks of one.
constexpr std::size_t request_bytes_max = std::size_t{8} << 20U;

}  // namespace

Result<std::optional<SigningRequest>> read_signing_request(const std::filesystem::path& path,
                                                           const Cluster& cluster) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) {
    return std::optional<SigningRequest>();  // A pipe can be read only once.
  }
  HEARTH_TRY_VALUE(text, read_text_file(path, request_bytes_max));
  std::vector<SignedList> lists;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(list_prefix)) {
      continue;
    }
    line.erase(line.find_last_not_of(" \t\r") + 1);
    auto bytes = from_hex(line.erase(0, list_prefix.size())).value_or(Bytes());
    auto list = seal::verify_node_list(bytes, cluster.roots, WallTime{});
    if (!list) {
      return Error{ErrorCode::identity_unknown,
                   fmt::format("{} is damaged, or is not a request of the cluster {}: copy it "
                               "again, or delete it and repeat the command that wrote it",
                               path.string(), cluster.name)};
    }
    lists.push_back({std::move(bytes), std::move(list.value())});
  }
  if (lists.empty()) {
    return std::optional<SigningRequest>();
  }
  auto file = read_nodes_file(path);
  if (!file || !file.value().problems.empty()) {
    return file ? Error{ErrorCode::value_invalid, file.value().problems.front()} : file.error();
  }
  return std::optional(SigningRequest{
      lists.front(), std::move(file.value().nodes), {lists.begin() + 1, lists.end()}});
}

Result<void> write_signing_request(const std::filesystem::path& path,
                                   const SigningRequest& request) {
  std::string text = "# A change of the node list. `hearth cluster sign` shows and signs it.\n";
  for (const auto& node : request.wanted) {
    text += "\n" + block_of(node);
  }
  text += fmt::format("\n{}{}\n", list_prefix, to_hex(request.base.bytes));
  for (const auto& list : request.lists) {
    text += fmt::format("{}{}\n", list_prefix, to_hex(list.bytes));
  }
  return write_file(path, text, 0644);
}

}  // namespace hearth::cli::trust
