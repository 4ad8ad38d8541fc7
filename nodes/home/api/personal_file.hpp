#pragma once
// The files in which people take their personal data with them: docs/dev/formats/personal.md.

#include "messages/base/result.hpp"
#include "messages/home/personal_commands.hpp"

#include <deque>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::gateway {

inline constexpr std::string_view personal_file_format = "hearth personal data";
inline constexpr int personal_file_version = 1;

/// Describes an item of a listing `for_export`, with or without its marks.
[[nodiscard]] nlohmann::ordered_json exported_json(const home::Item& item, bool with_marks);

/// The lines of an M3U file for an item of such a listing.
[[nodiscard]] std::string m3u_entry(const home::Item& item);

struct PersonalFile {
  /// The items of one of `changes`, from `first` on in the JSON array at `place`.
  struct Unread {
    std::size_t change = 0;
    const nlohmann::ordered_json* list = nullptr;
    std::size_t first = 0;
    std::string place = {};
  };

  std::vector<home::PersonalChange> changes = {};  ///< Complete once nothing is `unread`.
  std::set<std::string> notes = {};                ///< Sentences about what was ignored.
  std::deque<Unread> unread = {};
  std::shared_ptr<const nlohmann::ordered_json> json = {};  ///< It owns those arrays.
};

// Errors of both: `value_invalid`, with the place of the mistake.

/// Begins the changes that import `text`, which is an exported file, a part of one, or what a
/// script wrote.
[[nodiscard]] Result<PersonalFile> read_personal_file(std::string_view text);
/// Reads a few thousand of the `unread` items, so that others can be served in between. `now` dates
/// the favourites that state no time.
[[nodiscard]] Result<void> read_more_items(PersonalFile& file, WallTime now = {});

}  // namespace hearth::gateway
