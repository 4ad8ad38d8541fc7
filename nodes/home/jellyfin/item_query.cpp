#include "nodes/home/jellyfin/item_query.hpp"

#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <set>

namespace hearth::jellyfin {
namespace {

using home::Item;
using home::SortField;
using home::View;
using Test = std::function<bool(const Item&)>;

/// One of Jellyfin's orders. The library sorts by a `field` itself, but not by a `value`.
struct Order {
  std::string_view name;
  SortField field = SortField::title;
  std::uint64_t (*value)(const Item&) = nullptr;
  bool is_descending = false;
};

constexpr std::array known_orders{
    Order{"sortname", SortField::title},
    Order{"name", SortField::title},
    Order{"datecreated", SortField::added},
    Order{"datelastcontentadded", SortField::added},
    Order{"premieredate", SortField::date},
    Order{"productionyear", SortField::date},
    Order{"runtime", SortField::duration},
    Order{"album", SortField::album},
    Order{"albumartist", SortField::artist},
    Order{"artist", SortField::artist},
    Order{"communityrating", {}, rating_of},
    Order{"random", {}, [](const Item& /*item*/) { return seal::random_u64(); }},
    Order{"playcount",
          {},
          [](const Item& item) -> std::uint64_t { return item.context.marks.play_count; }},
    Order{"dateplayed",
          {},
          [](const Item& item) {
            return static_cast<std::uint64_t>(item.context.marks.played_at_ms);
          }},
};

bool is_view(const Sources& sources, std::initializer_list<View> views) {
  return std::ranges::all_of(sources, [views](const Source& source) {
    return source.depth == 0 && std::ranges::count(views, source.parent, home::view_id) != 0;
  });
}

std::vector<Order> read_orders(const Parameters& in, const Sources& sources) {
  const auto names = in.words("sortBy");
  const auto directions = in.words("sortOrder");
  std::vector<Order> orders;
  for (std::size_t at = 0; at < names.size() && orders.size() < home::sort_keys_max; ++at) {
    if (const auto* known = std::ranges::find(known_orders, names[at], &Order::name);
        known != known_orders.end()) {
      // Within an album, "SortName" means disc and track.
      const bool is_track =
          known->name == "sortname" && !orders.empty() && orders.back().name == "album";
      orders.push_back(is_track ? Order{"track", SortField::track} : *known);
      orders.back().is_descending =
          !directions.empty() && directions[at < directions.size() ? at : 0] == "descending";
    }
  }
  // A list's own order is by name, or by number where Jellyfin's "SortName" means that.
  const bool has_own_order =
      sources.size() == 1 &&
      !is_view(sources, {View::favourites, View::history, View::resume, View::tracks});
  if (has_own_order && !orders.empty() && orders[0].name == "sortname" &&
      !orders[0].is_descending) {
    orders.clear();
  }
  return orders;
}

std::string order_key(const std::vector<Order>& orders, const Item& item) {
  std::string key;
  for (const auto& order : orders) {
    home::ListKey part;
    if (order.value != nullptr) {
      part.number(order.value(item));
    } else {
      part.field(item, {order.field});
    }
    key += (order.is_descending ? part.descending() : part).then("");
  }
  return key;
}

/// Filter is what a request asks of each item. The library applies `native`, and this API `tests`.
class Filter {
 public:
  /// Removes the sources whose type is not wanted.
  Filter(Call& call, Sources& sources) : call_(call), in_(call.in) {
    read_types(sources);
    const bool is_native =
        in_.text("ids").empty() && is_view(sources, {View::films, View::series, View::episodes});
    read_marks(is_native);
    read_genres(is_native);
    native.name_start = in_.text("nameStartsWith");
    native.name_from = in_.text("nameStartsWithOrGreater");
    native.name_below = in_.text("nameLessThan");
    one_of("years", [](const Item& item) { return std::to_string(item.details.year); });
    one_of("officialRatings",
           [](const Item& item) { return item.details.film.credits.age_rating; });
    one_of("season", [](const Item& item) { return std::to_string(item.details.film.season); });
    if (const auto ids = id_set("excludeItemIds"); !ids.empty()) {
      tests.emplace_back([ids](const Item& item) { return !ids.contains(item.id); });
    }
    if (const auto ids = id_set("personIds");
        is_native && ids.size() == 1 && person_hash(*ids.begin()) != 0) {
      native.person = person_hash(*ids.begin());
    } else if (!ids.empty()) {
      tests.emplace_back([ids](const Item& item) {
        return std::ranges::any_of(people_of(item), [&ids](const auto& each) {
          return ids.contains(person_id(each.name));
        });
      });
    }
    if (in_.flag("isMissing") == true) {
      sources.clear();
    }
  }

