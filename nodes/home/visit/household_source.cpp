#include "nodes/home/visit/household_source.hpp"

#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"

#include <utility>
#include <variant>

namespace hearth::visit {

std::vector<ItemId> HouseholdSource::within(const NodeId& home) const {
  const auto shown = household_.shown_of(home);
  if (shown.is_everything) {
    return {};
  }
  // An empty list would be the whole library. An id that is no folder's leaves nothing of it.
  return shown.some.empty() ? std::vector{home::view_id(home::View::queue)} : shown.some;
}

void HouseholdSource::ask(const NodeId& home, const home::LibraryQuestion& question,
                          media::Reply<home::LibraryAnswer> reply) {
  household_.check(home).then(
      [this, home, question, done = std::move(reply)](const Result<void>& checked) {
        if (checked) {
          forward(home, question, done);
        } else {
          done(checked.error());
        }
      });
}

void HouseholdSource::forward(const NodeId& home, home::LibraryQuestion question,
                              const media::Reply<home::LibraryAnswer>& reply) {
  const auto folders = within(home);
  if (!household_.has_persons(home)) {
    const auto narrow = [&folders](auto& each) {
      if constexpr (requires { each.within; }) {
        each.within = folders;
      }
    };
    std::visit(narrow, question);
    whole_.ask(home, question, reply);
  } else if (std::holds_alternative<home::PersonalChange>(question)) {
    // Nobody knows whose place it is. It is still acknowledged, because a fault can abort playback.
    loop_.post([reply] { reply(home::LibraryAnswer(home::ItemsPage{})); });
  } else {
    if (!scope_.contains(home) || scope_.at(home) != folders) {
      scope_[home] = folders;
      family_.set_scope(scope_);
    }
    family_.ask(home, question, reply);
  }
}

std::shared_ptr<media::MediaStream> HouseholdSource::open(const media::Fetch& fetch,
                                                          media::StreamConsumer& consumer) {
  auto narrowed = fetch;
  narrowed.within = within(fetch.home);
  return whole_.open(narrowed, consumer);
}

/// The cache below knows no scopes, and has the owner's marks.
std::optional<home::Item> HouseholdSource::recall(const NodeId& home, const ItemId& item,
                                                  Millis age_max) {
  const bool is_whole =
      household_.is_fresh(home) && !household_.has_persons(home) && within(home).empty();
  return is_whole ? whole_.recall(home, item, age_max) : std::nullopt;
}

}  // namespace hearth::visit
