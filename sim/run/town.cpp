#include "sim/run/town.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/home/library_question.hpp"
#include "sim/run/access_workloads.hpp"
#include "sim/world/sim_pool.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr double bytes_per_mbit = 125'000;
constexpr Millis look_after_streams{1000};
constexpr Millis strokes_within{5000};        ///< Of fate: what befalls accounts.
constexpr Millis films_begin_within{12'000};  ///< Also those of guests.
/// More join one after the other: thousands of sign-ups in one instant are a disaster of their own.
constexpr std::size_t households_at_once_max = 500;
constexpr Millis household_turn{3};
constexpr double quiet_rate_mbit = 0.1;
/// Each stream has 1 MiB of credit, so more play in waves, and only the end of their tracks.
constexpr std::size_t streams_at_once_max = 250;
constexpr std::uint64_t track_end_bytes = 32U << 10U;
/// One page in so many is asked of a home of another household.
constexpr std::uint64_t pages_to_a_prying_one = 16;

}  // namespace

Town::Town(const WorldOptions& options) : world_(options, record_), random_(world_.fork("people")) {
  record_.attach(world_);
}

Town::~Town() {
  stop();
}

directory::Device Town::device_of(const SimNode& node) const {
  using directory::DeviceKind;
  const auto& clients = world_.household_of(node).clients;
  const auto place = std::find(clients.begin(), clients.end(), &node) - clients.begin();
  const bool is_manager = static_cast<std::size_t>(place) < managers_;
  const auto kind = node.spec().role == drill::Role::home ? DeviceKind::home
                    : is_manager                          ? DeviceKind::manager
                                                          : DeviceKind::player;
  return {node.member().self.keys, kind, node.name()};
}

bool Town::found(Millis patience, std::size_t managers) {
  managers_ = managers;
  const bool takes_turns =
      world_.households().size() > households_at_once_max || world_.households().back().is_away;
  for (const auto& node : world_.nodes()) {
    if (!takes_turns || is_server(node->spec().role)) {
      node->boot();
    }
  }
  const auto idle = [this] { return record_.accounts().idle(); };
  const auto start = [this, takes_turns](const std::vector<SimNode*>& nodes) {
    if (takes_turns) {
      world_.run_for(household_turn);
      std::ranges::for_each(nodes, &SimNode::boot);
    }
  };
  const auto turns = takes_turns ? 2 * std::ssize(world_.households()) : 0;
  const auto end = world_.engine().now() + patience + turns * household_turn;
  for (const auto& household : world_.households()) {
    start(household.clients);
    auto& manager = *household.clients.front();
    command(manager, client::CreateAccount{household.account, household.recovery.keys.signing,
                                           device_of(manager)});
  }
  if (!world_.run_until(end, idle)) {
    return false;
  }
  for (const auto& household : world_.households()) {
    start(household.is_away ? std::vector<SimNode*>{} : household.homes);
    auto& manager = *household.clients.front();
    for (auto* client : household.clients) {
      if (client->spec().role == drill::Role::gateway) {  // sends no account commands of its own
        command(manager, client::EnrolDevice{device_of(*client)});
      } else if (client != &manager) {
        command(*client, directory::OfferPairing{device_of(*client)});
      }
    }
    for (const auto* home : household.homes) {
      command(manager, client::EnrolDevice{device_of(*home)});
    }
  }
  if (!world_.run_until(end, idle)) {
    return false;
  }
  approve_offers();
  if (!world_.run_until(end, idle)) {
    return false;
  }
  try_used_codes();
  covet_neighbours_devices();
  return world_.run_until(end, idle);
}

void Town::approve_offers() {
  for (const auto& household : world_.households()) {
    for (const auto* client : household.clients) {
      if (const auto code = record_.accounts().offered_code(client->id())) {
        command(*household.clients.front(), client::ApprovePairing{*code, device_of(*client)});
      }
    }
  }
}

/// Somebody next door has read a code over a shoulder.
void Town::try_used_codes() {
  const auto& households = world_.households();
  for (std::size_t i = 0; i < households.size(); ++i) {
    const auto& last = *households[i].clients.back();
    if (const auto code = record_.accounts().offered_code(last.id())) {
      command(*households[(i + 1) % households.size()].clients.front(),
              directory::ShowPairing{*code});
    }
  }
}

