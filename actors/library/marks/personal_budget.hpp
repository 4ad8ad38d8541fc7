#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/marks/personal_data.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

/// One account's quota in bytes. An export of this size can be imported even if no item matches.
inline constexpr std::size_t personal_bytes_max = std::size_t{64} << 20U;

/// PersonalBudget limits the bytes that each account stores: its favourites, ratings and plays,
/// playlists, room for a full queue, and the texts of imported items that match no file. An account
/// above the limit keeps its data and can delete it. After the first count, an account's data is
/// recounted only when a running total would pass the limit, so a long import takes linear time.
class PersonalBudget {
 public:
  enum class Count : std::uint8_t { running, stale };

  /// Call it before `bytes` are added to `data`. The result `stale` means that they fit, but that
  /// the running total is outdated: apply the change, drop the unreferenced items from `known`, and
  /// call `recount`. Fails with `value_invalid` if the account would exceed its limit.
  [[nodiscard]] Result<Count> charge(const AccountId& account, std::size_t bytes,
                                     const PersonalData& data, const CatalogueStore& known);
  void recount(const AccountId& account, const PersonalData& data, const CatalogueStore& known);

  [[nodiscard]] bool has_counted(const AccountId& account) const { return sums_.contains(account); }

 private:
  /// The bytes charged to each account. Deleted data is subtracted only by a recount.
  std::map<AccountId, std::size_t> sums_;
};

/// Returns an upper bound of the bytes that `event` adds to the quota usage of `data`.
[[nodiscard]] std::size_t added_bytes(const PersonalChanged& event, const PersonalData& data);
/// Returns the total size of the names, paths and tags of the entries in `slots`.
[[nodiscard]] std::size_t description_bytes(const CatalogueStore& store,
                                            const std::vector<Slot>& slots);

}  // namespace hearth::home
