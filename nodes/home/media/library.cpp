#include "nodes/home/media/library.hpp"

#include "messages/home/library_question.hpp"
#include "messages/seal/random.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace hearth::media {

namespace {

Task<home::Item> only_item(Task<home::ItemsPage> asked) {
  auto page = co_await std::move(asked);
  if (page.items.size() != 1) {
    co_return Error{ErrorCode::item_unknown, "no item has this id"};
  }
  co_return std::move(page.items.front());
}

}  // namespace

Error silent_home_error() {
  return {ErrorCode::home_offline, "the home does not answer: check that it is running and online"};
}

bool is_missing(const Error& error) {
  return error.code == ErrorCode::item_unknown || error.code == ErrorCode::item_gone;
}

Task<client::HomesView> homes_of(MediaSource& source) {
  return Task<client::HomesView>::of_reply([&](auto reply) { source.homes(std::move(reply)); });
}

template <class Answer>
Task<Answer> Library::ask(const home::LibraryQuestion& question) const {
  return Task<Answer>::of_reply([&](Reply<Answer> reply) {
    source_->ask(home_, question, [done = std::move(reply)](Result<home::LibraryAnswer> answer) {
      if (!answer) {
        done(answer.error());
      } else if (auto* value = std::get_if<Answer>(&answer.value())) {
        done(std::move(*value));
      } else {
        done(Error{ErrorCode::message_malformed, "the home answered something else"});
      }
    });
  });
}

template Task<home::ItemsPage> Library::ask(const home::LibraryQuestion&) const;
template Task<home::ScanShown> Library::ask(const home::LibraryQuestion&) const;
template Task<home::FolderFound> Library::ask(const home::LibraryQuestion&) const;
template Task<home::AccessShown> Library::ask(const home::LibraryQuestion&) const;

Task<home::ItemsPage> Library::browse(const home::BrowseItems& query) const {
  return ask(query);
}

Task<home::ItemsPage> Library::search(const home::SearchItems& query) const {
  return ask(query);
}

Task<home::Item> Library::show(const ItemId& item, bool follows_heirs) const {
  return only_item(ask(home::ShowItem{item, {}, follows_heirs}));
}

Task<home::Item> Library::show_to_play(ItemId item) const {
  if (auto known = source_->recall(home_, item, recent_age_max)) {
    co_return *std::move(known);
  }
  co_return co_await show(item);
}

Task<home::FolderFound> Library::find_folder(const home::FindFolder& query) const {
  return ask<home::FolderFound>(query);
}

Task<home::ScanShown> Library::start_scan() const {
  return ask<home::ScanShown>(home::StartRescan{});
}

Task<home::ScanShown> Library::show_scan() const {
  return ask<home::ScanShown>(home::ShowScan{});
}

Task<home::ItemsPage> Library::record(home::PersonalChange change) const {
  if (change.id.is_zero()) {
    change.id = seal::random_id<home::ChangeId>();
  }
  return ask(std::move(change));
}

Task<home::AccessShown> Library::manage(home::AccessQuestion question) const {
  question.nonce = seal::random_id<home::ChangeId>();
  return ask<home::AccessShown>(std::move(question));
}

Task<client::PathView> Library::path() const {
  return Task<client::PathView>::of_reply(
      [this](auto reply) { source_->path(home_, std::move(reply)); });
}

Task<std::uint32_t> Library::for_each(home::BrowseItems list, OnItem each,
                                      std::string words) const {
  Pages pages(*this, std::move(list), std::move(words));
  while (co_await pages.next()) {
    std::ranges::for_each(pages.page.items, std::cref(each));
  }
  co_return pages.page.total;
}

Task<home::ItemsPage> Library::edit_playlist(home::Item playlist, PlaylistEditor edit,
                                             bool spares_links) const {
  const auto library = *this;
  for (int attempt = 1;; ++attempt) {
    std::vector<home::Item> entries;
    const home::BrowseItems brief{playlist.id, "", UINT32_MAX, {.form = {.is_brief = true}}};
    co_await library.for_each(brief, [&](const home::Item& entry) { entries.push_back(entry); });
    home::ReplaceEntries command{.playlist = playlist.id,
                                 .revision = home::revision_of(playlist.context.playlist)};
    co_await edit(entries, command);
    auto saved =
        co_await library.record({.command = command, .spares_links = spares_links}).result();
    if (saved || saved.error().code != ErrorCode::item_changed ||
        attempt == home::playlist_edit_attempts_max) {
      co_return saved;
    }
    playlist = co_await library.show(playlist.id);
  }
}

Task<bool> Pages::next() {
  if (is_over_) {
    co_return false;
  }
  const auto wanted = std::exchange(list.limit, std::clamp(list.limit, 1U, page_items_max));
  auto asked = words_.empty() ? library_.browse(list)
                              : library_.search({words_, list.cursor, list.limit, list.parent,
                                                 list.options, list.within});
  list.limit = wanted;
  page = co_await std::move(asked);
  page.items.resize(std::min<std::size_t>(page.items.size(), wanted));
  list.limit -= static_cast<std::uint32_t>(page.items.size());
  // A home that repeats its cursor must not keep this going.
  is_over_ = list.limit == 0 || page.next.empty() || page.next == list.cursor;
  list.cursor = page.next;
  list.options.offset = 0;
  co_return true;
}

}  // namespace hearth::media
