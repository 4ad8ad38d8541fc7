#include "actors/relay/fair_shares.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <numeric>
#include <random>
#include <vector>

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t megabyte = 1'000'000;
constexpr std::uint64_t greedy = 1000 * megabyte;

Payer payer(std::size_t account, std::uint64_t ticket_rate = 0) {
  Payer made{{}, ticket_rate};
  made.account.bytes[0] = static_cast<std::uint8_t>(account);
  return made;
}

/// Drives FairShares as the splice loop does, in steps of a millisecond.
struct Uplink {
  struct Source {
    std::uint64_t bytes_per_s = 0;
    std::uint64_t waiting = 0;
    std::uint64_t sent = 0;
    Instant served_at;
    Instant::duration longest_wait{0};
  };

  explicit Uplink(ShareLimits limits) : shares(limits) {}

  std::map<AccountId, int> notices;

  ConnectionId add(const Payer& who, std::uint64_t bytes_per_s, std::uint64_t waiting = 0) {
    shares.open(++last_id, who);
    sources[last_id] = {bytes_per_s, waiting, 0, now};
    return last_id;
  }

  void remove(ConnectionId id) {
    shares.close(id, now);
    sources.erase(id);
  }

  void run(Millis span) {
    for (const auto end = now + span; now < end; now += 1ms) {
      for (auto& [id, source] : sources) {
        source.waiting += source.bytes_per_s / 1000;
        if (source.waiting > 0) {
          shares.want(id);
        }
      }
      while (shares.next_at().value_or(end) <= now && serve()) {
      }
    }
  }

  bool serve() {
    const auto turn = shares.next(now);
    if (!turn) {
      EXPECT_GT(shares.next_at().value_or(Instant::max()), now) << "the loop would spin";
      return false;
    }
    auto& source = sources.at(turn->connection);
    const auto bytes = std::min(turn->bytes, source.waiting);
    if (const auto account = shares.used(*turn, bytes, now)) {
      ++notices[*account];
    }
    source.waiting -= bytes;
    source.sent += bytes;
    total += bytes;
    source.longest_wait = std::max(source.longest_wait, now - std::exchange(source.served_at, now));
    if (source.waiting > 0) {
      shares.want(turn->connection);
    }
    return true;
  }

  /// Bytes a second of each source in the next `span`.
  std::map<ConnectionId, double> rates(std::chrono::seconds span) {
    const auto before = sources;
    run(span);
    std::map<ConnectionId, double> found;
    for (const auto& [id, source] : sources) {
      found[id] =
          static_cast<double>(source.sent - before.at(id).sent) / static_cast<double>(span.count());
    }
    return found;
  }

  FairShares shares;
  Instant now{1h};
  ConnectionId last_id = 0;
  std::map<ConnectionId, Source> sources;
  std::uint64_t total = 0;
};

/// The textbook's max-min fair allocation, by progressive filling.
std::vector<double> max_min(const std::vector<double>& demands, double capacity) {
  auto sorted = demands;
  std::sort(sorted.begin(), sorted.end());
  double level = capacity;
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    level = capacity / static_cast<double>(sorted.size() - i);
    if (sorted[i] >= level) {
      break;
    }
    capacity -= sorted[i];
  }
  auto shares = demands;
  for (auto& share : shares) {
    share = std::min(share, level);
  }
  return shares;
}

void expect_max_min_fair(std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const ShareLimits limits{(10 + random() % 40) * megabyte,
                           random() % 2 * (3 + random() % 20) * megabyte};
  Uplink uplink(limits);
  std::vector<std::vector<double>> demands(1 + random() % 5);
  std::vector<double> wanted;
  for (auto& streams : demands) {
    for (auto count = 1 + random() % 6; count > 0; --count) {
      const auto rate = random() % 3 == 0 ? greedy : (300 + random() % 4000) * 1000;
      uplink.add(payer(wanted.size()), rate);
      streams.push_back(static_cast<double>(rate));
    }
    const auto limit = static_cast<double>(limits.per_account == 0 ? greedy : limits.per_account);
    wanted.push_back(std::min(std::accumulate(streams.begin(), streams.end(), 0.0), limit));
  }
  uplink.run(2s);  // Until no stream is new, and the bursts are spent.
  const auto rates = uplink.rates(5s);
  const auto of_accounts = max_min(wanted, static_cast<double>(limits.capacity));
  ConnectionId id = 0;
  for (std::size_t account = 0; account < demands.size(); ++account) {
    for (const auto share : max_min(demands[account], of_accounts[account])) {
      ++id;
      EXPECT_NEAR(rates.at(id), share, share * 0.05) << "seed " << seed << ", stream " << id;
    }
  }
}

TEST(FairShares, IsMaxMinFairAmongAccountsAndThenAmongTheirStreams) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    expect_max_min_fair(seed);
  }
}

TEST(FairShares, KeepsTheCapacityWhileStreamsComeAndGo) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    std::mt19937_64 random(seed);
    Uplink uplink({10 * megabyte, 6 * megabyte});
    const auto began = uplink.now;
    for (int step = 0; step < 400; ++step) {
      uplink.add(payer(random() % 8), random() % (4 * megabyte), random() % megabyte);
      while (uplink.sources.size() > random() % 40) {
        uplink.remove(uplink.last_id - random() % uplink.last_id);
      }
      uplink.run(Millis(random() % 20));
      const auto allowed = (uplink.now - began + FairShares::capacity_burst + 5ms) / 1ms * 10'000;
      ASSERT_LE(uplink.total, static_cast<std::uint64_t>(allowed)) << seed;
    }
  }
}

