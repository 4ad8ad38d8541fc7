#include "nodes/home/subsonic/selection.hpp"

#include "messages/seal/random.hpp"

#include <algorithm>
#include <iterator>
#include <map>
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

/// By position. It includes both ends of the list.
using Eras = std::map<std::uint32_t, Era>;

Era era_of(const home::Item& item, YearRange years) {
  if (item.details.year < years.first) {
    return Era::early;
  }
  return item.details.year > years.last ? Era::late : Era::wanted;
}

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

Task<std::vector<home::ItemsPage>> read_pages(const Call& call, const Listing& listing,
                                              const Spans& spans) {
  return all<home::ItemsPage>(spans.size(), [&](std::size_t index) {
    return media::unless_missing(read_page(call, listing, spans[index]));
  });
}

}  // namespace

Task<Spans> find_years(const Call& call, const Listing& listing, YearRange years) {
  auto asked = read_page(call, listing, {0, 1});
  if (!listing.subject.is_zero()) {
    asked = media::unless_missing(std::move(asked));
  }
  const auto first = co_await std::move(asked);
  if (first.items.empty() || first.total == 0) {
    co_return Spans{};
  }
  Eras eras{{0, era_of(first.items.front(), years)}};
  for (Spans probes{{first.total - 1, 1}}; !probes.empty(); probes = probes_of(eras)) {
    const auto pages = co_await read_pages(call, listing, probes);
    for (std::size_t index = 0; index < pages.size(); ++index) {
      auto position = probes[index].offset;
      eras.try_emplace(position);  // The search must also end if the list has shrunk.
      for (const auto& item : pages[index].items) {
        eras[position++] = era_of(item, years);
      }
    }
  }
  co_return wanted_spans(eras);
}

Task<std::vector<home::Item>> read_random(const Call& call, const Listing& listing,
                                          const Spans& spans, std::uint32_t count,
                                          bool with_audiobooks) {
  std::uint32_t total = 0;
  for (const auto span : spans) {
    total += span.count;
  }
  const auto block_size = std::max(1U, (count + sample_blocks_max - 1) / sample_blocks_max);
  const auto blocks = (total + block_size - 1) / block_size;
  const auto blocks_max = std::min(blocks, tried_blocks_max);
  std::mt19937_64 random(seal::random_u64());
  std::set<std::uint32_t> drawn;
  std::vector<home::Item> items;
  while (items.size() < count && drawn.size() < blocks_max) {
    // Each round at least doubles the sample, so that there are few of them.
    const auto wanted = std::min<std::size_t>(
        blocks_max, std::max<std::size_t>(count / block_size + 1, 2 * drawn.size()));
    Spans parts;
    while (drawn.size() < wanted) {
      if (const auto block = static_cast<std::uint32_t>(random() % blocks);
          drawn.insert(block).second) {
        parts.append_range(slice(spans, {block * block_size, block_size}));
      }
    }
    for (const auto& page : co_await read_pages(call, listing, parts)) {
      std::ranges::copy_if(page.items, std::back_inserter(items), [&](const home::Item& item) {
        return with_audiobooks || !item.details.is_audiobook;
      });
    }
  }
  std::ranges::shuffle(items, random);
  items.resize(std::min<std::size_t>(items.size(), count));
  co_return items;
}

}  // namespace hearth::subsonic
