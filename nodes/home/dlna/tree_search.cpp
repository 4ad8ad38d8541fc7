#include "nodes/home/dlna/tree_search.hpp"

#include "messages/home/list_form.hpp"
#include "nodes/home/dlna/sort_criteria.hpp"

#include <algorithm>
#include <bit>
#include <deque>
#include <fmt/format.h>
#include <map>
#include <memory>
#include <set>
#include <string>

namespace hearth::dlna {

namespace {

/// A list costs a round trip, so it counts as at least this many candidates.
constexpr std::size_t list_cost_min = 20;

unsigned classes_below(ObjectClass container) {
  switch (container) {
    case folder_class: return folder_class | playlist_class | file_classes;
    case artist_class:
    case genre_class: return album_class | track_class;
    case album_class: return track_class;
    case playlist_class: return file_classes;
    default: return 0;
  }
}

/// The form in which a folder lists all the objects of these classes that are below it.
home::ListForm flat_form(unsigned classes) {
  home::ListForm form{.kinds = 0, .is_flat = true};
  for (const auto& [type, kind] : {std::pair(folder_class, home::ItemKind::container),
                                   {track_class, home::ItemKind::audio},
                                   {film_class, home::ItemKind::video},
                                   {photo_class, home::ItemKind::image}}) {
    form.kinds |= (classes & type) == 0 ? 0U : home::kind_bit(kind);
  }
  return form;
}

/// The sections that hold the objects of a class below `container`.
std::vector<std::string_view> sections_with(const ClassInfo& type, const ObjectId& container) {
  const auto name = container.section_name;
  if (type.bit != film_class) {
    return {type.section};
  }
  if (name == "home" || name == "videos" || name == "recent" || name == "folders") {
    return {"films", "episodes", "clips"};
  }
  return {name == "films" || name == "episodes" ? name : "clips"};
}

/// TreeSearch reads one page at a time from a queue of lists.
class TreeSearch {
 public:
  TreeSearch(LibraryAccess& library, TreeQuery query)
      : library_(library), query_(std::move(query)) {
    for (const auto& type : object_classes) {
      possible_ |= query_.criteria.verdict(type) == Verdict::never ? 0U : unsigned{type.bit};
    }
    for (const auto& container : query_.containers) {
      if (container.path.empty() && container.section().classes != 0) {
        plan_by_class(container);
      } else {
        plan_below(container);
      }
    }
    for (const auto& parent : query_.parents) {
      lists_.push_back({.container = parent, .is_named = !query_.is_browse});
    }
    for (const auto& object : query_.objects) {
      lists_.push_back({.container = object, .is_named = true, .only = object.item()});
      lists_.back().container.path.pop_back();
    }
    sorts_here_ = !query_.sort.empty() && lists_.size() > 1;
  }

  Task<Listing> run() {
    while (!lists_.empty()) {
      if (examined_ >= search_candidates_max && !query_.is_browse) {
        co_return Error{
            ErrorCode::limit_reached,
            fmt::format("This would examine more than {} objects. Add a word to the search, or "
                        "choose a smaller container.",
                        search_candidates_max)};
      }
      const auto& list = lists_.front();
      const bool takes_all = list.all_match && !sorts_here_;
      const auto span = takes_all ? remaining_span() : Span{list.offset, PageCache::page_items};
      const auto window = co_await read(list, span).result();
      if (window && takes_all) {
        take_all(window.value());
      } else if (window) {
        examine(window.value());
      } else if (list.is_named && (media::is_missing(window.error()) ||
                                   window.error().code == ErrorCode::value_invalid)) {
        lists_.pop_front();
      } else {
        co_return window.error();
      }
      // A long search of cached pages must not hold up other requests.
      co_await Task<>::after(library_.loop(), Millis{0});
    }
    put_in_order();
    co_return std::move(found_);
  }

 private:
  struct List {
    ObjectId container = {};
    std::string words = {};
    unsigned classes = all_classes;
    home::ListForm form = {};
    bool descends = false;
    bool all_match = false;
    bool is_nested = false;
    std::uint32_t offset = 0;
    bool is_named = false;  ///< The criteria name it, so it need not exist.
    ItemId only = {};       ///< Unless it is zero, the list is this one item.
    std::map<ItemId, std::uint16_t> occurrences = {};

    /// The container that gives its items their ids. In the folder tree, each knows its parent.
    [[nodiscard]] ObjectId id_giver() const {
      return container.is_folder_tree() ? container.in_section("folders") : container;
    }
  };

  void plan_by_class(const ObjectId& container) {
    const auto classes = container.section().classes & possible_;
    for (const auto& type : object_classes) {
      List list{container.in_section(type.section), query_.criteria.required_words(type), type.bit};
      // No view lists the folders. All of them are listed only if nothing else is wanted.
      const bool is_tree = type.bit == folder_class && list.words.empty();
      if (type.bit == folder_class) {
        list.form = flat_form(folder_class);  // Files that match are examined in their own views.
        list.form.is_flat = is_tree;
      }
      list.all_match = query_.criteria.verdict(type) == Verdict::always;
      if ((classes & type.bit) == 0 || (is_tree && classes != folder_class)) {
        continue;
      }
      for (const auto section : sections_with(type, container)) {
        list.container = container.in_section(section);
        lists_.push_back(list);
      }
    }
  }

