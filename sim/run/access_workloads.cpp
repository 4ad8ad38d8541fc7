#include "sim/run/access_workloads.hpp"

#include "sim/drill/browser_habits.hpp"
#include "sim/run/screen_workload.hpp"
#include "sim/run/visit_workload.hpp"

#include <algorithm>

namespace hearth::sim {

namespace {

/// A film of a drawn library then lasts for six hours.
constexpr double film_bytes_per_s = 50'000;
constexpr Millis film_retry{2000};
constexpr Millis newcomer_after{60'000};

}  // namespace

AccessWorkloads::AccessWorkloads(Town& town, const drill::Workload& workload, std::size_t managers)
    : people(town), shares(people, managers), grants(people), browsers(people) {
  if (workload.share_changes_per_s > 0) {
    shares.begin();
  }
  const auto all = workload.films > 0 ? seats() : std::vector<Seat>{};
  for (std::size_t i = 0; i < workload.films && !all.empty(); ++i) {
    people.later(Millis(people.random().below(2000)),
                 [this, seat = all[i % all.size()]] { watch_films(seat, 0); });
  }
  for (std::uint32_t i = 0; i < workload.visits; ++i) {
    keep_visiting(people);
  }
  for (std::uint32_t i = 0; i < workload.screens; ++i) {
    keep_using_screens(people);
    browsers.add_screen();
  }
  const auto& topology = people.world().topology();
  const auto edges = topology.servers(drill::Role::edge);
  for (auto i = drill::connected_browsers(workload, topology.dns, edges); i > workload.screens;
       --i) {
    browsers.add_screen();
  }
  if (people.world().limits().quota_bytes > 0) {
    people.later(newcomer_after, [this] {  // Only a client that starts asks for a ticket.
      if (auto* client = people.draw_pair(0).first; client->up()) {
        client->crash();
        client->boot();
      }
    });
  }
}

void AccessWorkloads::stop() {
  people.stop();
  shares.stop();
  browsers.stop();
}

/// The last client of a household is the one that a workload revokes, so it comes first.
std::vector<AccessWorkloads::Seat> AccessWorkloads::seats() {
  std::vector<Seat> own;
  for (const auto& household : people.world().households()) {
    if (!household.clients.empty() && !household.homes.empty()) {
      own.push_back({household.clients.back(), people.pick(household.homes)});
    }
  }
  std::vector<Seat> guests;
  for (const auto& friendship : people.friendships()) {
    for (const auto& folder : friendship.folders) {
      guests.push_back({friendship.guests->clients.back(), friendship.home, folder});
    }
  }
  std::vector<Seat> all;
  for (std::size_t i = 0; i < std::max(own.size(), guests.size()); ++i) {
    for (const auto* side : {&own, &guests}) {
      if (i < side->size()) {
        all.push_back((*side)[i]);
      }
    }
  }
  return all;
}

/// A seat goes on trying after its share has ended.
void AccessWorkloads::watch_films(const Seat& seat, PlaybackId playing) {
  if (seat.client->up() && !people.scene().playing.contains(playing)) {
    const auto& shelf = people.shelf(*seat.home);
    const Portion portion{seat.folder.is_zero(), {seat.folder}};
    const auto size_of = [&](const ItemId& id) {
      return shelf.has(portion, id) ? shelf.entries().at(id).file.size : 0;
    };
    const auto longest = std::ranges::max_element(shelf.media(), {}, size_of);
    if (longest != shelf.media().end()) {
      playing = people.next_playback();
      seat.client->client()->play(playing, seat.home->id(), *longest, 0, film_bytes_per_s);
    }
  }
  people.later(film_retry, [this, seat, playing] { watch_films(seat, playing); });
}

}  // namespace hearth::sim
