#pragma once
// The words in a video's name that describe its encoding, source or cut, and not its content.

#include "actors/library/names/name_pattern.hpp"
#include "messages/home/film_facts.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// Finds the first word, such as "BluRay" or "1080p", that describes the copy and not the film.
[[nodiscard]] std::optional<NameMatch> find_release_word(std::string_view name);
/// Cuts `text` at a final unclosed bracket, unless it comes first: "Film (HD" becomes "Film ".
[[nodiscard]] std::string_view without_open_bracket(std::string_view text);
/// Matches the well-known names of film cuts, such as "Director's Cut" or "Unrated".
[[nodiscard]] const NamePattern& any_cut();

/// Removes the picture's height where it has no "p", as in "Quay 01 [576]" or "Quay 01 {720}". If
/// `name` has several such numbers, only the last is the height.
[[nodiscard]] std::string without_picture_height(std::string_view name);

/// The unknown words that follow a word such as "1080p".
struct LateWords {
  std::string text = {};
  bool is_title = false;  ///< They read like "Italy Race", and not like a release group's name.
};

[[nodiscard]] LateWords read_late_words(std::string_view words);

struct TrailingWords {
  std::string label = {};     ///< The words that say what the video shows, such as "Ceremony".
  std::string cut = {};       ///< The words that name an edition, such as "Final Cut".
  std::string doubtful = {};  ///< Unknown words that may describe either the video or the copy.
};

/// Splits the text after a film's year or an episode's number, dropping words such as "1080p".
[[nodiscard]] TrailingWords read_trailing_words(std::string_view words);

/// Fills the zero fields of `ids` from tags in `name`, such as "{tmdb-603}" and
/// "[imdbid-tt0133093]", or from the `credits` of an NFO file.
void add_ids(std::string_view name, WorkIds& ids);
void add_ids(const FilmCredits& credits, WorkIds& ids);

}  // namespace hearth::home