  home::FilmFilter native;
  std::vector<Test> tests;

 private:
  std::set<ItemId> id_set(const char* name) {
    const auto ids = call_.ids(name);
    return {ids.begin(), ids.end()};
  }

  void one_of(const char* name, std::string (*value)(const Item&)) {
    if (const auto wanted = in_.words(name); !wanted.empty()) {
      tests.emplace_back(
          [wanted, value](const Item& item) { return has_word(wanted, ascii_lower(value(item))); });
    }
  }

  void read_types(Sources& sources) {
    const auto is_wanted =
        [included = in_.words("includeItemTypes"), excluded = in_.words("excludeItemTypes"),
         media = in_.words("mediaTypes"), filters = in_.words("filters")](std::string_view type) {
          const bool is_video = type == "movie" || type == "episode" || type == "video";
          return !type.empty() && (included.empty() || has_word(included, type)) &&
                 !has_word(excluded, type) &&
                 !has_word(filters, is_video || type == "audio" ? "isfolder" : "isnotfolder") &&
                 (media.empty() || (type == "playlist" && !included.empty()) ||
                  has_word(media, is_video ? "video" : type));
        };
    std::erase_if(sources,
                  [&](const Source& each) { return !each.type.empty() && !is_wanted(each.type); });
    if (std::ranges::count(sources, "", &Source::type) != 0 || !in_.text("ids").empty()) {
      tests.emplace_back(
          [is_wanted](const Item& item) { return is_wanted(ascii_lower(type_of(item))); });
    }
  }

  void read_marks(bool is_native) {
    const auto require = [this](std::optional<bool> wanted, bool (*is_so)(const Item&)) {
      if (wanted) {
        tests.emplace_back([wanted, is_so](const Item& item) { return is_so(item) == wanted; });
      }
    };
    const auto played = wanted_mark(in_, "isplayed");
    native.is_unwatched = is_native && played == false;
    require(native.is_unwatched ? std::nullopt : played, is_played);
    require(wanted_mark(in_, "isfavorite"),
            [](const Item& item) { return item.context.marks.favourite_at_ms != 0; });
    require(wanted_mark(in_, "isresumable"),
            [](const Item& item) { return item.context.marks.position_ms != 0; });
  }

  void read_genres(bool is_native) {
    auto names = in_.words("genres");
    auto ids = id_set("genreIds");
    if (ids.size() == 1 && call_.app->genres.contains(*ids.begin())) {
      names.push_back(call_.app->genres.at(*ids.begin()));
      ids.clear();
    }
    if (is_native && names.size() == 1 && ids.empty()) {
      native.genre = names.front();
      return;
    }
    std::ranges::transform(names, std::inserter(ids, ids.end()), genre_id);
    if (!ids.empty()) {
      tests.emplace_back([ids](const Item& item) {
        return std::ranges::any_of(home::genres_in(item.details.genre),
                                   [&ids](auto name) { return ids.contains(genre_id(name)); });
      });
    }
  }

