#include "nodes/home/subsonic/selection.hpp"

#include "actors/library/tag_values.hpp"
#include "actors/library/text_folding.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/random.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <utility>

namespace hearth::subsonic {

namespace {

/// A gap of at most so many items is read instead of halved.
constexpr std::uint32_t gap_read_max = 8;
/// A larger sample is drawn in this many blocks of neighbours, which bounds the round trips.
constexpr std::uint32_t sample_blocks_max = 100;

struct Bisection {
  CallPtr call;
  Listing listing;
  KeyOf key_of;
  std::function<void(const std::vector<Run>&)> done;
  std::map<std::uint32_t, std::string> keys = {};  ///< By position. It includes both ends.
};

std::vector<Run> runs_of(const std::map<std::uint32_t, std::string>& keys) {
  std::vector<Run> runs;
  for (const auto& [position, key] : keys) {
    if (runs.empty() || runs.back().key != key) {
      runs.push_back({key, {position, 0}});
    }
    runs.back().span.count = position + 1 - runs.back().span.offset;
  }
  return runs;
}

/// What to read next between known positions whose keys differ.
Spans probes_of(const std::map<std::uint32_t, std::string>& keys) {
  Spans probes;
  for (auto left = keys.begin(), right = std::next(left); right != keys.end(); left = right++) {
    const auto gap = right->first - left->first - 1;
    if (gap != 0 && left->second != right->second) {
      probes.push_back(gap <= gap_read_max ? Span{left->first + 1, gap}
                                           : Span{left->first + 1 + gap / 2, 1});
    }
  }
  return probes;
}

void probe(const std::shared_ptr<Bisection>& search, const Spans& probes) {
  if (probes.empty()) {
    search->done(runs_of(search->keys));
    return;
  }
  std::vector<home::LibraryQuestion> questions;
  for (const auto span : probes) {
    questions.push_back(page_question(search->listing, span));
  }
  const auto note = [search, probes](std::size_t index, const home::ItemsPage& page) {
    auto position = probes[index].offset;
    search->keys.try_emplace(position);  // The search must also end if the list has shrunk.
    for (const auto& item : page.items) {
      search->keys[position++] = search->key_of(item);
    }
  };
  ask_each(search->call, std::move(questions), note,
           [search] { probe(search, probes_of(search->keys)); });
}

/// The key begins with '+' if the item passes. The rest tells apart the stretches that do not.
std::string match_key(const home::Item& item, const Filter& filter) {
  const auto year = item.details.year;
  const bool is_early = year < filter.years.first;
  const bool is_late = year > filter.years.last;
  const auto tag = filter.genre.empty() ? std::string() : home::caseless(item.details.genre);
  const auto is_wanted = [&filter](std::string_view name) {
    return home::caseless(name) == home::caseless(filter.genre);
  };
  const bool has_genre =
      filter.genre.empty() || std::ranges::any_of(home::genres_in(tag), is_wanted);
  if (!has_genre) {
    return "-" + tag;
  }
  return (is_early ? "<" : (is_late ? ">" : "+")) + tag;
}

}  // namespace

void find_runs(const CallPtr& call, Listing listing, KeyOf key_of,
               std::function<void(const std::vector<Run>&)> done) {
  const auto search = std::make_shared<Bisection>(
      Bisection{call, std::move(listing), std::move(key_of), std::move(done)});
  call->ask(page_question(search->listing, {0, 1}), [search](const home::ItemsPage& page) {
    if (page.items.empty() || page.total == 0) {
      search->done({});
      return;
    }
    search->keys[0] = search->key_of(page.items.front());
    probe(search, {{page.total - 1, 1}});
  });
}

Listing tracks_by_genre() {
  return {home::view_id(home::View::tracks), {{home::SortField::genre}, {home::SortField::date}}};
}

Listing tracks_for(const Filter& filter) {
  Listing listing{home::view_id(home::View::tracks), {}, filter.genre};
  if (!filter.genre.empty()) {
    listing.sort = tracks_by_genre().sort;
  } else if (filter.years != YearRange{}) {
    listing.sort = {{home::SortField::date}};
  }
  return listing;
}

void find_matches(const CallPtr& call, Listing listing, const Filter& filter,
                  std::function<void(const Spans&)> done) {
  const auto key_of = [filter](const home::Item& item) { return match_key(item, filter); };
  find_runs(call, std::move(listing), key_of, [found = std::move(done)](const auto& runs) {
    Spans spans;
    for (const auto& run : runs) {
      if (run.key.starts_with('+')) {
        spans.push_back(run.span);
      }
    }
    found(spans);
  });
}

void read_random(const CallPtr& call, const Listing& listing, const Spans& spans,
                 std::uint32_t count, std::function<void(const std::vector<home::Item>&)> done) {
  std::uint32_t total = 0;
  for (const auto span : spans) {
    total += span.count;
  }
  const auto block_size = std::max(1U, (count + sample_blocks_max - 1) / sample_blocks_max);
  const auto blocks = (total + block_size - 1) / block_size;
  // The last block of the list may be short, so one more is drawn.
  const auto wanted = std::min(blocks, count / block_size + 2);
  std::mt19937_64 random(seal::random_u64());
  std::set<std::uint32_t> drawn;
  while (drawn.size() < wanted) {
    drawn.insert(static_cast<std::uint32_t>(random() % blocks));
  }
  std::vector<home::LibraryQuestion> questions;
  for (const auto block : drawn) {
    for (const auto part : slice(spans, {block * block_size, block_size})) {
      questions.push_back(page_question(listing, part));
    }
  }
  const auto items = std::make_shared<std::vector<home::Item>>();
  const auto keep = [items](std::size_t /*index*/, const home::ItemsPage& page) {
    items->insert(items->end(), page.items.begin(), page.items.end());
  };
  ask_each(call, std::move(questions), keep, [items, count, found = std::move(done)] {
    std::shuffle(items->begin(), items->end(), std::mt19937_64(seal::random_u64()));
    items->resize(std::min<std::size_t>(items->size(), count));
    found(*items);
  });
}

}  // namespace hearth::subsonic
