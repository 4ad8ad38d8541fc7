#pragma once

#include "actors/client/direct_paths.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/home/gateway/library_client.hpp"
#include "nodes/home/gateway/recent_items.hpp"
#include "nodes/home/gateway/small_objects.hpp"
#include "nodes/home/gateway/socket_port.hpp"
#include "nodes/home/media/media_source.hpp"

#include <functional>
#include <memory>

namespace hearth::gateway {

/// SessionSource answers through the gateway's client session. Its caller is the gateway's device,
/// whose scope each home enforces.
class SessionSource final : public media::MediaSource {
 public:
  /// All three must outlive the source and its streams. Without `is_direct` all are relayed.
  SessionSource(http::EventLoop& loop, DataPool& pool, LibraryClient& library,
                bool is_direct = false)
      : loop_(loop), library_(library), paths_({socket_port(loop, pool, library), is_direct}) {}

  void homes(media::Reply<client::HomesView> reply) override;
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override;
  /// A home verifies for a device only the grants of that device's account, which have its scope.
  void ask_as(const home::GrantId& grant, const NodeId& home, const home::LibraryQuestion& question,
              media::Reply<home::LibraryAnswer> reply) override;
  std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                           media::StreamConsumer& consumer) override;
  std::optional<home::Item> recall(const NodeId& home, const ItemId& item,
                                   Millis age_max) override {
    return items_->recall(home, item, age_max, http::EventLoop::now());
  }
  void path(const NodeId& home, media::Reply<client::PathView> reply) override;

  /// Sets the `hearth_path_*` metrics. From any thread.
  void show_paths(Metrics& metrics) const;

 private:
  std::shared_ptr<media::MediaStream> open_stream(const media::Fetch& fetch,
                                                  media::StreamConsumer& consumer);

  http::EventLoop& loop_;
  LibraryClient& library_;
  client::DirectPaths paths_;
  /// Shared with questions under way, which may outlive the source.
  std::shared_ptr<RecentItems> items_ = std::make_shared<RecentItems>();
  SmallObjects objects_{library_, std::bind_front(&SessionSource::open_stream, this)};
};

}  // namespace hearth::gateway
