#include "actors/library/lists/catalogue_index.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/kept_pictures.hpp"
#include "actors/library/entries/motion_photos.hpp"
#include "actors/library/indexes/entry_texts.hpp"
#include "actors/library/indexes/index_image.hpp"
#include "actors/library/indexes/scope_index.hpp"
#include "actors/library/indexes/search_index.hpp"
#include "actors/library/indexes/untagged_tracks.hpp"
#include "actors/library/lists/film_filter.hpp"
#include "actors/library/lists/item_context.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/lists/list_search.hpp"
#include "actors/library/lists/smart_lists.hpp"
#include "actors/library/names/catalogue_order.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "messages/home/views.hpp"

#include <range/v3/view/zip.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <list>
#include <optional>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// The indexes of guests are dropped, least recently used first, beyond so many scopes or entries.
constexpr std::size_t guest_scopes_max = 64;
constexpr std::size_t guest_entries_max = 500'000;

/// A validated request for a page.
struct PageRequest {
  ListChoice choice;
  std::string cursor_scope;
  std::optional<std::string> after;  ///< A key, or for a sequence a count of items in decimal.
  std::uint32_t offset = 0;
  std::uint32_t limit = 0;
  bool counts = false;
};

template <class Query>
Result<PageRequest> read_request(const LibraryItems& items, const Query& query,
                                 const std::string& words) {
  const auto& options = query.options;
  if (query.limit < 1 || query.limit > limits::page_items_max) {
    return Error{ErrorCode::value_invalid, "limit must be 1 to 500"};
  }
  if (options.sort.size() > sort_keys_max) {
    return Error{ErrorCode::value_invalid, "a list is sorted by at most 4 fields"};
  }
  const auto parent =
      query.parent.is_zero() ? Result<Ref>(Ref::root()) : items.look_up(query.parent);
  if (!parent) {
    return parent.error();
  }
  if (items.is_media(parent.value())) {
    return Error{ErrorCode::value_invalid, "the parent is no container"};
  }
  PageRequest request{choice_of(parent.value(), options, !words.empty()),
                      to_text(query.parent).append(sort_name(options.sort)).append(words),
                      {},
                      options.offset,
                      query.limit,
                      options.counts};
  if (const auto ref = options.subject.is_zero() ? parent : items.look_up(options.subject); !ref) {
    return ref.error();
  }
  if (is_about_films(options.filter) && !takes_film_filter(parent.value())) {
    return Error{
        ErrorCode::value_invalid,
        "unwatched, genre and collection narrow only the views films, series and episodes"};
  }
  if (words.empty() && (options.with_missing || options.for_export)) {
    request.choice.missing = options.for_export ? Missing::exported : Missing::shown;
  }
  if (!query.cursor.empty()) {
    const auto position = read_cursor(request.cursor_scope, query.cursor);
    if (!position) {
      return position.error();
    }
    request.choice.order = static_cast<FolderOrder>(position.value().front());
    request.after = position.value().substr(1);
  }
  return request;
}

std::size_t start_near(const LibraryItems& items, const ListForm& form, const Refs& refs) {
  const auto item = items.find(form.near).value_or(Ref::root());
  auto found = std::ranges::find(refs, item);
  if (found == refs.end() && items.is_media(item)) {  // Most lists have one version of a film.
    found = std::ranges::find(refs, Ref(item.table(), items.index().cards().lead_of(item.slot())));
  }
  const auto place = found == refs.end() ? 0 : static_cast<std::size_t>(found - refs.begin());
  return place - std::min<std::size_t>(place, form.lead);
}

std::size_t page_start(const PageRequest& request, const OpenList& list, const Refs& refs) {
  std::size_t start = request.offset;
  if (const auto& after = request.after; after && list.is_sequence) {
    std::from_chars(after->data(), after->data() + after->size(), start);
  } else if (after) {
    const auto is_given = [&](Ref ref) { return list.source.key(ref) <= *after; };
    start = static_cast<std::size_t>(std::partition_point(refs.begin(), refs.end(), is_given) -
                                     refs.begin());
  }
  return std::min(start, refs.size());
}

ItemsPage empty_page(const LibraryItems& items) {
  ItemsPage page;
  page.revision = items.index().revision() + items.view().personal().revision();
  return page;
}

/// Other items are described in full even in a brief list.
bool may_be_brief(const LibraryItems& items, Ref ref) {
  return items.is_media(ref) && items.store().at(ref.slot()).kind != ItemKind::video;
}

