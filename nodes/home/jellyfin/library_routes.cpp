// Which of the library's lists each of Jellyfin's routes means.

#include "messages/base/limits.hpp"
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

/// Where all items of one type are listed, and to which library they belong.
struct TypeList {
  std::string_view type;
  View library;
  View view;
  unsigned depth = 0;
};

constexpr std::array type_lists{
    TypeList{"movie", View::films, View::films},
    TypeList{"series", View::series, View::series},
    TypeList{"season", View::series, View::series, 1},
    TypeList{"episode", View::series, View::episodes},
    TypeList{"musicartist", View::albums, View::artists},
    TypeList{"musicalbum", View::albums, View::albums},
    TypeList{"audio", View::albums, View::tracks},
    TypeList{"playlist", View::playlists, View::playlists},
};

/// Photo albums are left out of the playlists.
bool without_photos(View view) {
  return view == View::playlists;
}

/// Whether the request is for more than the children of its parent.
bool is_recursive(Parameters& in) {
  return in.flag("recursive")
      .value_or(!in.text("includeItemTypes").empty() || !in.text("searchTerm").empty());
}

/// The lists of a library, or of all libraries if it is null.
Sources sources_in(Parameters& in, const Library* library) {
  const auto types = in.words("includeItemTypes");
  const bool goes_deep = is_recursive(in);
  Sources sources;
  std::string found_types;
  for (const auto& list : type_lists) {
    const bool is_wanted = types.empty()
                               ? list.depth == 0 && (goes_deep || list.view == list.library)
                               : has_word(types, list.type);
    // Apps look for playlists in the library of music too.
    if (is_wanted &&
        (library == nullptr || library->view == list.library || types == Words{"playlist"})) {
      sources.push_back({view_id(list.view), list.depth, list.type, {}, without_photos(list.view)});
      found_types.append(list.type).append(",");
    }
  }
  // The library has short lists of marked items, which save reading all items.
  const bool is_resumable = wanted_mark(in, "isresumable") == true;
  if (!sources.empty() && (is_resumable || wanted_mark(in, "isfavorite") == true)) {
    in.set("includeItemTypes", found_types);
    return {{view_id(is_resumable ? View::resume : View::favourites)}};
  }
  if (found_types == "audio," && wanted_mark(in, "isplayed") == true) {
    in.set("includeItemTypes", found_types);
    return {{view_id(View::history)}};
  }
  return sources;
}

Sources sources_below(Parameters& in, const home::Item& parent) {
  const auto types = in.words("includeItemTypes");
  const auto two_levels = [&](std::string_view child, std::string_view grandchild) {
    Sources sources{{parent.id, 0, child}};
    if (is_recursive(in) || has_word(types, grandchild)) {
      sources.push_back({parent.id, 1, grandchild});
    }
    return sources;
  };
  switch (parent.collection) {
    case home::Collection::series: return two_levels("season", "episode");
    case home::Collection::artist:
    case home::Collection::genre: return two_levels("musicalbum", "audio");
    case home::Collection::season: return {{parent.id, 0, "episode"}};
    case home::Collection::album: return {{parent.id, 0, "audio"}};
    default: return type_of(parent) == "Playlist" ? Sources{{parent.id}} : Sources{};
  }
}

/// Lists the libraries from `next` on that have anything for this app.
void send_libraries(const CallPtr& call, std::size_t next = 0, const Json& found = Json::array()) {
  if (next == libraries.size()) {
    call->send(page_dto(found));
    return;
  }
  // A page beyond the end counts the list without describing an item.
  const auto view = libraries.at(next).view;
  const home::BrowseItems count{
      view_id(view),
      "",
      1,
      {.offset = INT32_MAX, .counts = true, .only_music = without_photos(view)}};
  call->ask(count, [call, next, all = found](const home::ItemsPage& page) mutable {
    if (page.total != 0) {
      all.emplace_back(library_dto(*call->app, libraries.at(next)))["ChildCount"] = page.total;
    }
    send_libraries(call, next + 1, all);
  });
}

void query_items(const CallPtr& call, Shape shape) {
  ItemId parent;
  for (const auto* name :
       {"albumIds", "albumArtistIds", "artistIds", "contributingArtistIds", "parentId"}) {
    parent = parent.is_zero() ? call->id(name) : parent;
  }
  if (const auto* library = library_with(parent); library != nullptr || parent.is_zero()) {
    send_items(call, sources_in(call->in, library), shape);
  } else {
    call->show(parent, [call, shape](const home::Item& item) {
      send_items(call, sources_below(call->in, item), shape);
    });
  }
}

void list_items(const CallPtr& call) {
  if (call->id("parentId").is_zero() && call->in.text("ids").empty() && !is_recursive(call->in)) {
    send_libraries(call);
  } else {
    query_items(call, Shape::page);
  }
}

void list_latest(const CallPtr& call) {
  auto& in = call->in;
  in.set("sortBy", "DateCreated");
  in.set("sortOrder", "Descending");
  in.set("limit", std::to_string(in.count("limit", 20)));
  if (in.words("includeItemTypes") == Words{"audio"} && in.flag("groupItems") != false) {
    in.set("includeItemTypes", "MusicAlbum");
  }
  query_items(call, Shape::array);
}

