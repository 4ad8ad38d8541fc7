#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/marks/personal_data.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

/// Of one account. An export of this size fits, even if none of its files is in the library.
inline constexpr std::size_t personal_bytes_max = std::size_t{64} << 20U;

/// PersonalBudget limits the bytes that each account stores: its marks, its playlists, room for a
/// full queue, and the texts of the imported items that are missing. Only growth is refused, so an
/// account above the limit keeps all its data, and can change and delete it.
///
/// It adds up what it is charged, and counts an account's data afresh only when that sum passes
/// the limit. So a long import takes linear time.
class PersonalBudget {
 public:
  enum class Count : std::uint8_t { running, stale };

  /// Call it before `bytes` are added to `data`. If the count is `stale`, then drop the
  /// descriptions that nothing refers to after the change, and call `recount`.
  /// Error: `value_invalid`.
  [[nodiscard]] Result<Count> charge(const AccountId& account, std::size_t bytes,
                                     const PersonalData& data, const CatalogueStore& known);
  void recount(const AccountId& account, const PersonalData& data, const CatalogueStore& known);

  [[nodiscard]] bool has_counted(const AccountId& account) const { return sums_.contains(account); }

 private:
  std::map<AccountId, std::size_t> sums_;  ///< They include what has been deleted since `recount`.
};

/// At least what `event` adds to the marks and playlists of `data`.
[[nodiscard]] std::size_t added_bytes(const PersonalChanged& event, const PersonalData& data);
/// The texts of these entries.
[[nodiscard]] std::size_t description_bytes(const CatalogueStore& store,
                                            const std::vector<Slot>& slots);

}  // namespace hearth::home
