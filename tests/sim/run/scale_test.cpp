// What a server does in a second is bounded by what it can do, and an idle user costs almost
// nothing. Each test counts the servers' work at two sizes that are ten times apart, and prints it.

#include "actors/directory/usage_book.hpp"
#include "actors/home/home_machine.hpp"
#include "sim/promises/group_copy.hpp"
#include "sim/run/browser_workload.hpp"
#include "sim/run/dormant_homes.hpp"
#include "sim/run/town.hpp"
#include "sim/world/sim_edge.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

struct Counted {
  std::uint64_t total = 0;
  std::uint64_t peak = 0;  ///< In one second.

  void add_second(std::uint64_t count) {
    total += count;
    peak = std::max(peak, count);
  }
};

struct ServerWork {
  Counted messages;  ///< Received.
  Counted handshakes;
  Counted writes;                   ///< Entries of a directory's replicated logs.
  std::uint64_t usage_reports = 0;  ///< That super-peers sent to it.
};

struct ServiceWork {
  std::map<std::string, ServerWork> directories;
  std::map<std::string, ServerWork> super_peers;
  std::uint64_t bills_counted = 0;  ///< Replicated writes of usage; an entry may hold several.
};

std::array<std::uint32_t, 2> scale_sizes(std::uint32_t quick, std::uint32_t full) {
  const auto small = suite::sweep(quick, full);
  return {small, 10 * small};
}

/// Three regions with a directory, a super-peer and an edge each.
class CountedService {
 public:
  CountedService(std::uint32_t households, std::uint32_t dormant_homes)
      : town(options_for(households, dormant_homes)) {
    EXPECT_TRUE(town.found(120s) && let_homes_fall_dormant(town.world()) &&
                town.everybody_browses(60s));
    town.record().begin(town.world().engine().now(), {});
    town.record().healed();
  }

  /// Runs for `time`, and calls `each_second` before each second.
  ServiceWork count(const std::string& title, std::chrono::seconds time,
                    const std::function<void(std::uint64_t)>& each_second = {}) {
    auto& world = town.world();
    ServiceWork work;
    const auto note_report = [&](const NodeId& to) {
      ++work.directories[world.find(to)->name()].usage_reports;
      return false;
    };
    const auto spy =
        world.filters().add({[](const NodeId&) { return true; }, note_report, {"report_usage"}});
    const auto bills_before = bills_counted();
    ServiceWork until_now;
    look(until_now);
    for (std::uint64_t second = 0; std::cmp_less(second, time.count()); ++second) {
      if (each_second) {
        each_second(second);
      }
      world.run_for(1s);
      look(work);
    }
    world.filters().remove(spy);
    work.bills_counted = bills_counted() - bills_before;
    print(fmt::format("{} for {} s", title, time.count()), work);
    for (const auto& violation : town.record().violations()) {
      ADD_FAILURE() << violation.promise << ": " << violation.message;
    }
    return work;
  }

  Town town;

 private:
  static WorldOptions options_for(std::uint32_t households, std::uint32_t dormant_homes) {
    WorldOptions options;
    options.topology.regions = {"eu", "us", "ap"};
    options.topology.edges_per_region = 1;
    options.topology.homes = households + dormant_homes;
    options.topology.clients = households;
    options.dormant_homes = dormant_homes;
    options.files_per_home = 2;
    options.bytes_per_file = std::uint64_t{64} << 20U;  // No track ends during a test.
    options.rocks = false;
    options.real_seal = false;
    return options;
  }

  static void print(const std::string& title, const ServiceWork& work) {
    fmt::print("{}: {} bills counted; totals, and the most in a second\n", title,
               work.bills_counted);
    for (const auto* servers : {&work.directories, &work.super_peers}) {
      for (const auto& [name, each] : *servers) {
        fmt::print("  {:<16} messages {} ({}), handshakes {} ({}), writes {} ({})\n", name,
                   each.messages.total, each.messages.peak, each.handshakes.total,
                   each.handshakes.peak, each.writes.total, each.writes.peak);
      }
    }
  }

  void look(ServiceWork& work) {
    for (const auto* server : town.world().nodes(drill::Role::directory)) {
      look_at(*server, work.directories[server->name()]);
    }
    for (const auto* server : town.world().nodes(drill::Role::super_peer)) {
      look_at(*server, work.super_peers[server->name()]);
    }
  }

  void look_at(const SimNode& server, ServerWork& work) {
    Totals now{server.link_counters().of(link::LinkCount::envelopes),
               server.link_counters().of(link::LinkCount::proven)};
    for (std::uint32_t group = 0; group < town.world().groups(); ++group) {
      const auto replica = server.describe(GroupId{group});
      now.writes += replica ? replica->last_index : 0;
    }
    const auto before = std::exchange(totals_[&server], now);
    work.messages.add_second(now.messages - before.messages);
    work.handshakes.add_second(now.handshakes - before.handshakes);
    work.writes.add_second(now.writes - before.writes);
  }

  std::uint64_t bills_counted() {
    std::uint64_t sum = 0;
    for (std::uint32_t group = 0; group < town.world().groups(); ++group) {
      const auto copy = newest_copy(town.world(), GroupId{group});
      sum += copy->last_sequence(directory::UsageBook::stream).value();
    }
    return sum;
  }

  struct Totals {
    std::uint64_t messages = 0;
    std::uint64_t handshakes = 0;
    std::uint64_t writes = 0;
  };
  std::map<const SimNode*, Totals> totals_;  ///< At the last look.
};

