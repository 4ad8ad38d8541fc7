// Which of the library's lists each of Jellyfin's routes means.

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/named_ids.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/item_query.hpp"
#include "nodes/home/jellyfin/routes.hpp"
#include "nodes/home/media/chapter_rule.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace hearth::jellyfin {
namespace {

using home::View;
using home::view_id;

using home::ItemType;

/// To which library the items of one type belong.
struct TypeList {
  ItemType type;
  View library;
  bool is_child = false;  ///< The library lists them unless the request is recursive.
};

constexpr std::array type_lists{
    TypeList{ItemType::film, View::films, true},
    TypeList{ItemType::series, View::series, true},
    TypeList{ItemType::season, View::series},
    TypeList{ItemType::episode, View::series},
    TypeList{ItemType::artist, View::albums},
    TypeList{ItemType::album, View::albums, true},
    TypeList{ItemType::song, View::albums},
    TypeList{ItemType::playlist, View::playlists, true},
};

/// Whether the request is for more than the children of its parent.
bool is_recursive(Parameters& in) {
  return in.flag("recursive")
      .value_or(!in.text("includeItemTypes").empty() || !in.text("searchTerm").empty());
}

/// The items of a library, or of all libraries if it is null.
Source source_in(Parameters& in, const Library* library) {
  const auto named = in.words("includeItemTypes");
  if (named == Words{"playlist"}) {  // Apps look for playlists in the library of music too.
    return {view_id(View::playlists), {ItemType::playlist}};
  }
  if (library == nullptr && !in.text("ids").empty()) {
    return {{}, all_types()};
  }
  Source source;
  for (const auto& list : type_lists) {
    // In Jellyfin, the folders of artists are children of the library too.
    const bool is_listed = list.is_child || (list.type == ItemType::artist && !named.empty()) ||
                           (is_recursive(in) && (list.type != ItemType::season || !named.empty()));
    if (is_listed && (library == nullptr || library->view == list.library)) {
      source.types.insert(list.type);
    }
  }
  return source;
}

Source source_below(Parameters& in, const home::Item& parent) {
  const auto two_levels = [&](ItemType child, ItemType grandchild) -> Source {
    return {parent.id, {child, is_recursive(in) ? grandchild : child}};
  };
  switch (parent.collection) {
    case home::Collection::series: return two_levels(ItemType::season, ItemType::episode);
    case home::Collection::artist:
    case home::Collection::genre: return two_levels(ItemType::album, ItemType::song);
    case home::Collection::season:
    case home::Collection::album: return {parent.id, all_types()};
    default: return type_of(parent) == "Playlist" ? Source{parent.id, all_types()} : Source{};
  }
}

/// Lists the libraries that have anything for this app.
Task<Answer> send_libraries(Call& call) {
  auto found = Json::array();
  for (const auto& library : libraries) {
    if (const auto seen = co_await survey(call, library); seen.total != 0) {
      found.push_back(library_dto(*call.app, library, seen.total, seen.pictured));
    }
  }
  co_return json_answer(page_dto(found));
}

Task<Answer> query_items(Call& call, Shape shape) {
  auto parent = call.id("parentId");
  if (home::film_genre_ids.number_in(parent)) {
    call.in.set("genreIds", call.app->sealed(std::exchange(parent, {})));
  }
  if (const auto* library = library_with(parent); library != nullptr || parent.is_zero()) {
    co_return co_await send_items(call, source_in(call.in, library), shape);
  }
  const auto item = co_await call.show(parent);
  if (shape == Shape::page && type_of(item) == "Playlist") {
    shape = Shape::entries;
  }
  co_return co_await send_items(call, source_below(call.in, item), shape);
}

Task<Answer> list_items(Call& call) {
  if (call.id("parentId").is_zero() && call.in.text("ids").empty() && !is_recursive(call.in)) {
    return send_libraries(call);
  }
  return query_items(call, Shape::page);
}

Task<Answer> list_latest(Call& call) {
  auto& in = call.in;
  in.set("sortBy", "DateCreated");
  in.set("sortOrder", "Descending");
  in.set("limit", std::to_string(in.count("limit", 20)));
  if (in.words("includeItemTypes") == Words{"audio"} && in.flag("groupItems") != false) {
    in.set("includeItemTypes", "MusicAlbum");
  }
  return query_items(call, Shape::array);
}

Task<Answer> list_resumable(Call& call) {
  call.in.set("isResumable", "true");
  call.in.set("recursive", "true");
  return query_items(call, Shape::resumed);
}

/// Answers with a page of this one item, or with an empty one for zero.
Task<Answer> send_only(Call& call, const ItemId& id) {
  call.in.set("ids", id.is_zero() ? "" : call.app->sealed(id));
  return send_items(call, {{}, id.is_zero() ? Types() : all_types()});
}

Task<Answer> list_next_up(Call& call) {
  const auto series = call.id(call.in.text("seriesId").empty() ? "parentId" : "seriesId");
  call.in.set("sortBy", "");  // Roku asks for "DatePlayed", and means that of the series.
  if (call.in.flag("enableResumable") == false) {
    call.in.set("isResumable", "false");
  }
  if (series.is_zero() || series == view_id(View::series)) {
    const Source next_up{view_id(View::next_up), {ItemType::episode}};
    co_return co_await send_items(call, next_up);
  }
  const auto item = co_await call.show(series);
  co_return co_await send_only(call, item.context.film.progress.up_next);
}

/// Lists what lies below `{id}`, or below the season that the request names.
Handler list_below(const char* types) {
  return [types](Call& call) {
    auto& in = call.in;
    in.set("parentId", in.text(in.text("seasonId").empty() ? "id" : "seasonId"));
    in.set("includeItemTypes", types);
    return query_items(call, Shape::page);
  };
}

/// For the lists that only a whole library has. It is null if the request names no parent.
const Library* parent_library(Call& call) {
  const auto parent = call.id("parentId");
  if (!parent.is_zero() && library_with(parent) == nullptr) {
    call.in.reject("parentId must be a library here");
  }
  return library_with(parent);
}

Handler list_view(View view, ItemType type, Shape shape = Shape::page) {
  return [view, type, shape](Call& call) {
    call.in.set("includeItemTypes", "");
    const auto* library = parent_library(call);
    const bool is_elsewhere = library != nullptr && library->view != View::albums;
    // Among all artists, the library finds the favourites without reading the others.
    return send_items(call,
                      {view == View::artists ? ItemId{} : view_id(view),
                       is_elsewhere ? Types() : Types{type}, call.id("id")},
                      shape);
  };
}

/// Parts that cannot be joined follow each other.
Task<Answer> list_further_parts(Call& call) {
  const auto item = co_await call.show(call.id("id"));
  const auto next = type_of(item) == "Movie" ? item.context.film.next : ItemId{};
  co_return co_await send_only(call, next);
}

/// The name of an actor or a genre is found in the first video or series that has them.
Task<Answer> send_named(Call& call, const ItemId& id) {
  const bool is_person = home::person_ids.number_in(id).has_value();
  std::string name;
  const auto look = [&](const home::Item& item) {
    for (const auto& each : people_of(item)) {
      name = home::person_id(each.name) == id ? each.name : name;
    }
    for (const auto each : home::genres_in(item.details.genre)) {
      name = home::film_genre_id(each) == id ? std::string(each) : name;
    }
  };
  const auto wanted = std::make_shared<home::Selection>(home::Selection{
      {ItemType::film, ItemType::episode, ItemType::other_video, ItemType::series}});
  (is_person ? wanted->people : wanted->genres).insert(id);
  // Episodes inherit their series' genres and do not name them, so containers come first.
  wanted->order = {{home::SortField::kind}};
  co_await read_list(call, {{}, "", 1, {.selection = wanted}}, look);
  if (name.empty()) {
    co_return Error{ErrorCode::item_unknown, ""};
  }
  co_return json_answer(named_dto(*call.app, id, name, is_person ? "Person" : "Genre"));
}

Task<Answer> send_item(Call& call) {
  const auto id = call.id("id");
  if (const auto* library = library_with(id)) {
    const auto seen = co_await survey(call, *library);
    co_return json_answer(library_dto(*call.app, *library, seen.total, seen.pictured));
  }
  if (const auto year = home::year_ids.number_in(id)) {
    co_return json_answer(named_dto(*call.app, id, std::to_string(*year), "Year"));
  }
  if (is_only_named(id)) {
    co_return co_await send_named(call, id);
  }
  const auto item = co_await call.show(id);
  auto json = item_dto(*call.app, item);
  if (type_of(item) == "Movie" || type_of(item) == "Series") {
    const auto extras =
        co_await call.browse({view_id(View::extras), "", 1, {.counts = true, .subject = item.id}});
    json["SpecialFeatureCount"] = extras.total;
  }
  co_return json_answer(json);
}

/// The view that knows the genres of the library or the types that the request names.
View view_of_genres(Call& call) {
  const auto* library = library_with(call.id("parentId"));
  const auto types = call.in.words("includeItemTypes");
  for (const auto& list : type_lists) {
    if (library != nullptr ? list.library == library->view : has_word(types, name_of(list.type))) {
      return list.library == View::albums ? View::genres : list.library;
    }
  }
  return View::films;
}

/// The values that occur in a library. That of music has only genres.
struct Facets {
  Words genres;
  Words age_ratings;
  std::vector<std::int64_t> years;
};

Task<Facets> find_facets(Call& call) {
  home::ItemsPage page;
  if (const auto view = view_of_genres(call); view == View::genres) {
    page = co_await call.browse({view_id(view), "", limits::page_items_max});
  } else {
    page.items.push_back(co_await call.show(view_id(view), /*follows_heirs=*/false));
  }
  Facets facets;
  for (const auto& item : page.items) {
    const auto& film = item.context.film;
    if (item.collection == home::Collection::genre) {
      facets.genres.push_back(item.title);
    }
    for (const auto& genre : film.genres) {
      facets.genres.push_back(genre.name);
    }
    std::ranges::transform(film.age_ratings, std::back_inserter(facets.age_ratings),
                           &home::FilmFacet::name);
    for (const auto& year : film.years) {
      facets.years.push_back(std::stoll(year.name));
    }
  }
  co_return facets;
}

/// A genre of films is no item, so it has only a name, and is nobody's favourite.
bool is_wanted_genre(Parameters& in, const std::string& genre) {
  const auto given = [&in](const char* filter) { return home::fold_letters(in.text(filter)); };
  const auto name = home::fold_letters(genre);
  return name.find(given("searchTerm")) != std::string::npos &&
         name.starts_with(given("nameStartsWith")) && name >= given("nameStartsWithOrGreater") &&
         (given("nameLessThan").empty() || name < given("nameLessThan")) &&
         in.flag("isFavorite") != true;
}

Task<Answer> list_genres(Call& call) {
  parent_library(call);
  if (view_of_genres(call) == View::genres) {
    co_return co_await list_view(View::genres, ItemType::genre)(call);
  }
  const auto facets = co_await find_facets(call);
  auto names = facets.genres;
  std::erase_if(names, [&call](const auto& name) { return !is_wanted_genre(call.in, name); });
  const std::size_t start = call.in.count("startIndex");
  const auto end = std::min(names.size(), start + call.in.count("limit", answer_items_max));
  auto items = Json::array();
  for (auto at = start; at < end; ++at) {
    items.push_back(named_dto(*call.app, home::film_genre_id(names[at]), names[at], "Genre"));
  }
  co_return json_answer(
      {{"Items", items}, {"TotalRecordCount", names.size()}, {"StartIndex", start}});
}

Task<Answer> list_years(Call& call) {
  parent_library(call);
  const auto view = view_of_genres(call);
  for (const auto* name : {"includeItemTypes", "startIndex", "limit"}) {
    call.in.set(name, "");
  }
  const Source source{view_id(view == View::genres ? View::albums : view), all_types()};
  std::set<std::uint32_t> years;
  co_await find_items(call, source,
                      [&](const home::Item& item) { years.insert(item.details.year); });
  years.erase(0);
  auto items = Json::array();
  for (const auto year : years) {
    items.push_back(named_dto(*call.app, home::year_ids.with(year), std::to_string(year), "Year"));
  }
  co_return json_answer(page_dto(items));
}

Task<Answer> send_filter_names(Call& call) {
  const auto facets = co_await find_facets(call);
  co_return json_answer({{"Genres", facets.genres},
                         {"Tags", Words()},
                         {"OfficialRatings", facets.age_ratings},
                         {"Years", facets.years}});
}

Task<Answer> send_filter_ids(Call& call) {
  const auto facets = co_await find_facets(call);
  auto genres = Json::array();
  for (const auto& name : facets.genres) {
    const auto id = genre_id(name, view_of_genres(call) == View::genres);
    genres.push_back({{"Name", name}, {"Id", call.app->sealed(id)}});
  }
  co_return json_answer({{"Genres", genres}, {"Tags", Words()}});
}

Task<Answer> list_segments(Call& call) {
  const auto item = co_await call.show(call.id("id"));
  const auto wanted = call.in.words("includeSegmentTypes");
  const auto skips = media::chapter_skips(item);
  auto segments = Json::array();
  for (std::size_t at = 0; at < skips.size(); ++at) {
    const auto* type = skips[at].kind == media::SkipKind::intro ? "Intro" : "Outro";
    if (skips[at].kind != media::SkipKind::none &&
        (wanted.empty() || has_word(wanted, ascii_lower(type)))) {
      segments.push_back({{"Id", fmt::format("{:.24}{:08x}", to_text(item.version), at)},
                          {"ItemId", call.app->sealed(item.id)},
                          {"Type", type},
                          {"StartTicks", item.details.chapters[at].start_ms * ticks_per_ms},
                          {"EndTicks", skips[at].to_ms * ticks_per_ms}});
    }
  }
  co_return json_answer(page_dto(segments));
}

Task<Answer> list_pictures(Call& call) {
  const auto item = co_await call.show(call.id("id"));
  auto pictures = Json::array();
  for (const auto* type : {"Primary", "Backdrop"}) {
    if (const auto picture = picture_of(item, ascii_lower(type)); !picture.is_zero()) {
      pictures.push_back(
          {{"ImageType", type}, {"ImageTag", picture_tag(item, picture)}, {"Size", 0}});
    }
  }
  co_return json_answer(pictures);
}

}  // namespace

