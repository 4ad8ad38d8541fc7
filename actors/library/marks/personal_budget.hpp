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

/// PersonalBudget limits the bytes that each account stores: its marks (such as favourites and
/// ratings), playlists, room for a full queue, and the texts of imported items that match no file.
/// Only growth is refused, so an account above the limit keeps its data, and can edit or delete it.
///
/// It keeps a running total of the charged bytes. After the first count, it recounts an account's
/// data only when that total would pass the limit. So a long import takes linear time.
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
  std::map<AccountId, std::size_t> sums_;  ///< Running totals. Only `recount` subtracts deletions.
};

/// Returns an upper bound of the bytes that `event` adds to the marks and playlists of `data`.
[[nodiscard]] std::size_t added_bytes(const PersonalChanged& event, const PersonalData& data);
/// Returns the total size of the names, paths and tags of the entries in `slots`.
[[nodiscard]] std::size_t description_bytes(const CatalogueStore& store,
                                            const std::vector<Slot>& slots);

}  // namespace hearth::home
