// A home's sender and a client's receiver joined by a wire that delivers in random pieces.

#include "actors/client/stream_receiver_machine.hpp"
#include "actors/home/stream_sender_machine.hpp"
#include "messages/base/limits.hpp"
#include "tests/support/sealed_stream.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <utility>

namespace hearth::client {
namespace {

class StreamPair {
 public:
  StreamPair(const Bytes& file, bool offers_gcm, bool may_use_gcm)
      : file_(file),
        plan_(test::stream_plan(
            {.item = {}, .version = {}, .credit = credit_min, .offers_gcm = offers_gcm}, 1)),
        sender_(home_plan(may_use_gcm)),
        receiver_(std::move(plan_)) {
    static_cast<void>(receiver_.step(DataConnected{}, {}));
    at_home(home::StreamConnected{});
    is_gcm = (wire_.at(seal::stream_header_bytes + 3) & 0x80U) != 0;
  }

  /// Returns whether the stream came to its end.
  bool run(std::mt19937& random) {
    while (!wire_.empty()) {
      const auto size = std::min<std::size_t>(wire_.size(), 1 + random() % 200'000);
      const auto effects = receiver_.step(DataArrived{BytesView(wire_).first(size)}, {});
      wire_.erase(wire_.begin(), wire_.begin() + static_cast<std::ptrdiff_t>(size));
      for (const auto& piece : effects.media) {
        media.insert(media.end(), piece.begin(), piece.end());
        at_home(home::StreamBytes{receiver_.step(MediaTaken{piece.size()}, {}).send});
      }
      if (effects.finished || effects.broken) {
        return effects.finished;
      }
      at_home(home::StreamWritable{});
    }
    return false;
  }

  Bytes media;
  bool is_gcm = false;
  std::size_t largest_read = 0;

 private:
  [[nodiscard]] home::StreamPlan home_plan(bool may_use_gcm) const {
    auto opened = test::open_stream_request(plan_.sealed_request);
    return {.context = plan_.context,
            .grants = std::move(opened.grants),
            .request = opened.request,
            .header = {0, {}, file_.size(), 0, "video/mp4"},
            .may_use_gcm = may_use_gcm,
            .frames_per_read = 4};
  }

  void at_home(const home::StreamInput& input) {
    auto effects = sender_.step(input, {});
    wire_.insert(wire_.end(), effects.send.begin(), effects.send.end());
    if (const auto read = effects.read) {
      largest_read = std::max(largest_read, read->bytes);
      effects = sender_.step(home::ChunkRead{file_.subspan(read->offset, read->bytes)}, {});
      wire_.insert(wire_.end(), effects.send.begin(), effects.send.end());
    }
  }

  BytesView file_;
  StreamPlan plan_;
  home::StreamSenderMachine sender_;
  StreamReceiverMachine receiver_;
  Bytes wire_;
};

class StreamPairs : public ::testing::TestWithParam<unsigned> {};

TEST_P(StreamPairs, AFileArrivesIntactAndInGcmOnlyIfBothEndsAllowIt) {
  std::mt19937 random(GetParam());
  const bool offers_gcm = (GetParam() & 1U) != 0;
  const bool may_use_gcm = (GetParam() & 2U) != 0;
  Bytes file(credit_min + random() % credit_min);
  std::generate(file.begin(), file.end(), [&] { return static_cast<std::uint8_t>(random()); });
  StreamPair pair(file, offers_gcm, may_use_gcm);
  EXPECT_TRUE(pair.run(random));
  EXPECT_TRUE(pair.media == file);
  EXPECT_EQ(pair.is_gcm, offers_gcm && may_use_gcm);
  EXPECT_EQ(pair.largest_read, 4 * limits::frame_bytes_max);
}

INSTANTIATE_TEST_SUITE_P(Seeds, StreamPairs, ::testing::Range(0U, 8U));

}  // namespace
}  // namespace hearth::client
