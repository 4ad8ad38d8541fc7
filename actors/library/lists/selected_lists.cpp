#include "actors/library/lists/selected_lists.hpp"

#include "actors/library/entries/list_key.hpp"
#include "actors/library/lists/film_filter.hpp"
#include "actors/library/lists/film_lists.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <array>
#include <iterator>

namespace hearth::home {

namespace {

using KeyOf = std::function<std::string(Ref)>;

struct SelectedPart {
  Ref container;
  /// Whether the candidates lie two levels below `container`, as the episodes of a series do.
  bool is_nested = false;
};

struct SelectedParts {
  std::vector<SelectedPart> parts = {};
  /// Whether the lists in `parts` are already in the order that `Rank::name` asks for.
  bool is_in_name_order = false;
  bool may_repeat = false;
};

Ref ref_of_view(View view) {
  return {Ref::Table::views, static_cast<Slot>(view)};
}

SelectedParts parts_of_holders(const LibraryItems& items, const std::set<ItemId>& ids,
                               const Selection& wanted) {
  SelectedParts found{.may_repeat = ids.size() > 1};
  for (const auto& id : ids) {
    const auto holder = items.find(id).value_or(Ref::root());
    if (holder.is_group()) {
      found.parts.push_back({holder});
    }
    if (collection_of(items, holder) == Collection::artist &&
        wanted.types.contains(ItemType::song)) {
      found.parts.push_back({holder, true});
    }
  }
  return found;
}

SelectedParts parts_of_types(const std::set<ItemType>& types) {
  // The array is indexed by `ItemType`. Seasons are found as the members of the series.
  constexpr std::array views{View::films,  View::episodes, View::extras, View::series,
                             View::series, View::artists,  View::albums, View::tracks,
                             View::genres, View::playlists};
  SelectedParts found{.is_in_name_order = types.size() == 1};
  for (const auto type : types) {
    found.parts.push_back(
        {ref_of_view(views.at(static_cast<std::size_t>(type))), type == ItemType::season});
  }
  return found;
}

/// Chooses the lists from which to take the candidates for `wanted`. They are filtered afterwards.
SelectedParts parts_for(const LibraryItems& items, Ref parent, const Selection& wanted) {
  const auto collection = collection_of(items, parent);
  if (collection == Collection::series && wanted.types.contains(ItemType::episode)) {
    return {{{parent}, {parent, true}}, true};
  }
  if (collection == Collection::artist) {
    return parts_of_holders(items, {items.id(parent)}, wanted);
  }
  if (parent != Ref::root() && collection != Collection::genre) {
    return {{{parent}}, true};
  }
  if (!wanted.ids.empty()) {
    return {.may_repeat = true};
  }
  if (wanted.is_begun == true || wanted.is_favourite == true) {
    return {{{ref_of_view(wanted.is_begun == true ? View::resume : View::favourites)}}};
  }
  if (wanted.is_played == true && wanted.types == std::set{ItemType::song}) {
    return {{{ref_of_view(View::most_played)}}};
  }
  for (const auto* ids :
       {&wanted.albums, &wanted.artists, &wanted.album_artists, &wanted.guest_artists}) {
    if (!ids->empty()) {
      auto found = parts_of_holders(items, *ids, wanted);
      found.is_in_name_order = ids == &wanted.albums;
      return found;
    }
  }
  return parts_of_types(wanted.types);
}

KeyOf rank_keys(const LibraryItems& items, Rank rank) {
  if (rank == Rank::name) {
    // An episode's key begins with its series' title. 0xFF is appended to any other item's title
    // key, so that it is not a prefix of an episode's key.
    return [&items, episodes = videos_source(items, VideoRole::episode).key,
            titles = field_keys(items, {SortField::title})](Ref ref) {
      return item_type_of(items, ref) == ItemType::episode ? episodes(ref) : titles(ref) + '\xFF';
    };
  }
  return [&items, rank](Ref ref) {
    if (FilmCredits buffer; rank == Rank::rating) {
      return ListKey().number(rating_percent(film_credits_of(items, ref, buffer))).then("");
    }
    auto marks = summed_marks(items, ref);
    if (marks.position_ms == 0) {  // TV apps order the films to continue by this rank.
      marks.played_at_ms = shown_play_time(items.view().personal(), marks.played_at_ms);
    }
    return ListKey().time(rank == Rank::plays ? marks.play_count : marks.played_at_ms).then("");
  };
}

KeyOf order_keys(const LibraryItems& items, const std::vector<SelectionKey>& order) {
  std::vector<std::pair<KeyOf, bool>> parts;
  for (const auto& [field, is_descending] : order) {
    const auto* rank = std::get_if<Rank>(&field);
    parts.emplace_back(
        rank != nullptr ? rank_keys(items, *rank) : field_keys(items, {std::get<SortField>(field)}),
        is_descending);
  }
  return [parts](Ref ref) {
    std::string key;
    for (const auto& [key_of, is_descending] : parts) {
      for (const char byte : key_of(ref)) {
        key += is_descending ? static_cast<char>(~byte) : byte;
      }
    }
    return key;
  };
}

/// How a selection is ordered: each source list is sorted by `sort`, then the lists are joined,
/// reversed if `is_reversed` (ties too), and stably sorted by `key`.
struct SelectedOrder {
  std::vector<SortKey> sort = {};
  bool is_reversed = false;
  KeyOf key = {};
};

SelectedOrder plan_order(const LibraryItems& items, std::vector<SelectionKey> order,
                         const SelectedParts& found) {
  using Field = decltype(SelectionKey::field);
  if (order.empty()) {
    return {};
  }
  // Source lists are opened ascending (newest first by date added), and are reversed if needed.
  SelectedOrder plan{.is_reversed =
                         order[0].is_descending != (order[0].field == Field(SortField::added))};
  if (const auto name = std::ranges::find(order, Field(Rank::name), &SelectionKey::field);
      name != order.end() && found.is_in_name_order) {
    plan.is_reversed = name->is_descending;
    order.erase(name, order.end());
  }
  const bool is_one_list = found.parts.size() == 1 && !found.parts[0].is_nested;
  for (const auto& [field, is_descending] : order) {
    if (!is_one_list || std::holds_alternative<Rank>(field)) {
      return {{}, plan.is_reversed, order_keys(items, order)};
    }
    plan.sort.push_back({std::get<SortField>(field), is_descending != plan.is_reversed});
  }
  return plan;
}

/// Returns a cache key that is unique to the selection. Each text is preceded by its length.
std::string selection_name(const Selection& wanted, const FilmFilter& filter) {
  std::string name;
  const auto add_text = [&name](const std::string& text) {
    name.append(std::to_string(text.size())).append(":").append(text);
  };
  const auto add = [&](const auto& values, auto as_text) {
    for (const auto& value : values) {
      add_text(as_text(value));
    }
    name += ';';
  };
  const auto id_text = [](const ItemId& id) { return to_text(id); };
  const auto number_text = [](auto number) { return std::to_string(std::uint64_t(number)); };
  add(wanted.ids, id_text);
  add(std::array{wanted.first, wanted.middle}, id_text);
  for (const auto* ids : {&wanted.excluded, &wanted.albums, &wanted.artists, &wanted.album_artists,
                          &wanted.guest_artists, &wanted.genres, &wanted.people}) {
    add(*ids, id_text);
  }
  add(wanted.types, number_text);
  add(wanted.years, number_text);
  add(wanted.seasons, number_text);
  add(wanted.genre_names, std::identity());
  add(wanted.age_ratings, std::identity());
  add(std::array{wanted.is_played, wanted.is_favourite, wanted.is_begun},
      [&](std::optional<bool> mark) { return mark ? number_text(*mark) : ""; });
  add(wanted.order, [&](const SelectionKey& key) {
    return number_text(key.field.index()) + std::visit(number_text, key.field) +
           (key.is_descending ? "-" : "+");
  });
  add(std::array{filter.name_start, filter.name_from, filter.name_below, filter.genre,
                 filter.collection, number_text(filter.person), number_text(filter.is_unwatched)},
      std::identity());
  return name;
}

bool reads_marks(const ListChoice& choice) {
  const auto& wanted = *choice.selection;
  return wanted.is_played || wanted.is_favourite || wanted.is_begun || choice.filter.is_unwatched ||
         std::ranges::any_of(wanted.order, [](const SelectionKey& key) {
           const auto* rank = std::get_if<Rank>(&key.field);
           return rank != nullptr && *rank >= Rank::plays;
         });
}

Refs candidates_in(const LibraryItems& items, const SelectedParts& found,
                   const std::vector<OpenList>& lists, const std::vector<ItemId>& ids) {
  Refs refs;
  for (std::size_t at = 0; lists.empty() && at < ids.size(); ++at) {
    refs.push_back(items.find(ids[at]).value_or(Ref::root()));  // The root is filtered out later.
  }
  for (std::size_t at = 0; at < lists.size(); ++at) {
    for (const auto member : lists[at].sorted()) {
      if (found.parts[at].is_nested) {
        const auto nested = open_list(items, {member});
        std::ranges::copy(nested.sorted(), std::back_inserter(refs));
      } else {
        refs.push_back(member);
      }
    }
  }
  if (std::set<Ref> seen; found.may_repeat) {
    std::erase_if(refs, [&seen](Ref ref) { return !seen.insert(ref).second; });
  }
  return refs;
}

void cut_window(const LibraryItems& items, const Selection& wanted, Refs& refs) {
  const auto id_of = [&items](Ref ref) { return items.id(ref); };
  if (!wanted.first.is_zero()) {
    refs.erase(refs.begin(), std::ranges::find(refs, wanted.first, id_of));
  }
  if (!wanted.middle.is_zero()) {
    const auto at = std::ranges::find(refs, wanted.middle, id_of);
    refs = at == refs.end()
               ? Refs()
               : Refs(std::ranges::prev(at, 1, refs.begin()), std::ranges::next(at, 2, refs.end()));
  }
}

}  // namespace

OpenList open_selected_list(const LibraryItems& items, const ListChoice& choice) {
  static_cast<void>(items.groups());  // First, as regrouping can invalidate cached lists.
  const auto& wanted = *choice.selection;
  const auto found = parts_for(items, choice.container, wanted);
  const auto order = plan_order(items, wanted.order, found);
  const auto account = to_text(items.view().account());
  bool is_personal = reads_marks(choice) || !wanted.ids.empty();
  auto name = to_text(items.id(choice.container)) + selection_name(wanted, choice.filter);
  // The ids may name playlists, which are cached by index, so the key must change with playlists.
  if (!wanted.ids.empty()) {
    name += playlist_stamp(items, ref_of_view(View::playlists), Missing::hidden);
  }
  std::vector<OpenList> lists;
  for (const auto& part : found.parts) {
    lists.push_back(open_list(items, {.container = part.container,
                                      .sort = order.sort,
                                      .subject = choice.subject,
                                      .seed = choice.seed}));
    is_personal = is_personal || lists.back().name.starts_with(account);
    name += lists.back().name;
  }
  OpenList list;
  list.source.key = order.key;
  list.source.prepare = [lists](WorkBudget& budget) {
    return std::ranges::all_of(lists, [&budget](const auto& each) { return each.advance(budget); });
  };
  list.source.candidates = [&items, choice, found, order, lists] {
    auto refs = candidates_in(items, found, lists, choice.selection->ids);
    keep_wanted(items, choice, refs);
    if (order.is_reversed) {
      std::ranges::reverse(refs);
    }
    if (!choice.selection->first.is_zero() || !choice.selection->middle.is_zero()) {
      sort_refs(refs, {{}, {}, order.key});
      cut_window(items, *choice.selection, refs);
    }
    return refs;
  };
  // A change of the caller's data invalidates the cached lists whose names begin with the account.
  list.name = (is_personal ? account : "") + " selected " + name;
  list.cached = items.index().lists().containers.get(list.name);
  list.is_sequence = true;
  return list;
}

}  // namespace hearth::home
