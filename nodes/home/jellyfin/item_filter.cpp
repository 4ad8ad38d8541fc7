#include "nodes/home/jellyfin/item_filter.hpp"

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/named_ids.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "messages/home/list_messages.hpp"
#include "nodes/home/jellyfin/item_query.hpp"
#include "nodes/home/jellyfin/source_dto.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <iterator>
#include <map>
#include <memory>
#include <set>

namespace hearth::jellyfin {
namespace {

using home::Item;

constexpr std::uint32_t adult_age = 18;

/// The ratings without an age in their name. The American ones have the ages that Jellyfin gives.
constexpr auto named_ages =
    std::to_array<std::pair<std::string_view, std::uint32_t>>({{"g", 0},
                                                               {"tv-g", 0},
                                                               {"tv-y", 0},
                                                               {"u", 0},
                                                               {"uc", 0},
                                                               {"al", 0},
                                                               {"l", 0},
                                                               {"tp", 0},
                                                               {"all", 0},
                                                               {"pg", 10},
                                                               {"tv-pg", 10},
                                                               {"m", 15},
                                                               {"r", 17},
                                                               {"tv-ma", 17},
                                                               {"nc-17", 18}});

/// The age from which a rating such as "PG-13", "FSK 16" or "12A" admits a viewer. One that is not
/// understood admits only adults.
std::optional<std::uint32_t> age_of_rating(std::string_view rating) {
  const auto text = ascii_lower(rating);
  if (has_word({"", "nr", "unrated", "not rated", "n/a"}, text)) {
    return std::nullopt;
  }
  for (const auto& [name, age] : named_ages) {
    if (name == text) {
      return age;
    }
  }
  auto age = adult_age;
  const auto digits = std::min(text.find_first_of("0123456789"), text.size());
  std::from_chars(text.data() + digits, text.data() + text.size(), age);
  return age;
}

std::optional<double> if_known(double value) {
  return value == 0 ? std::nullopt : std::optional(value);
}

std::optional<double> critics_percent(const Item& item) {
  const auto& all = item.details.film.credits.ratings;
  const auto found = std::ranges::find(all, std::string("critics"), &home::FilmRating::source);
  return found == all.end() ? std::nullopt
                            : if_known(found->value_tenths * 10.0 / std::max(found->best, 1U));
}

std::optional<double> parent_index(const Item& item) {
  return type_of(item) == "Episode" ? std::optional<double>(item.details.film.season)
                                    : if_known(item.details.disc);
}

std::optional<double> own_index(const Item& item) {
  const auto& film = item.details.film;
  return type_of(item) == "Season" ? std::optional<double>(film.season)
                                   : if_known(std::max(film.episode, item.track));
}

/// FilterReader turns the parameters into tests, one group of them in each method.
class FilterReader {
 public:
  explicit FilterReader(Call& call) : call_(call), in_(call.in) {}

  ItemFilter read() {
    read_absent_traits();
    read_flags();
    read_ranges();
    read_names();
    return filter_;
  }

 private:
  void read_absent_traits() {
    for (const auto* name : {"isMissing", "isUnaired", "isVirtualUnaired", "isPlaceHolder",
                             "isLocked", "isAiring", "isNews", "isKids", "isSports", "is3D",
                             "hasThemeSong", "hasThemeVideo", "hasTrailer", "hasTvdbId"}) {
      exclude_all_if(in_.flag(name) == true);
    }
    for (const auto* name : {"tags", "studios", "studioIds", "seriesStatus"}) {
      exclude_all_if(!in_.words(name).empty());
    }
    const auto places = in_.words("locationTypes");
    exclude_all_if(!places.empty() && !has_word(places, "filesystem"));
    exclude_all_if(has_word(in_.words("excludeLocationTypes"), "filesystem"));
    for (const auto& word : in_.words("filters")) {
      if (word == "likes" || word == "dislikes") {
        exclude_all_if(true);
      } else if (!has_word({"isfolder", "isnotfolder", "isplayed", "isunplayed", "isfavorite",
                            "isfavoriteorlikes", "isresumable"},
                           word)) {
        in_.reject("filters names one that Hearth lacks: leave it out");
      }
    }
    for (const auto* name : {"hasSpecialFeature", "minDateLastSaved", "minDateLastSavedForUser"}) {
      if (!in_.text(name).empty()) {
        in_.reject(std::string("Hearth cannot filter by ") + name + ": leave it out");
      }
    }
  }

