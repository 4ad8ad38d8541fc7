#pragma once
// A service or a container repeats its flags at every start, which must not undo what the owner
// has chosen in the app since. Beside the file FILE that remembers a choice, FILE.flag has the
// values of the flag at the last start, and becomes FILE.overridden through a choice in the app.
// Failures to write are ignored: the flag then chooses again, as a new one does.

#include <filesystem>
#include <string>
#include <vector>

namespace hearth {

/// Whether the last start had these `values` too, and the app has chosen since they were new.
[[nodiscard]] bool is_flag_overridden(const std::filesystem::path& file,
                                      const std::vector<std::string>& values);

/// Such a record overrides any values, or else the flag could turn on what the owner turned off.
[[nodiscard]] bool is_override_damaged(const std::filesystem::path& file);

/// Call it at each start. Empty `values` mean that the flag is not given.
void note_flag(const std::filesystem::path& file, const std::vector<std::string>& values);

/// Call it when the app has changed the choice in `file`.
void override_flag(const std::filesystem::path& file);

}  // namespace hearth
