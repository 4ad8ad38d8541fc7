#include "nodes/home/jellyfin/item_query.hpp"

#include "messages/seal/random.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/jellyfin/item_filter.hpp"
#include "nodes/home/media/film_versions.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::jellyfin {
namespace {

using home::ItemType;
using home::Rank;
using home::SortField;

/// By `ItemType`.
constexpr std::array type_names{"movie",       "episode",    "video", "series",     "season",
                                "musicartist", "musicalbum", "audio", "musicgenre", "playlist"};

struct Order {
  std::string_view name;
  std::variant<SortField, Rank> field;
};

constexpr std::array known_orders{
    Order{"sortname", Rank::name},           Order{"name", SortField::title},
    Order{"datecreated", SortField::added},  Order{"datelastcontentadded", SortField::added},
    Order{"premieredate", SortField::date},  Order{"productionyear", SortField::date},
    Order{"runtime", SortField::duration},   Order{"album", SortField::album},
    Order{"albumartist", SortField::artist}, Order{"artist", SortField::artist},
    Order{"communityrating", Rank::rating},  Order{"playcount", Rank::plays},
    Order{"dateplayed", Rank::last_play},
};

/// Returns whether the first order that is known is "Random".
bool read_order(const Parameters& in, std::vector<home::SelectionKey>& order) {
  const auto names = in.words("sortBy");
  const auto directions = in.words("sortOrder");
  std::string_view last;
  for (std::size_t at = 0; at < names.size() && order.size() < home::sort_keys_max; ++at) {
    if (names[at] == "random") {
      return order.empty();
    }
    if (const auto* known = std::ranges::find(known_orders, names[at], &Order::name);
        known != known_orders.end()) {
      // Within an album, "SortName" means disc and track.
      const bool is_track = known->name == "sortname" && last == "album";
      order.push_back(
          {is_track ? SortField::track : known->field,
           !directions.empty() && directions[at < directions.size() ? at : 0] == "descending"});
      last = known->name;
    }
  }
  return false;
}

Types wanted_types(Parameters& in, Types types) {
  const auto included = in.words("includeItemTypes");
  const auto excluded = in.words("excludeItemTypes");
  const auto media = in.words("mediaTypes");
  const auto filters = in.words("filters");
  std::erase_if(types, [&](ItemType type) {
    const auto name = name_of(type);
    const bool is_video = type <= ItemType::other_video;
    const bool is_named_playlist = type == ItemType::playlist && !included.empty();
    return (!included.empty() && !has_word(included, name)) || has_word(excluded, name) ||
           has_word(filters, is_video || type == ItemType::song ? "isfolder" : "isnotfolder") ||
           (!media.empty() && !is_named_playlist && !has_word(media, is_video ? "video" : name));
  });
  return types;
}

/// Apps ask for a mark in `filters`, or by a flag. Nothing has a mark and lacks it too.
void read_marks(Parameters& in, home::Selection& wanted) {
  const auto filters = in.words("filters");
  const auto want = [&](std::optional<bool>& mark, std::string_view filter, bool value) {
    if (has_word(filters, filter) && std::exchange(mark, value) == !value) {
      wanted.types.clear();
    }
  };
  wanted.is_played = in.flag("isPlayed");
  wanted.is_favourite = in.flag("isFavorite");
  wanted.is_begun = in.flag("isResumable");
  want(wanted.is_played, "isplayed", true);
  want(wanted.is_played, "isunplayed", false);
  want(wanted.is_favourite, "isfavorite", true);
  want(wanted.is_favourite, "isfavoriteorlikes", true);
  want(wanted.is_begun, "isresumable", true);
}

home::Selection read_selection(Call& call, const Types& types) {
  auto& in = call.in;
  const auto as_set = [](const auto& values) { return std::set(values.begin(), values.end()); };
  const auto numbers = [&in](const std::string& name) {
    std::set<std::uint32_t> found;
    for (const auto& word : in.words(name)) {
      if (const auto number = number_of(word); number >= 0 && number <= UINT32_MAX) {
        found.insert(static_cast<std::uint32_t>(number.value_or(0)));
      } else {
        in.reject(name + " must be numbers");
      }
    }
    return found;
  };
  home::Selection wanted{.types = wanted_types(in, types),
                         .ids = call.ids("ids"),
                         .excluded = as_set(call.ids("excludeItemIds")),
                         .albums = as_set(call.ids("albumIds")),
                         .artists = as_set(call.ids("artistIds")),
                         .album_artists = as_set(call.ids("albumArtistIds")),
                         .guest_artists = as_set(call.ids("contributingArtistIds")),
                         .genres = as_set(call.ids("genreIds")),
                         .people = as_set(call.ids("personIds")),
                         .genre_names = as_set(in.words("genres")),
                         .age_ratings = as_set(in.words("officialRatings")),
                         .years = numbers("years"),
                         .seasons = numbers("season"),
                         .first = call.id("startItemId"),
                         .middle = call.id("adjacentTo")};
  read_marks(in, wanted);
  return wanted;
}

}  // namespace

