#include "sim/run/people.hpp"

#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace hearth::sim {

namespace {

constexpr std::uint32_t drawn_page_items = 40;
constexpr double whole_home_shares = 0.1;
constexpr std::array<std::string_view, 4> search_words{plaintext_marker, "Opus", "Band", "Album"};

}  // namespace

People::People(Town& town) : town_(town), random_(town.world().fork("access")) {}

/// A household gets few folders of a home, so that most of it is never shared with them.
void People::befriend() {
  const auto draw_folders = [this](const auto& folders, Friendship& friendship) {
    for (auto left = random_.between(1, 3); left > 0; --left) {
      const auto folder = random_.chance(whole_home_shares) ? ItemId{} : pick(folders);
      if (std::ranges::count(friendship.folders, folder) == 0) {
        friendship.folders.push_back(folder);
      }
    }
  };
  const auto& households = world().households();
  for (std::size_t own = 0; households.size() > 1 && own < households.size(); ++own) {
    for (auto* home : households[own].homes) {
      const auto others = households.size() - 1;
      const auto first = random_.below(others);
      const auto count =
          std::min<std::uint64_t>(others, households.size() > 3 ? 1 : random_.between(1, 2));
      const auto& folders = shelf(*home).folders();
      for (std::size_t i = 0; i < count && !folders.empty(); ++i) {
        const auto place = (own + 1 + (first + i) % others) % households.size();
        Friendship friendship{home, &households[place]};
        draw_folders(folders, friendship);
        friendships_.push_back(std::move(friendship));
      }
    }
  }
}

std::pair<SimNode*, SimNode*> People::draw_pair(double of_friends) {
  if (!friendships_.empty() && random_.chance(of_friends)) {
    const auto& friendship = pick(friendships_);
    return {pick(friendship.guests->clients), friendship.home};
  }
  const auto& household = pick(world().households());
  auto* client = pick(household.clients);
  return {client, pick(household.homes)};
}

ItemId People::draw_item(const SimNode& home) {
  const auto& all = shelf(home);
  const auto& lists = lists_seen_[home.id()];
  switch (random_.below(5)) {
    case 0: return home::view_id(home::view_names.at(random_.below(home::view_names.size())).view);
    case 1: return lists.empty() ? home::view_id(home::View::albums) : pick(lists);
    case 2: return pick(all.folders());
    default:
      return std::next(all.entries().begin(),
                       static_cast<std::ptrdiff_t>(random_.below(all.entries().size())))
          ->first;
  }
}

home::LibraryQuestion People::draw_question(const SimNode& home,
                                            const std::vector<ItemId>& within) {
  const home::ListOptions options{.counts = true};
  const auto item = draw_item(home);
  const std::string word(search_words.at(random_.below(search_words.size())));
  switch (random_.below(8)) {
    case 0: return home::BrowseItems{{}, {}, drawn_page_items, options, within};
    case 1: return home::SearchItems{word, {}, drawn_page_items, {}, options, within};
    case 2: return home::SearchItems{word, {}, drawn_page_items, item, options, within};
    case 3:
    case 4: return home::ShowItem{item, within};
    default: return home::BrowseItems{item, {}, drawn_page_items, options, within};
  }
}

home::StreamRequest People::draw_stream_request(const SimNode& home,
                                                const std::vector<ItemId>& within) {
  home::StreamRequest request;
  request.item = pick(shelf(home).media());
  request.part = random_.chance(0.3) ? home::StreamPart::art : home::StreamPart::media;
  request.within = within;
  return request;
}

void People::saw(const SimNode& home, const home::ItemsPage& page) {
  auto& lists = lists_seen_[home.id()];
  for (const auto& item : page.items) {
    for (const auto& id : {item.id, item.context.album, item.context.artist}) {
      if (!id.is_zero() && !home::view_with_id(id) && !shelf(home).entries().contains(id) &&
          std::ranges::count(lists, id) == 0) {
        lists.push_back(id);
      }
    }
  }
}

bool People::manage(const Household& household, client::Wish wish) {
  auto* manager = town_.manager_of(household).client();
  if (manager != nullptr) {
    manager->send({++command_last_, std::move(wish)});
  }
  return manager != nullptr;
}

void People::later(Millis wait, std::function<void()> act) {
  world().engine().befall(wait, [this, then = std::move(act)] {
    if (is_going_) {
      then();
    }
  });
}

void People::expect_no_leak(const std::string& who, const std::string& leak) {
  if (!leak.empty()) {
    scene().violate("P13", who, "was given " + leak + " from outside of what was chosen");
  }
}

}  // namespace hearth::sim
