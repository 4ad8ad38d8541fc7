#include "nodes/home/subsonic/selection.hpp"

#include "messages/home/library_question.hpp"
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
/// In a library that is mostly audiobooks, the search for music ends after so many blocks.
constexpr std::uint32_t tried_blocks_max = 2000;

/// Where an item's year lies, seen from the wanted range.
enum class Era : std::uint8_t { unknown, early, wanted, late };

using Eras = std::map<std::uint32_t, Era>;

Era era_of(const home::Item& item, YearRange years) {
  if (item.details.year < years.first) {
    return Era::early;
  }
  return item.details.year > years.last ? Era::late : Era::wanted;
}

struct Bisection {
  CallPtr call;
  Listing listing;
  YearRange years;
  std::function<void(const Spans&)> done;
  Eras eras = {};  ///< By position. It includes both ends.
};

Spans wanted_spans(const Eras& eras) {
  Spans spans;
  auto previous = Era::unknown;
  for (const auto& [position, era] : eras) {
    if (era == Era::wanted) {
      if (previous != Era::wanted) {
        spans.push_back({position, 0});
      }
      spans.back().count = position + 1 - spans.back().offset;
    }
    previous = era;
  }
  return spans;
}

/// What to read next between known positions whose eras differ.
Spans probes_of(const Eras& eras) {
  Spans probes;
  for (auto left = eras.begin(), right = std::next(left); right != eras.end(); left = right++) {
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
    search->done(wanted_spans(search->eras));
    return;
  }
  std::vector<home::LibraryQuestion> questions;
  for (const auto span : probes) {
    questions.push_back(page_question(*search->call, search->listing, span));
  }
  const auto note = [search, probes](std::size_t index, const home::ItemsPage& page) {
    auto position = probes[index].offset;
    search->eras.try_emplace(position);  // The search must also end if the list has shrunk.
    for (const auto& item : page.items) {
      search->eras[position++] = era_of(item, search->years);
    }
  };
  ask_each(search->call, std::move(questions), note,
           [search] { probe(search, probes_of(search->eras)); });
}

struct Sample {
  CallPtr call;
  Listing listing;
  Spans spans;
  Draw draw;
  std::uint32_t block_size = 1;
  std::uint32_t blocks = 0;
  std::set<std::uint32_t> drawn = {};
  std::vector<home::Item> items = {};
};

/// Draws further blocks until there are enough items, or enough blocks were tried.
void draw_blocks(const std::shared_ptr<Sample>& sample) {
  auto& items = sample->items;
  const auto count = sample->draw.count;
  const auto blocks_max = std::min(sample->blocks, tried_blocks_max);
  std::mt19937_64 random(seal::random_u64());
  if (items.size() >= count || sample->drawn.size() == blocks_max) {
    std::ranges::shuffle(items, random);
    items.resize(std::min<std::size_t>(items.size(), count));
    sample->draw.done(items);
    return;
  }
  // Each round at least doubles the sample, so that there are few of them.
  const auto wanted = std::min<std::size_t>(
      blocks_max, std::max<std::size_t>(count / sample->block_size + 1, 2 * sample->drawn.size()));
  std::vector<home::LibraryQuestion> questions;
  while (sample->drawn.size() < wanted) {
    const auto block = static_cast<std::uint32_t>(random() % sample->blocks);
    if (sample->drawn.insert(block).second) {
      for (const auto part :
           slice(sample->spans, {block * sample->block_size, sample->block_size})) {
        questions.push_back(page_question(*sample->call, sample->listing, part));
      }
    }
  }
  const auto keep = [sample](std::size_t /*index*/, const home::ItemsPage& page) {
    std::ranges::copy_if(page.items, std::back_inserter(sample->items), [&](const auto& item) {
      return sample->draw.with_audiobooks || !item.details.is_audiobook;
    });
  };
  ask_each(sample->call, std::move(questions), keep, [sample] { draw_blocks(sample); });
}

}  // namespace

void find_years(const CallPtr& call, Listing listing, YearRange years,
                std::function<void(const Spans&)> done) {
  const auto search =
      std::make_shared<Bisection>(Bisection{call, std::move(listing), years, std::move(done)});
  const auto begin = [search](const home::ItemsPage& page) {
    if (page.items.empty() || page.total == 0) {
      search->done({});
      return;
    }
    search->eras[0] = era_of(page.items.front(), search->years);
    probe(search, {{page.total - 1, 1}});
  };
  call->ask(
      page_question(*call, search->listing, {0, 1}), begin,
      search->listing.subject.is_zero() ? Call::IfMissing::fail : Call::IfMissing::empty_page);
}

void read_random(const CallPtr& call, const Listing& listing, const Spans& spans, Draw draw) {
  std::uint32_t total = 0;
  for (const auto span : spans) {
    total += span.count;
  }
  const auto block_size = std::max(1U, (draw.count + sample_blocks_max - 1) / sample_blocks_max);
  const auto blocks = (total + block_size - 1) / block_size;
  draw_blocks(
      std::make_shared<Sample>(Sample{call, listing, spans, std::move(draw), block_size, blocks}));
}

}  // namespace hearth::subsonic
