#include "actors/client/object_window.hpp"

#include "messages/home/object_messages.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <random>
#include <vector>

namespace hearth::client {
namespace {

constexpr std::uint64_t kibibyte = 1024;

/// A home whose answers queue for an uplink, and a client that fetches objects through a window.
class Uplink {
 public:
  Uplink(std::uint64_t bytes_per_s, Millis round_trip)
      : bytes_per_s_(bytes_per_s), round_trip_(round_trip) {}

  void fetch(const std::vector<std::uint64_t>& sizes) {
    for (const auto size : sizes) {
      waiting_.push_back({size, false});
    }
    for (ask(); !under_way_.empty(); ask()) {
      const auto [object, reservation, arrives] = under_way_.front();
      under_way_.pop_front();
      now = arrives;
      const bool fits = object.size <= reservation.credit;
      window.settle(reservation, {{object.size, fits ? object.size : 0, Millis{0}}}, now);
      if (!fits) {
        waiting_.push_front({object.size, true});
      }
    }
  }

  ObjectWindow window;
  Instant now{std::chrono::hours{1}};
  std::vector<Millis> queues;  ///< What a browse request would have waited, after each answer.
  std::size_t streams = 0;
  std::size_t most_at_once = 0;

 private:
  struct Object {
    std::uint64_t size = 0;
    bool is_size_known = false;
  };
  struct UnderWay {
    Object object;
    ObjectWindow::Reservation reservation;
    Instant arrives;
  };

  void ask() {
    window.expire(now);
    for (; !waiting_.empty(); waiting_.pop_front()) {
      const auto object = waiting_.front();
      if (object.is_size_known && object.size > window.object_bytes_max()) {
        ++streams;
        continue;
      }
      const auto reservation =
          window.reserve(object.is_size_known ? std::optional(object.size) : std::nullopt, now);
      if (!reservation) {
        return;
      }
      const auto sent = object.size <= reservation->credit ? object.size : 0;
      idle_at_ =
          std::max(idle_at_, now) + std::chrono::microseconds(sent * 1'000'000 / bytes_per_s_);
      queues.push_back(std::chrono::duration_cast<Millis>(idle_at_ - now));
      under_way_.push_back({object, *reservation, idle_at_ + round_trip_});
      most_at_once = std::max(most_at_once, under_way_.size());
    }
  }

  std::uint64_t bytes_per_s_;
  Millis round_trip_;
  Instant idle_at_;
  std::deque<Object> waiting_;
  std::deque<UnderWay> under_way_;
};

std::vector<std::uint64_t> covers(std::size_t count, std::uint64_t size) {
  std::vector<std::uint64_t> sizes(count, size);
  return sizes;
}

TEST(ObjectWindow, AFastLineFetchesManyAtOnceAndEachInOneRequest) {
  Uplink line(12'500'000, Millis{80});
  const auto begin = line.now;
  line.fetch(covers(200, 30 * kibibyte));
  EXPECT_EQ(line.queues.size(), 200U);
  EXPECT_EQ(line.most_at_once, ObjectWindow::requests_max);
  EXPECT_LT(line.now - begin, 20 * Millis{80});
}

TEST(ObjectWindow, AFastLineCarriesTheLargestSmallObject) {
  Uplink line(12'500'000, Millis{80});
  line.fetch(covers(50, home::object_bytes_max));
  EXPECT_EQ(line.streams, 0U);
  EXPECT_LE(line.queues.size(), 56U) << "only the first guesses are too low";
  line.fetch({home::object_bytes_max + 1});
  EXPECT_EQ(line.streams, 1U);
}

TEST(ObjectWindow, ASlowLineKeepsItsQueueShortAndStaysBusy) {
  Uplink line(125'000, Millis{80});
  const auto begin = line.now;
  line.fetch(covers(200, 20 * kibibyte));
  EXPECT_EQ(line.streams, 0U);
  EXPECT_LT(*std::max_element(line.queues.begin(), line.queues.end()), Millis{1500});
  EXPECT_LT(*std::max_element(line.queues.begin() + 30, line.queues.end()), Millis{600});
  EXPECT_LT(line.now - begin, Millis{200 * 20 * 1024 / 125} * 3 / 2);
}

TEST(ObjectWindow, ASlowLineLeavesLargeObjectsToStreamsUntilThatIsForgotten) {
  Uplink line(125'000, Millis{80});
  line.fetch(covers(40, 20 * kibibyte));
  line.fetch({200 * kibibyte});
  EXPECT_EQ(line.streams, 1U);
  line.window.expire(line.now + ObjectWindow::memory + Millis{1});
  EXPECT_EQ(line.window.object_bytes_max(), home::object_bytes_max);
}

TEST(ObjectWindow, TimeSpentAtTheHomeIsNotTakenForAQueue) {
  ObjectWindow window;
  Instant now{std::chrono::hours{1}};
  for (int i = 0; i < 10; ++i) {
    const auto reservation =
        window.reserve(std::nullopt, now).value_or(ObjectWindow::Reservation{});
    now += Millis{2080};
    window.settle(reservation, {{kibibyte, kibibyte, Millis{2000}}}, now);
  }
  EXPECT_EQ(window.object_bytes_max(), home::object_bytes_max);
}

TEST(ObjectWindow, MixedSizesNeverQueueForAsLongAsARequestMayTake) {
  for (const std::uint64_t bytes_per_s : {125'000U, 500'000U, 2'500'000U}) {
    std::mt19937_64 random(bytes_per_s);
    std::vector<std::uint64_t> sizes(500);
    std::generate(sizes.begin(), sizes.end(),
                  [&random] { return 1 + random() % (kibibyte << (random() % 10)); });
    Uplink line(bytes_per_s, Millis{40});
    line.fetch(sizes);
    EXPECT_LT(*std::max_element(line.queues.begin(), line.queues.end()), Millis{2200});
    EXPECT_LT(*std::max_element(line.queues.begin() + 50, line.queues.end()), Millis{1000});
  }
}

}  // namespace
}  // namespace hearth::client
