// Town: the requests that make sure that probes see an outage, and the storm on one album.

#include "actors/library/entries/item_id.hpp"
#include "messages/home/library_question.hpp"
#include "messages/seal/folder_id.hpp"
#include "sim/drill/recovery.hpp"
#include "sim/run/town.hpp"

#include <algorithm>
#include <string_view>

namespace hearth::sim {
namespace {

constexpr double dense_pages_per_s = 10;  ///< Then a second without a page is one in 20,000.
constexpr double dense_commands_per_s = 4;
constexpr Millis probe_every{250};
constexpr Millis last_probe_lead{2000};
constexpr double probe_bytes_per_s = 12'500;
constexpr Millis sharing_patience{30'000};
constexpr Millis sharing_settles{3000};  ///< For the home and the guests to hear of the shares.
constexpr double bytes_per_s_of_a_mbit = 125'000;

bool watches(const drill::Drill& drill, std::string_view prefix) {
  return std::any_of(drill.steady_state.begin(), drill.steady_state.end(),
                     [prefix](const auto& bound) { return bound.probe.starts_with(prefix); });
}

bool watches_commands(const drill::Drill& drill) {
  return drill.workload.commands_per_s > 0 &&
         (watches(drill, "directory.success") || watches(drill, "directory.commit"));
}

std::string album_of(const MediaFile& file) {
  return file.path.substr(0, file.path.rfind('/'));
}

}  // namespace

void Town::begin_probing(const drill::Drill& drill) {
  count_users(drill);
  const auto rate = drill.workload.browse_per_s;
  if (rate > 0 && rate < dense_pages_per_s &&
      (watches(drill, "browse.") || watches(drill, "home.") || watches(drill, "session."))) {
    probe_pages(0);
  }
  if (drill.workload.streams > 0 && watches(drill, "stream.")) {
    replace_failed_streams(drill, 0);
  }
  // Recovery needs a prompt answer after the last late one, and few commands may never give one.
  if (watches_commands(drill) && drill.workload.commands_per_s < dense_commands_per_s) {
    world_.engine().befall(std::max(duration_of(drill) - last_probe_lead, Millis{0}), [this] {
      command(manager_of(world_.households().front()), client::ListDevices{});
    });
  }
}

void Town::count_users(const drill::Drill& drill) {
  record_.meter().users().count_from(world_.engine().now() + drill::first_fault(drill));
  // Pages and streams are drawn from all clients, so each is a user even if its turn never comes.
  if (drill.workload.browse_per_s > 0 || drill.workload.streams > 0) {
    for (const auto& household : world_.households()) {
      for (const auto* client : household.clients) {
        record_.add_user(client->id());
      }
    }
  }
  retry_failed_pages();
}

/// Otherwise a wait would last until the workload happens to draw that client again.
void Town::retry_failed_pages() {
  for (const auto& pair : record_.take_retries()) {
    if (auto* client = world_.find(pair.first)->client()) {
      client->ask(client::AskHome{pair.second, home::BrowseItems{{}, {}, 1}},
                  [this, pair](const Result<client::Answer>& answer) {
                    record_.retried(pair.first, pair.second, static_cast<bool>(answer));
                  });
    }
  }
  world_.engine().befall(retry_every, [this, weak = std::weak_ptr(going_)] {
    if (!weak.expired()) {
      retry_failed_pages();
    }
  });
}

void Town::replace_failed_streams(const drill::Drill& drill, std::uint64_t failed_before) {
  const auto found = record_.counters().find("stream fails");
  const auto failed = found == record_.counters().end() ? 0 : found->second;
  if (failed > failed_before) {
    top_up_streams(drill.workload);
    probe_opening(drill);
  }
  world_.engine().befall(probe_every, [this, weak = std::weak_ptr(going_), &drill, failed] {
    if (!weak.expired()) {
      replace_failed_streams(drill, failed);
    }
  });
}

/// The households take turns.
void Town::probe_pages(std::size_t turn) {
  const auto& households = world_.households();
  const auto& household = households[turn % households.size()];
  const auto round = turn / households.size();
  auto& client = *household.clients[round % household.clients.size()];
  const auto& home = *household.homes[round % household.homes.size()];
  if (client.client() != nullptr) {
    record_.page_requested(client.id(), home.id());
    client.client()->browse(home.id());
  }
  world_.engine().befall(probe_every, [this, weak = std::weak_ptr(going_), turn] {
    if (!weak.expired()) {
      probe_pages(turn + 1);
    }
  });
}

void Town::probe_fault(const drill::Drill& drill) {
  if (watches_commands(drill)) {
    command(manager_of(world_.households().front()), client::ListDevices{});
  }
  probe_opening(drill);
}

void Town::probe_opening(const drill::Drill& drill) {
  const auto& household = world_.households().front();
  auto& manager = manager_of(household);
  if (drill.workload.streams > 0 && watches(drill, "stream.open") && manager.client() != nullptr) {
    auto& home = *household.homes.front();
    if (const auto& files = home.media().files(); !files.empty()) {
      const auto& file = files.begin()->second;
      manager.client()->play(++playback_last_, home.id(),
                             home::item_id_of(Media::folder, file.path), file.size - 1,
                             probe_bytes_per_s);
    }
  }
}

void Town::share_album(SimNode& home) {
  const auto& files = home.media().files();
  if (files.empty()) {
    return;
  }
  const auto& owners = world_.household_of(home);
  const auto folder =
      seal::folder_id(seal::folder_key(home.member().self.signing_seed),
                      home::item_id_of(Media::folder, album_of(files.begin()->second)));
  for (const auto& guests : world_.households()) {
    const auto grantee = record_.shares().account_of(guests.founder);
    if (&guests != &owners && grantee) {
      command(manager_of(owners), client::GrantShare{{*grantee, home.id(), folder, 0}});
    }
  }
  // A share that is missing shows later, as a stream of the storm that does not begin.
  static_cast<void>(world_.run_until(world_.engine().now() + sharing_patience,
                                     [this] { return record_.accounts().idle(); }));
  world_.run_for(sharing_settles);
}

void Town::join_storm(SimNode& client, SimNode& home, double rate_mbit, Millis lasts) {
  std::vector<const MediaFile*> tracks;
  for (const auto& [path, file] : home.media().files()) {
    if (tracks.empty() || album_of(file) == album_of(*tracks.front())) {
      tracks.push_back(&file);
    }
  }
  if (tracks.empty() || client.client() == nullptr || record_.is_revoked(client.id())) {
    return;
  }
  const auto& track = *tracks[random_.below(tracks.size())];
  const auto rate = rate_mbit * bytes_per_s_of_a_mbit;
  const auto wanted = static_cast<std::uint64_t>(rate * static_cast<double>(lasts.count()) / 1000);
  storm_.push_back(++playback_last_);
  client.client()->play(storm_.back(), home.id(), home::item_id_of(Media::folder, track.path),
                        wanted > 0 && wanted < track.size ? track.size - wanted : 0, rate);
}

bool Town::did_all_join_storm() const {
  return !storm_.empty() && std::all_of(storm_.begin(), storm_.end(), [this](PlaybackId playback) {
    return record_.has_begun(playback);
  });
}

}  // namespace hearth::sim
