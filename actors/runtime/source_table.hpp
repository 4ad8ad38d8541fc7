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

  /// Precondition: `id` is not in the table.
  void add(Id id, const std::string& source);
  /// Does nothing for an id that is not in the table.
  void remove(Id id);

  [[nodiscard]] std::size_t size() const { return source_by_id_.size(); }
  [[nodiscard]] std::size_t count_of(const std::string& source) const;
  /// Precondition: the source has a connection.
  [[nodiscard]] Id oldest_of(const std::string& source) const;
  /// The source with the most connections, or among equals the one with the oldest.
  /// Precondition: the table is not empty.
  [[nodiscard]] const std::string& heaviest() const;
  [[nodiscard]] Id victim() const { return oldest_of(heaviest()); }

 private:
  using Rank = std::pair<std::ptrdiff_t, Id>;  ///< A source's sort key: -connections, oldest id.
  [[nodiscard]] static Rank rank_of(const std::set<Id>& ids);

  std::map<Id, std::string> source_by_id_;
  std::map<std::string, std::set<Id>> ids_by_source_;
  std::set<Rank> ranks_;
};

}  // namespace hearth
