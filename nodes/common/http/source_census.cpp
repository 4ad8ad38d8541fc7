#include "nodes/common/http/source_census.hpp"

namespace hearth::http {

void SourceCensus::add(const std::string& source, std::uint64_t number) {
  size_ += by_source_[source].insert(number).second ? 1U : 0U;
}

void SourceCensus::remove(const std::string& source, std::uint64_t number) {
  if (const auto found = by_source_.find(source); found != by_source_.end()) {
    size_ -= found->second.erase(number);
    if (found->second.empty()) {
      by_source_.erase(found);
    }
  }
}

const SourceCensus::Numbers* SourceCensus::heaviest() const {
  const Numbers* most = nullptr;
  for (const auto& [source, numbers] : by_source_) {
    if (most == nullptr || numbers.size() > most->size() ||
        (numbers.size() == most->size() && *numbers.begin() < *most->begin())) {
      most = &numbers;
    }
  }
  return most;
}

const SourceCensus::Numbers* SourceCensus::crowd(const std::string& source,
                                                 std::size_t per_source_max,
                                                 std::size_t total_max) const {
  const auto own = by_source_.find(source);
  if (own != by_source_.end() && own->second.size() > per_source_max) {
    return &own->second;
  }
  return size_ > total_max ? heaviest() : nullptr;
}

}  // namespace hearth::http
