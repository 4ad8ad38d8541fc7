#pragma once
// The bytes of one item, whatever happens to connections on the way: plans a stream, fetches it,
// and after a break goes on at the offset reached, on another path, with the same
// version of the file. The consumer sees no break.

#include "actors/client/direct_paths.hpp"
#include "actors/client/fetch_port.hpp"
#include "actors/client/media_stream.hpp"
#include "actors/client/resume_policy.hpp"

#include <cstdint>
#include <memory>
#include <optional>

namespace hearth::client {

struct FetchOrder {
  home::StreamRequest request;  ///< Without credit.
  /// Zero: whichever there is. `request` names the version only of a file or its transcode.
  ItemVersion version = {};
  bool is_transcode = false;
};

/// Lives on its port's thread. Holds about `credit_max` bytes that were given to the
/// consumer and not taken, and fetches no more until they are. Breaks can double that.
class StreamFetcher final : public MediaStream, public std::enable_shared_from_this<StreamFetcher> {
 public:
  /// `consumer` must outlive the fetcher until `cancel`. `paths` are those of the fetch's home.
  StreamFetcher(std::shared_ptr<HomePaths> paths, FetchOrder order, StreamConsumer& consumer);

  void start();
  void taken(std::uint64_t bytes) override;
  void cancel() override;
  /// Whether it waits for its consumer before it opens the next connection.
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
  /// Whether it fetches the item's file or a transcode of it, and no picture or subtitle.
  [[nodiscard]] bool is_media() const;
  [[nodiscard]] relay::StreamPurpose purpose() const;

  std::shared_ptr<HomePaths> paths_;
  FetchPort& port_;
  FetchOrder order_;  ///< Its offset moves with what was received.
  StreamConsumer* consumer_;
  ResumePolicy policy_;
  std::unique_ptr<DataConnection> connection_;
  FetchPort::Handle retry_;
  Instant heard_at_{};      ///< Of the last plan or media.
  std::uint64_t pace_ = 0;  ///< The last that was measured, in bytes a second.
  bool header_told_ = false;
  bool rate_asked_ = false;
};

}  // namespace hearth::client
