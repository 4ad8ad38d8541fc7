#include "nodes/home/subsonic/list_reader.hpp"

#include "messages/home/library_question.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <utility>

namespace hearth::subsonic {

namespace {

constexpr std::size_t questions_in_flight_max = 16;

home::LibraryQuestion question_for(const Call& call, const Listing& listing, Span span,
                                   const std::string& cursor) {
  const auto limit = std::min<std::uint32_t>(span.count, limits::page_items_max);
  const home::ListOptions options{.offset = cursor.empty() ? span.offset : 0,
                                  .sort = listing.sort,
                                  .counts = true,
                                  .ranks = !listing.query.empty() && listing.sort.empty(),
                                  .subject = listing.subject,
                                  .seed = listing.seed,
                                  .only_filters = !call.music_folders().empty(),
                                  .form = listing.form};
  const auto& within = call.music_folders();
  if (listing.query.empty()) {
    return home::BrowseItems{listing.parent, cursor, limit, options, within};
  }
  return home::SearchItems{listing.query, cursor, limit, listing.parent, options, within};
}

struct ListRead {
  CallPtr call;
  Listing listing;
  Spans remaining;  ///< In reverse order.
  Call::OnItem each;
  Done done;
};

void read_next(const std::shared_ptr<ListRead>& read, const std::string& cursor) {
  if (read->remaining.empty()) {
    read->done();
    return;
  }
  const auto on_page = [read](const home::ItemsPage& page) {
    auto& span = read->remaining.back();
    const auto available = page.total - std::min(page.total, span.offset);
    if (std::min(span.count, available) > read->listing.entries_max) {
      read->call->fail(Failure{
          FailureCode::generic,
          fmt::format("This list has more than {} entries, which is the most for one answer: "
                      "search, or ask for a part of it.",
                      read->listing.entries_max)});
      return;
    }
    const auto count = std::min(span.count, static_cast<std::uint32_t>(page.items.size()));
    std::for_each_n(page.items.begin(), count, std::cref(read->each));
    span = {span.offset + count, span.count - count};
    const bool continues = span.count != 0 && count != 0 && !page.next.empty();
    if (!continues) {
      read->remaining.pop_back();
    }
    read_next(read, continues ? page.next : std::string());
  };
  read->call->ask(question_for(*read->call, read->listing, read->remaining.back(), cursor), on_page,
                  Call::IfMissing::empty_page);
}

struct Batch {
  CallPtr call;
  std::vector<home::LibraryQuestion> questions;
  std::function<void(std::size_t, const home::ItemsPage&)> each;
  Done done;
  std::size_t asked = 0;
  std::size_t answered = 0;
};

void ask_more(const std::shared_ptr<Batch>& batch) {
  if (batch->answered == batch->questions.size()) {
    batch->done();
    return;
  }
  const auto end = std::min(batch->questions.size(), batch->answered + questions_in_flight_max);
  while (batch->asked < end) {
    const auto index = batch->asked++;
    const auto on_page = [batch, index](const home::ItemsPage& page) {
      batch->each(index, page);
      ++batch->answered;
      ask_more(batch);
    };
    batch->call->ask(batch->questions[index], on_page, Call::IfMissing::empty_page);
  }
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

home::LibraryQuestion page_question(const Call& call, const Listing& listing, Span span) {
  return question_for(call, listing, span, {});
}

void read_list(const CallPtr& call, Listing listing, Spans spans, Call::OnItem each, Done done) {
  std::erase_if(spans, [](Span span) { return span.count == 0; });
  std::ranges::reverse(spans);
  read_next(std::make_shared<ListRead>(ListRead{call, std::move(listing), std::move(spans),
                                                std::move(each), std::move(done)}),
            {});
}

void ask_each(const CallPtr& call, std::vector<home::LibraryQuestion> questions,
              std::function<void(std::size_t, const home::ItemsPage&)> each, Done done) {
  ask_more(
      std::make_shared<Batch>(Batch{call, std::move(questions), std::move(each), std::move(done)}));
}

}  // namespace hearth::subsonic
