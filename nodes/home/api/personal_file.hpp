#pragma once
// The files in which people take their personal data with them: docs/dev/formats/personal.md.

#include "messages/base/result.hpp"
#include "messages/home/personal_messages.hpp"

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
  std::vector<home::ChangePersonal> changes = {};
  std::set<std::string> notes = {};  ///< Sentences about what was ignored.
};

/// Returns the changes that import `text`, which is an exported file, a part of one, or what a
/// script wrote. `now` dates the favourites that state no time.
/// Errors: `value_invalid`, with the place of the mistake.
[[nodiscard]] Result<PersonalFile> read_personal_file(std::string_view text, WallTime now = {});

}  // namespace hearth::gateway