void list_resumable(const CallPtr& call) {
  call->in.set("isResumable", "true");
  call->in.set("recursive", "true");
  query_items(call, Shape::page);
}

/// Answers with a page of this one item, or with an empty one for zero.
void send_only(const CallPtr& call, const ItemId& id) {
  if (!id.is_zero()) {
    call->in.set("ids", call->app->sealed(id));
  }
  send_items(call, {});
}

void list_next_up(const CallPtr& call) {
  const auto series = call->id(call->in.text("seriesId").empty() ? "parentId" : "seriesId");
  call->in.set("sortBy", "");  // Roku asks for "DatePlayed", and means that of the series.
  if (call->in.flag("enableResumable") == false) {
    call->in.set("isResumable", "false");
  }
  if (series.is_zero() || series == view_id(View::series)) {
    send_items(call, {{view_id(View::next_up), 0, "episode"}});
  } else {
    call->show(series, [call](const home::Item& item) {
      send_only(call, item.context.film.progress.up_next);
    });
  }
}

/// Lists what lies below `{id}`, or below the season that the request names.
Handler list_below(const char* types) {
  return [types](const CallPtr& call) {
    auto& in = call->in;
    in.set("parentId", in.text(in.text("seasonId").empty() ? "id" : "seasonId"));
    in.set("includeItemTypes", types);
    query_items(call, Shape::page);
  };
}

Handler list_view(View view, std::string_view type, Shape shape = Shape::page) {
  return [view, type, shape](const CallPtr& call) {
    if (view == View::artists && wanted_mark(call->in, "isfavorite") == true) {
      call->in.set("includeItemTypes", "MusicArtist");
      query_items(call, shape);  // Roku's start page asks for these, and need not read all artists.
      return;
    }
    call->in.set("includeItemTypes", "");
    send_items(call, {{view_id(view), 0, type, call->id("id")}}, shape);
  };
}

/// Parts that cannot be joined follow each other.
void list_further_parts(const CallPtr& call) {
  call->show(call->id("id"), [call](const home::Item& item) {
    send_only(call, type_of(item) == "Movie" ? item.context.film.next : ItemId{});
  });
}

/// An actor's name is found in the first film, series or episode that has them.
void send_person(const CallPtr& call, const ItemId& id) {
  const auto name = std::make_shared<std::string>();
  const auto look = [name, id](const home::Item& item) {
    for (const auto& each : people_of(item)) {
      if (person_id(each.name) == id) {
        *name = each.name;
      }
    }
  };
  call->in.set("personIds", call->app->sealed(id));
  call->in.set("limit", "1");
  call->in.set("includeItemTypes", "Movie,Series,Episode");
  find_items(call, sources_in(call->in, nullptr), look, [call, name, id](std::size_t total) {
    if (total == 0) {
      call->fail({ErrorCode::item_unknown, ""});
    } else {
      call->send(named_dto(*call->app, id, *name, "Person"));
    }
  });
}

void send_item(const CallPtr& call) {
  const auto id = call->id("id");
  if (const auto* library = library_with(id)) {
    call->send(library_dto(*call->app, *library));
    return;
  }
  if (person_hash(id) != 0) {
    send_person(call, id);
    return;
  }
  call->show(id, [call](const home::Item& item) {
    auto json = item_dto(*call->app, item);
    if (type_of(item) != "Movie" && type_of(item) != "Series") {
      call->send(json);
      return;
    }
    call->ask(home::BrowseItems{view_id(View::extras), "", 1, {.counts = true, .subject = item.id}},
              [call, json](const home::ItemsPage& extras) mutable {
                json["SpecialFeatureCount"] = extras.total;
                call->send(json);
              });
  });
}

