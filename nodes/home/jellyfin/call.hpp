#pragma once

#include "actors/access/credentials.hpp"
#include "messages/seal/aes_block.hpp"
#include "nodes/common/http/exchange.hpp"
#include "nodes/home/auth/credential_check.hpp"
#include "nodes/home/jellyfin/app_store.hpp"
#include "nodes/home/jellyfin/parameters.hpp"
#include "nodes/home/jellyfin/service.hpp"
#include "nodes/home/media/grant_source.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/media/play_progress.hpp"

#include <memory>

namespace hearth::jellyfin {

inline constexpr std::uint64_t ticks_per_ms = 10'000;

/// What all requests to one home share.
struct Server {
  http::EventLoop& loop;
  media::MediaSource& library;  ///< The owner's. Routes read items only through `App::source`.
  NodeId home;
  home::CredentialKey key;
  Options options;
  std::string id = key.server_id();
  gateway::CredentialCheck check{loop, library, true};
};

/// App is one app password with its library and its form of ids. It proves nothing: the home checks
/// the grant with every question to `source`.
class App {
 public:
  App(Server& server, const home::Grant& verified);

  [[nodiscard]] std::string sealed(const ItemId& id) const {
    return to_hex(encrypt_.apply(id.bytes));
  }
  [[nodiscard]] ItemId opened(const ItemId& sealed_id) const {
    return {decrypt_.apply(sealed_id.bytes)};
  }

  const std::string& server_id;
  const home::Grant grant;
  media::GrantSource source;
  media::ReportedPlays plays;
  /// The stream indexes of sound and subtitles in the last report about each player and film.
  std::map<std::pair<std::string, ItemId>, std::array<std::optional<std::int64_t>, 2>> tracks;
  AppStore store;

 private:
  seal::AesBlock encrypt_;
  seal::AesBlock decrypt_;
};

/// The JSON text that a route answers with. Without a value, the route has answered by itself.
using Answer = std::optional<std::string>;

[[nodiscard]] Answer json_answer(const Json& json);
/// An empty text, which is sent as 204.
[[nodiscard]] Answer no_content();

/// Call is one request, and outlives the task of its route. After a bad parameter, `browse`,
/// `show`, `record` and `finish` fail with 400, so a route reads its parameters first and need not
/// check them.
class Call final {
 public:
  Call(Server& to, http::ExchangePtr asked)
      : server(to), exchange(std::move(asked)), in(exchange->request()) {}

  /// The ids in a parameter, as the app has sent them.
  [[nodiscard]] std::vector<ItemId> sealed_ids(std::string_view name);
  /// The same as the library's ids.
  [[nodiscard]] std::vector<ItemId> ids(std::string_view name);
  /// The first of those, or zero.
  [[nodiscard]] ItemId id(std::string_view name);

  [[nodiscard]] Result<void> check_parameters() const;
  /// See `CredentialCheck::ask`.
  Task<gateway::Verified> verify(std::optional<home::AccessCommand> question) const;

  /// The library as `app` sees it.
  [[nodiscard]] media::Library library() const { return {app->source, server.home}; }
  Task<home::ItemsPage> browse(const home::BrowseItems& query) const;
  /// With `follows_heirs`, a former id gives its heir, under the heir's own id.
  Task<home::Item> show(ItemId item_id, bool follows_heirs = true) const;
  /// Changes the data of the app's person, but no playlist that feeds a live link.
  Task<home::ItemsPage> record(home::PersonalCommand command, std::int64_t made_at_ms = 0) const;
  /// Puts a value into the app's store. Errors: those of `AppStore::put`.
  [[nodiscard]] Result<void> keep(const std::string& key, Json value) const;

  /// Sends what a route has returned. All errors are worded here.
  void finish(Result<Answer> answer) const;

  Server& server;
  const http::ExchangePtr exchange;
  Parameters in;
  std::shared_ptr<App> app;  ///< Null for an open route.
  home::Item item;           ///< For a route that an id alone opens.
};

[[nodiscard]] std::string dumped(const Json& json);

}  // namespace hearth::jellyfin
