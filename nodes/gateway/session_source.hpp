#pragma once

#include "nodes/gateway/library_client.hpp"
#include "nodes/link/connector.hpp"
#include "nodes/media/media_source.hpp"

#include <memory>

namespace hearth::gateway {

/// SessionSource answers through the gateway's client session. Its caller is the gateway's device,
/// whose scope each home enforces.
class SessionSource final : public media::MediaSource {
 public:
  /// All three must outlive the source and its streams.
  SessionSource(http::EventLoop& loop, Connector& connector, LibraryClient& library)
      : loop_(loop), connector_(connector), library_(library) {}

  void homes(media::Reply<client::HomesView> reply) override;
  void browse(const NodeId& home, const home::BrowseItems& query,
              media::Reply<home::ItemsPage> reply) override;
  void search(const NodeId& home, const home::SearchItems& query,
              media::Reply<home::ItemsPage> reply) override;
  void show(const NodeId& home, const ItemId& item, media::Reply<home::Item> reply) override;
  void find_folder(const NodeId& home, const home::FindFolder& query,
                   media::Reply<home::FolderFound> reply) override;
  void start_scan(const NodeId& home, media::Reply<home::ScanShown> reply) override;
  void show_scan(const NodeId& home, media::Reply<home::ScanShown> reply) override;
  std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                           media::StreamConsumer& consumer) override;

 private:
  http::EventLoop& loop_;
  Connector& connector_;
  LibraryClient& library_;
};

}  // namespace hearth::gateway
