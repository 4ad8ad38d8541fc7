#pragma once
// Names of accounts, devices and folders as people type them. Bytes that are not UTF-8 pass through
// the conversions unchanged.

#include "messages/base/result.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

namespace hearth {

/// `name` without white space at its ends.
[[nodiscard]] std::string trimmed_name(std::string_view name);

/// `name` as it looks: trimmed, without Unicode's default ignorable code points, and with one ASCII
/// space for each run of white space. New accounts have their names in this form.
[[nodiscard]] std::string visible_name(std::string_view name);

/// Equal for names that differ only in case, composition, spacing or invisible characters.
[[nodiscard]] std::string name_key(std::string_view name);

/// Checks a name that is being given: UTF-8, at most 256 bytes, something visible, and no control
/// characters, line breaks or direction overrides. Stored names need not pass.
/// Error: `value_invalid`.
[[nodiscard]] Result<void> check_new_name(std::string_view name);

/// The candidates whose name is exactly `typed`, or if there are none, those with its `name_key`.
template <class Candidate, class NameOf>
[[nodiscard]] std::vector<Candidate> match_by_name(const std::vector<Candidate>& candidates,
                                                   std::string_view typed,
                                                   const NameOf& name_of_candidate) {
  std::vector<Candidate> found;
  std::copy_if(candidates.begin(), candidates.end(), std::back_inserter(found),
               [&](const auto& each) { return name_of_candidate(each) == typed; });
  if (const auto key = name_key(typed); found.empty() && !key.empty()) {
    std::copy_if(candidates.begin(), candidates.end(), std::back_inserter(found),
                 [&](const auto& each) { return name_key(name_of_candidate(each)) == key; });
  }
  return found;
}

}  // namespace hearth
