#pragma once

#include "actors/home/home_ports.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <functional>
#include <memory>
#include <string>

namespace hearth::home {

class ContentOpener;

struct LocalSourceOptions {
  NodeId home;
  std::string name;
  /// Hands an input to the home machine without blocking. It is called on the loop's thread.
  std::function<void(HomeExternal)> post;
};

/// LocalSource is a home's own library as its owner sees it, without a session or a relay.
/// Destroy it after the loop and the home machine have stopped.
class LocalSource final : public media::MediaSource {
 public:
  /// `loop` and `content` must outlive the source.
  LocalSource(http::EventLoop& loop, ContentOpener& content, LocalSourceOptions options);
  ~LocalSource() override;

  // The home machine's answers. Any thread may call these.
  void take(LocalAnswer answer);
  void take(StreamLocated located);

  /// Tells the home under which URL browsers reach it. Empty: they do not. Any thread.
  void set_public_url(const std::string& url);

  /// Tells where the file of an item is.
  void locate(const ItemId& item, media::Reply<StreamSource> reply);
  /// Likewise, as one absolute path. It is empty if the item has no file.
  void find_path(const ItemId& item, std::function<void(const std::string&)> tell);

  void homes(media::Reply<client::HomesView> reply) override;
  void ask(const NodeId& home, const LibraryQuestion& question,
           media::Reply<LibraryAnswer> reply) override;
  void ask_as(const GrantId& grant, const NodeId& home, const LibraryQuestion& question,
              media::Reply<LibraryAnswer> reply) override;
  [[nodiscard]] std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                                         media::StreamConsumer& consumer) override;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace hearth::home