ItemsPage page_of(const LibraryItems& items, const PageRequest& request, const OpenList& list,
                  const Refs& refs) {
  auto page = empty_page(items);
  page.total = request.counts ? static_cast<std::uint32_t>(refs.size()) : 0;
  const auto& form = request.choice.form;
  page.is_formed = form != ListForm{};
  auto at = request.after || form.near.is_zero() ? page_start(request, list, refs)
                                                 : start_near(items, form, refs);
  const auto end = std::min(at + request.limit, refs.size());
  page.items.reserve(end - at);
  ItemDescriber describer(items, request.choice.missing == Missing::exported);
  for (std::size_t bytes = 0; at < end; ++at) {
    if (form.is_brief && may_be_brief(items, refs[at])) {
      auto& brief = page.items.emplace_back();  // Moving an item costs as much as making it.
      brief.id = items.id(refs[at]);
      brief.kind = items.store().at(refs[at].slot()).kind;
    } else {
      page.items.push_back(describer.describe(refs[at]));
    }
    bytes += encoded_bytes_max(page.items.back());
    if (bytes > limits::list_bytes_max) {
      page.items.pop_back();
      break;
    }
  }
  if (at < refs.size()) {
    std::string position(1, static_cast<char>(list.order));
    position += list.is_sequence ? std::to_string(at) : list.source.key(refs[at - 1]);
    page.next = make_cursor(request.cursor_scope, position);
  }
  return page;
}

/// What the app's start screen and Subsonic apps ask for first, in the orders that they use.
std::vector<BrowseItems> opening_lists() {
  std::vector<BrowseItems> lists;
  const auto add = [&lists](View view, std::vector<SortKey> sort = {}) {
    lists.push_back({view_id(view), "", 1, {.sort = std::move(sort)}});
  };
  for (const auto view : {View::recent_albums,
                          View::history,
                          View::resume,
                          View::next_up,
                          View::playlists,
                          View::photos,
                          View::albums,
                          View::artists,
                          View::album_artists,
                          View::genres,
                          View::played_albums,
                          View::most_played_albums,
                          View::favourite_albums,
                          View::rated_albums,
                          View::tracks,
                          View::top,
                          View::films,
                          View::series,
                          View::episodes,
                          View::clips}) {
    add(view);
  }
  add(View::films, {{SortField::added, true}});
  add(View::series, {{SortField::added, true}});
  add(View::albums, {{SortField::artist}});
  add(View::albums, {{SortField::date}});
  add(View::albums, {{SortField::date, true}});
  add(View::tracks, {{SortField::date}});
  lists.push_back({{}, "", 1});
  return lists;
}

}  // namespace

bool is_plain_subject(const CatalogueStore& store, const ItemId& item) {
  constexpr std::array plain{View::tracks, View::songs, View::recent, View::photos, View::queue};
  return item.is_zero() || store.find(item) != no_slot ||
         std::ranges::find(plain, item, view_id) != plain.end();
}

struct CatalogueIndex::State {
  SearchIndex texts;
  UntaggedTracks untagged;
  AmbiguousImages images;
  ScopeIndex whole;
  std::list<ScopeIndex> guests;  ///< The most recently used comes first.

  explicit State(HomeZone zone) : whole(LibraryScope::all(), std::move(zone)) {
    whole.lists().smart = std::make_shared<SmartLists>(whole, guests);
  }

  void for_each_scope(const std::function<void(ScopeIndex&)>& visit) {
    visit(whole);
    std::ranges::for_each(guests, visit);
  }
};

CatalogueIndex::CatalogueIndex() : CatalogueIndex(HomeZone()) {}
CatalogueIndex::CatalogueIndex(HomeZone zone)
    : zone_(std::move(zone)), state_(std::make_unique<State>(zone_)) {}
CatalogueIndex::CatalogueIndex(CatalogueIndex&& other) noexcept = default;
CatalogueIndex& CatalogueIndex::operator=(CatalogueIndex&& other) noexcept = default;
CatalogueIndex::~CatalogueIndex() = default;

void CatalogueIndex::update(const CatalogueStore& store, const std::vector<Slot>& changed) {
  const auto update_scopes = [&](const std::vector<Slot>& slots) {
    state_->whole.update(store, slots);
    for (auto& guest : state_->guests) {
      guest.update(store, slots);
    }
  };
  std::vector<std::uint32_t> stamps(changed.size());
  std::ranges::transform(changed, stamps.begin(),
                         [this](Slot slot) { return state_->whole.stamp(slot); });
  update_scopes(changed);
  state_->whole.lists().smart->touch(changed);
  if (const auto reversed = state_->images.update(store, changed); !reversed.empty()) {
    update_scopes(reversed);
  }
  EntryTexts texts;
  for (const auto [slot, before] : ranges::views::zip(changed, stamps)) {
    state_->untagged.update(store, slot);
    if (!store.is_used(slot)) {
      state_->texts.erase(slot);
    } else if (before == 0 || before != state_->whole.whole_stamp(store, slot)) {
      texts.put(store, slot, state_->texts);
    }
  }
}