  void read_flags() {
    constexpr std::uint32_t hd_width_min = 1200;
    constexpr std::uint32_t uhd_width_min = 3800;
    flag("isMovie", [](const Item& item) { return type_of(item) == "Movie"; });
    flag("isSeries", [](const Item& item) { return type_of(item) == "Series"; });
    flag("isHd", [](const Item& item) { return item.width >= hd_width_min; });
    flag("is4K", [](const Item& item) { return item.width >= uhd_width_min; });
    flag("isSpecialSeason",
         [](const Item& item) { return type_of(item) == "Season" && own_index(item) == 0.0; });
    flag("hasOverview", [](const Item& item) { return !item.details.film.plot.empty(); });
    flag("hasImdbId", [](const Item& item) { return !item.details.film.credits.imdb_id.empty(); });
    flag("hasTmdbId", [](const Item& item) { return !item.details.film.credits.tmdb_id.empty(); });
    flag("hasOfficialRating",
         [](const Item& item) { return !item.details.film.credits.age_rating.empty(); });
    flag("hasSubtitles", [](const Item& item) {
      return !item.details.subtitles.empty() || !item.details.picture_subtitles.empty();
    });
  }

  void read_ranges() {
    range("minCommunityRating", "", [](const Item& item) {
      return if_known(static_cast<double>(home::rating_percent(item.details.film.credits)) / 10);
    });
    range("minCriticRating", "", critics_percent);
    range("minWidth", "maxWidth", [](const Item& item) { return if_known(item.width); });
    range("minHeight", "maxHeight", [](const Item& item) { return if_known(item.height); });
    range("parentIndexNumber", "parentIndexNumber", parent_index);
    range("indexNumber", "indexNumber", own_index);
    for (const auto* name : {"minPremiereDate", "maxPremiereDate"}) {
      in_.set(name, in_.text(name).substr(0, 4));  // Only the year is known.
    }
    range("minPremiereDate", "maxPremiereDate",
          [](const Item& item) { return if_known(item.details.year); });
  }

  void read_names() {
    among("videoTypes", [](const Item& item) {
      return item.kind == home::ItemKind::video ? Words{"VideoFile"} : Words();
    });
    among("imageTypes", [](const Item& item) {
      const bool has_backdrop =
          !picture_of(item, "backdrop").is_zero() && item.context.film.series.is_zero();
      return Words{picture_of(item, "primary").is_zero() ? "" : "Primary",
                   has_backdrop ? "Backdrop" : ""};
    });
    among("albums", [](const Item& item) {
      return Words{type_of(item) == "MusicAlbum" ? item.title : item.context.album_title};
    });
    among("artists", [](const Item& item) {
      const auto artists = home::artists_in(item.artist);
      Words names(artists.begin(), artists.end());
      names.push_back(item.context.album_artist);
      return names;
    });
    among("audioLanguages", [](const Item& item) { return languages_of(item.details.sounds); });
    among("subtitleLanguages", [](const Item& item) {
      auto all = item.details.subtitles;
      std::ranges::copy(item.details.picture_subtitles, std::back_inserter(all));
      return languages_of(all);
    });
    if (const auto ids = call_.ids("excludeArtistIds"); !ids.empty()) {
      filter_.tests.emplace_back([ids](const Item& item) {
        return std::ranges::count(ids, item.id) + std::ranges::count(ids, item.context.artist) == 0;
      });
    }
    read_people();
  }

  void read_people() {
    const auto types = in_.words("personTypes");
    const auto names_of = [types](const Item& item) {
      Words names;
      const auto people = people_of(item);
      for (std::size_t at = 0; at < people.size(); ++at) {
        const bool acts = at < item.details.film.credits.cast.size();
        if (types.empty() || has_word(types, acts ? "actor" : "director")) {
          names.push_back(people[at].name);
        }
      }
      return names;
    };
    among("person", names_of);
    if (const auto ids = call_.ids("personIds"); !ids.empty() && !types.empty()) {
      filter_.tests.emplace_back([ids, names_of](const Item& item) {
        return std::ranges::any_of(names_of(item), [&ids](const std::string& name) {
          return std::ranges::count(ids, home::person_id(name)) != 0;
        });
      });
    }
  }

  static Words languages_of(const auto& tracks) {
    Words codes;
    for (const auto& track : tracks) {
      codes.push_back(language_code(track.language));
    }
    return codes;
  }

  void exclude_all_if(bool holds) { filter_.excludes_all = filter_.excludes_all || holds; }

