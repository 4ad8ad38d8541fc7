#include "actors/library/lists/formed_lists.hpp"

#include "actors/library/lists/film_filter.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/lists/series_progress.hpp"

#include <string>
#include <utility>

namespace hearth::home {

OpenList open_formed_list(const LibraryItems& items, ListChoice choice) {
  const auto form = std::exchange(choice.form, {});
  const auto container = choice.container;
  auto& cache = items.index().lists().containers;
  if (form.is_flat && choice.sort.empty() &&
      collection_of(items, container) == Collection::series) {
    const auto name = "episodes of " + to_text(items.id(container));
    return {viewing_order_source(items, container.slot()), cache.get(name), name};
  }
  choice.is_recursive = choice.is_recursive || form.is_flat;
  auto list = open_list(items, choice);
  // The root of a caller who sees only some folders has no `contains`, and nothing but folders.
  if (form.kinds == all_kinds || !list.source.contains ||
      (container != Ref::root() && !items.is_folder(container))) {
    return list;
  }
  list.source.contains = [&store = items.store(), kinds = form.kinds,
                          is_listed = list.source.contains](Ref ref) {
    return is_listed(ref) && (kinds & kind_bit(store.at(ref.slot()).kind)) != 0;
  };
  list.name.append(" of kinds ").append(std::to_string(form.kinds)).append(" ");
  list.cached = cache.get(list.name);
  return list;
}

}  // namespace hearth::home