void CatalogueIndex::restore(const CatalogueMachine& machine) {
  state_ = std::make_unique<State>(zone_);
  update(machine.store(), machine.store().slots());
}

void CatalogueIndex::sort_searched_lists(const CatalogueMachine& machine) {
  const LibraryView whole(machine);
  const auto all = items(whole);
  static_cast<void>(open_list(all, {.container = Ref::root(), .is_recursive = true}).sorted());
  for (const auto view : {View::artists, View::albums, View::tracks, View::series, View::films,
                          View::episodes, View::photos, View::clips}) {
    static_cast<void>(open_list(all, {Ref(Ref::Table::views, static_cast<Slot>(view))}).sorted());
  }
}

void CatalogueIndex::save(const CatalogueMachine& machine, ImageStream& image) {
  sort_searched_lists(machine);
  transfer(image, state_->texts);
  state_->whole.save(machine.store(), image);
  auto& lists = state_->whole.lists();
  auto tree = lists.tree->sorted(state_->whole.tree(machine.store()));
  transfer(image, tree);
  transfer(image, lists.views);
}

void CatalogueIndex::transfer_marked_lists(ImageStream& image) {
  transfer(image, state_->whole.lists().marked);
}

void CatalogueIndex::load(const CatalogueMachine& machine, ImageStream& image) {
  const auto& store = machine.store();
  state_ = std::make_unique<State>(zone_);
  transfer(image, state_->texts);
  state_->whole.load(store, image);
  if (!image.is_good()) {
    return;
  }
  const auto slots = store.slots();
  static_cast<void>(state_->images.update(store, slots));
  for (const auto slot : slots) {
    state_->untagged.update(store, slot);
  }
  // These touch the lists, so they come first.
  state_->whole.zones(store);
  state_->whole.groups(store);
  Refs tree;
  transfer(image, tree);
  state_->whole.lists().tree->assume_sorted(std::move(tree));
  transfer(image, state_->whole.lists().views);
}

void CatalogueIndex::forget_personal(const AccountId& account) {
  state_->whole.lists().smart->forget_marks(account);
  state_->for_each_scope([prefix = to_text(account)](ScopeIndex& index) {
    auto& lists = index.lists();
    for (auto* cache : {&lists.marked, &lists.with_missing, &lists.containers, &lists.searches}) {
      cache->forget(prefix);
    }
  });
}

void CatalogueIndex::touch_personal(const LibraryView& view, const std::vector<ItemId>& ids) {
  state_->whole.lists().smart->touch_marks(view.account(), ids);
  state_->for_each_scope([&, prefix = to_text(view.account())](ScopeIndex& index) {
    index.touch_marks(view.store(), *view.known(), prefix, ids);
  });
}

void CatalogueIndex::forget_missing() {
  state_->for_each_scope([](ScopeIndex& index) { index.lists().with_missing.forget({}); });
}

ScopeIndex& CatalogueIndex::index_of(const LibraryView& view) const {
  auto budget = WorkBudget::unlimited();
  return *index_of(view, budget);
}

ScopeIndex* CatalogueIndex::index_of(const LibraryView& view, WorkBudget& budget) const {
  if (view.scope().is_all()) {
    return &state_->whole;
  }
  auto& guests = state_->guests;
  if (const auto found = std::ranges::find(guests, view.scope(), &ScopeIndex::scope);
      found != guests.end()) {
    guests.splice(guests.begin(), guests, found);
  } else {
    guests.emplace_front(view.scope(), state_->whole);
  }
  const bool is_complete = guests.front().catch_up(view.store(), budget);
  std::size_t entries = 0;
  for (const auto& guest : guests) {
    entries += guest.size();
  }
  while (guests.size() > guest_scopes_max || (guests.size() > 2 && entries > guest_entries_max)) {
    entries -= guests.back().size();
    guests.pop_back();
  }
  return is_complete ? &guests.front() : nullptr;
}

bool CatalogueIndex::prepare_groups(const LibraryView& view, WorkBudget& budget) const {
  auto* index = index_of(view, budget);
  return index != nullptr && index->summarise(view.store(), budget);
}

bool CatalogueIndex::prepare(const ItemId& item, const LibraryView& view,
                             WorkBudget& budget) const {
  return is_plain_subject(view.store(), item) ? index_of(view, budget) != nullptr
                                              : prepare_groups(view, budget);
}

