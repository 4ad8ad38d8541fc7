#pragma once

#include "actors/directory/avatar_port.hpp"
#include "actors/directory/recent_view.hpp"
#include "messages/directory/avatar_messages.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace hearth::directory {

/// AvatarMachine decides who may store and fetch avatars, and erases unused ones and those of
/// closed accounts. It persists nothing, and relies on this directory's replicas and the object
/// store. It is a separate actor, so no account command waits for the store. Once the store times
/// out or is unreachable, requests are refused at once until a listing succeeds again.
class AvatarMachine {
 public:
  using External = AvatarStoreAnswer;
  using Command = AvatarStoreRequest;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "avatars";

  static constexpr std::size_t uploads_per_account_max = 20;  ///< Per account in ten minutes.
  static constexpr std::size_t under_way_max = 64;
  /// An avatar that its account's profile does not refer to is kept this long after its upload, as
  /// the profile may be about to change. This also covers an error in the object store's clock.
  static constexpr std::chrono::hours unnamed_grace{1};
  /// The cleanup of unused avatars waits this long between pages of a listing, and after an error.
  static constexpr Millis page_pause{5'000};
  static constexpr Millis sweep_pause{30'000};

  /// `clock` and the replicas' storage that `config` points to must outlive the machine.
  AvatarMachine(DirectoryMachine::Config config, const WallClock& clock)
      : config_(std::move(config)), clock_(clock) {}

  [[nodiscard]] Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const Delivered& input, Instant now);
  [[nodiscard]] Effects step(const AvatarStoreAnswer& input, Instant now);
  [[nodiscard]] Effects step(const TimerFired& input, Instant now);
  [[nodiscard]] Effects step(const Answered& /*input*/, Instant /*now*/) { return {}; }
  [[nodiscard]] Effects step(const PeerUp& /*input*/, Instant /*now*/) { return {}; }
  [[nodiscard]] Effects step(const PeerDown& /*input*/, Instant /*now*/) { return {}; }

 private:
  struct UnderWay {
    ReplyTo asker;
    Header request;
    BlobId id;
  };

  Result<Command> decide(const Delivered& input, const Header& header, Instant now);
  Result<Command> put(const NodeId& device, PutAvatar request, Instant now);
  Result<Command> fetch(const NodeId& device, const FetchAvatar& request, Instant now);
  void on_listed(const AvatarStoreAnswer& page, Instant now, Effects& effects);
  [[nodiscard]] bool is_garbage(const StoredAvatar& stored, Instant now);

  DirectoryMachine::Config config_;
  const WallClock& clock_;
  RecentAccounts known_{{.claims = 5'000, .devices = 5'000}};
  GuessLimit<AccountId> uploads_{uploads_per_account_max};
  std::map<std::uint64_t, UnderWay> under_way_;  ///< Pending store requests, by their token.
  std::uint64_t token_last_ = 0;
  bool is_store_down_ = false;
  std::uint64_t sweep_token_ = 0;  ///< Id of the cleanup's pending store request, or 0 for none.
  bool is_removing_ = false;
  Instant sweep_due_ = {};
  std::string cursor_;
};

}  // namespace hearth::directory
