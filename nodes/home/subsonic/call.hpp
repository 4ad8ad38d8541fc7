#pragma once

#include "nodes/home/subsonic/element.hpp"
#include "nodes/home/subsonic/failure.hpp"
#include "nodes/home/subsonic/parameters.hpp"
#include "nodes/home/subsonic/service.hpp"

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

namespace hearth::subsonic {

/// What the protocol asks about a user and the home does not store. It is kept only in memory.
struct UserState {
  ItemId playing = {};
  std::int64_t playing_since_ms = 0;
  std::string player = {};
  /// For each playlist: the digest of its entries, and when it last changed.
  std::map<ItemId, std::pair<std::uint64_t, std::int64_t>> playlists = {};
  /// The same for the index of each music folder.
  std::map<std::vector<ItemId>, std::pair<std::uint64_t, std::int64_t>> indexes = {};
};

/// The body of an answer to `getArtists`, which is long and seldom changes.
struct KeptArtists {
  /// The home, the user, the format, and the version of the view `artists`.
  std::tuple<NodeId, std::string, Format, ItemVersion> key;
  Element body;
};

/// What all calls of one handler share.
struct ServiceState {
  http::EventLoop& loop;
  Authenticator authenticate;
  std::string server_version;
  std::map<std::pair<NodeId, std::string>, UserState> users = {};
  std::list<KeptArtists> artists = {};  ///< The most recently used comes first.
};

[[nodiscard]] std::int64_t unix_now_ms();

/// Call is one request, from its parameters to its answer. The callbacks that wait for the home
/// keep it alive. Once it is answered or the client has gone, it calls no more of them.
class Call final : public std::enable_shared_from_this<Call> {
 public:
  using OnPage = std::function<void(const home::ItemsPage&)>;
  using OnItem = std::function<void(const home::Item&)>;
  /// What `ask` does when the item in question does not exist.
  enum class IfMissing : std::uint8_t { fail, empty_page };

  Call(std::shared_ptr<ServiceState> service, http::ExchangePtr exchange);

  void watch_client();
  void admit(Caller caller) { caller_ = std::move(caller); }
  /// For methods whose URLs go to a player, which would take an error with 200 for media.
  void fail_by_status() { fails_by_status_ = true; }
  /// Limits the lists of this call to these music folders. None: the whole library.
  void narrow_to(std::vector<ItemId> folders) { music_folders_ = std::move(folders); }

  [[nodiscard]] bool is_over() const { return is_over_; }
  [[nodiscard]] Parameters& parameters() { return parameters_; }
  [[nodiscard]] const Caller& caller() const { return caller_; }
  [[nodiscard]] const http::ExchangePtr& exchange() const { return exchange_; }
  [[nodiscard]] http::EventLoop& loop() const { return service_->loop; }
  [[nodiscard]] UserState& user_state();
  [[nodiscard]] std::list<KeptArtists>& kept_artists() { return service_->artists; }
  /// Of the last page that the home gave.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  /// Zero: the whole library.
  [[nodiscard]] const std::vector<ItemId>& music_folders() const { return music_folders_; }

  [[nodiscard]] Format format() const { return format_; }
  [[nodiscard]] Element element() const { return Element(format_); }
  [[nodiscard]] ElementList list(std::string_view name) const { return {format_, name}; }

  /// If a parameter was missing or bad, answers with that failure and returns false.
  [[nodiscard]] bool check_parameters();

  /// Asks the home, and answers the request with any error.
  void ask(const home::LibraryQuestion& question, OnPage on_page,
           IfMissing if_missing = IfMissing::fail);
  void show(const ItemId& id, OnItem on_item);
  /// Shows the item that a parameter names, and answers "not found" unless `is_expected` accepts
  /// it.
  void show_named(std::string_view parameter, bool (*is_expected)(const home::Item&),
                  OnItem on_item);
  /// Like `show`, and saves the round trip if the item was listed a moment ago.
  void show_to_play(const ItemId& id, OnItem on_item);

  void succeed();
  void succeed(std::string_view name, Element body);
  void succeed(const ElementList& body);
  void fail(const Failure& failure);
  void fail(const Error& error);

  /// The header fields of every answer.
  [[nodiscard]] http::Fields common_fields() const;

 private:
  [[nodiscard]] Element envelope(std::string_view status) const;
  void send(Element root, unsigned http_status);

  std::shared_ptr<ServiceState> service_;
  http::ExchangePtr exchange_;
  Parameters parameters_;
  Format format_ = Format::xml;
  std::string jsonp_callback_;
  Caller caller_;
  std::vector<ItemId> music_folders_;
  std::uint64_t revision_ = 0;
  bool fails_by_status_ = false;
  bool is_over_ = false;
};

using CallPtr = std::shared_ptr<Call>;

}  // namespace hearth::subsonic
