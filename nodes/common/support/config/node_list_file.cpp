#include "nodes/common/support/config/node_list_file.hpp"

#include "messages/seal/root_changes.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/toml_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <toml++/toml.h>
#include <variant>

namespace hearth {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t node_list_bytes_max = std::size_t{1} << 20U;
constexpr std::size_t memory_bytes_max = 4U << 10U;
constexpr const char* newest_list_file = "node_list_newest";
constexpr const char* followed_list_file = "node_list_followed";

/// What `follow_node_list` keeps.
struct Followed {
  std::vector<std::string> roots;
  std::int64_t serial = 0;  ///< TOML has no unsigned numbers, so the highest serials are negative.
  std::int64_t generation = 0;
  friend bool operator==(const Followed&, const Followed&) = default;
};

std::vector<std::string> texts_of(const std::vector<SigningKey>& keys) {
  std::vector<std::string> texts;
  std::transform(keys.begin(), keys.end(), std::back_inserter(texts),
                 [](const SigningKey& key) { return to_text(key); });
  return texts;
}

/// A folder that never followed a list has no file.
Result<std::optional<Followed>> load_followed(const fs::path& path) {
  auto bytes = read_file(path, memory_bytes_max);
  if (!bytes) {
    return bytes.error().code == ErrorCode::not_found
               ? Result<std::optional<Followed>>(std::nullopt)
               : bytes.error();
  }
  const auto parsed = input::parse_toml(std::string(bytes.value().begin(), bytes.value().end()));
  if (std::holds_alternative<toml::table>(parsed)) {
    const auto& table = std::get<toml::table>(parsed);
    Followed followed;
    if (const auto* roots = table["roots"].as_array()) {
      for (const auto& root : *roots) {
        followed.roots.push_back(root.value_or(std::string{}));
      }
    }
    followed.serial = table["serial"].value_or(std::int64_t{0});
    followed.generation = table["generation"].value_or(std::int64_t{0});
    if (followed.serial != 0 && !followed.roots.empty()) {
      return std::optional(followed);
    }
  }
  return Error{ErrorCode::message_malformed,
               fmt::format("{} is damaged: remove it once you are sure that the node list is the "
                           "newest one",
                           path.string())};
}

Result<void> save_followed(const fs::path& path, const Followed& followed) {
  const auto generation =
      followed.generation == 0 ? "" : fmt::format("generation = {}\n", followed.generation);
  return write_file(path,
                    fmt::format("roots = [\"{}\"]\nserial = {}\n{}",
                                fmt::join(followed.roots, "\", \""), followed.serial, generation),
                    0600);
}

bool share_a_root(const Followed& before, const Followed& now) {
  return std::any_of(before.roots.begin(), before.roots.end(), [&now](const std::string& root) {
    return std::find(now.roots.begin(), now.roots.end(), root) != now.roots.end();
  });
}

}  // namespace

bool supersedes(const SignedList& offered, const SignedList& known) {
  return seal::outranks(offered.bytes, offered.list.version(), known.bytes, known.list.version());
}

Result<SignedList> load_node_list(const fs::path& path, const Cluster& cluster) {
  auto bytes = read_file(path, node_list_bytes_max);
  if (!bytes) {
    return bytes.error();
  }
  auto list = seal::verify_node_list(bytes.value(), cluster.roots, WallTime{});
  if (list) {
    return SignedList{std::move(bytes.value()), std::move(list.value())};
  }
  if (list.error().code == ErrorCode::identity_unknown) {
    return Error{ErrorCode::identity_unknown,
                 fmt::format("{}: no root key of the cluster {} has signed it: it, or "
                             "cluster.toml, is that of another cluster",
                             path.string(), cluster.name)};
  }
  return Error{list.error().code, fmt::format("{}: {}", path.string(), list.error().detail)};
}

Result<SignedList> load_current_node_list(const fs::path& path, const Cluster& cluster,
                                          WallTime now) {
  auto loaded = load_node_list(path, cluster);
  const auto current = loaded ? check_current(path, loaded.value().list, now) : loaded.error();
  return current ? std::move(loaded) : current.error();
}

SignedList newest_node_list(SignedList known, const fs::path& data, const Cluster& cluster) {
  auto stored = load_node_list(data / newest_list_file, cluster);
  const bool is_newer = stored && supersedes(stored.value(), known);
  return is_newer ? std::move(stored.value()) : std::move(known);
}

Result<void> store_node_list(const fs::path& data, const SignedList& list) {
  return write_file(data / newest_list_file, list.bytes, 0644);
}

Result<void> check_current(const fs::path& path, const seal::NodeList& list, WallTime now) {
  const auto dates = seal::judge_dates(list, now);
  if (dates == seal::ListDates::expired) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{}: the node list expired on {}, and it is {} here: sign a new "
                             "one with `hearth cluster sign`, or set the clock",
                             path.string(), time_text(list.not_after), time_text(now))};
  }
  if (dates == seal::ListDates::signed_later) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{}: the node list was signed later than {}, which it is here: set "
                             "the clock",
                             path.string(), time_text(now))};
  }
  return {};
}

Result<void> check_region(const seal::NodeList& list, const NodeId& self,
                          const std::string& region) {
  const auto& listed = list.find(self)->region;
  return region.empty() || region == listed
             ? Result<void>()
             : Error{ErrorCode::value_invalid,
                     fmt::format("node.region: this node is told to be in {}, and the node list "
                                 "has it in {}: correct the one that is wrong",
                                 region, listed)};
}

Result<void> check_may_follow(const fs::path& data, const Cluster& cluster,
                              const seal::NodeList& list, std::size_t generation) {
  const Followed now{texts_of(cluster.roots), static_cast<std::int64_t>(list.serial),
                     static_cast<std::int64_t>(generation)};
  const auto before = load_followed(data / followed_list_file);
  if (!before) {
    return before.error();
  }
  if (before.value()) {
    const auto& known = *before.value();
    if (!share_a_root(known, now)) {
      return Error{ErrorCode::wrong_role,
                   fmt::format("{} belongs to another cluster than {}, with the root key {}: give "
                               "each cluster a data folder of its own",
                               data.string(), cluster.name, known.roots.front())};
    }
    if (now.generation < known.generation ||
        (now.generation == known.generation &&
         seal::is_rollback(list.serial, static_cast<std::uint64_t>(known.serial)))) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("the node list has the serial {}, and the node in {} has followed "
                               "{} already: give it the newest list",
                               now.serial, data.string(), known.serial)};
    }
  }
  return {};
}

Result<void> follow_node_list(const fs::path& data, const Cluster& cluster,
                              const seal::NodeList& list, std::size_t generation) {
  const auto path = data / followed_list_file;
  const Followed now{texts_of(cluster.roots), static_cast<std::int64_t>(list.serial),
                     static_cast<std::int64_t>(generation)};
  if (const auto before = load_followed(path); before && before.value() == now) {
    return {};
  }
  const auto allowed = check_may_follow(data, cluster, list, generation);
  return allowed ? save_followed(path, now) : allowed;
}

}  // namespace hearth
