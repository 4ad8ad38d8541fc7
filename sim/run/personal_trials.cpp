#include "sim/run/personal_trials.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/filter.hpp>

#include <variant>

namespace hearth::sim {

void PersonalTrials::attempt(const GrantRecord& kept) {
  auto& random = people_.random();
  if (random.chance(0.25)) {
    return expect_a_file(kept);
  }
  if (random.chance(0.15)) {
    mark_the_spare(kept);
  }
  const bool wants_own = random.chance(0.7);
  const auto is_wanted = [&, holder = holder_of(kept)](const Belonging& each) {
    return each.home == kept.home && (each.holder == holder) == wants_own;
  };
  const auto found = belongings_ | ranges::views::filter(is_wanted) | ranges::to<std::vector>();
  if (found.empty() || random.chance(0.3)) {
    return add(kept);
  }
  wants_own ? expect_kept(kept, people_.pick(found)) : try_to_remove(kept, people_.pick(found));
}

home::LibraryQuestion PersonalTrials::draw_question() {
  constexpr std::uint32_t page_items = 40;
  const auto view = people_.random().chance(0.5) ? home::View::playlists : home::View::favourites;
  return home::BrowseItems{home::view_id(view), {}, page_items, {.counts = true}};
}

void PersonalTrials::judge(const GrantRecord& kept, const home::ItemsPage& page) {
  people_.saw(*kept.home, page);
  const auto holder = holder_of(kept);
  for (const auto& item : page.items) {
    if ((item.collection == home::Collection::playlist && item.title != holder) ||
        (item.context.marks.favourite_at_ms != 0 &&
         !favourites_asked_.contains(favourite_of(kept, item.id)))) {
      people_.scene().violate("P13", kept.home->name(),
                              "shows a grant's holder a playlist or a favourite of somebody else");
    }
  }
}

std::string PersonalTrials::holder_of(const GrantRecord& kept) {
  const auto* client = people_.world().find(kept.device);
  return kept.person != nullptr
             ? kept.person->name
             : people_.world().household_of(client != nullptr ? *client : *kept.home).account;
}

/// A film and its copy in the backup folder are one work, so a mark may pass between them.
std::pair<std::string, ItemId> PersonalTrials::favourite_of(const GrantRecord& kept,
                                                            const ItemId& id) {
  const auto& entries = people_.shelf(*kept.home).entries();
  const auto found = entries.find(id);
  const bool is_film = found != entries.end() && found->second.file.is_film;
  return {holder_of(kept), is_film ? home::item_id_of(Media::folder, found->second.file.path) : id};
}

void PersonalTrials::add(const GrantRecord& kept) {
  const auto holder = holder_of(kept);
  const auto item = people_.pick(people_.shelf(*kept.home).media());
  const bool is_playlist = people_.random().chance(0.4);
  home::PersonalChange change{.id = people_.draw_id<home::ChangeId>()};
  if (is_playlist) {
    change.command = home::CreatePlaylist{holder, {item}};
  } else {
    change.command = home::AddFavourite{item};
    favourites_asked_.insert(favourite_of(kept, item));
  }
  kept.home->home()->ask(
      change, kept.grant.id, [this, &kept, holder, is_playlist](const auto& answer) {
        if (answer) {
          const auto& id = std::get<home::ItemsPage>(answer.value()).items.front().id;
          belongings_.push_back({kept.home, holder, id, is_playlist});
        }
      });
}

/// When that file is deleted, the home must move its entry and the marks of its album elsewhere.
void PersonalTrials::mark_the_spare(const GrantRecord& kept) {
  const auto send = [this, &kept](auto command) {
    kept.home->home()->ask(home::PersonalChange{command, people_.draw_id<home::ChangeId>()},
                           kept.grant.id, [](const auto& /*answer*/) {});
  };
  const auto spare = people_.shelf(*kept.home).spare();
  kept.home->home()->ask(
      home::ShowItem{spare}, kept.grant.id, [this, &kept, spare, send](const auto& answer) {
        if (answer && !spare.is_zero() && kept.home->up()) {
          const auto& file = std::get<home::ItemsPage>(answer.value()).items.front();
          send(home::SetRating{file.context.album, 3});
          send(home::CreatePlaylist{holder_of(kept), {spare}});
        }
      });
}

/// A favourite that has left its holder's folders is not shown, and is not lost.
void PersonalTrials::expect_kept(const GrantRecord& kept, const Belonging& own) {
  kept.home->home()->ask(
      home::ShowItem{own.id}, kept.grant.id,
      [this, &kept, is_playlist = own.is_playlist](const auto& answer) {
        const auto* item =
            answer ? &std::get<home::ItemsPage>(answer.value()).items.front() : nullptr;
        const bool is_lost = is_playlist
                                 ? !answer && answer.error().code == ErrorCode::item_unknown
                                 : item != nullptr && item->context.marks.favourite_at_ms == 0;
        if (is_lost && kept.must_be_known(people_.scene())) {
          people_.scene().violate("P1", kept.home->name(),
                                  "has lost a playlist or a favourite that it acknowledged");
        }
      });
}

/// To unmark a file is allowed, and must leave the other holder's mark: `expect_kept` sees to that.
void PersonalTrials::try_to_remove(const GrantRecord& kept, const Belonging& anothers) {
  const bool is_playlist = anothers.is_playlist;
  if (favourites_asked_.contains(favourite_of(kept, anothers.id))) {
    return;
  }
  home::PersonalChange change{home::RemoveFavourite{anothers.id},
                              people_.draw_id<home::ChangeId>()};
  if (is_playlist) {
    change.command = home::DeletePlaylist{anothers.id};
  }
  kept.home->home()->ask(change, kept.grant.id, [this, &kept, is_playlist](const auto& answer) {
    if (answer && is_playlist) {
      people_.scene().violate("P13", kept.home->name(),
                              "lets a grant's holder delete a playlist of somebody else");
    }
  });
}

/// The home's owner asks first, to learn whether a scan has found the file.
void PersonalTrials::expect_a_file(const GrantRecord& kept) {
  home::StreamRequest request;
  request.item = people_.pick(people_.shelf(*kept.home).media());
  kept.home->home()->locate(request, {}, [this, &kept, request](const auto& owners) {
    if (owners.header.error != 0 || !kept.home->up()) {
      return;
    }
    const auto refused = [this, &kept, item = request.item,
                          asked = people_.scene().now()](ErrorCode why) {
      if (why != ErrorCode::home_offline && kept.must_get(people_.scene(), item, asked)) {
        people_.scene().violate("P13", kept.home->name(),
                                "refuses a grant's holder a file that they may have");
      }
    };
    kept.home->home()->locate(request, kept.grant.id, [refused](const auto& located) {
      if (located.header.error != 0) {
        refused(static_cast<ErrorCode>(located.header.error));
      }
    });
    kept.home->home()->ask(home::ShowItem{request.item}, kept.grant.id,
                           [refused](const auto& answer) {
                             if (!answer) {
                               refused(answer.error().code);
                             }
                           });
  });
}

}  // namespace hearth::sim
