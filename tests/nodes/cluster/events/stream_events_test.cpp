#include "nodes/cluster/events/stream_events.hpp"

#include <gmock/gmock.h>

namespace hearth::events {
namespace {

using relay::StreamPurpose;
using ::testing::ElementsAre;

class RelayedStreams : public ::testing::Test {
 public:
  void want(relay::ConnectionId id, StreamPurpose purpose, const std::string& browser = {}) {
    relay::OpenWanted wanted{id, {}, {}};
    wanted.open.purpose = purpose;
    wanted.open.browser = browser;
    streams.see(wanted, {});
  }
  void join(relay::ConnectionId id, StreamPurpose purpose, const std::string& browser = {}) {
    want(id, purpose, browser);
    streams.see(relay::ExpectLeg{id, 100 + id, {}});
    streams.joined(id, {});
  }
  [[nodiscard]] std::vector<std::string> types() const {
    std::vector<std::string> all;
    all.reserve(emitted.size());
    for (const auto& event : emitted) {
      all.push_back(event.type);
    }
    return all;
  }

  std::vector<TelemetryEvent> emitted;
  StreamEvents streams{[this](TelemetryEvent event) { emitted.push_back(std::move(event)); },
                       [this](TelemetryEvent event) { emitted.push_back(std::move(event)); }};
};

TEST_F(RelayedStreams, CountAsAStreamOnlyFromTheBeginningOfMedia) {
  join(1, StreamPurpose::play);
  join(2, StreamPurpose::resume);
  join(3, StreamPurpose::seek);
  join(4, StreamPurpose::extra);
  join(5, static_cast<StreamPurpose>(200));
  join(6, StreamPurpose::play, "192.0.2.7");
  EXPECT_THAT(types(), ElementsAre("stream", "failover", "seek", "browser"));
}

TEST_F(RelayedStreams, EndWithAllTheirBytes) {
  join(1, StreamPurpose::play);
  streams.see(relay::PairsMetered{{{101, 1000, 10}}}, {});
  streams.see(relay::PairEnded{{101, 5, 1}, ErrorCode::none}, Instant(Millis(4500)));
  EXPECT_EQ(emitted.back(), (TelemetryEvent{"transfer",
                                            {{"kind", "play"},
                                             {"bytes", std::int64_t{1005}},
                                             {"bytes_to_home", std::int64_t{11}},
                                             {"duration_ms", std::int64_t{4500}},
                                             {"reason", "finished"}}}));
}

TEST_F(RelayedStreams, AreOneRefusalIfTheHomeNeverComes) {
  want(1, StreamPurpose::play);
  streams.see(relay::DenyOpen{1, ErrorCode::home_offline});
  want(2, StreamPurpose::play);
  streams.see(relay::ExpectLeg{2, 102, {}});
  streams.see(relay::DenyOpen{2, ErrorCode::timed_out});
  streams.see(relay::PairEnded{{102}, ErrorCode::timed_out}, {});
  EXPECT_THAT(types(), ElementsAre("refused", "refused"));
}

}  // namespace
}  // namespace hearth::events
