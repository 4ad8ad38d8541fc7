#pragma once

#include "actors/link/parking_wish.hpp"
#include "actors/runtime/step.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/header.hpp"
#include "messages/seal/stream_keys.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <variant>
#include <vector>

namespace hearth::edge {

/// The home's owner has turned browser access through the service's public HTTPS proxy on or off.
struct EnableBrowsers {
  bool is_enabled = false;
};

/// The owner has turned the short address, DOMAIN/NAME, on or off.
struct TakeName {
  bool is_on = false;
};

/// Reports that the browser on the relayed connection `pair` has presented a valid credential.
struct Vouch {
  NodeId super_peer;
  std::uint64_t pair = 0;
};

/// Tells the home to serve a browser that waits at `super_peer`, by connecting to one of that
/// super-peer's `data` endpoints and authenticating with `key`.
struct DialBrowser {
  NodeId super_peer;
  std::vector<seal::Endpoint> data;
  seal::DataKey key;
  OrderBrowserDial order;
};

/// Tells the node to close browsers' connections once their current responses are complete, so that
/// their next requests take another route.
struct WindDownBrowsers {
  NodeId super_peer;
  std::uint64_t pair = 0;  ///< The id of one relayed connection, or 0 for all via `super_peer`.
};

/// BrowserDialMachine, a home's actor "browsers", decides whether to accept a super-peer's command
/// to dial out for a browser, and when to ask directories for the service's domain. It stores
/// nothing, and relies on the sessions that `HomeMachine` keeps open.
class BrowserDialMachine {
 public:
  using External = std::variant<EnableBrowsers, Vouch, TakeName, CertificateOrder>;
  using Command = std::variant<EdgeService, DialBrowser, link::ParkingWish, CertificatePolicy,
                               WindDownBrowsers>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "browsers";

  /// Until a directory names the service's public domain, the interval between requests for it
  /// doubles from `pause_first` up to `pause_without_edge_max`. Then it is `pause_with_edge`.
  static constexpr Millis pause_first{1000};
  static constexpr Millis pause_without_edge_max{60'000};
  static constexpr Millis pause_with_edge{600'000};

  BrowserDialMachine(const NodeId& self, seal::NodeList nodes)
      : self_(self), nodes_(std::move(nodes)) {}

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] static Effects start(Instant /*now*/) { return {}; }
  [[nodiscard]] Effects step(const External& input, Instant now);
  [[nodiscard]] Effects step(const Delivered& message, Instant now);
  [[nodiscard]] Effects step(const Answered& answer, Instant now);
  [[nodiscard]] Effects step(const PeerUp& up, Instant now);
  [[nodiscard]] Effects step(const PeerDown& down, Instant now);
  [[nodiscard]] Effects step(const TimerFired& fired, Instant now);
  [[nodiscard]] Effects step(const NodesListed& listed, Instant now);
  [[nodiscard]] Effects step(const AccountChanging& news, Instant now);

 private:
  [[nodiscard]] Result<Envelope> take_order(const Delivered& message, Effects& out) const;
  void ask_directory(Effects& out);
  [[nodiscard]] bool may_be_outdated(const EdgeDescribed& described) const;
  [[nodiscard]] DescribeEdge description() const { return {is_enabled_ && takes_name_}; }
  void tell_name(const PeerInfo& server, Effects& out) const;
  void keep_directories(Effects& out);
  void ask_again(bool has_edge, Effects& out);
  void wish_parking(const PeerInfo& super_peer, Effects& out) const;
  [[nodiscard]] Header header_to(const NodeId& node, const char* actor) const;

  NodeId self_;
  seal::NodeList nodes_;
  std::map<NodeId, PeerInfo> servers_;
  std::vector<CertificateOrder> untold_;  ///< Unreported ACME order results, oldest first.
  bool tells_order_ = false;              ///< The pending request reports the oldest ACME result.
  CertificatePolicy policy_;              ///< The last accepted policy on which CAs to use.
  EdgeService service_;                   ///< The last known domain and port that browsers use.
  bool is_enabled_ = false;
  bool takes_name_ = false;
  bool is_asking_ = false;
  bool is_answered_ = false;        ///< A directory's answer was accepted since `EnableBrowsers`.
  bool keeps_directories_ = false;  ///< The link was last told to stay connected to directories.
  std::uint32_t last_timer_ = 0;    ///< The id of the newest polling timer. Older ones are ignored.
  std::size_t questions_ = 0;
  Millis pause_ = pause_first;
};

}  // namespace hearth::edge
