#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/monitoring/process_metrics.hpp"
#include "nodes/drills/stress/latency.hpp"
#include "nodes/drills/stress/resource_series.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <fcntl.h>
#include <random>
#include <sys/mman.h>

namespace hearth::stress {
namespace {

using namespace std::chrono_literals;

TEST(LatencyHistogram, PercentilesAreThoseOfTheSortedSamplesWithinOnePercent) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    std::mt19937 random(seed);
    std::uniform_real_distribution<double> exponent(3, 11);  // 1 us to 100 s
    LatencyHistogram histogram;
    std::vector<double> sorted_ms;
    for (unsigned i = 0; i < seed * seed * 3; ++i) {
      const std::chrono::nanoseconds latency(std::llround(std::pow(10, exponent(random))));
      histogram.add(latency);
      sorted_ms.push_back(static_cast<double>(latency.count()) / 1e6);
    }
    std::sort(sorted_ms.begin(), sorted_ms.end());
    for (const unsigned percent : {50U, 90U, 99U, 100U}) {
      const auto exact = sorted_ms[(sorted_ms.size() * percent + 99) / 100 - 1];
      EXPECT_GE(histogram.percentile_ms(percent), exact * 0.999999) << seed << ' ' << percent;
      EXPECT_LE(histogram.percentile_ms(percent), exact * 1.010001) << seed << ' ' << percent;
    }
  }
}

TEST(LatencyHistogram, OneSlowSampleInAHundredShowsOnlyInTheMaximum) {
  LatencyHistogram histogram;
  for (int i = 0; i < 99; ++i) {
    histogram.add(10ms);
  }
  histogram.add(5s);
  EXPECT_NEAR(histogram.percentile_ms(99), 10, 0.1);
  EXPECT_DOUBLE_EQ(histogram.percentile_ms(100), 5000);
}

/// One reading every ten seconds, with a quarter of a core and one more descriptor each minute.
template <class Memory>
ResourceSeries series_over(int seconds, Memory memory_at) {
  ResourceSeries series;
  for (int second = 0; second <= seconds; second += 10) {
    series.add(second, {memory_at(second), 100 + second / 60.0, second / 4.0, 1});
  }
  return series;
}

TEST(ResourceSeries, FindsALeakUnderNoiseAndSpikes) {
  std::mt19937 random(1);
  std::normal_distribution<double> noise(0, 2e5);
  const auto series = series_over(3600, [&](int second) {
    return 50e6 + 2e6 * second / 3600 + noise(random) + (second % 300 == 0 ? 80e6 : 0);
  });
  EXPECT_NEAR(*series.memory()->per_hour, 2e6, 0.2e6);
  EXPECT_GT(series.memory()->max, 130e6);
  EXPECT_NEAR(*series.descriptors()->per_hour, 60, 1e-6);
  EXPECT_DOUBLE_EQ(*series.cpu_cores(), 0.25);
}

TEST(ResourceSeries, WarmUpIsNoTrend) {
  const auto series = series_over(3600, [](int second) { return 1e5 * std::min(second, 600); });
  EXPECT_EQ(series.memory()->per_hour, 0);
  EXPECT_EQ(series.memory()->last - series.memory()->first, 60e6);
}

TEST(ResourceSeries, AWeekFitsIntoEvenlySpacedSamples) {
  constexpr int week = 7 * 24 * 3600;
  const auto series = series_over(week, [](int second) { return 1e9 - second; });
  const auto& samples = series.samples();
  ASSERT_LE(samples.size(), ResourceSeries::samples_max);
  ASSERT_GT(samples.size(), ResourceSeries::samples_max / 2);
  for (std::size_t i = 0; i < samples.size(); ++i) {
    EXPECT_EQ(samples[i].seconds, samples[1].seconds * static_cast<double>(i));
  }
  EXPECT_DOUBLE_EQ(*series.memory()->per_hour, -3600);
  EXPECT_EQ(series.memory()->last, 1e9 - week);
}

TEST(ResourceSeries, ARestartBeginsANewSeries) {
  auto series = series_over(100, [](int /*second*/) { return 9e6; });
  series.add(110, {1e6, 10, 0, 2});
  series.add(120, {2e6, 10, 5, 2});
  EXPECT_EQ(series.restarts(), 1U);
  EXPECT_EQ(series.memory()->max, 2e6);
  EXPECT_EQ(series.memory()->per_hour, std::nullopt);
  EXPECT_EQ(series.cpu_cores(), 0.5);
}

TEST(ProcessMetrics, FollowTheDescriptorsAndMemoryThatAreTaken) {
  constexpr std::size_t bytes = std::size_t{32} << 20U;
  Metrics metrics;
  observe_process(metrics);
  const auto before = parse_reading(metrics.text());
  std::vector<UniqueFd> opened(25);
  for (auto& descriptor : opened) {
    descriptor = UniqueFd(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  }
  void* mapped = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
  const auto after = parse_reading(metrics.text());
  ::munmap(mapped, bytes);
  ASSERT_TRUE(before && after);
  EXPECT_EQ(after->descriptors - before->descriptors, 25);
  EXPECT_NEAR(after->memory_bytes - before->memory_bytes, bytes, 3e6);
  EXPECT_GT(after->cpu_seconds, before->cpu_seconds);
  const std::chrono::duration<double> now = std::chrono::system_clock::now().time_since_epoch();
  EXPECT_NEAR(after->started_at, now.count() - 150, 151);
}

constexpr std::string_view exposition =
    "# HELP process_open_fds Number of open file descriptors.\n"
    "hearth_build_info{region=\"eu-1\",role=\"super-peer\",version=\"1\"} 1\n"
    "process_open_fds_other 1\n"
    "process_open_fds 17\n"
    "process_resident_memory_bytes 2.5e+07\n"
    "process_cpu_seconds_total 0.5\n"
    "process_start_time_seconds 1700000000.25 1700000099000";

TEST(Reading, IsTakenFromTheTextFormat) {
  const auto reading = parse_reading(exposition);
  ASSERT_TRUE(reading);
  EXPECT_EQ(reading->descriptors, 17);
  EXPECT_EQ(reading->memory_bytes, 25e6);
  EXPECT_EQ(reading->started_at, 1700000000.25);
  EXPECT_EQ(reading->role + ' ' + reading->region, "super-peer eu-1");
  for (const std::string value : {"NaN", "+Inf", "inf", "-1", "1e999", ""}) {
    EXPECT_FALSE(parse_reading("process_open_fds " + value + '\n' + std::string(exposition)));
  }
}

TEST(Reading, OfDamagedTextIsAbsentOrSafeToPrint) {
  std::mt19937 random(1);
  for (int round = 0; round < 5000; ++round) {
    std::string text(exposition.substr(0, exposition.size() - random() % 40));
    for (int i = 0; i < 3; ++i) {
      text[random() % text.size()] = static_cast<char>(random());
    }
    if (const auto reading = parse_reading(text)) {
      EXPECT_TRUE(std::isfinite(reading->memory_bytes + reading->cpu_seconds));
      const auto labels = reading->role + reading->region;
      EXPECT_TRUE(std::all_of(labels.begin(), labels.end(), [](char c) { return c >= '-'; }));
    }
  }
}

}  // namespace
}  // namespace hearth::stress
