#pragma once
// What the home machine and its node say to each other: questions come in, answers and orders to
// serve streams go out. What concerns the scanner is in the library's ports.

#include "actors/home/revocation_port.hpp"
#include "actors/library/entries/library_scope.hpp"
#include "actors/library/entries/stream_source.hpp"
#include "actors/library/library_ports.hpp"
#include "actors/link/parking_wish.hpp"
#include "messages/base/address_range.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/home/library_answer.hpp"
#include "messages/home/object_messages.hpp"
#include "messages/home/path_beacon.hpp"
#include "messages/home/path_messages.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/stream_keys.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace hearth::home {

inline constexpr Millis offline_grace_default = std::chrono::hours(24);

// ---- the owner at the home itself ----

/// The machine answers with one `LocalAnswer` of the same id.
struct LocalQuestion {
  std::uint64_t id = 0;
  SharedQuestion question;
  GrantId grant = {};  ///< The login or app password that asks. Zero: the owner.
};

/// The machine answers with one `StreamLocated` of the same id.
struct LocateStream {
  std::uint64_t id = 0;
  StreamRequest request;
  GrantId grant = {};  ///< As in `LocalQuestion`.
};

/// The URL under which browsers reach the home, without a slash at the end. Empty: they do not.
struct SetPublicUrl {
  std::string url;
};

// ---- direct paths ----

/// Where the home accepts direct connections now. Without addresses it accepts none.
struct SetDirectAddresses {
  AddressesShown shown = {};
  std::vector<AddressRange> subnets = {};  ///< Of the home's own interfaces.
  bool allows_internet = false;            ///< Connections may come from outside `subnets`.
  bool carries_sessions = false;           ///< The node can pass connections on to its link.
};

/// A connection at the door has proven the key of `client` and asks for a stream. The machine
/// answers with one `ServeStream` or `RefuseDirect`.
struct OpenDirect {
  std::uint64_t connection = 0;  ///< Not 0.
  NodeId client;
  Bytes sealed_request;
};

/// The node's answer to the `ReadObject` of the same id.
struct ObjectRead {
  std::uint64_t id = 0;
  Result<ObjectFetched> object;
};

using HomeExternal = std::variant<ScanInput, LocalQuestion, LocateStream, SetPublicUrl, ObjectRead,
                                  SetDirectAddresses, OpenDirect, RevocationsRecorded>;

// ---- machine to node (commands) ----

/// Dial `data` with `data_key` and name `pair`; then send the stream.
struct ServeStream {
  std::vector<seal::Endpoint> data;  ///< Of the super-peer; tried in order.
  seal::DataKey data_key;
  std::uint64_t pair = 0;
  seal::StreamContext context;
  seal::StreamOpener grants;  ///< Of the client's direction, past the request: credit follows.
  StreamRequest request;
  StreamHeader header;  ///< `error` set: send it as the final frame and close.
  StreamSource source;
  NodeId client;
  /// If not 0, the door's connection that takes the stream; nothing is dialled then.
  std::uint64_t direct = 0;
};

/// The client's device may no longer have all that it could: end its streams of what it may not, of
/// whatever session.
struct EndStreams {
  NodeId client;
  LibraryScope still = {};
  std::vector<ItemId> moved = {};  ///< Sorted. Their streams end wherever they were opened.

  /// Whether the client's stream from `source` must end.
  [[nodiscard]] bool ends(const StreamSource& source) const {
    return !still.contains(source.folder, source.path) ||
           std::ranges::any_of(source.more, [this](const auto& each) { return ends(each); }) ||
           std::binary_search(moved.begin(), moved.end(),
                              source.cut.image.is_zero() ? source.item.id : source.cut.image);
  }
};

/// The directories, or a device, tell another history of the account than was verified, or one that
/// only a later version can read: nothing new is trusted. Or the account was closed. Or, with
/// `version_unsupported`, the device of that name is refused for its release. For the log.
struct RaiseAlarm {
  Error why;
};

struct LocalAnswer {
  std::uint64_t id = 0;
  Result<LibraryAnswer> answer;
};

struct StreamLocated {
  std::uint64_t id = 0;
  StreamHeader header;  ///< `error` is set if the request cannot be served.
  StreamSource source;
};

struct DoorKey {
  seal::DataKey key;  ///< Of a session of `client`.
  NodeId client;
};

/// Replaces all that the door knows. It closes the waiting connections that are no longer allowed.
struct SetDoor {
  std::vector<AddressRange> subnets;
  bool allows_internet = false;
  std::vector<DoorKey> keys;
  bool takes_sessions = false;  ///< From `subnets` only.
  std::vector<Beacon> beacons = {};
};

struct RefuseDirect {
  std::uint64_t connection = 0;
  ErrorCode why = ErrorCode::not_allowed;
};

/// Read a whole small object, unless it exceeds `request.credit`. Answer with one `ObjectRead`.
struct ReadObject {
  std::uint64_t id = 0;
  StreamRequest request;
  StreamHeader header;
  StreamSource source;
};

using HomeCommand =
    std::variant<StartScan, ContinueScan, ServeStream, EndStreams, RaiseAlarm, LocalAnswer,
                 StreamLocated, ForgetFolder, LibraryNotice, ReadObject, SetDoor, RefuseDirect,
                 link::ParkingWish, PersonalNotice, RecordRevocations>;

}  // namespace hearth::home