TEST(FairShares, MusicWaitsOnlyMillisecondsBesideFiftyDownloads) {
  Uplink uplink({12 * megabyte, 0});
  for (int i = 0; i < 50; ++i) {
    uplink.add(payer(1), greedy);
  }
  const auto music = uplink.add(payer(2), 40'000);
  uplink.run(10s);
  EXPECT_LE(uplink.sources.at(music).longest_wait, 6ms);
  EXPECT_GE(uplink.sources.at(music).sent, 399'000U);
  EXPECT_GE(uplink.total, 120 * megabyte);
  EXPECT_GT(uplink.shares.throttled().by_capacity, 9s);
  EXPECT_EQ(uplink.shares.throttled().by_account, 0s);
}

TEST(FairShares, ANewStreamGetsHalfOfItsBusyAccountAtOnce) {
  Uplink uplink({0, 10 * megabyte});
  for (int i = 0; i < 50; ++i) {
    uplink.add(payer(1), greedy);
  }
  uplink.run(5s);
  const auto seek = uplink.add(payer(1), greedy);
  uplink.run(4ms);
  EXPECT_GT(uplink.sources.at(seek).sent, 0U);
  uplink.run(60ms);
  EXPECT_GE(uplink.sources.at(seek).sent, FairShares::new_stream_bytes);
}

TEST(FairShares, NoStreamFallsSilentAtTheLowestLimit) {
  Uplink uplink({0, ShareLimits::rate_min});
  const auto film = uplink.add(payer(1), greedy);
  uplink.run(3s);
  for (int i = 0; i < 255; ++i) {
    uplink.add(payer(1), greedy);
  }
  const auto before = uplink.sources.at(film).sent;
  uplink.run(5s);
  EXPECT_GE(uplink.sources.at(film).sent - before, ShareLimits::rate_min * 2);
  for (const auto& [id, source] : uplink.sources) {
    EXPECT_GT(source.sent, 0U) << id;
    EXPECT_LT(source.longest_wait, 1200ms) << id;  // A client resumes after 1.5 s.
  }
}

TEST(FairShares, OneShortStreamAfterAnotherEarnsNoNewBurst) {
  Uplink uplink({0, megabyte});
  for (int i = 0; i < 500; ++i) {
    const auto id = uplink.add(payer(1), greedy);
    uplink.run(10ms);
    uplink.remove(id);
  }
  EXPECT_NEAR(static_cast<double>(uplink.total), 5.25 * megabyte, 0.03 * megabyte);
}

TEST(FairShares, TheLowestTicketLimitsItsAccountWhileItIsOpen) {
  Uplink uplink({0, 8 * megabyte});
  const auto stream = uplink.add(payer(1, 20 * megabyte), greedy);
  const auto other = uplink.add(payer(2), greedy);
  const auto limited = uplink.add(payer(1, megabyte), 0);
  uplink.run(1s);
  auto rates = uplink.rates(2s);
  EXPECT_NEAR(rates.at(stream), 1e6, 2e4);
  EXPECT_NEAR(rates.at(other), 8e6, 1e5);
  uplink.remove(limited);
  EXPECT_NEAR(uplink.rates(2s).at(stream), 8e6, 2e5);
}

TEST(FairShares, WithoutLimitsAccountsTakeTurnsAndNobodyWaits) {
  FairShares shares({});
  const Instant now{1h};
  for (ConnectionId id = 1; id <= 10; ++id) {
    shares.open(id, payer(id == 10 ? 2 : 1));
    shares.want(id);
  }
  int turns_of_other = 0;
  for (int i = 0; i < 100; ++i) {
    const auto turn = shares.next(now);
    ASSERT_TRUE(turn);
    shares.used(*turn, turn->bytes, now);
    shares.want(turn->connection);
    turns_of_other += turn->connection == 10 ? 1 : 0;
  }
  EXPECT_EQ(turns_of_other, 50);
}

TEST(FairShares, ForgetsAccountsThatHaveLeft) {
  Uplink uplink({megabyte, megabyte / 2});
  for (std::size_t account = 0; account < 200; ++account) {
    uplink.add(payer(account), greedy);
  }
  uplink.run(1s);
  for (ConnectionId id = 1; id <= 200; ++id) {
    uplink.remove(id);
  }
  uplink.run(2s);
  EXPECT_FALSE(uplink.shares.next_at());
  uplink.remove(uplink.add(payer(255), 0));
  EXPECT_EQ(uplink.shares.accounts(), 1U);
}

TEST(FairShares, NamesAnAccountOnlyIfItsOwnLimitThrottlesIt) {
  Uplink limited({.per_account = 2 * megabyte});
  limited.add(payer(1), greedy);
  limited.add(payer(2), megabyte);
  limited.add(payer(3, megabyte), greedy);
  limited.run(1500ms);
  EXPECT_GE(limited.notices[payer(1).account], 2);
  EXPECT_EQ(limited.notices[payer(2).account], 0);
  EXPECT_GE(limited.notices[payer(3).account], 2) << "the rate of a ticket is its account's own";

  Uplink full({.capacity = megabyte, .per_account = 2 * megabyte});
  full.add(payer(1), greedy);
  full.run(5s);
  EXPECT_TRUE(full.notices.empty()) << "a full super-peer is slow";
}

}  // namespace
}  // namespace hearth::relay