bool CatalogueIndex::prepare(const BrowseItems& query, const LibraryView& view,
                             WorkBudget& budget) const {
  const auto narrowed = view.within(query.within);
  if ((query.options.only_filters && !prepare(query.parent, view, budget)) ||
      (query.options.selection && !prepare_groups(narrowed, budget)) ||
      !prepare(query.options.subject, narrowed, budget) ||
      !prepare(query.parent, narrowed, budget)) {
    return false;
  }
  const LibraryItems items(narrowed, index_of(narrowed));
  const auto request = read_request(items, query, {});
  return !request || open_list(items, request.value().choice).advance(budget);
}

bool CatalogueIndex::prepare(const SearchItems& query, const LibraryView& view,
                             WorkBudget& budget) const {
  // Many matches take their order from the view, which must not be sorted all at once.
  const BrowseItems list{query.parent, "", 1, query.options, query.within};
  return (!view_with_id(query.parent) || prepare(list, view, budget)) &&
         (is_plain_subject(view.store(), query.parent) ||
          index_of(view.within(query.within)).make_group_texts(view.store(), budget));
}

bool CatalogueIndex::warm(const LibraryView& view, WorkBudget& budget) const {
  const auto is_ready = [&](const BrowseItems& query) { return prepare(query, view, budget); };
  return std::ranges::all_of(opening_lists(), is_ready) &&
         index_of(view).make_group_texts(view.store(), budget) &&
         index_of(view).folders().advance(view.store(), view.scope(), budget);
}

Result<ItemsPage> CatalogueIndex::browse(const BrowseItems& query, const LibraryView& view) const {
  const auto narrowed = view.within(query.within);
  const LibraryItems items(narrowed, index_of(narrowed));
  const auto request = read_request(items, query, {});
  if (!request) {
    return request.error();
  }
  const auto list = open_list(items, request.value().choice);
  auto page = page_of(items, request.value(), list, list.sorted());
  if (query.options.only_filters && narrowed.is_narrowed()) {
    widen_album_ids(items, {view, index_of(view)}, page);
  }
  return page;
}

Result<ItemsPage> CatalogueIndex::search(const SearchItems& query, const LibraryView& view) const {
  const auto words = SearchQuery::parse(query.query);
  if (!words) {
    return words.error();
  }
  const auto narrowed = view.within(query.within);
  const LibraryItems items(narrowed, index_of(narrowed));
  const bool ranks = query.options.ranks && query.options.sort.empty();
  const auto request = read_request(items, query, words.value().canonical() + (ranks ? "\n" : ""));
  if (!request) {
    return request.error();
  }
  const auto list = open_list(items, request.value().choice);
  const ListSearch search(items, list, {state_->texts, state_->untagged}, words.value());
  const auto name = list.name + words.value().canonical() +
                    (ranks ? '\n' + words.value().rank().phrase() : std::string());
  const auto cached = items.index().lists().searches.get(name);
  const auto& found =
      cached->members({[&] { return ranks ? search.ranked() : search.matches(); }, {}, {}});
  auto results = list;
  if (ranks && !list.is_sequence) {
    results.source.key = [&](Ref ref) {
      return static_cast<char>(search.place(ref, found.size())) + list.source.key(ref);
    };
  }
  // They are left out before the page is cut, because its total and its cursor would tell too.
  auto told = view.conceals() ? found : Refs();
  std::erase_if(told, [&](Ref ref) { return view.conceals()(items.id(ref), query.query); });
  auto page = page_of(items, request.value(), results, view.conceals() ? told : found);
  if (query.options.only_filters && narrowed.is_narrowed()) {
    widen_album_ids(items, {view, index_of(view)}, page);
  }
  return page;
}

Result<ItemsPage> CatalogueIndex::show(const ShowItem& query, const LibraryView& view) const {
  const auto narrowed = view.within(query.within);
  const LibraryItems items(narrowed, index_of(narrowed));
  const auto file = file_holding(items.store(), query.item);
  const auto ref = items.look_up(file);
  if (!ref) {
    if (const auto picture = find_kept_picture(items.store(), narrowed.scope(), query.item)) {
      return ItemsPage{{picture->item}, {}};
    }
    return file == query.item ? ref.error() : items.look_up(query.item).error();
  }
  auto page = empty_page(items);
  auto item = ItemDescriber(items).describe(ref.value());
  page.items.push_back(file == query.item ? std::move(item) : motion_item(item));
  return page;
}

bool CatalogueIndex::lists(const ItemId& container, const ItemId& item,
                           const LibraryView& view) const {
  const LibraryItems items(view, index_of(view));
  const auto holder = items.find(container);
  const auto member = items.find(item);
  if (!holder || !member || items.is_media(*holder)) {
    return false;
  }
  const auto list = open_list(items, {*holder});
  const auto& members = list.members();
  return std::find(members.begin(), members.end(), *member) != members.end();
}

LibraryItems CatalogueIndex::items(const LibraryView& view) const {
  return {view, index_of(view)};
}

}  // namespace hearth::home
