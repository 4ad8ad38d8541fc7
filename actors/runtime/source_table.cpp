#include "actors/runtime/source_table.hpp"

namespace hearth {

SourceTable::Rank SourceTable::rank_of(const std::set<Id>& ids) {
  return {-static_cast<std::ptrdiff_t>(ids.size()), *ids.begin()};
}

void SourceTable::add(Id id, const std::string& source) {
  auto& ids = ids_by_source_[source];
  if (!ids.empty()) {
    ranks_.erase(rank_of(ids));
  }
  ids.insert(id);
  ranks_.insert(rank_of(ids));
  source_by_id_.emplace(id, source);
}

void SourceTable::remove(Id id) {
  const auto entry = source_by_id_.extract(id);
  if (entry.empty()) {
    return;
  }
  const auto found = ids_by_source_.find(entry.mapped());
  auto& ids = found->second;
  ranks_.erase(rank_of(ids));
  ids.erase(id);
  if (ids.empty()) {
    ids_by_source_.erase(found);
  } else {
    ranks_.insert(rank_of(ids));
  }
}

std::size_t SourceTable::count_of(const std::string& source) const {
  const auto found = ids_by_source_.find(source);
  return found == ids_by_source_.end() ? 0 : found->second.size();
}

SourceTable::Id SourceTable::oldest_of(const std::string& source) const {
  return *ids_by_source_.at(source).begin();
}

const std::string& SourceTable::heaviest() const {
  return source_by_id_.at(ranks_.begin()->second);
}

}  // namespace hearth
