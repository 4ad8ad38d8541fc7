#include "nodes/home/jellyfin/item_query.hpp"

#include "messages/home/library_question.hpp"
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

void read_list(const CallPtr& call, home::BrowseItems list, const Call::OnItem& each,
               const OnTotal& done, const std::string& words) {
  list.options.counts = true;
  const auto take = [call, rest = list, each, done, words](const home::ItemsPage& page) mutable {
    for (std::size_t at = 0; at < page.items.size() && rest.limit != 0; ++at, --rest.limit) {
      each(page.items[at]);
    }
    rest.cursor = page.next;
    if (rest.limit == 0 || page.next.empty()) {
      done(page.total);
    } else {
      read_list(call, rest, each, done, words);
    }
  };
  list.limit = std::clamp<std::uint32_t>(list.limit, 1, limits::page_items_max);
  if (words.empty()) {
    call->ask(list, take);
  } else {
    call->ask(home::SearchItems{words, list.cursor, list.limit, list.parent, list.options}, take);
  }
}

void find_items(const CallPtr& call, const Source& source, const Call::OnItem& each,
                const OnTotal& done) {
  call->exchange->on_client_gone([weak = std::weak_ptr(call)] {
    if (const auto left = weak.lock()) {
      left->has_client_gone = true;
    }
  });
  auto& in = call->in;
  const auto wanted = std::make_shared<home::Selection>(read_selection(*call, source.types));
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
  const home::BrowseItems list{source.parent, "", limit, options};
  const std::string words(http::trimmed(in.text("searchTerm")));
  with_item_filter(call, [call, wanted, list, each, done, words](const ItemFilter& filter) {
    if (filter.excludes_all) {
      wanted->types.clear();
    }
    if (filter.tests.empty()) {
      read_list(call, list, each, done, words);
      return;
    }
    // The page and the total count only what passes, so the whole list is read.
    auto whole = list;
    whole.limit = UINT32_MAX;
    const std::size_t start = std::exchange(whole.options.offset, 0);
    const auto passed = std::make_shared<std::size_t>(0);
    const auto take = [filter, each, passed, start,
                       end = start + list.limit](const home::Item& item) {
      if (filter.passes(item) && ++*passed > start && *passed <= end) {
        each(item);
      }
    };
    read_list(
        call, whole, take, [passed, done](std::size_t /*total*/) { done(*passed); }, words);
  });
}

void send_items(const CallPtr& call, const Source& source, Shape shape) {
  // Each item becomes text at once, because a tree of 20,000 would take ten times the memory.
  const auto text = std::make_shared<std::string>(shape == Shape::array ? "[" : R"({"Items":[)");
  const auto add = [call, text, shape,
                    parts = Parts::named(call->in.words("fields"))](const home::Item& item) {
    auto json = item_dto(*call->app, item, parts);
    if (shape == Shape::entries) {
      json["PlaylistItemId"] = call->app->sealed(item.id);
    } else if (shape == Shape::resumed) {  // From this row, a Roku plays the id and nothing else.
      json["Id"] = call->app->sealed(media::version_to_resume(item));
    }
    text->append(text->back() == '[' ? "" : ",").append(dumped(json));
  };
  find_items(call, source, add, [call, text, shape](std::size_t total) {
    *text += shape == Shape::array ? "]"
                                   : fmt::format(R"(],"TotalRecordCount":{},"StartIndex":{}}})",
                                                 total, call->in.count("startIndex"));
    call->send_text(std::move(*text));
  });
}

void survey(const CallPtr& call, const Library& library,
            const std::function<void(std::size_t, const home::Item&)>& then) {
  home::BrowseItems newest{home::view_id(library.view),
                           "",
                           1,
                           {.counts = true,
                            .selection = std::make_shared<home::Selection>(home::Selection{
                                .types = all_types(), .order = {{SortField::added, true}}})}};
  const auto find = [](const home::ItemsPage& page) {
    const auto found = std::ranges::find_if(
        page.items, [](const home::Item& item) { return !picture_of(item, "primary").is_zero(); });
    return found == page.items.end() ? home::Item() : *found;
  };
  call->ask(newest, [call, newest, find, then](const home::ItemsPage& first) mutable {
    if (const auto item = find(first); !item.id.is_zero() || first.total <= 1) {
      then(first.total, item);
      return;
    }
    newest.limit = 100;  // Only albums and playlists may lack a picture.
    call->ask(newest, [find, then](const home::ItemsPage& page) { then(page.total, find(page)); });
  });
}

}  // namespace hearth::jellyfin
