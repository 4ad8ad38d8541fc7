#include "actors/events/event_object.hpp"
#include "actors/events/spool_machine.hpp"
#include "tests/support/golden_file.hpp"
#include "tests/support/machine_bench.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <random>
#include <set>
#include <sstream>

namespace hearth::events {
namespace {

using namespace std::chrono_literals;

/// A spool on a disk that outlives it, with the timers and the puts that it orders.
class EventSpool : public ::testing::Test {
 public:
  void boot() {
    bench.emplace(disk, Source{"00aa", "super-peer", "eu"}, clock, limits);
    put.reset();
    timers.clear();
    take(bench->start());
  }

  void take(SpoolMachine::Effects effects) {
    EXPECT_FALSE(effects.stop);
    for (const auto& timer : effects.timers) {
      timers.emplace(bench->now + timer.after, timer.timer);
    }
    for (auto& command : effects.commands) {
      if (auto* object = std::get_if<PutObject>(&command)) {
        EXPECT_FALSE(put) << "two puts at a time";
        put = std::move(*object);
      } else {
        status = std::get<SpoolStatus>(command);
      }
    }
  }

  void tell(const SpoolMachine::External& input) { take(bench->step(input)); }
  void emit() { tell(TelemetryEvent{"stream"}); }

  void pass(Millis time) {
    bench->now += time;
    clock.time += time;
    while (!timers.empty() && timers.begin()->first <= bench->now) {
      take(bench->step(TimerFired{timers.extract(timers.begin()).mapped()}));
    }
  }

  void end_put(ErrorCode error = ErrorCode::none) {
    ASSERT_TRUE(put);
    if (error == ErrorCode::none || error == ErrorCode::timed_out) {
      stored[put->key] = put->lines;
    }
    put.reset();
    tell(PutEnded{error});
  }

  void ship_all() {
    tell(Flush{++flushes});
    while (put) {
      end_put();
    }
  }

