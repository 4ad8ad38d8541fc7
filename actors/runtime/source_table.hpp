#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace hearth {

/// SourceTable counts connections by source address, and picks the one to close when there are too
/// many. Ids grow with time, so the lowest is the oldest.
class SourceTable {
 public:
  using Id = std::uint64_t;

  /// Counts the connection `id`, which must not be counted yet, under its remote address.
  void add(Id id, const std::string& source);
  void remove(Id id);  ///< Ignores an unknown connection.

  [[nodiscard]] std::size_t size() const { return source_by_id_.size(); }
  [[nodiscard]] std::size_t count_of(const std::string& source) const;
  /// Returns the oldest connection from the address `source`, which must have one.
  [[nodiscard]] Id oldest_of(const std::string& source) const;
  /// Returns the address with the most connections, or among equals the one with the oldest.
  /// Precondition: the table is not empty.
  [[nodiscard]] const std::string& heaviest() const;
  [[nodiscard]] Id victim() const { return oldest_of(heaviest()); }

 private:
  using Rank = std::pair<std::ptrdiff_t, Id>;  ///< Sorts addresses: -connections, oldest id.
  [[nodiscard]] static Rank rank_of(const std::set<Id>& ids);

  std::map<Id, std::string> source_by_id_;
  std::map<std::string, std::set<Id>> ids_by_source_;
  std::set<Rank> ranks_;
};

}  // namespace hearth
