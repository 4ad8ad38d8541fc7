#pragma once

#include "messages/base/names.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

namespace hearth {

/// Like `match_by_name`. If that finds nothing, returns the candidates whose name contains `typed`.
template <class Candidate, class NameOf>
[[nodiscard]] std::vector<Candidate> match_by_name_part(const std::vector<Candidate>& candidates,
                                                        std::string_view typed,
                                                        const NameOf& name_of_candidate) {
  auto found = match_by_name(candidates, typed, name_of_candidate);
  if (const auto key = name_key(typed); found.empty() && !key.empty()) {
    std::copy_if(candidates.begin(), candidates.end(), std::back_inserter(found),
                 [&](const auto& each) {
                   return name_key(name_of_candidate(each)).find(key) != std::string::npos;
                 });
  }
  return found;
}

}  // namespace hearth
