#include "nodes/common/support/config/cluster_file.hpp"

#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"
#include "nodes/common/support/text/quantity.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <toml++/toml.h>
#include <utility>

namespace hearth {
namespace {

constexpr std::int64_t groups_max = 1024;
constexpr std::size_t cluster_bytes_max = 64U << 10U;

Error refused(const std::filesystem::path& path, std::string_view why) {
  return {ErrorCode::value_invalid, fmt::format("{}: {}", path.string(), why)};
}

template <class Id>
std::string quoted(const std::vector<Id>& ids) {
  std::vector<std::string> texts;
  for (const auto& id : ids) {
    texts.push_back(fmt::format("\"{}\"", to_text(id)));
  }
  return fmt::format("{}", fmt::join(texts, ", "));
}

/// Also reads a whole number in floating-point notation, such as 5e11.
std::optional<std::int64_t> whole_number_of(const toml::node& node) {
  return node.is_number() ? node.value<std::int64_t>() : std::nullopt;
}

std::optional<std::uint64_t> quota_of(const toml::node& node) {
  if (const auto number = whole_number_of(node); number && *number >= 0) {
    return static_cast<std::uint64_t>(*number);
  }
  const auto text = node.value_or(std::string{});
  if (text == "none") {
    return 0;
  }
  // "0GB" must not mean no limit, and `save_cluster` writes a signed integer.
  const auto bytes = parse_bytes(text).value_or(0);
  return bytes > 0 && std::in_range<std::int64_t>(bytes) ? std::optional(bytes) : std::nullopt;
}

Result<void> check_cluster_keys(const toml::table& table, const std::filesystem::path& path) {
  using Type = toml::node_type;
  auto checked = check_toml_keys(path, table, {{"cluster", Type::table}});
  if (!checked || !table.contains("cluster")) {
    return checked;
  }
  return check_toml_keys(path, *table.get("cluster"),
                         {{"name", Type::string},
                          {"roots", Type::array},
                          {"founders", Type::array},
                          {"groups", Type::none},
                          {"quota_bytes", Type::none}});
}

Result<Cluster> cluster_from(const toml::table& table, const std::filesystem::path& path) {
  if (auto checked = check_cluster_keys(table, path); !checked) {
    return checked.error();
  }
  Cluster cluster;
  cluster.name = table["cluster"]["name"].value_or(std::string{});
  if (const auto* roots = table["cluster"]["roots"].as_array()) {
    for (const auto& root : *roots) {
      const auto key = SigningKey::parse(root.value_or(std::string{}));
      if (!key) {
        return toml_error(path, root, "a root key is 64 hexadecimal digits");
      }
      cluster.roots.push_back(*key);
    }
  }
  if (const auto* founders = table["cluster"]["founders"].as_array()) {
    for (const auto& founder : *founders) {
      const auto id = NodeId::parse(founder.value_or(std::string{}));
      if (!id) {
        return toml_error(path, founder, "a founder is a node id, 64 hexadecimal digits");
      }
      cluster.founders.push_back(*id);
    }
  }
  if (const auto* node = table["cluster"]["groups"].node()) {
    const auto groups = whole_number_of(*node).value_or(0);
    if (groups < 1 || groups > groups_max) {
      return toml_error(path, *node, "`groups` must be 1 to 1024, without quotes");
    }
    cluster.groups = static_cast<std::uint32_t>(groups);
  }
  if (const auto* node = table["cluster"]["quota_bytes"].node()) {
    const auto quota = quota_of(*node);
    if (!quota) {
      return toml_error(path, *node,
                        "`quota_bytes` must be a number of bytes, an amount such as \"500GB\", "
                        "or \"none\" for no limit");
    }
    cluster.quota_bytes = *quota;
  }
  if (cluster.name.empty() || cluster.roots.empty()) {
    return refused(path, "[cluster] needs `name` and `roots`");
  }
  return cluster;
}

}  // namespace

Result<Cluster> load_cluster(const std::filesystem::path& path) {
  recall_edge(path.parent_path());
  const auto table = read_toml_file(path, cluster_bytes_max);
  return table ? cluster_from(table.value(), path) : table.error();
}

Result<void> save_cluster(const std::filesystem::path& path, const Cluster& cluster) {
  return write_file(path,
                    fmt::format("[cluster]\nname = \"{}\"\nroots = [{}]\nfounders = [{}]\n"
                                "groups = {}\nquota_bytes = {}\n",
                                cluster.name, quoted(cluster.roots), quoted(cluster.founders),
                                cluster.groups, cluster.quota_bytes),
                    0644);
}

}  // namespace hearth
