#include "nodes/cli/export/exported_lists.hpp"

#include "messages/base/result.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <fmt/format.h>

namespace hearth::cli::exports {
namespace {

constexpr const char* removed_root_advice =
    "exports were made under a root key that has since been removed, so its thief could have "
    "forged them: if only you can write to the store, add --accept-removed-root";

Result<std::vector<SignedList>> lists_under(store::ObjectStore& folder, const Cluster& cluster,
                                            const ListChoice& choice) {
  if (choice.named.empty()) {
    return load_lists(folder, cluster);
  }
  HEARTH_TRY_VALUE(list, load_node_list(choice.named, cluster));
  return std::vector{std::move(list)};
}

}  // namespace

Result<ExportedLists> exported_lists(store::ObjectStore& folder, const Cluster& cluster,
                                     const ListChoice& choice) {
  ExportedLists found;
  if (auto own = load_node_list(choice.own, cluster)) {
    found.newest = std::move(own.value());
  }
  HEARTH_TRY_VALUE(stored, load_lists(folder, cluster));
  for (const auto& list : stored) {
    found.newest = supersedes(list, found.newest) ? list : found.newest;
  }
  const auto history = seal::root_history(found.newest.bytes, cluster.roots);
  Error failure{ErrorCode::not_found,
                fmt::format("{} has no node list that a root key of {} has signed, so it holds no "
                            "exports of this cluster: check --from",
                            folder.location(), cluster.name)};
  bool has_withheld = false;
  for (auto generation = history.size(); generation-- > 0;) {
    auto then = cluster;
    then.roots = history[generation];
    const auto lists = lists_under(folder, then, choice);
    if (!lists && choice.named.empty()) {
      return lists.error();  // An outage must not let an older export take the newest's place.
    }
    if (!lists) {
      failure = lists.error();
      continue;
    }
    for (const auto& list : lists.value()) {
      if (seal::generation_of(list.bytes) != generation && history.size() > 1) {
        continue;
      }
      const auto plain = seal::split_root_changes(list.bytes).list;
      if (choice.accepts_removed_root || history.size() == 1 ||
          seal::verify_node_list(plain, history.back(), WallTime{})) {
        found.lists.push_back(list);
      } else {
        has_withheld = true;
      }
    }
  }
  if (found.lists.empty()) {
    return has_withheld ? Error{ErrorCode::not_allowed, removed_root_advice} : failure;
  }
  if (has_withheld) {
    write_stderr(fmt::format("warning: some {}\n", removed_root_advice));
  }
  return found;
}

}  // namespace hearth::cli::exports
