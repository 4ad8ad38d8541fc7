#include "nodes/home/subsonic/list_reader.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::subsonic {

namespace {

media::Pages pages_of(const Call& call, const Listing& listing, Span span) {
  const home::ListOptions options{.offset = span.offset,
                                  .sort = listing.sort,
                                  .counts = true,
                                  .ranks = !listing.query.empty() && listing.sort.empty(),
                                  .subject = listing.subject,
                                  .seed = listing.seed,
                                  .only_filters = !call.music_folders().empty(),
                                  .form = listing.form};
  return {call.library(),
          {listing.parent, "", span.count, options, call.music_folders()},
          listing.query};
}

}  // namespace

Spans slice(const Spans& spans, Span window) {
  Spans parts;
  for (const auto& span : spans) {
    const auto skipped = std::min(window.offset, span.count);
    const auto taken = std::min(window.count, span.count - skipped);
    window = {window.offset - skipped, window.count - taken};
    if (taken != 0) {
      parts.push_back({span.offset + skipped, taken});
    }
  }
  return parts;
}

Task<home::ItemsPage> read_page(const Call& call, const Listing& listing, Span span) {
  auto pages = pages_of(call, listing, span);
  co_await pages.next();
  co_return std::move(pages.page);
}

Task<std::uint64_t> read_list(Call& call, Listing listing, media::Library::OnItem each,
                              Spans spans) {
  std::erase_if(spans, [](Span span) { return span.count == 0; });
  std::uint64_t revision = 0;
  for (const auto span : spans) {
    for (auto pages = pages_of(call, listing, span);
         co_await media::unless_missing(pages.next());) {
      const auto& page = pages.page;
      if (std::min(span.count, page.total - std::min(page.total, span.offset)) >
          listing.entries_max) {
        co_return call.refuse(
            FailureCode::generic,
            fmt::format("This list has more than {} entries, which is the most for one answer: "
                        "search, or ask for a part of it.",
                        listing.entries_max));
      }
      std::ranges::for_each(page.items, std::cref(each));
      revision = page.revision;
    }
  }
  co_return revision;
}

Task<ElementList> describe_list(Call& call, const Listing& listing, std::string_view member,
                                Describe describe, const Spans& spans) {
  auto members = call.list(member);
  const auto add = [&](const home::Item& item) { members.add(describe(call.format(), item)); };
  co_await read_list(call, listing, add, spans);
  co_return members;
}

}  // namespace hearth::subsonic