TEST(Scale, DormantHomesCauseNoWritesAndHardlyAMessage) {
  const auto [few, many] = scale_sizes(10, 100);
  const auto count = [](std::uint32_t homes) {
    return CountedService(1, homes).count(fmt::format("{} dormant homes", homes), 120s);
  };
  const auto small = count(few);
  const auto large = count(many);
  // A dormant home calls two directories about once an hour: in two minutes, one in thirty does.
  for (const auto servers : {&ServiceWork::directories, &ServiceWork::super_peers}) {
    for (const auto& [name, work] : large.*servers) {
      EXPECT_EQ(work.writes.total, 0U) << name;
      EXPECT_LE(work.handshakes.total, many / 10) << name;
      EXPECT_LE(work.messages.total, (small.*servers).at(name).messages.total + many) << name;
    }
  }
}

/// The app asks every 15 s whether its list has changed.
ServiceWork count_open_pages(std::uint32_t pages, std::chrono::seconds time) {
  CountedService service(2 * pages, 0);  // Browsers sign in at every other home.
  auto& world = service.town.world();
  for (auto* client : world.nodes(drill::Role::client)) {
    world.keep_down(*client);
    client->crash();
  }
  service.town.begin({});
  BrowserWorkload browsers(service.town.people());
  auto work = service.count(fmt::format("{} open pages", pages), time, [&](std::uint64_t second) {
    for (auto page = second % 15; page < pages; page += 15) {
      browsers.connect(&world.households().at(2 * page));
    }
  });
  service.town.stop();
  browsers.stop();
  return work;
}

TEST(Scale, AnOpenPageIsReportedEveryHalfMinuteAndSeldomWritten) {
  // Long enough for each bill to be counted once.
  constexpr auto time = 1000s;
  for (const auto pages : scale_sizes(2, 15)) {
    const auto work = count_open_pages(pages, time);
    std::uint64_t reports = 0;
    for (const auto& [name, directory] : work.directories) {
      reports += directory.usage_reports;
      EXPECT_LE(directory.writes.total, work.bills_counted) << name;
    }
    EXPECT_GE(reports, pages * (time / 32s));
    EXPECT_GE(work.bills_counted, pages);
    EXPECT_LE(work.bills_counted, pages * (time / 30s) / 20);
    for (const auto& [name, directory] : work.directories) {
      EXPECT_TRUE(pages < 10 || directory.usage_reports < reports * 2 / 3) << name;
    }
  }
}

TEST(Scale, APlayingPhoneIsWrittenByItsBytes) {
  constexpr auto time = 240s;
  constexpr std::uint64_t bytes_per_s = 40'000;  // An MP3 file of 320 kbit/s.
  for (const auto phones : scale_sizes(2, 15)) {
    CountedService service(phones, 0);
    service.town.begin({.streams = phones, .rate_mbit = bytes_per_s * 8 / 1e6});
    const auto work = service.count(fmt::format("{} playing phones", phones), time);
    EXPECT_GT(work.bills_counted, 0U);
    EXPECT_LE(work.bills_counted, phones * (time / 60s));
    for (const auto& [name, directory] : work.directories) {
      EXPECT_LE(directory.writes.total, work.bills_counted) << name;
    }
  }
}

using SettingOf = directory::ServiceSetting directory::ServiceSettings::*;

/// As the directories' processes do when their files or flags change.
void change_setting(World& world, SettingOf which, const directory::ServiceSetting& setting) {
  for (const auto* node : world.nodes(drill::Role::directory)) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): no drill changes a setting.
    const_cast<directory::ServiceView*>(node->service())->set_own(which, setting);
  }
}

void change_domain(World& world) {
  for (auto* edge : world.nodes(drill::Role::edge)) {
    edge->permit_edge("moved.test", world.nodes().front()->member().self);
    edge->crash();
    edge->boot();
  }
}

/// Counts the work after a change, and returns how many dormant homes it woke within a minute.
std::size_t expect_bounded_work(CountedService& service, const std::string& change) {
  constexpr std::uint64_t handshakes_max = 250;  // A third of what a core can do.
  std::vector<const SimNode*> dormant;
  for (const auto& household : service.town.world().away_households()) {
    dormant.insert(dormant.end(), household.homes.begin(), household.homes.end());
  }
  const auto homes = dormant.size();
  const auto note_woken = [&dormant](std::uint64_t second) {
    std::erase_if(dormant, [second](const SimNode* home) {
      return second <= 60 && !home->machine<home::HomeMachine>()->is_dormant();
    });
  };
  const auto work = service.count(change, 90s, note_woken);
  for (const auto& [name, directory] : work.directories) {
    EXPECT_LE(directory.handshakes.peak, handshakes_max) << name << " after " << change;
    EXPECT_EQ(directory.writes.total, 0U) << name << " after " << change;
  }
  return homes - dormant.size();
}

TEST(Scale, AChangedSettingWakesHomesOnlyAsFastAsTheDirectoriesTakeThem) {
  using directory::ServiceSettings;
  for (const auto homes : scale_sizes(50, 300)) {
    CountedService service(1, homes);
    auto& world = service.town.world();
    const auto title = [homes](const char* what) {
      return fmt::format("{} homes, {}", homes, what);
    };

    change_setting(world, &ServiceSettings::quota, directory::quota_setting(500'000'000'000));
    change_setting(world, &ServiceSettings::store, {{'s'}, "another store", false});
    EXPECT_LE(expect_bounded_work(service, title("a new quota and store")), homes / 10);

    const edge::CertificatePolicy early{{}, SimClock::beginning + 24h * 180, 24h * 30};
    change_setting(world, &ServiceSettings::certificates, directory::certificates_setting(early));
    EXPECT_EQ(expect_bounded_work(service, title("an early renewal")), homes);

    change_domain(world);
    EXPECT_EQ(expect_bounded_work(service, title("a new domain")), homes);
  }
}

}  // namespace
}  // namespace hearth::sim