std::string_view name_of(ItemType type) {
  return type_names.at(static_cast<std::size_t>(type));
}

Types all_types() {
  Types types;
  for (std::size_t at = 0; at < type_names.size(); ++at) {
    types.insert(static_cast<ItemType>(at));
  }
  return types;
}

Task<std::uint32_t> read_list(const Call& call, home::BrowseItems list, OnItem each,
                              std::string words) {
  co_await call.check_parameters();
  list.options.counts = true;
  co_return co_await call.library().for_each(std::move(list), std::move(each), std::move(words));
}

Task<std::uint32_t> find_items(Call& call, Source source, OnItem each) {
  auto& in = call.in;
  const auto wanted = std::make_shared<home::Selection>(read_selection(call, source.types));
  const bool shuffles = read_order(in, wanted->order);
  const bool is_drawn = shuffles || source.parent == home::view_id(home::View::mix);
  const home::ListOptions options{
      .offset = in.count("startIndex"),
      .ranks = wanted->order.empty() && !shuffles,
      .subject = source.subject,
      .seed = is_drawn ? static_cast<std::uint32_t>(seal::random_u64()) : 0,
      .filter = {.name_start = in.text("nameStartsWith"),
                 .name_from = in.text("nameStartsWithOrGreater"),
                 .name_below = in.text("nameLessThan")},
      .shuffles = shuffles,
      .selection = wanted};
  const auto limit = std::min(in.count("limit", answer_items_max), answer_items_max);
  home::BrowseItems list{source.parent, "", limit, options};
  const std::string words(http::trimmed(in.text("searchTerm")));
  const auto filter = co_await read_item_filter(call);
  if (filter.excludes_all) {
    wanted->types.clear();
  }
  if (filter.tests.empty()) {
    co_return co_await read_list(call, std::move(list), std::move(each), words);
  }
  // The page and the total count only what passes, so the whole list is read.
  list.limit = UINT32_MAX;
  const auto start = std::exchange(list.options.offset, 0);
  std::uint32_t passed = 0;
  const auto take = [&](const home::Item& item) {
    if (filter.passes(item) && ++passed > start && passed - start <= limit) {
      each(item);
    }
  };
  co_await read_list(call, std::move(list), take, words);
  co_return passed;
}

Task<Answer> send_items(Call& call, Source source, Shape shape) {
  // Each item becomes text at once, because a tree of 20,000 would take ten times the memory.
  std::string text = shape == Shape::array ? "[" : R"({"Items":[)";
  const auto parts = Parts::named(call.in.words("fields"));
  const auto add = [&](const home::Item& item) {
    auto json = item_dto(*call.app, item, parts);
    if (shape == Shape::entries) {
      json["PlaylistItemId"] = call.app->sealed(item.id);
    } else if (shape == Shape::resumed) {  // From this row, a Roku plays the id and nothing else.
      json["Id"] = call.app->sealed(media::version_to_resume(item));
    }
    text.append(text.back() == '[' ? "" : ",").append(dumped(json));
  };
  const auto total = co_await find_items(call, std::move(source), add);
  text += shape == Shape::array ? "]"
                                : fmt::format(R"(],"TotalRecordCount":{},"StartIndex":{}}})", total,
                                              call.in.count("startIndex"));
  co_return Answer(std::move(text));
}

Task<Survey> survey(const Call& call, const Library& library) {
  home::BrowseItems newest{home::view_id(library.view),
                           "",
                           1,
                           {.counts = true,
                            .selection = std::make_shared<home::Selection>(home::Selection{
                                .types = all_types(), .order = {{SortField::added, true}}})}};
  const auto has_picture = [](const home::Item& item) {
    return !picture_of(item, "primary").is_zero();
  };
  auto page = co_await call.browse(newest);
  if (page.total > 1 && std::ranges::none_of(page.items, has_picture)) {
    newest.limit = 100;  // Only albums and playlists may lack a picture.
    page = co_await call.browse(newest);
  }
  const auto found = std::ranges::find_if(page.items, has_picture);
  co_return Survey{page.total, found == page.items.end() ? home::Item() : std::move(*found)};
}

}  // namespace hearth::jellyfin