/// A device is of one household, whatever others want: all are enrolled by now.
void Town::covet_neighbours_devices() {
  const auto& households = world_.households();
  for (std::size_t i = 0; i + 1 < households.size(); ++i) {
    const auto& next_door = households[i + 1].clients;
    if (next_door.size() > 1) {
      command(*households[i].clients.front(), client::EnrolDevice{device_of(*next_door.back())});
    }
  }
}

bool Town::everybody_browses(Millis patience) {
  const auto end = world_.engine().now() + patience;
  record_.expect_pages();
  while (world_.engine().now() < end) {
    for (const auto& household : world_.households()) {
      for (auto* client : household.clients) {
        for (const auto* home : household.homes) {
          if (client->client() != nullptr && !record_.is_revoked(client->id())) {
            client->client()->browse(home->id());
          }
        }
      }
    }
    world_.run_for(1s);
    if (record_.all_have_pages()) {
      return true;
    }
  }
  return false;
}

bool Town::everybody_plays(Millis patience) {
  const auto begun = [this] {
    const auto found = record_.counters().find("first byte");
    return found == record_.counters().end() ? 0 : found->second;
  };
  std::vector<std::pair<SimNode*, SimNode*>> pairs;
  for (const auto& household : world_.households()) {
    for (auto* client : household.clients) {
      for (auto* home : household.homes) {
        if (client->client() != nullptr && !record_.is_revoked(client->id())) {
          pairs.emplace_back(client, home);
        }
      }
    }
  }
  const std::uint64_t last_bytes = pairs.size() > streams_at_once_max ? track_end_bytes : 0;
  auto wanted = begun();
  const auto have_all_begun = [&] { return begun() >= wanted; };
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    play(*pairs[i].first, *pairs[i].second, quiet_rate_mbit, last_bytes);
    ++wanted;
    const bool ends_wave = (i + 1) % streams_at_once_max == 0 || i + 1 == pairs.size();
    if (ends_wave && !world_.run_until(world_.engine().now() + patience, have_all_begun)) {
      return false;
    }
  }
  return true;
}

std::vector<const Household*> Town::open_households() {
  std::vector<const Household*> open;
  for (const auto& household : world_.households()) {
    if (!record_.accounts().is_closing_asked(household.founder)) {
      open.push_back(&household);
    }
  }
  return open;
}

SimNode& Town::manager_of(const Household& household) {
  const auto& clients = household.clients;
  const auto found = std::find_if(clients.begin(), clients.end(), [this](const SimNode* client) {
    return !record_.accounts().revoked_since(client->id());
  });
  return found == clients.end() ? *clients.front() : **found;
}

void Town::rescan_everything(Millis patience) {
  std::size_t waits = 0;
  for (const auto* household : open_households()) {
    for (const auto* home : household->homes) {
      ++waits;
      manager_of(*household)
          .client()
          ->ask(client::AskHome{home->id(), home::StartRescan{}},
                [&waits](const Result<client::Answer>&) { --waits; });
    }
  }
  static_cast<void>(
      world_.run_until(world_.engine().now() + patience, [&waits] { return waits == 0; }));
  world_.run_for(3s);
}

bool Town::list_devices(Millis patience) {
  for (const auto& household : world_.households()) {
    command(manager_of(household), client::ListDevices{});
    command(manager_of(household), directory::ShowAccount{});
  }
  return world_.run_until(world_.engine().now() + patience,
                          [this] { return record_.accounts().idle(); });
}

// ---- workload ----