  void plan_below(const ObjectId& container) {
    std::set<std::string> words;
    bool all_match = true;
    for (const auto& type : object_classes) {
      if ((possible_ & classes_below(folder_class) & type.bit) != 0) {
        words.insert(query_.criteria.required_words(type));
        all_match = all_match && query_.criteria.verdict(type) == Verdict::always;
      }
    }
    List list{container, container.is_folder_tree() && words.size() == 1 ? *words.begin() : ""};
    if (container.is_folder_tree() && list.words.empty()) {
      list.form = flat_form(possible_);
      list.all_match = all_match;
    } else {
      list.descends = list.words.empty();
    }
    lists_.push_back(std::move(list));
  }

  Task<Window> read(const List& list, Span span) {
    const auto& home = list.container.home;
    if (list.only.is_zero()) {
      ListQuery query{home, list.container.item(), query_.sort, list.words, list.form};
      co_return co_await library_.cache().read(std::move(query), span);
    }
    const auto item = co_await library_.show(home, list.only);
    co_return Window{{PageRun{std::make_shared<Page>(Page{{item}}), 0, 1}}, 1};
  }

  /// The part of the next list that belongs into the answer.
  [[nodiscard]] Span remaining_span() const {
    const auto before = std::min(query_.span.start, found_.total);
    return {query_.span.start - before,
            query_.span.count - std::min(query_.span.count, found_.total - before)};
  }

  void take_all(const Window& window) {
    for (const auto& run : window.runs) {
      found_.runs.emplace_back(lists_.front().id_giver(), run);
    }
    found_.total += window.total;
    lists_.pop_front();
  }

  void examine(const Window& window) {
    auto& list = lists_.front();
    const auto& run = window.runs.front();
    auto container = list.id_giver();
    for (auto i = run.begin; i < run.end; ++i) {
      const auto& item = run.page->items[i];
      const auto type = class_of(item).bit;
      if (list.descends && !seen_.emplace(container.home, item.id).second && list.is_nested) {
        continue;
      }
      if (list.only.is_zero() && container.may_be_playlist()) {
        container.repeat = list.occurrences[item.id]++;
      }
      if (list.is_named && !named_.insert(container.child(item).text()).second) {
        continue;
      }
      if ((list.classes & type) != 0 && query_.criteria.matches(container, item)) {
        if (const auto span = remaining_span();
            !query_.sort.empty() || (span.start == 0 && span.count != 0)) {
          found_.runs.emplace_back(container, PageRun{run.page, i, i + 1});
        }
        ++found_.total;
      }
      // The entries of a playlist file are not part of the folder that it is in.
      if (list.descends && (classes_below(type) & possible_ & list.classes) != 0 &&
          (type != playlist_class || !container.is_folder_tree())) {
        lists_.push_back({.container = container.child(item),
                          .classes = list.classes,
                          .descends = true,
                          .is_nested = true});
        sorts_here_ = !query_.sort.empty();
      }
    }
    examined_ += std::max(run.end - run.begin, list_cost_min);
    list.offset += PageCache::page_items;
    if (list.offset >= window.total) {
      lists_.pop_front();
    }
  }

  void put_in_order() {
    // With a sort order, `examine` has kept every match.
    if (!query_.sort.empty() && examined_ != 0) {
      std::multimap<std::string, std::pair<ObjectId, PageRun>> ordered;
      for (auto& match : std::exchange(found_.runs, {})) {
        auto key =
            sorts_here_ ? sort_text(match.second.page->items[match.second.begin], query_.sort) : "";
        ordered.emplace(std::move(key), std::move(match));
      }
      std::size_t index = 0;
      for (auto& entry : ordered) {
        if (index++ >= query_.span.start && found_.runs.size() < query_.span.count) {
          found_.runs.push_back(std::move(entry.second));
        }
      }
    }
  }

  LibraryAccess& library_;
  TreeQuery query_;
  unsigned possible_ = 0;    ///< The classes that can match.
  bool sorts_here_ = false;  ///< The matches come from several lists and have to be merged.
  std::deque<List> lists_;
  std::set<std::pair<NodeId, ItemId>> seen_;
  std::set<std::string> named_;  ///< An object may be named by its id and by its parent.
  std::size_t examined_ = 0;
  Listing found_;
};

}  // namespace

std::vector<ObjectId> searchable_homes(const Homes& homes) {
  auto online = homes;
  std::erase_if(online, [](const auto& each) { return !each.online; });
  return ObjectId{}.menu_entries(online.empty() ? homes : online);
}

void narrow_to_ids(TreeQuery& query, const ObjectId& top, const Homes& homes) {
  const auto conditions = query.criteria.required_ids();
  if (conditions.empty() || !top.path.empty()) {
    return;
  }
  query.containers.clear();
  for (const auto& [property, text] : conditions) {
    const auto parsed = ObjectId::parse(text, homes);
    if (!parsed) {
      continue;
    }
    const auto& id = parsed.value();
    const bool is_below = (top.home.is_zero() || top.home == id.home) &&
                          (top.section_name == "home" || top.section_name == id.section_name ||
                           top.section_name == id.section().parent);
    if (!is_below || id.is_menu() || (property == "@id" && id.path.empty())) {
      continue;
    }
    if (property == "@id") {
      query.objects.push_back(id);
    } else if (id.path.empty() && std::has_single_bit(id.section().classes)) {
      query.containers.push_back(id);  // The home can narrow such a large view by words.
    } else {
      query.parents.push_back(id);
    }
  }
}

Task<Listing> search_tree(LibraryAccess& library, TreeQuery query) {
  TreeSearch search(library, std::move(query));
  co_return co_await search.run();
}

}  // namespace hearth::dlna
