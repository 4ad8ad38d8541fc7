#pragma once

#include "messages/home/library_question.hpp"
#include "nodes/home/media/media_source.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <memory>
#include <utility>

namespace hearth::testing {

/// IndexSource answers from a catalogue's index when the test lets it.
class IndexSource final : public media::MediaSource {
 public:
  void homes(media::Reply<client::HomesView> /*reply*/) override { ADD_FAILURE(); }
  std::shared_ptr<media::MediaStream> open(const media::Fetch& /*fetch*/,
                                           media::StreamConsumer& /*consumer*/) override {
    ADD_FAILURE();
    return nullptr;
  }
  void ask(const NodeId& /*home*/, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override {
    waiting.emplace_back(question, std::move(reply));
  }

  void answer_next() {
    const auto [question, reply] = waiting.front();
    waiting.pop_front();
    const auto page = page_for(question);
    items_read += page ? page.value().items.size() : 0;
    reply(page ? Result<home::LibraryAnswer>(page.value()) : page.error());
  }

  StoredLibrary library;
  std::deque<std::pair<home::LibraryQuestion, media::Reply<home::LibraryAnswer>>> waiting;
  home::PersonalData personal;
  std::size_t items_read = 0;

 private:
  [[nodiscard]] Result<home::ItemsPage> page_for(const home::LibraryQuestion& question) const {
    home::LibraryView view(library.machine);
    view.set_account({}, personal);
    if (const auto* query = std::get_if<home::BrowseItems>(&question)) {
      return library.index.browse(*query, view);
    }
    const auto* query = std::get_if<home::SearchItems>(&question);
    return query != nullptr ? library.index.search(*query, view)
                            : library.index.show(std::get<home::ShowItem>(question), view);
  }
};

}  // namespace hearth::testing