/// The view that knows the genres of the library or the types that the request names.
View view_of_genres(Call& call) {
  const auto* library = library_with(call.id("parentId"));
  const auto types = call.in.words("includeItemTypes");
  for (const auto& list : type_lists) {
    if (library != nullptr ? list.library == library->view : has_word(types, list.type)) {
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

void with_facets(const CallPtr& call, const std::function<void(const Facets&)>& then) {
  const auto view = view_of_genres(*call);
  const auto take = [call, then](const home::ItemsPage& page) {
    Facets facets;
    for (const auto& item : page.items) {
      const auto& film = item.context.film;
      if (item.collection == home::Collection::genre) {
        facets.genres.push_back(item.title);
      }
      for (const auto& genre : film.genres) {
        facets.genres.push_back(genre.name);
        call->app->genres[genre_id(genre.name)] = genre.name;
      }
      std::ranges::transform(film.age_ratings, std::back_inserter(facets.age_ratings),
                             &home::FilmFacet::name);
      for (const auto& year : film.years) {
        facets.years.push_back(std::stoll(year.name));
      }
    }
    then(facets);
  };
  if (view == View::genres) {
    call->ask(home::BrowseItems{view_id(view), "", limits::page_items_max}, take);
  } else {
    call->ask(home::ShowItem{view_id(view)}, take);
  }
}

void list_genres(const CallPtr& call) {
  if (view_of_genres(*call) == View::genres) {
    list_view(View::genres, "musicgenre")(call);
    return;
  }
  with_facets(call, [call](const Facets& facets) {
    const auto& names = facets.genres;
    const std::size_t start = call->in.count("startIndex");
    const auto end = std::min(names.size(), start + call->in.count("limit", answer_items_max));
    auto items = Json::array();
    for (auto at = start; at < end; ++at) {
      items.push_back(named_dto(*call->app, genre_id(names[at]), names[at], "Genre"));
    }
    call->send({{"Items", items}, {"TotalRecordCount", names.size()}, {"StartIndex", start}});
  });
}

void list_years(const CallPtr& call) {
  const auto years = std::make_shared<std::set<std::uint32_t>>();
  const auto view = view_of_genres(*call);
  for (const auto* name : {"includeItemTypes", "startIndex", "limit"}) {
    call->in.set(name, "");
  }
  const auto send = [call, years](std::size_t /*total*/) {
    years->erase(0);
    auto items = Json::array();
    for (const auto year : *years) {
      const auto name = std::to_string(year);
      items.push_back(named_dto(*call->app, genre_id(name), name, "Year"));
    }
    call->send(page_dto(items));
  };
  const auto note = [years](const home::Item& item) { years->insert(item.details.year); };
  find_items(call, {{view_id(view == View::genres ? View::albums : view), 0, "any"}}, note, send);
}

void send_filter_names(const CallPtr& call) {
  with_facets(call, [call](const Facets& facets) {
    call->send({{"Genres", facets.genres},
                {"Tags", Words()},
                {"OfficialRatings", facets.age_ratings},
                {"Years", facets.years}});
  });
}

void send_filter_ids(const CallPtr& call) {
  with_facets(call, [call](const Facets& facets) {
    auto genres = Json::array();
    for (const auto& name : facets.genres) {
      genres.push_back({{"Name", name}, {"Id", call->app->sealed(genre_id(name))}});
    }
    call->send({{"Genres", genres}, {"Tags", Words()}});
  });
}

void list_segments(const CallPtr& call) {
  call->show(call->id("id"), [call](const home::Item& item) {
    const auto wanted = call->in.words("includeSegmentTypes");
    const auto skips = media::chapter_skips(item);
    auto segments = Json::array();
    for (std::size_t at = 0; at < skips.size(); ++at) {
      const auto* type = skips[at].kind == media::SkipKind::intro ? "Intro" : "Outro";
      if (skips[at].kind != media::SkipKind::none &&
          (wanted.empty() || has_word(wanted, ascii_lower(type)))) {
        segments.push_back({{"Id", fmt::format("{:.24}{:08x}", to_text(item.version), at)},
                            {"ItemId", call->app->sealed(item.id)},
                            {"Type", type},
                            {"StartTicks", item.details.chapters[at].start_ms * ticks_per_ms},
                            {"EndTicks", skips[at].to_ms * ticks_per_ms}});
      }
    }
    call->send(page_dto(segments));
  });
}

void list_pictures(const CallPtr& call) {
  call->show(call->id("id"), [call](const home::Item& item) {
    auto pictures = Json::array();
    for (const auto* type : {"Primary", "Backdrop"}) {
      if (const auto picture = picture_of(item, ascii_lower(type)); !picture.is_zero()) {
        pictures.push_back(
            {{"ImageType", type}, {"ImageTag", picture_tag(item, picture)}, {"Size", 0}});
      }
    }
    call->send(pictures);
  });
}

}  // namespace

Routes library_routes() {
  return {
      {"GET UserViews", [](const CallPtr& call) { send_libraries(call); }},
      {"GET Items", list_items},
      {"GET Items/Latest", list_latest},
      {"GET Items/Filters", send_filter_names},
      {"GET Items/Filters2", send_filter_ids},
      {"GET Items/{id}", send_item},
      {"GET Items/{id}/Images", list_pictures},
      {"GET Items/{id}/SpecialFeatures", list_view(View::extras, "video", Shape::array)},
      {"GET Items/{id}/InstantMix", list_view(View::mix, "audio")},
      {"GET UserItems/Resume", list_resumable},
      {"GET Shows/NextUp", list_next_up},
      {"GET Shows/{id}/Seasons", list_below("Season")},
      {"GET Shows/{id}/Episodes", list_below("Episode")},
      {"GET Playlists/{id}/Items", list_below("")},
      {"GET Videos/{id}/AdditionalParts", list_further_parts},
      {"GET MediaSegments/{id}", list_segments},
      {"GET Genres", list_genres},
      {"GET Years", list_years},
      {"GET MusicGenres", list_view(View::genres, "musicgenre")},
      {"GET Artists", list_view(View::artists, "musicartist")},
      {"GET Artists/AlbumArtists", list_view(View::album_artists, "musicartist")},
  };
}

}  // namespace hearth::jellyfin
