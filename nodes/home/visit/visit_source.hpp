#pragma once

#include "messages/home/list_messages.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace hearth::visit {

/// The chosen folders of each chosen home. An empty list stands for the whole library.
using Scope = std::map<NodeId, std::vector<ItemId>>;

/// VisitSource narrows a source to what a visit shows. It sets `within` on every question and
/// fetch, so the home enforces the folders. It hides other homes and the account's playlists,
/// favourites, history and positions, and it refuses changes and scans.
class VisitSource final : public media::MediaSource {
 public:
  enum class Playlists : std::uint8_t { none, of_the_family };

  /// It shows nothing at first, and must live for as long as the loop runs.
  VisitSource(http::EventLoop& loop, media::MediaSource& whole, Playlists shown = Playlists::none)
      : loop_(loop), whole_(whole), shown_playlists_(shown) {}

  /// Streams that are open go on. Their consumer has to end them.
  void set_scope(Scope scope);
  /// Shows one of the account's playlists after all, but only its items in the chosen folders.
  void reveal(const ItemId& playlist) { revealed_.insert(playlist); }

  void homes(media::Reply<client::HomesView> reply) override;
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override;
  [[nodiscard]] std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                                         media::StreamConsumer& consumer) override;

 private:
  using Answer = media::Reply<home::LibraryAnswer>;

  void refuse(const Answer& reply, const Error& error);
  void hide_private_data(home::ItemsPage& page);
  Task<home::LibraryAnswer> look_up(NodeId home, home::ShowItem query);
  template <class Query>
  Task<home::LibraryAnswer> list(NodeId home, Query query, std::string words);
  Task<home::LibraryAnswer> list_playlist_files(NodeId home, home::BrowseItems query,
                                                std::string words);

  http::EventLoop& loop_;
  media::MediaSource& whole_;
  Playlists shown_playlists_;
  Scope scope_;
  std::set<ItemId> revealed_;
  std::set<ItemId> public_containers_;  ///< Known not to be private. This saves a round trip.
};

}  // namespace hearth::visit
