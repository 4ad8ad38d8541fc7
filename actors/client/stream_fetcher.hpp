#pragma once

#include "actors/client/direct_paths.hpp"
#include "actors/client/fetch_port.hpp"
#include "actors/client/media_stream.hpp"
#include "actors/client/resume_policy.hpp"

#include <cstdint>
#include <memory>
#include <optional>

namespace hearth::client {

struct FetchOrder {
  home::StreamRequest request;  ///< What to fetch. The fetcher fills in its `credit`.
  /// The version that the item must have, or zero for any. It is checked here, because `request`
  /// carries a version only for a file or its transcode.
  ItemVersion version = {};
  bool is_transcode = false;
};

/// StreamFetcher downloads one item from a home. After a broken connection it resumes the same
/// version at the offset reached, perhaps by another path. Its consumer holds at most about
/// `credit_max` unused bytes, or twice that after breaks. It lives on its `FetchPort`'s thread.
class StreamFetcher final : public MediaStream, public std::enable_shared_from_this<StreamFetcher> {
 public:
  /// `consumer` must stay alive until the stream ends or is cancelled. `paths` selects the home.
  StreamFetcher(std::shared_ptr<HomePaths> paths, FetchOrder order, StreamConsumer& consumer);

  void start();
  void taken(std::uint64_t bytes) override;
  void cancel() override;
  /// Whether reconnecting after a break is put off until the consumer takes more of its bytes.
  [[nodiscard]] bool is_resting() const { return policy_.is_resting(); }

 private:
  void plan();
  void on_plan(Result<Answer> answer);
  void watch(const std::optional<PlanStream>& question);
  void on_effects(ReceiverEffects effects);
  void on_header(const home::StreamHeader& header);
  void ask_needed_rate();
  void on_item(const Result<Answer>& answer);
  void leave_if_slow();
  void move_if_better();
  void on_broken(const StreamBroken& broken);
  void fail(const Error& error);
  /// Whether it fetches original bytes or a transcode, and no rendered picture or subtitle.
  [[nodiscard]] bool is_media() const;
  [[nodiscard]] relay::StreamPurpose purpose() const;

  std::shared_ptr<HomePaths> paths_;
  FetchPort& port_;
  FetchOrder order_;  ///< Its `request.offset` advances with each byte, for a resume.
  StreamConsumer* consumer_;
  ResumePolicy policy_;
  std::unique_ptr<DataConnection> connection_;
  FetchPort::Handle retry_;
  Instant heard_at_{};      ///< When media last arrived, or a path to the home was last chosen.
  std::uint64_t pace_ = 0;  ///< The path's last measured throughput, in bytes a second.
  bool header_told_ = false;
  bool rate_asked_ = false;
};

}  // namespace hearth::client