  Call& call_;
  Parameters& in_;
};

/// ItemQuery reads its sources a page at a time, so that other requests pass in between. If the
/// library can filter and sort the one source itself, only the wanted page is read. Otherwise the
/// matches are collected and sorted here.
class ItemQuery : public std::enable_shared_from_this<ItemQuery> {
 public:
  ItemQuery(CallPtr call, Sources sources, Call::OnItem each, std::function<void(std::size_t)> done)
      : call_(std::move(call)),
        filter_(*call_, sources),
        orders_(read_orders(call_->in, sources)),
        sources_(sources.begin(), sources.end()),
        each_(std::move(each)),
        done_(std::move(done)) {
    is_native_ = filter_.tests.empty() && first_.is_zero() && middle_.is_zero() &&
                 (shuffles_ || std::ranges::all_of(orders_, [](const Order& order) {
                    return order.value == nullptr;
                  }));
    is_direct_ = is_native_ && sources.size() == 1 && sources.front().depth == 0;
    if (!ids_.empty()) {
      sources_.clear();
    }
  }

  void read_ids(std::size_t at) {
    if (at == ids_.size()) {
      read_source({}, 0);
      return;
    }
    const auto take = [self = shared_from_this(), at](const home::ItemsPage& page) {
      for (const auto& item : page.items) {
        self->consider(item);
      }
      self->read_ids(at + 1);
    };
    call_->ask(home::ShowItem{ids_[at]}, take, /*may_lack=*/true);
  }

 private:
  struct Match {
    std::string key;
    ItemId id;
    std::unique_ptr<Item> item;  ///< Only the first matches are kept whole, to bound the memory.
  };

  /// How many items of the current source are needed.
  [[nodiscard]] std::size_t needed() const {
    if (!is_native_ || sources_.front().depth != 0) {
      return SIZE_MAX;
    }
    return is_direct_ ? limit_ : start_ + limit_;
  }

  void read_source(const std::string& cursor, std::size_t read) {
    if (sources_.empty()) {
      finish();
      return;
    }
    const auto& source = sources_.front();
    home::ListOptions options{.counts = true,
                              .ranks = true,
                              .subject = source.subject,
                              .only_music = source.only_music,
                              .seed = seed_,
                              .filter = source.depth == 0 ? filter_.native : home::FilmFilter{},
                              .shuffles = is_native_ && shuffles_};
    options.offset = is_direct_ && cursor.empty() ? static_cast<std::uint32_t>(start_) : 0;
    for (std::size_t at = 0; is_native_ && !shuffles_ && source.depth == 0 && at < orders_.size();
         ++at) {
      options.sort.push_back({orders_[at].field, orders_[at].is_descending});
    }
    const auto count = static_cast<std::uint32_t>(
        std::clamp<std::size_t>(needed() - read, 1, limits::page_items_max));
    const auto take = [self = shared_from_this(), read](const home::ItemsPage& page) {
      self->take_page(page, read);
    };
    if (words_.empty() || source.depth != 0) {
      call_->ask(home::BrowseItems{source.parent, cursor, count, options}, take);
    } else {
      call_->ask(home::SearchItems{words_, cursor, count, source.parent, options}, take);
    }
  }

  void take_page(const home::ItemsPage& page, std::size_t read) {
    const auto source = sources_.front();
    if (read == 0) {
      total_ += source.depth == 0 ? page.total : 0;
      scanned_ += std::min<std::size_t>(page.total, needed());
    }
    if (scanned_ > scanned_items_max) {
      call_->fail(
          {ErrorCode::value_invalid,
           "this filter or order works on at most 200,000 items: search, or choose another"});
      return;
    }
    for (const auto& item : page.items) {
      if (source.depth != 0) {
        sources_.push_back({item.id, source.depth - 1});
      } else if (!is_direct_) {
        consider(item);
      } else if (limit_ != 0) {
        each_(item);
      }
    }
    read += page.items.size();
    if (read < needed() && !page.next.empty()) {
      read_source(page.next, read);
    } else {
      sources_.pop_front();
      read_source({}, 0);
    }
  }

  void consider(const Item& item) {
    if (std::ranges::all_of(filter_.tests, [&item](const Test& test) { return test(item); })) {
      const auto at = matches_.size();
      const bool is_kept =
          at < limits::page_items_max && (!orders_.empty() || at < start_ + limit_);
      matches_.push_back(
          {order_key(orders_, item), item.id, is_kept ? std::make_unique<Item>(item) : nullptr});
    }
  }