Routes library_routes() {
  return {
      {"GET UserViews", send_libraries},
      {"GET Items", list_items},
      {"GET Items/Latest", list_latest},
      {"GET Items/Filters", send_filter_names},
      {"GET Items/Filters2", send_filter_ids},
      {"GET Items/{id}", send_item},
      {"GET Items/{id}/Images", list_pictures},
      {"GET Items/{id}/SpecialFeatures",
       list_view(View::extras, ItemType::other_video, Shape::array)},
      {"GET Items/{id}/InstantMix", list_view(View::mix, ItemType::song)},
      {"GET UserItems/Resume", list_resumable},
      {"GET Shows/NextUp", list_next_up},
      {"GET Shows/{id}/Seasons", list_below("Season")},
      {"GET Shows/{id}/Episodes", list_below("Episode")},
      {"GET Playlists/{id}/Items", list_below("")},
      {"GET Videos/{id}/AdditionalParts", list_further_parts},
      {"GET MediaSegments/{id}", list_segments},
      {"GET Genres", list_genres},
      {"GET Years", list_years},
      {"GET MusicGenres", list_view(View::genres, ItemType::genre)},
      {"GET Artists", list_view(View::artists, ItemType::artist)},
      {"GET Artists/AlbumArtists", list_view(View::album_artists, ItemType::artist)},
  };
}

}  // namespace hearth::jellyfin
