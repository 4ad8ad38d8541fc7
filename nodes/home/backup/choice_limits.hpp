#pragma once
// The part of the record of revocations that concerns the owner's choices. Of each choice that
// gives something, such as a media folder, an approved network or a token, it names what is still
// given. It has digests and no content, so it can take from an older file, but add nothing to it.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace hearth::backup {

/// The files below the data folder whose choices give something.
[[nodiscard]] std::vector<std::string> giving_choices();

/// The names of what the choice `file` gives with this `text`, which is empty for a missing file.
[[nodiscard]] std::set<std::string> given_by(const std::string& file, const std::string& text);

/// ChoiceLimit is the most that one choice may give. It holds the name of each thing that is given,
/// with the time since when, and the time `at_ms` of the last withdrawal. Whatever was given before
/// `at_ms`, and is not in `given`, has been withdrawn. So withdrawn things need no list of their
/// own.
///
/// Call `change` whenever the owner saves the choice. To apply the limit to an older copy of the
/// choice, `merge` the limits from all files first, and then call `narrowed`.
struct ChoiceLimit {
  std::int64_t at_ms = 0;                          ///< Of the last withdrawal. Zero: none is known.
  std::map<std::string, std::int64_t> given = {};  ///< With the time since when.
  friend bool operator==(const ChoiceLimit&, const ChoiceLimit&) = default;

  /// Notes that the owner has replaced `before` by `after`.
  void change(const std::set<std::string>& before, const std::set<std::string>& after,
              std::int64_t now_ms);
  /// Keeps what both have, and what only one has if that is newer than the other's `at_ms`.
  void merge(const ChoiceLimit& other);
  /// The `text` of `file` without what has been withdrawn.
  [[nodiscard]] std::string narrowed(const std::string& file, const std::string& text) const;
};

/// A choice whose file has lost what the owner had withdrawn.
struct NarrowedChoice {
  std::string file;
  std::string before;
  std::string after;

  /// Whether a list of paths has lost `path`.
  [[nodiscard]] bool drops(const std::string& path) const;
};

}  // namespace hearth::backup
