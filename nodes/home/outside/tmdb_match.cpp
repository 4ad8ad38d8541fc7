#include "nodes/home/outside/tmdb_match.hpp"

#include "actors/library/names/film_names.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace hearth::outside {

namespace {

using TmdbTitles = std::vector<TmdbTitle>;

std::uint32_t number_at_start(std::string_view text) {
  std::uint32_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

Result<TmdbTitles> titles_in(const Result<Json>& answer, const char* list) {
  constexpr std::size_t page_titles_max = 20;
  if (!answer) {
    return answer.error().code == ErrorCode::not_found ? Result<TmdbTitles>(TmdbTitles())
                                                       : answer.error();
  }
  TmdbTitles titles;
  for (const auto& result : list_in(answer.value(), list)) {
    if (auto title = tmdb_title_of(result); title.id != 0 && titles.size() < page_titles_max) {
      titles.push_back(std::move(title));
    }
  }
  return titles;
}

std::string search_path(const home::FilmQuery& query) {
  auto path = fmt::format("search/{}?query={}", query.is_series ? "tv" : "movie",
                          percent_encoded(query.title));
  if (query.year != 0) {
    path += fmt::format("&{}={}", query.is_series ? "first_air_date_year" : "year", query.year);
  }
  return path;
}

Result<TmdbTitles> search_tmdb(TmdbClient& tmdb, const home::FilmQuery& query) {
  return titles_in(tmdb.get(search_path(query)), "results");
}

Result<TmdbTitles> titles_with_id(TmdbClient& tmdb, bool is_series, const std::string& id) {
  if (id.starts_with("tt")) {
    return titles_in(tmdb.get("find/" + id + "?external_source=imdb_id"),
                     is_series ? "tv_results" : "movie_results");
  }
  const auto details = tmdb.get(tmdb_path(is_series, number_at_start(id)));
  return titles_in(details ? Json{{"results", Json::array({details.value()})}} : details,
                   "results");
}

std::string with_ampersands_spelt(std::string title) {
  for (auto at = title.find('&'); at != std::string::npos; at = title.find('&', at)) {
    title.replace(at, 1, "and");
  }
  return title;
}

/// Those that have the title of `query`, and its year if it has one. A film that was shown at a
/// festival in one year and in cinemas in the next goes by either.
TmdbTitles fitting_titles(const home::FilmQuery& query, TmdbTitles titles) {
  const auto wanted = with_ampersands_spelt(query.title);
  std::erase_if(titles, [&](const TmdbTitle& each) {
    const bool is_named = home::is_same_title(wanted, with_ampersands_spelt(each.title)) ||
                          home::is_same_title(wanted, with_ampersands_spelt(each.original_title));
    return !is_named ||
           (query.year != 0 && (each.year + 1 < query.year || each.year > query.year + 1));
  });
  if (query.year != 0 && std::ranges::count(titles, query.year, &TmdbTitle::year) != 0) {
    std::erase_if(titles, [&query](const TmdbTitle& each) { return each.year != query.year; });
  }
  return titles;
}

/// Reads the pages of `search` until two titles fit `query` exactly. A word such as "It" has
/// hundreds of pages. If some stay unread, only a year makes a match sure.
Result<TmdbTitles> search_pages(TmdbClient& tmdb, const home::FilmQuery& query,
                                const home::FilmQuery& search, const std::string& language) {
  constexpr std::uint32_t search_pages_max = 25;
  TmdbTitles fitting;
  for (std::uint32_t page = 1; page <= search_pages_max; ++page) {
    const auto answer =
        tmdb.get(search_path(search) + (page == 1 ? "" : fmt::format("&page={}", page)), language);
    HEARTH_TRY_VALUE(titles, titles_in(answer, "results"));
    for (const auto& title : titles) {
      if (std::ranges::count(fitting, title.id, &TmdbTitle::id) == 0) {  // Pages may overlap.
        fitting.push_back(title);
      }
    }
    fitting = fitting_titles(query, std::move(fitting));
    const bool is_doubtful =
        fitting.size() > 1 && (query.year == 0 || fitting[0].year == query.year);
    if (is_doubtful || !answer || number_in(answer.value(), "total_pages") <= page) {
      return fitting;
    }
  }
  return query.year == 0 ? TmdbTitles() : fitting;
}

/// A search with the year lacks the years beside it.
Result<TmdbTitles> search_fitting(TmdbClient& tmdb, const home::FilmQuery& query,
                                  const std::string& language) {
  auto found = search_pages(tmdb, query, query, language);
  if (found && query.year != 0 && found.value().empty()) {
    found = search_pages(tmdb, query, {query.is_series, query.title}, language);
  }
  return found;
}

}  // namespace

TmdbTitle tmdb_title_of(const Json& json) {
  const auto either = [&json](const char* of_film, const char* of_series) {
    const auto text = text_in(json, of_film);
    return home::clean_text(text.empty() ? text_in(json, of_series) : text,
                            limits::title_bytes_max);
  };
  return {number_in(json, "id"), either("title", "name"), either("original_title", "original_name"),
          number_at_start(either("release_date", "first_air_date").substr(0, 4)),
          home::clean_text(text_in(json, "overview"), home::plot_bytes_max)};
}

std::string tmdb_path(bool is_series, std::uint32_t id) {
  return fmt::format("{}/{}", is_series ? "tv" : "movie", id);
}

Result<std::uint32_t> find_match(TmdbClient& tmdb, const home::FilmQuery& query) {
  auto found = query.id.empty() ? search_fitting(tmdb, query, {})
                                : titles_with_id(tmdb, query.is_series, query.id);
  // Results have the title in the chosen language, and files often have the English one.
  if (found && found.value().empty() && query.id.empty() && !tmdb.speaks_english()) {
    found = search_fitting(tmdb, query, tmdb_fallback_language);
  }
  HEARTH_TRY(found);
  return found.value().size() == 1 ? found.value().front().id : 0;
}

Result<std::vector<TmdbTitle>> find_candidates(TmdbClient& tmdb, const home::FilmQuery& query,
                                               const std::string& typed) {
  static const home::NamePattern id(R"(themoviedb\.org/(movie|tv)/(\d{1,9})|\b(tt\d{5,9})\b)");
  if (const auto found = id.find(typed)) {
    const auto& groups = found->groups;
    if (!groups[1].empty() && (ascii_lower(groups[1]) == "tv") != query.is_series) {
      return Error{ErrorCode::value_invalid,
                   query.is_series ? "this is the address of a film, not of a series"
                                   : "this is the address of a series, not of a film"};
    }
    return titles_with_id(tmdb, query.is_series, ascii_lower(groups[groups[2].empty() ? 3 : 2]));
  }
  // A wrong year may be the reason for a wrong match, so it counts only if the owner types it.
  static const home::NamePattern year(R"( \(((?:18|19|20)\d\d)\)$)");
  const auto dated = year.find(typed);
  if (dated) {
    return search_tmdb(tmdb, {query.is_series, std::string(dated->before), dated->number(1)});
  }
  return search_tmdb(tmdb, {query.is_series, typed.empty() ? query.title : typed});
}

}  // namespace hearth::outside