  void flag(const char* name, bool (*has)(const Item&)) {
    if (const auto wanted = in_.flag(name)) {
      filter_.tests.emplace_back([wanted, has](const Item& item) { return has(item) == wanted; });
    }
  }

  /// An item without the value is in no range.
  void range(const std::string& least_name, const std::string& most_name,
             std::optional<double> (*value_of)(const Item&)) {
    const auto bound = [this](const std::string& name) {
      return !name.empty() && in_.number(name) ? number_of(in_.text(name)) : std::nullopt;
    };
    const auto least = bound(least_name);
    const auto most = bound(most_name);
    if (least || most) {
      filter_.tests.emplace_back([least, most, value_of](const Item& item) {
        const auto value = value_of(item);
        return value && *value >= least.value_or(*value) && *value <= most.value_or(*value);
      });
    }
  }

  /// A comma may separate two names, or be part of one.
  void among(const char* name, const std::function<Words(const Item&)>& names_of) {
    std::set<std::string> wanted;
    for (const auto& parts : {in_.words(name), split_at_any(in_.text(name), "|")}) {
      for (const auto& part : parts) {
        wanted.insert(home::tag_key(part));
      }
    }
    wanted.erase("");
    if (!wanted.empty()) {
      filter_.tests.emplace_back([wanted, names_of](const Item& item) {
        return std::ranges::any_of(names_of(item), [&wanted](const std::string& each) {
          return wanted.contains(home::tag_key(each));
        });
      });
    }
  }

  Call& call_;
  Parameters& in_;
  ItemFilter filter_;
};

Task<std::uint32_t> read_all(const Call& call, home::Selection wanted, OnItem each) {
  const home::ListOptions options{.selection =
                                      std::make_shared<home::Selection>(std::move(wanted))};
  return read_list(call, {{}, "", UINT32_MAX, options}, std::move(each));
}

/// A season or an episode without a rating has that of its series. As in Jellyfin, what is not
/// rated passes a limit, unless `hasParentalRating` asks for a rating.
Task<> add_age_limits(Call& call, ItemFilter& filter) {
  const auto least = age_of_rating(call.in.text("minOfficialRating"));
  const auto most = age_of_rating(call.in.text("maxOfficialRating"));
  const auto is_rated = call.in.flag("hasParentalRating");
  if (!least && !most && !is_rated) {
    co_return {};
  }
  std::map<ItemId, std::optional<std::uint32_t>> of_series;
  co_await read_all(call, {{home::ItemType::series}}, [&of_series](const Item& series) {
    of_series[series.id] = age_of_rating(series.details.film.credits.age_rating);
  });
  filter.tests.emplace_back(
      [least, most, is_rated, ages = std::move(of_series)](const Item& item) mutable {
        const auto own = age_of_rating(item.details.film.credits.age_rating);
        const auto age = own ? own : ages[item.context.film.series];
        return is_rated.value_or(age.has_value()) == age.has_value() &&
               (!age || (*age >= least.value_or(0) && *age <= most.value_or(UINT32_MAX)));
      });
  co_return {};
}

/// "Next up" leaves out the series of which nothing was played since that day.
Task<> add_cutoff(Call& call, ItemFilter& filter) {
  const auto day = call.in.text("nextUpDateCutoff").substr(0, std::size("2000-01-01") - 1);
  if (day.empty()) {
    co_return {};
  }
  const auto is_recent = [day](const Item& episode) {
    return date_text(episode.context.marks.played_at_ms) >= day;
  };
  std::set<ItemId> recent;
  const auto note = [&](const Item& episode) {
    // A mark without a play has no time, and so nothing speaks against its series.
    if (is_recent(episode) || episode.context.marks.played_at_ms == 0) {
      recent.insert(episode.context.film.series);
    }
  };
  co_await read_all(call, {.types = {home::ItemType::episode}, .is_played = true}, note);
  filter.tests.emplace_back([series = std::move(recent), is_recent](const Item& item) {
    return is_recent(item) || series.contains(item.context.film.series);
  });
  co_return {};
}

}  // namespace

bool ItemFilter::passes(const home::Item& item) const {
  return std::ranges::all_of(tests, [&item](const auto& test) { return test(item); });
}

Task<ItemFilter> read_item_filter(Call& call) {
  auto filter = FilterReader(call).read();
  co_await add_age_limits(call, filter);
  co_await add_cutoff(call, filter);
  co_return filter;
}

}  // namespace hearth::jellyfin