  test::Disk disk;
  test::FixedClock clock;
  SpoolLimits limits;
  std::optional<test::MachineBench<SpoolMachine>> bench;
  std::multimap<Instant, std::uint32_t> timers;
  std::optional<PutObject> put;
  SpoolStatus status;
  std::map<std::string, std::string> stored;
  std::uint64_t flushes = 0;
};

TEST_F(EventSpool, WritesTheDocumentedRowsAndObject) {
  boot();
  tell(TelemetryEvent{"transfer", {{"kind", "play"}, {"bytes", std::int64_t{7}}}});
  pass(5s);
  ASSERT_TRUE(put);
  EXPECT_EQ(put->key,
            "events/day=2026-01-01/region=eu/"
            "00aa-1767268800000-1-1-0b7f009a44b1d89ccda7e5cf0e6adf14.ndjson.gz");
  const auto golden = hearth::testing::read_golden("events/spool.hex");
  EXPECT_EQ(disk.log.row(SpoolMachine::stream, "s").value(), golden.at("state"));
  EXPECT_EQ(disk.log.row(SpoolMachine::stream, "e0000000000000001").value(), golden.at("event"));
}

TEST_F(EventSpool, GathersEventsForTheFlushIntervalAndThenForgetsThem) {
  boot();
  emit();
  pass(4s);
  emit();
  EXPECT_FALSE(put);
  pass(1s);
  end_put();
  EXPECT_EQ(stored.size(), 1U);
  EXPECT_EQ(status.shipped, 2U);
  EXPECT_EQ(status.bytes, 0U);
  EXPECT_EQ(disk.log.row(SpoolMachine::stream, "e0000000000000001").value(), std::nullopt);
}

TEST_F(EventSpool, SpacesTheObjectsOfABusyServerAndNotThoseOfAQuietOne) {
  limits.object_spacing = 4min;
  boot();
  for (int i = 0; i < 720; ++i) {  // An event every 5 s for an hour.
    emit();
    pass(5s);
    if (put) {
      end_put();
    }
  }
  EXPECT_NEAR(static_cast<double>(stored.size()), SpoolMachine::burst_objects + 15, 1);
  ship_all();
  EXPECT_EQ(status.shipped, 720U) << "a flush does not wait";
  pass(4min);
  emit();
  pass(5s);
  EXPECT_TRUE(put);
}

TEST_F(EventSpool, RepeatsTheSameObjectAfterACrashDuringItsPut) {
  boot();
  emit();
  pass(5s);
  const auto first = put.value();
  emit();
  boot();
  ASSERT_TRUE(put);
  EXPECT_EQ(put->key, first.key);
  EXPECT_EQ(put->lines, first.lines);
}

TEST_F(EventSpool, EndsAnObjectAtMidnightAndAtItsSize) {
  boot();
  emit();
  clock.time += 12h;
  for (int i = 0; i < 9000; ++i) {
    emit();
  }
  ship_all();
  ASSERT_EQ(stored.size(), 3U);
  EXPECT_EQ(name_in(stored.begin()->first)->last, 1U);
  EXPECT_EQ(name_in(stored.rbegin()->first)->day, "2026-01-02");
  for (const auto& [key, lines] : stored) {
    EXPECT_LE(lines.size(), object_bytes_max);
  }
}

TEST_F(EventSpool, RefusesAndCountsBeyondItsSizeAndKeepsWhatItAccepted) {
  limits.bytes = 1000;
  boot();
  for (int i = 0; i < 20; ++i) {
    emit();
  }
  EXPECT_EQ(status.accepted, 7U);
  EXPECT_EQ(status.refused, 13U);
  EXPECT_TRUE(status.is_refusing);
  ship_all();
  EXPECT_EQ(status.shipped, 7U);
  emit();
  EXPECT_EQ(status.accepted, 8U);
}

TEST_F(EventSpool, RefusesWhileItsOldestEventIsTwoDaysOld) {
  boot();
  emit();
  pass(48h - 1ms);
  end_put(ErrorCode::unreachable);
  emit();
  pass(1ms);
  emit();
  EXPECT_EQ(status.accepted, 2U);
  EXPECT_EQ(status.refused, 1U);
}

TEST_F(EventSpool, TriesTheStoreBeforeALongStopRefusesAnything) {
  boot();
  emit();
  clock.time += 100h;
  boot();
  emit();
  EXPECT_EQ(status.refused, 0U);
}

TEST_F(EventSpool, EndsAFlushWhenAllIsStoredOrAPutFails) {
  boot();
  emit();
  tell(Flush{1});
  EXPECT_EQ(status.flush_ended, 0U);
  end_put(ErrorCode::disk_full);
  EXPECT_EQ(status.flush_ended, 1U);
  EXPECT_EQ(status.last_error, ErrorCode::disk_full);
  tell(Flush{2});
  end_put();
  EXPECT_EQ(status.flush_ended, 2U);
  EXPECT_EQ(status.last_error, ErrorCode::none);
}

TEST_F(EventSpool, KeepsTextsToIdentifiers) {
  const auto line = line_of({"error", {{"code", "a\"b\n[::1]"}}}, {"00aa", "edge", "eu"}, {});
  EXPECT_THAT(line, ::testing::EndsWith(",\"code\":\"a_b____1_\"}\n"));
}

TEST_F(EventSpool, StoresEachAcceptedEventOnceWhateverFails) {
  std::mt19937 random(24);
  constexpr std::array outcomes{ErrorCode::none, ErrorCode::unreachable, ErrorCode::timed_out};
  boot();
  for (int step = 0; step < 3000; ++step) {
    const auto drawn = random() % 20;
    if (drawn < 9) {
      emit();
    } else if (drawn < 14) {
      pass(Millis(random() % 400'000));
    } else if (drawn == 14) {
      boot();
    } else if (put) {
      end_put(outcomes.at(random() % outcomes.size()));
    }
  }
  ship_all();
  std::multiset<std::uint64_t> numbers;
  for (const auto& [key, lines] : stored) {
    ASSERT_TRUE(verify_lines(name_in(key).value(), lines));
    std::istringstream text(lines);
    for (std::string line; std::getline(text, line);) {
      numbers.insert(std::stoull(line.substr(line.rfind(':') + 1)));
    }
  }
  ASSERT_GT(status.next, 1000U);
  EXPECT_EQ(numbers.size(), status.next - 1);
  EXPECT_EQ(std::set(numbers.begin(), numbers.end()).size(), status.next - 1);
}

}  // namespace
}  // namespace hearth::events
