#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <functional>
#include <memory>

namespace hearth::media {

/// GrantSource is one home's library as the holder of a login, a link or an app password sees it.
/// The home enforces the scope. A stream fails within about a second after the grant has ended or
/// its item has left the scope. The source may be destroyed before its streams and replies.
class GrantSource final : public MediaSource {
 public:
  /// Whether a stream of this item may go on, as far as somebody other than the home decides.
  using Gate = std::function<bool(const ItemId&)>;

  /// `below` has verified `grant` at `home`. It must outlive this source and its streams. The
  /// grant may be `home::local_token()`.
  GrantSource(http::EventLoop& loop, MediaSource& below, const NodeId& home, home::Grant grant,
              Gate gate = {});

  void homes(Reply<client::HomesView> reply) override;
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           Reply<home::LibraryAnswer> reply) override;
  [[nodiscard]] std::shared_ptr<MediaStream> open(const Fetch& fetch,
                                                  StreamConsumer& consumer) override;
  [[nodiscard]] std::optional<home::Item> recall(const NodeId& home, const ItemId& item,
                                                 Millis age_max) override;

 private:
  class Stream;

  [[nodiscard]] bool opens(const NodeId& home) const;

  http::EventLoop& loop_;
  MediaSource& below_;
  NodeId home_;
  home::Grant grant_;
  Gate gate_;
};

}  // namespace hearth::media
