#pragma once

#include "actors/access/rights.hpp"
#include "nodes/home/media/grant_source.hpp"

#include <memory>
#include <optional>
#include <utility>

namespace hearth::renderer {

/// Who controls a player: a login, a household's TV, or `home::local_token()`.
struct Listener {
  NodeId home = {};  ///< That verified the login. The local token may leave it zero.
  home::Grant login = {};

  [[nodiscard]] bool is_local() const {
    return home::rights_of(login).kind == home::UserKind::local;
  }
};

/// ListenerSource is the library as whoever started an output's queue sees it. Until `bind` is
/// called, it shows nothing.
class ListenerSource : public media::MediaSource {
 public:
  /// `below` is the source of the local token, and must outlive this one and its streams.
  ListenerSource(http::EventLoop& loop, media::MediaSource& below,
                 media::GrantSource::Gate gate = {})
      : loop_(loop), below_(below), gate_(std::move(gate)), bound_(view_of({})) {}

  void bind(const Listener& listener);
  [[nodiscard]] const Listener& listener() const { return listener_; }
  /// The library as somebody else sees it.
  [[nodiscard]] std::shared_ptr<media::MediaSource> view_of(const Listener& listener) const;

  void homes(media::Reply<client::HomesView> reply) override { bound_->homes(std::move(reply)); }
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override {
    bound_->ask(home, question, std::move(reply));
  }
  [[nodiscard]] std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                                         media::StreamConsumer& consumer) override {
    return bound_->open(fetch, consumer);
  }
  void path(const NodeId& home, media::Reply<client::PathView> reply) override {
    bound_->path(home, std::move(reply));
  }
  [[nodiscard]] std::optional<home::Item> recall(const NodeId& home, const ItemId& item,
                                                 Millis age_max) override {
    return bound_->recall(home, item, age_max);
  }

 private:
  http::EventLoop& loop_;
  media::MediaSource& below_;
  media::GrantSource::Gate gate_;
  Listener listener_;
  std::shared_ptr<media::MediaSource> bound_;
};

}  // namespace hearth::renderer
