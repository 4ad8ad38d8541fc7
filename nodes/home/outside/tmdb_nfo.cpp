#include "nodes/home/outside/tmdb_nfo.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/outside/tmdb_match.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::outside {

namespace {

constexpr std::size_t nfo_list_max = 30;

std::string nfo_element(std::string_view name, const std::string& text) {
  const auto clean = home::clean_text(text, home::plot_bytes_max);
  return clean.empty() ? "" : fmt::format("<{0}>{1}</{0}>\n", name, markup_escaped(clean));
}

/// Joins what `write` makes of the first entries of `list` of which it makes anything.
template <class Write>
std::string nfo_list(const Json& list, const Write& write) {
  std::string nfo;
  std::size_t count = 0;
  for (auto each = list.begin(); each != list.end() && count < nfo_list_max; ++each) {
    const std::string element = write(*each);
    count += element.empty() ? 0U : 1U;
    nfo += element;
  }
  return nfo;
}

std::string nfo_people(const Json& crew, const Json& cast) {
  const auto director = [](const Json& person) {
    return text_in(person, "job") == "Director" ? nfo_element("director", text_in(person, "name"))
                                                : "";
  };
  const auto actor = [](const Json& person) {
    const auto& roles = list_in(person, "roles");  // In all seasons of a series.
    return fmt::format(
        "<actor>\n{}{}</actor>\n", nfo_element("name", text_in(person, "name")),
        nfo_element("role", text_in(roles.empty() ? person : roles[0], "character")));
  };
  return nfo_list(crew, director) + nfo_list(cast, actor);
}

/// TMDB gives the average 0 to what nobody has rated.
std::string nfo_rating(const Json& details) {
  const auto& average = member_of(details, "vote_average");
  if (!average.is_number() || average.get<double>() <= 0 || average.get<double>() > 10) {
    return {};
  }
  return fmt::format(
      "<ratings><rating name=\"themoviedb\" max=\"10\" default=\"true\">"
      "<value>{:.1f}</value><votes>{}</votes></rating></ratings>\n",
      average.get<double>(), number_in(details, "vote_count"));
}

std::string age_rating_in(const Json& details, const std::string& country) {
  for (const auto* appended : {"release_dates", "content_ratings"}) {
    const auto& results = list_in(member_of(details, appended), "results");
    const auto found = std::find_if(results.begin(), results.end(), [&country](const Json& each) {
      return text_in(each, "iso_3166_1") == country;
    });
    if (found == results.end()) {
      continue;
    }
    auto rating = text_in(*found, "rating");
    for (const auto& release : list_in(*found, "release_dates")) {
      rating = rating.empty() ? text_in(release, "certification") : rating;
    }
    return rating;
  }
  return {};
}

}  // namespace

std::string title_nfo(const Json& details, bool is_series, const std::string& country) {
  const auto title = tmdb_title_of(details);
  const auto& credits =
      member_of(details, details.contains("aggregate_credits") ? "aggregate_credits" : "credits");
  auto nfo = nfo_element("title", title.title) +
             nfo_element("originaltitle", title.original_title) +
             nfo_element("year", title.year == 0 ? "" : std::to_string(title.year)) +
             nfo_element("plot", title.plot) + nfo_element("mpaa", age_rating_in(details, country));
  nfo += nfo_list(list_in(details, "genres"),
                  [](const Json& genre) { return nfo_element("genre", text_in(genre, "name")); });
  if (const auto set = text_in(member_of(details, "belongs_to_collection"), "name"); !set.empty()) {
    nfo += "<set>" + nfo_element("name", set) + "</set>\n";
  }
  nfo += nfo_rating(details) + nfo_people(list_in(credits, "crew"), list_in(credits, "cast"));
  return fmt::format("<{0}>\n{1}<uniqueid type=\"tmdb\">{2}</uniqueid>\n{3}</{0}>\n",
                     is_series ? "tvshow" : "movie", nfo, title.id,
                     nfo_element("imdbid", text_in(details, "imdb_id")));
}

std::string episode_nfo(const Json& episode, std::uint32_t season) {
  return fmt::format(
      "<episodedetails>\n<season>{}</season>\n<episode>{}</episode>\n{}{}{}{}{}</episodedetails>\n",
      season, number_in(episode, "episode_number"), nfo_element("title", text_in(episode, "name")),
      nfo_element("plot", text_in(episode, "overview")),
      nfo_element("aired", text_in(episode, "air_date")), nfo_rating(episode),
      nfo_people(list_in(episode, "crew"), list_in(episode, "guest_stars")));
}

}  // namespace hearth::outside