void Town::begin(const drill::Workload& workload) {
  going_ = std::make_shared<int>();
  every(workload.browse_per_s, [this] { browse(); });
  every(workload.commands_per_s, [this] { manage(); });
  every(workload.rescans_per_s, [this] { rescan(); });
  access_ = std::make_shared<AccessWorkloads>(*this, workload, managers_);
  every(workload.share_changes_per_s, [this] { access_->shares.act(); });
  every(workload.grant_changes_per_s, [this] { access_->grants.act(); });
  every(workload.browsers_per_s, [this] { access_->browsers.connect(); });
  every(workload.profile_changes_per_s, [this] { change_profile(); });
  const auto lead = workload.films > 0 ? films_begin_within : Millis{0};
  const auto strike = [this, lead](std::uint32_t times,
                                   const std::function<void(std::uint32_t)>& act) {
    for (std::uint32_t i = 0; i < times; ++i) {
      const auto wait = random_.below(static_cast<std::uint64_t>(strokes_within.count()));
      world_.engine().befall(lead + Millis(wait), [act, i] { act(i); });
    }
  };
  strike(workload.revocations, [this](std::uint32_t) { revoke(); });
  strike(workload.closings, [this](std::uint32_t) { leave(); });
  strike(workload.feuds, [this](std::uint32_t i) { quarrel(world_.households()[i]); });
  strike(workload.thefts, [this, first = workload.feuds](std::uint32_t i) {
    steal(world_.households()[first + i]);
  });
  if (workload.streams > 0) {
    every(1000.0 / static_cast<double>(look_after_streams.count()),
          [this, workload] { top_up_streams(workload); });
  }
}

double Town::share_of(const Crowd& crowd) {
  return static_cast<double>(crowd.size()) / static_cast<double>(world_.households().size());
}

void Town::begin_surge(const drill::Workload& workload, const std::shared_ptr<Surge>& surge) {
  const auto& among = surge->households;
  const auto more = share_of(among) * (surge->factor - 1);
  every(
      more * workload.browse_per_s, [this, &among] { browse(among); }, surge);
  every(
      more * workload.commands_per_s, [this, &among] { manage(among); }, surge);
  every(
      more * workload.browsers_per_s,
      [this, &among] { access_->browsers.connect(&drawn_household(among)); }, surge);
}

void Town::stop() {
  going_.reset();
  if (access_) {
    access_->stop();
  }
}

People& Town::people() {
  return access_->people;
}

void Town::every(double per_second, const std::function<void()>& act) {
  every(per_second, act, going_);
}

/// Poisson: people do not take turns.
void Town::every(double per_second, const std::function<void()>& act,
                 const std::weak_ptr<void>& alive) {
  if (per_second <= 0) {
    return;
  }
  const double uniform = (static_cast<double>(random_.below(1'000'000)) + 1) / 1'000'001;
  const auto wait =
      std::chrono::nanoseconds(static_cast<std::int64_t>(-std::log(uniform) * 1e9 / per_second));
  world_.engine().befall(wait, [this, alive, per_second, act] {
    if (going_ && !alive.expired()) {
      act();
      every(per_second, act, alive);
    }
  });
}

const Household& Town::drawn_household(const Crowd& among) {
  const auto& all = world_.households();
  return among.empty() ? all[random_.below(all.size())] : *among[random_.below(among.size())];
}

SimNode* Town::drawn_client(const Crowd& among) {
  const auto& household = drawn_household(among);
  auto* client = household.clients[random_.below(household.clients.size())];
  return client->client() == nullptr ? nullptr : client;
}

void Town::browse(const Crowd& among) {
  auto* client = drawn_client(among);
  if (client == nullptr) {
    return;
  }
  const auto& households = world_.households();
  const bool pries = random_.below(pages_to_a_prying_one) == 0;
  const auto& homes = pries ? households[random_.below(households.size())].homes
                            : world_.household_of(*client).homes;
  const auto& home = *homes[random_.below(homes.size())];
  record_.page_requested(client->id(), home.id());
  client->client()->browse(home.id());
}

