#include "sim/world/message_filters.hpp"

#include "messages/envelope/header.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

std::uint64_t MessageFilters::add(Filter filter) {
  filters_.emplace(++id_last_, std::move(filter));
  return id_last_;
}

std::uint64_t MessageFilters::add(const NodeId& from, Lie lie) {
  lies_.emplace(++id_last_, std::pair(from, std::move(lie)));
  return id_last_;
}

void MessageFilters::remove(std::uint64_t id) {
  filters_.erase(id);
  lies_.erase(id);
}

Envelope MessageFilters::answered(const NodeId& from, const NodeId& to, Envelope envelope) const {
  for (const auto& [id, lie] : lies_) {
    envelope = lie.first == from ? lie.second(to, envelope) : std::move(envelope);
  }
  return envelope;
}

bool MessageFilters::drops(const NodeId& from, const NodeId& to, const Envelope& envelope) const {
  if (filters_.empty()) {
    return false;
  }
  const auto header = header_of(envelope);
  return header && std::any_of(filters_.begin(), filters_.end(), [&](const auto& entry) {
           const auto& [kinds_from, kinds_to, kinds] = entry.second;
           const auto kind = name_of(header.value().kind);
           return std::find(kinds.begin(), kinds.end(), kind) != kinds.end() && kinds_from(from) &&
                  kinds_to(to);
         });
}

}  // namespace hearth::sim
