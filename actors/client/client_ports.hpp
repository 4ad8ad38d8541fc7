#pragma once
// What a client session and its node say to each other: questions of the user interface come in,
// answers go out. The gateway's HTTP side is such a user interface.

#include "actors/client/home_views.hpp"
#include "actors/link/parking_wish.hpp"
#include "messages/base/address_range.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/library_answer.hpp"
#include "messages/home/object_messages.hpp"
#include "messages/home/path_beacon.hpp"
#include "messages/home/path_messages.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/stream_keys.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace hearth::client {

// ---- questions ----

struct ShowHomes {};

/// Any question of home_messages.hpp to one home.
struct AskHome {
  NodeId home;
  home::SharedQuestion question;
};

/// SlowRelay reports a super-peer that a stream left because too few bytes came through it.
struct SlowRelay {
  NodeId super_peer;
  std::uint64_t bytes_per_s = 0;  ///< 0: it fell silent.
};

/// Leave and keys for one stream. After a break, ask again with the offset reached: every plan is
/// a stream of its own. `attempt` counts from 0 and turns to the other super-peer.
struct PlanStream {
  NodeId home;
  home::StreamRequest request;
  std::uint32_t attempt = 0;
  std::optional<SlowRelay> slow = {};
  /// If set, the answer waits until this super-peer is silent, disconnected or asks to be left.
  std::optional<NodeId> once_lost = {};
  /// If set, this super-peer is told that a stream which it slowed keeps up elsewhere.
  std::optional<NodeId> blamed = {};
};

/// Where the home accepts direct connections. Answer: `HomeAddresses`.
struct AskAddresses {
  NodeId home;
};

/// A small object over the session. Answer: `home::ObjectFetched`. It neither waits for a session
/// nor is asked again: after any error, use a stream.
struct AskObject {
  NodeId home;
  home::StreamRequest request;
};

/// What the node sees of its own network. It is no question: it comes with id 0 and has no answer.
/// A client that is never told looks for no home there.
struct LanSeen {
  std::vector<AddressRange> subnets;
  std::optional<home::Beacon> beacon = {};
};

using Question = std::variant<ShowHomes, AskHome, PlanStream, AskAddresses, AskObject, LanSeen>;

/// External input of the client machine. Exactly one `UiAnswer` with the same id comes back,
/// within `limits::request_budget_max`.
struct UiQuestion {
  std::uint64_t id = 0;
  Question question;
};

// ---- answers ----

/// StreamRoute names the super-peer of a stream. A stream that is too slow keeps to it for
/// `stay_for`, because no better one is known, unless it falls below `unless_below` bytes a second.
struct StreamRoute {
  NodeId super_peer;
  Millis stay_for{0};
  std::uint64_t unless_below = 0;
  /// Set by `PathChoice` if the stream bypasses the super-peer.
  std::optional<home::DirectAddress> direct = {};
};

/// All that a node needs to fetch one stream.
struct StreamPlan {
  std::vector<seal::Endpoint> data;  ///< Of the super-peer; tried in order.
  seal::DataKey data_key;
  NodeId home;
  Bytes ticket;
  Bytes sealed_request;  ///< For `relay::OpenStream`.
  seal::StreamContext context;
  seal::StreamSealer grants;  ///< Of the client's direction, past the request: credit follows.
  home::StreamRequest request;
  StreamRoute route = {};
};

struct HomeAddresses {
  home::AddressesShown shown;
  seal::DataKey key;                        ///< Opens the home's door while this session lasts.
  std::chrono::microseconds round_trip{0};  ///< Of this question, through the super-peer.
  bool is_lan_session = false;              ///< The session itself bypasses the super-peers.
};

/// A `ParkingWish` answers no question. It comes with id 0, for the node's pool.
using Answer =
    std::variant<HomesView, home::ItemsPage, home::ScanShown, StreamPlan, home::FolderFound,
                 home::AccessShown, HomeAddresses, home::ObjectFetched, link::ParkingWish>;

/// Command of the client machine.
struct UiAnswer {
  std::uint64_t id = 0;
  Result<Answer> answer;
};

}  // namespace hearth::client