/// Mostly new devices, sometimes another name or a revocation, sometimes a look.
void Town::manage(const Crowd& among) {
  const auto& household = drawn_household(among);
  auto& manager = manager_of(household);
  const auto what = random_.below(4);
  if (what == 0) {
    command(manager, client::ListDevices{});
    return;
  }
  const auto mine = std::find_if(spares_.begin(), spares_.end(), [&](const auto& spare) {
    return spare.first == household.founder;
  });
  if (what == 1 && mine != spares_.end()) {
    command(manager, client::RevokeDevice{mine->second});
    spares_.erase(mine);
    return;
  }
  if (what == 2 && mine != spares_.end() && renamed_.insert(mine->second).second) {
    command(manager, client::RenameDevice{mine->second, "renamed"});
    return;
  }
  directory::Device spare;
  const auto keys = seal::Identity::generate();
  spare.keys = keys.keys;
  spare.kind = directory::DeviceKind::player;
  spare.name = fmt::format("spare {}", ++spare_last_);
  spares_.emplace_back(household.founder, keys.id);
  command(manager, client::EnrolDevice{spare});
}

/// Somebody loses a device that is in use: the last of a household that has several.
void Town::revoke() {
  for (const auto& household : world_.households()) {
    auto& client = *household.clients.back();
    auto& manager = manager_of(household);
    if (&client != &manager && manager.client() != nullptr && !record_.is_revoked(client.id())) {
      command(manager, client::RevokeDevice{client.id()});
      record_.count("revocations");
      if (auto* thief = client.client()) {
        thief->pool().hold_on();
      }
      return;
    }
  }
}

/// Another family deletes its account, the last that is there; the first one stays.
void Town::leave() {
  const auto open = open_households();
  auto& manager = manager_of(*open.back());
  if (open.size() > 1 && manager.client() != nullptr) {
    command(manager, client::CloseAccount{});
    record_.count("closings");
  }
}

void Town::rescan() {
  auto* client = drawn_client();
  if (client == nullptr) {
    return;
  }
  const auto& homes = world_.household_of(*client).homes;
  auto& home = *homes[random_.below(homes.size())];
  const auto now_ns = world_.engine().now().time_since_epoch().count();
  const auto& files = home.media().files();
  // Only a drawn library has a second media folder. Its files are also rewritten while they play.
  if (home.media().roots().size() > 1 && random_.chance(0.5)) {
    const auto place = static_cast<std::ptrdiff_t>(random_.below(files.size()));
    home.media().change(std::next(files.begin(), place)->first, now_ns);
  } else {
    home.media().add(now_ns);
  }
  if (random_.chance(0.3)) {
    home.media().remove_spare();
  }
  record_.media_changed(home);
  client->client()->ask(client::AskHome{home.id(), home::StartRescan{}},
                        [this](const Result<client::Answer>& answer) {
                          if (answer) {
                            record_.count("rescans");
                          }
                        });
}

void Town::top_up_streams(const drill::Workload& workload) {
  double streams = workload.streams;
  for (const auto& surge : record_.scene().surges) {
    const auto usual = workload.streams * share_of(surge->households);
    top_up(usual * surge->factor, workload.rate_mbit, surge->households);
    streams += usual * (surge->factor - 1);
  }
  top_up(streams, workload.rate_mbit, {});
}

void Town::top_up(double streams, double rate_mbit, const Crowd& among) {
  std::size_t playing = 0;
  const auto& all = world_.households();
  for (std::size_t i = 0; i < (among.empty() ? all.size() : among.size()); ++i) {
    for (auto* client : (among.empty() ? all[i] : *among[i]).clients) {
      playing += client->client() == nullptr ? 0 : client->client()->playing();
    }
  }
  for (; std::cmp_less(playing, std::llround(streams)); ++playing) {
    auto* client = drawn_client(among);
    if (client == nullptr) {
      return;
    }
    const auto& homes = world_.household_of(*client).homes;
    play(*client, *homes[random_.below(homes.size())], rate_mbit);
  }
}

void Town::play(SimNode& client, SimNode& home, double rate_mbit, std::uint64_t last_bytes) {
  const auto& files = home.media().files();
  if (files.empty() || client.client() == nullptr) {
    return;
  }
  const auto& file =
      std::next(files.begin(), static_cast<std::ptrdiff_t>(random_.below(files.size())))->second;
  const auto offset =
      last_bytes > 0 ? file.size - std::min(last_bytes, file.size) : random_.below(file.size / 2);
  client.client()->play(++playback_last_, home.id(), home::item_id_of(Media::folder, file.path),
                        offset, rate_mbit * bytes_per_mbit);
}

}  // namespace hearth::sim
