#pragma once
// The messages by which a browser's TLS connection finds its home: docs/dev/formats/edge.md.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/edge/certificate_policy.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::edge {

/// The longest text of an IPv6 address.
inline constexpr std::size_t address_bytes_max = 45;

/// What keeps a server from serving as its peers do. A receiver ignores what it does not know.
enum class Trouble : std::uint8_t { untold, none, crowded, late, no_directory, few_super_peers };
/// Strangers can crowd an edge, so that is no reason to take it away.
[[nodiscard]] constexpr bool is_fault(Trouble trouble) {
  return trouble >= Trouble::late && trouble <= Trouble::few_super_peers;
}
inline constexpr std::size_t troubles_max = 256;
/// The percentage of requests that an edge counts as missed while only its route cache leads it.
inline constexpr std::uint8_t missed_without_directories = 50;
/// About what a home's answer to a TLS hello weighs.
inline constexpr std::size_t padding_bytes_max = 4096;

/// From an edge to a directory or super-peer, first in each session. Answer: `Accepted`, or
/// `TroublesListed` if `trouble` is told.
/// Refused: `certificate_invalid`. A super-peer that drains answers a repetition with `stopping`.
struct IntroduceEdge {
  static constexpr MessageKind kind{500};
  Bytes permit;
  bool is_leaving = false;  ///< The edge drains, and exits with its last connection.
  Trouble trouble = Trouble::untold;
  bool finds_late = false;          ///< The edge finds the receiver late.
  std::uint8_t missed_percent = 0;  ///< Of its own requests.
  std::uint32_t calls_per_s = 0;    ///< Of browsers and strangers, at their recent peak.
  Bytes padding = {};               ///< It makes a narrow line show as a delay.
  friend bool operator==(const IntroduceEdge&, const IntroduceEdge&) = default;
};

/// From any client to a server. Answer: `TroublesListed`.
struct ListTroubles {
  static constexpr MessageKind kind{508};
  friend bool operator==(const ListTroubles&, const ListTroubles&) = default;
};

struct TroubledEdge {
  NodeId edge;
  NodeId issuer;  ///< Of its permit.
  Trouble trouble = Trouble::none;
  bool is_lasting = false;
  bool is_outdone = false;  ///< Other edges do better, so it should leave DNS.
  friend bool operator==(const TroubledEdge&, const TroubledEdge&) = default;
};

struct TroublesListed {
  static constexpr MessageKind kind{509};
  std::vector<TroubledEdge> edges;
  bool is_late = false;  ///< Most edges find the sender late.
  friend bool operator==(const TroublesListed&, const TroublesListed&) = default;
};

/// From an introduced edge to a directory. Refused: `home_offline`, `not_allowed`.
struct LocateHome {
  static constexpr MessageKind kind{501};
  HomeLabel label;
  /// If not empty, it asks for the home of this account that has said `takes_name`.
  std::string name = {};
  friend bool operator==(const LocateHome&, const LocateHome&) = default;
};

struct HomeLocated {
  static constexpr MessageKind kind{502};
  NodeId home;
  /// At most `limits::super_peers_per_home_max`. None: the home has only just left its last one.
  std::vector<NodeId> super_peers;
  friend bool operator==(const HomeLocated&, const HomeLocated&) = default;
};

/// From a home or client to a directory. Answer: `EdgeDescribed`.
/// Refused: `home_offline`, if the answer has a binding key and the home is not attached yet.
struct DescribeEdge {
  static constexpr MessageKind kind{503};
  /// For this session, edges may find the home by its account's name. A tell without it ends that.
  bool takes_name = false;
  CertificateOrder order = {};  ///< For the operator's events.
  friend bool operator==(const DescribeEdge&, const DescribeEdge&) = default;
};

struct EdgeDescribed {
  static constexpr MessageKind kind{504};
  EdgeService service;
  CertificatePolicy certificates = {};  ///< Only for homes.
  bool is_unconfirmed = false;  ///< The directory hears no majority, and may have missed a change.
  friend bool operator==(const EdgeDescribed&, const EdgeDescribed&) = default;
};

/// From a super-peer to a home: connect to the data port and name `pair`, and a browser's TLS
/// connection follows. Refused: `not_allowed` (HTTPS is off).
struct OrderBrowserDial {
  static constexpr MessageKind kind{505};
  std::uint64_t pair = 0;
  std::string browser;  ///< Its IP address, as the edge saw it.
  bool is_acme = false;
  friend bool operator==(const OrderBrowserDial&, const OrderBrowserDial&) = default;
};

/// From a home to a super-peer: the browser of `pair` has shown a valid credential. Its bytes count
/// towards the quota, and it no longer gives way to strangers.
struct VouchForPair {
  static constexpr MessageKind kind{506};
  std::uint64_t pair = 0;
  friend bool operator==(const VouchForPair&, const VouchForPair&) = default;
};

}  // namespace hearth::edge
