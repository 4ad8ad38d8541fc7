#pragma once

#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/renderer/control_point.hpp"
#include "nodes/home/renderer/track_wishes.hpp"

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <string>

namespace hearth::renderer {

struct PlayerContext {
  http::EventLoop& loop;
  dlna::GlibThread& glib;
  media::MediaSource& source;
  std::filesystem::path profiles_file;
};

/// TrackServer gives one renderer the tracks that it was offered, and nothing else, from a DLNA
/// server that is not announced. That server runs from the first offer until `close`.
class TrackServer {
 public:
  /// `target` must outlive it.
  TrackServer(const PlayerContext& context, const Renderer& target)
      : context_(context), target_(target) {}

  /// `sink` is the renderer's list of formats.
  void set_sink(const std::string& sink) { sink_ = sink; }
  [[nodiscard]] const std::string& sink() const { return sink_; }
  /// A converted film may begin at the key frame before `start`.
  /// Errors: those of `dlna::MediaServer::start` and `dlna::MediaServer::offer`.
  Task<dlna::Offer> offer(const NodeId& home, home::Item item, const TrackWishes& wishes,
                          Millis start);
  [[nodiscard]] bool was_fetched(const ItemId& item) const {
    const auto version = versions_.find(item);
    return server_ && server_->was_fetched(version == versions_.end() ? item : version->second);
  }
  /// All URLs die.
  void close() { server_.reset(); }

 private:
  [[nodiscard]] Result<dlna::Offer> offer_from(const home::Item& item,
                                               const media::PlaybackChoices& choices,
                                               std::uint64_t start_ms);

  const PlayerContext& context_;
  const Renderer& target_;
  std::map<ItemId, ItemId> versions_;  ///< The one that was offered of each film with several.
  NodeId home_;
  std::string sink_;
  std::unique_ptr<dlna::MediaServer> server_;
};

}  // namespace hearth::renderer
