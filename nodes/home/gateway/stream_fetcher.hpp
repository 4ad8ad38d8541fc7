#pragma once
// The bytes of one item, whatever happens to connections on the way: plans a stream, fetches it,
// and after a break goes on at the offset reached, on another path, with the same
// version of the file. The consumer sees no break.

#include "actors/client/resume_policy.hpp"
#include "nodes/home/gateway/data_connection.hpp"
#include "nodes/home/gateway/direct_paths.hpp"
#include "nodes/home/gateway/library_client.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <memory>
#include <optional>

namespace hearth::gateway {

/// Lives on the loop's thread. Holds about `client::credit_max` bytes that were given to the
/// consumer and not taken, and fetches no more until they are. Breaks can double that.
class StreamFetcher final : public media::MediaStream,
                            public std::enable_shared_from_this<StreamFetcher> {
 public:
  /// `consumer` must outlive the fetcher until `cancel`. `paths` are those of the fetch's home.
  StreamFetcher(std::shared_ptr<HomePaths> paths, media::Fetch fetch,
                media::StreamConsumer& consumer);

  void start();
  void taken(std::uint64_t bytes) override;
  void cancel() override;

 private:
  void plan();
  void on_plan(Result<client::Answer> answer);
  void watch(const std::optional<client::PlanStream>& question);
  void on_effects(client::ReceiverEffects effects);
  void on_header(const home::StreamHeader& header);
  void ask_needed_rate();
  void on_item(const Result<client::Answer>& answer);
  void leave_if_slow();
  void move_if_better();
  void on_broken(const client::StreamBroken& broken);
  void fail(const Error& error);

  std::shared_ptr<HomePaths> paths_;
  http::EventLoop& loop_;
  DataPool& pool_;
  LibraryClient& library_;
  media::Fetch fetch_;  ///< `offset` moves with what was received.
  media::StreamConsumer* consumer_;
  client::ResumePolicy policy_;
  std::unique_ptr<DataConnection> connection_;
  std::shared_ptr<void> retry_;
  Instant heard_at_{};      ///< Of the last plan or media.
  std::uint64_t pace_ = 0;  ///< The last that was measured, in bytes a second.
  bool header_told_ = false;
  bool rate_asked_ = false;
};

}  // namespace hearth::gateway
