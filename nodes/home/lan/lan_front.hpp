#pragma once

#include "nodes/common/http/public_server.hpp"
#include "nodes/home/api/api_server.hpp"
#include "nodes/home/dlna/approved_networks.hpp"
#include "nodes/home/lan/known_address.hpp"
#include "nodes/home/lan/lan_choice.hpp"
#include "nodes/home/lan/vpn.hpp"

#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::lan {

inline constexpr std::uint16_t usual_port = 24378;

/// LanFront keeps a server of plain HTTP on each address of the chosen interfaces, while the owner
/// wants one or a first run needs one. Use it on the loop's thread, or while the loop does not run.
class LanFront final {
 public:
  struct Ports {
    std::function<void(const http::ExchangePtr&, const gateway::LanAdmission&)> handle;
    /// Returns the token that opens the first run from this network, or nothing.
    std::function<std::string()> setup_token;
    std::function<void()> url_changed;
    http::ServerObserver observer;
    std::string server_id = {};  ///< By which Jellyfin apps know the home.
    std::function<bool(const http::Request&)> is_open_to_local_pages = {};
  };

  LanFront(http::EventLoop& loop, LanChoice choice, Ports ports);
  LanFront(const LanFront&) = delete;
  LanFront& operator=(const LanFront&) = delete;
  ~LanFront() = default;

  /// Remembers what a flag has chosen, and follows the interfaces from now on. Errors: of writing.
  [[nodiscard]] Result<void> start();
  /// `interfaces` is as `read_interfaces` returns it. Precondition: the choice is not fixed.
  /// Errors: those of writing, and nothing has changed.
  [[nodiscard]] Result<void> choose(const std::string& interfaces);

  [[nodiscard]] const LanChoice& choice() const { return choice_; }
  /// The interfaces that it serves, or returns to when it is turned on.
  [[nodiscard]] const std::string& interfaces() const { return last_interface_; }
  /// The origin at which it listens, be it only for a first run. Empty: nowhere.
  [[nodiscard]] const std::string& origin() const { return origin_; }
  /// The origin at which phones are served. Empty: nowhere.
  [[nodiscard]] std::string url() const { return choice_.is_on() ? origin_ : ""; }
  /// The origin at which phones are served through a VPN. Empty: nowhere.
  [[nodiscard]] std::string vpn_url() const;
  /// The link to a first run from another computer. Empty: there is none.
  [[nodiscard]] std::string setup_url() const;
  [[nodiscard]] const std::shared_ptr<KnownAddress>& known_address() const { return known_; }
  /// Where TV apps that search are answered. All else needs a login, or leads to one.
  [[nodiscard]] dlna::ApprovedNetworks& networks() { return networks_; }
  /// The chosen interfaces that have no address now.
  [[nodiscard]] const std::vector<std::string>& missing() const { return missing_; }
  /// Why it does not listen although it should, with the remedy.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  /// Whether the port on which TV apps search is left to another program.
  [[nodiscard]] bool yields_discovery() const { return yields_discovery_; }

 private:
  struct Listener {
    ServedAddress interface;
    std::unique_ptr<http::PublicServer> server;
  };

  void follow_interfaces();
  [[nodiscard]] std::vector<ServedAddress> look_up_interfaces();
  [[nodiscard]] Result<void> open(const ServedAddress& interface);
  /// The best one first.
  [[nodiscard]] std::vector<ServedAddress> addresses_for_phones() const;
  [[nodiscard]] std::string origin_at(const ServedAddress& served) const;
  void follow_address(const std::vector<ServedAddress>& offered);
  [[nodiscard]] http::Response describe_address(const http::Request& request) const;
  [[nodiscard]] std::string origin_for_neighbour(const std::string& peer) const;
  [[nodiscard]] std::optional<http::Refusal> admit(const ServedAddress& at, http::Request& request,
                                                   const std::string& host) const;

  http::EventLoop& loop_;
  LanChoice choice_;
  Ports ports_;
  std::string last_interface_;  ///< Those on which it listens while it is off, or returns to.
  dlna::ApprovedNetworks networks_;
  std::shared_ptr<KnownAddress> known_;
  std::uint16_t port_;
  std::list<Listener> listeners_;
  /// Those that `choose` has dropped. One of them may still be answering that very request.
  std::list<Listener> dropped_;
  std::vector<std::string> missing_;
  std::string origin_;
  std::string problem_;
  bool was_wanted_ = false;
  bool yields_discovery_ = false;
  std::shared_ptr<void> timer_;
  std::shared_ptr<void> discovery_;
};

}  // namespace hearth::lan
