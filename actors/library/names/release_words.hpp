#pragma once
// The words in a video's name that describe its copy or its cut, and not what it shows.

#include "actors/library/names/name_pattern.hpp"
#include "messages/home/film_facts.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// Finds the first word, such as "BluRay", that can only describe a copy.
[[nodiscard]] std::optional<NameMatch> find_release_word(std::string_view name);
/// `text` stands before a release word, which may not be the first in its brackets.
[[nodiscard]] std::string_view without_open_bracket(std::string_view text);
/// Matches the well-known names of cuts.
[[nodiscard]] const NamePattern& any_cut();

struct TrailingWords {
  std::string label = {};  ///< Those that say what the video shows, such as "Ceremony".
  std::string cut = {};    ///< Such as "Final Cut" or "Long Version".
};

/// Reads what follows the year of a film, or the numbers of an episode.
[[nodiscard]] TrailingWords read_trailing_words(std::string_view words);

/// Adds the ids that `name` has in tags such as "{tmdb-603}" and "[imdbid-tt0133093]", or that an
/// NFO file states, to those that `ids` has already.
void add_ids(std::string_view name, WorkIds& ids);
void add_ids(const FilmCredits& credits, WorkIds& ids);

}  // namespace hearth::home
