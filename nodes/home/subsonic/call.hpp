#pragma once

#include "nodes/home/media/library.hpp"
#include "nodes/home/subsonic/element.hpp"
#include "nodes/home/subsonic/failure.hpp"
#include "nodes/home/subsonic/parameters.hpp"
#include "nodes/home/subsonic/service.hpp"

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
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

/// The document that a method answers with. Empty: the method has answered itself, with media.
using Answer = std::optional<Element>;

/// Call is one request, from its parameters to its answer. It outlives the task of its method, and
/// a stream shares it.
class Call final : public std::enable_shared_from_this<Call> {
 public:
  Call(std::shared_ptr<ServiceState> service, http::ExchangePtr exchange);

  void admit(Caller caller) { caller_ = std::move(caller); }
  /// For methods whose URLs go to a player, which would take an error with 200 for media.
  void fail_by_status() { fails_by_status_ = true; }
  /// Limits the lists of this call to these music folders. None: the whole library.
  void narrow_to(std::vector<ItemId> folders) { music_folders_ = std::move(folders); }

  [[nodiscard]] Parameters& parameters() { return parameters_; }
  [[nodiscard]] const Caller& caller() const { return caller_; }
  [[nodiscard]] media::Library library() const { return {*caller_.source, caller_.home}; }
  [[nodiscard]] const http::ExchangePtr& exchange() const { return exchange_; }
  [[nodiscard]] http::EventLoop& loop() const { return service_->loop; }
  [[nodiscard]] UserState& user_state();
  [[nodiscard]] std::list<KeptArtists>& kept_artists() { return service_->artists; }
  /// Zero: the whole library.
  [[nodiscard]] const std::vector<ItemId>& music_folders() const { return music_folders_; }

  [[nodiscard]] Format format() const { return format_; }
  [[nodiscard]] Element element() const { return Element(format_); }
  [[nodiscard]] ElementList list(std::string_view name) const { return {format_, name}; }

  /// Fails if a parameter was missing or bad.
  [[nodiscard]] Result<void> check_parameters();
  /// The error that a method returns so that the app is told this code and message.
  [[nodiscard]] Error refuse(FailureCode code, std::string message, unsigned http_status = 200);

  /// Shows the item that a parameter names, and fails with "not found" unless `is_expected` accepts
  /// it.
  Task<home::Item> show_named(std::string_view parameter, bool (*is_expected)(const home::Item&));

  [[nodiscard]] Answer ok() const { return envelope("ok"); }
  [[nodiscard]] Answer ok(std::string_view name, Element body) const;
  /// The answer whose element `name` holds nothing but `members`.
  [[nodiscard]] Answer ok(std::string_view name, ElementList members) const;

  /// Sends what a method has returned. All errors are worded here.
  void finish(Result<Answer> answer);

  /// The header fields of every answer.
  [[nodiscard]] http::Fields common_fields() const;

 private:
  [[nodiscard]] Element envelope(std::string_view status) const;
  [[nodiscard]] Failure failure_of(const Error& error) const;
  void send(Element root, unsigned http_status);

  std::shared_ptr<ServiceState> service_;
  http::ExchangePtr exchange_;
  Parameters parameters_;
  Format format_ = Format::xml;
  std::string jsonp_callback_;
  Caller caller_;
  std::vector<ItemId> music_folders_;
  std::optional<Failure> refusal_;
  bool fails_by_status_ = false;
};

}  // namespace hearth::subsonic