  void finish() {
    std::ranges::stable_sort(matches_, {}, &Match::key);
    if (!first_.is_zero()) {
      matches_.erase(matches_.begin(), std::ranges::find(matches_, first_, &Match::id));
    }
    if (!middle_.is_zero()) {
      const auto at = std::ranges::find(matches_, middle_, &Match::id) - matches_.begin();
      const auto end = at == std::ssize(matches_) ? 0 : std::min(at + 2, std::ssize(matches_));
      matches_.erase(matches_.begin() + end, matches_.end());
      matches_.erase(matches_.begin(),
                     matches_.begin() + std::clamp<std::ptrdiff_t>(at - 1, 0, end));
    }
    total_ = is_native_ ? total_ : matches_.size();
    deliver(start_);
  }

  void deliver(std::size_t at) {
    const auto end = std::min(matches_.size(), start_ + limit_);
    for (; at < end && matches_[at].item; ++at) {
      each_(*matches_[at].item);
    }
    if (at >= end) {
      done_(total_);
      return;
    }
    const auto take = [self = shared_from_this(), at](const home::ItemsPage& page) {
      std::ranges::for_each(page.items, std::cref(self->each_));
      self->deliver(at + 1);
    };
    call_->ask(home::ShowItem{matches_[at].id}, take, /*may_lack=*/true);
  }

  CallPtr call_;
  Filter filter_;
  std::vector<Order> orders_;
  std::deque<Source> sources_;
  Call::OnItem each_;
  std::function<void(std::size_t)> done_;
  std::vector<ItemId> ids_ = call_->ids("ids");
  std::string words_ = std::string(http::trimmed(call_->in.text("searchTerm")));
  std::size_t start_ = call_->in.count("startIndex");
  std::size_t limit_ = std::min(call_->in.count("limit", answer_items_max), answer_items_max);
  ItemId first_ = call_->id("startItemId");
  ItemId middle_ = call_->id("adjacentTo");
  std::uint32_t seed_ = static_cast<std::uint32_t>(seal::random_u64());
  bool shuffles_ = !orders_.empty() && orders_.front().name == "random";
  bool is_native_ = false;  ///< The library filters and sorts each source.
  bool is_direct_ = false;  ///< It also cuts out the page.
  std::vector<Match> matches_;
  std::size_t total_ = 0;
  std::size_t scanned_ = 0;
};

}  // namespace

std::optional<bool> wanted_mark(Parameters& in, std::string_view mark) {
  const auto filters = in.words("filters");
  if (has_word(filters, mark) || (mark == "isfavorite" && has_word(filters, "isfavoriteorlikes"))) {
    return true;
  }
  return mark == "isplayed" && has_word(filters, "isunplayed") ? false : in.flag(mark);
}

void find_items(const CallPtr& call, Sources sources, Call::OnItem each,
                std::function<void(std::size_t total)> done) {
  call->exchange->on_client_gone([weak = std::weak_ptr(call)] {
    if (const auto left = weak.lock()) {
      left->has_client_gone = true;
    }
  });
  std::make_shared<ItemQuery>(call, std::move(sources), std::move(each), std::move(done))
      ->read_ids(0);
}

void send_items(const CallPtr& call, Sources sources, Shape shape) {
  // Each item becomes text at once, because a tree of 20,000 would take ten times the memory.
  const auto text = std::make_shared<std::string>(shape == Shape::page ? R"({"Items":[)" : "[");
  const auto add = [call, text, parts = Parts::named(call->in.words("fields"))](const Item& item) {
    text->append(text->back() == '[' ? "" : ",").append(dumped(item_dto(*call->app, item, parts)));
  };
  find_items(call, std::move(sources), add, [call, text, shape](std::size_t total) {
    *text += shape == Shape::array ? "]"
                                   : fmt::format(R"(],"TotalRecordCount":{},"StartIndex":{}}})",
                                                 total, call->in.count("startIndex"));
    call->send_text(std::move(*text));
  });
}

}  // namespace hearth::jellyfin
