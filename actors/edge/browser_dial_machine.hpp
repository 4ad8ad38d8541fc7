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

/// The owner has turned HTTPS through the edge on or off.
struct EnableBrowsers {
  bool is_enabled = false;
};

/// The owner has turned the short address, DOMAIN/NAME, on or off.
struct TakeName {
  bool is_on = false;
};

/// The browser of this pair has shown a valid credential.
struct Vouch {
  NodeId super_peer;
  std::uint64_t pair = 0;
};

/// Connect to `data`, prove `key` and name the order's pair. The browser's connection follows.
struct DialBrowser {
  NodeId super_peer;
  std::vector<seal::Endpoint> data;
  seal::DataKey key;
  OrderBrowserDial order;
};

/// These browsers' connections are to end once their running answers have, so that the next
/// requests take another way.
struct WindDownBrowsers {
  NodeId super_peer;
  std::uint64_t pair = 0;  ///< Zero: all that came through it.
};

/// BrowserDialMachine is the actor "browsers" of a home. While it is enabled, it asks directories
/// for the service's domain and takes the super-peers' orders to dial. It uses the sessions that
/// the home machine keeps, and stores nothing.
class BrowserDialMachine {
 public:
  using External = std::variant<EnableBrowsers, Vouch, TakeName, CertificateOrder>;
  using Command = std::variant<EdgeService, DialBrowser, link::ParkingWish, CertificatePolicy,
                               WindDownBrowsers>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "browsers";

  /// The pause between questions doubles from the first to the second while there is no edge, and
  /// is the third when there is one.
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
  std::vector<CertificateOrder> untold_;  ///< Oldest first. Each goes with one question.
  bool tells_order_ = false;              ///< The question under way has the first of them.
  CertificatePolicy policy_;              ///< As the node was told last.
  EdgeService service_;                   ///< The last one with a domain.
  bool is_enabled_ = false;
  bool takes_name_ = false;
  bool has_met_older_ = false;  ///< The directory that it met last lacks `feature_names`.
  bool is_asking_ = false;
  bool is_answered_ = false;        ///< Since the owner last turned it on.
  bool keeps_directories_ = false;  ///< As the link was told.
  std::uint32_t last_timer_ = 0;    ///< Earlier timers are void.
  std::size_t questions_ = 0;
  Millis pause_ = pause_first;
};

}  // namespace hearth::edge
