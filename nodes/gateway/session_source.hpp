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
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override;
  /// A home verifies for a device only the grants of that device's account, which have its scope.
  void ask_as(const home::GrantId& /*grant*/, const NodeId& home,
              const home::LibraryQuestion& question,
              media::Reply<home::LibraryAnswer> reply) override {
    ask(home, question, std::move(reply));
  }
  std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                           media::StreamConsumer& consumer) override;

 private:
  http::EventLoop& loop_;
  Connector& connector_;
  LibraryClient& library_;
};

}  // namespace hearth::gateway
