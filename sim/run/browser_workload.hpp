#pragma once

#include "sim/run/certificates.hpp"
#include "sim/run/geo_dns.hpp"
#include "sim/run/people.hpp"

#include <list>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::sim {

/// The record's counter of the connections on which a home has answered a browser's ClientHello.
inline constexpr const char* browsers_routed_counter = "browser calls routed";

/// BrowserWorkload connects to homes through the edges, and expects each home to echo its bytes.
/// Browsers sign in at every other home. The rest get only strangers, for whom nobody is charged.
/// In a world without edges it does nothing.
class BrowserWorkload final {
 public:
  explicit BrowserWorkload(People& people);
  ~BrowserWorkload();

  /// A phone makes one request on a new connection. Without `household`, one is drawn.
  void connect(const Household* household = nullptr);
  /// A screen keeps its connection, and makes a request each second.
  void add_screen();
  /// Closes the connections. Call before the world ends.
  void stop();

 private:
  class Browser;
  struct Target {
    const SimNode* home = nullptr;
    std::uint64_t number = 0;  ///< The home's, in the record.
    HostId host = {};          ///< Of its browsers, in its region.
    bool signs_in = false;
    unsigned retries = 0;  ///< Since the home last served a phone.
    Instant retry_at{};
  };

  [[nodiscard]] Target draw_target(bool is_screen, const Household* household = nullptr);
  void add_phone(const Target& target, std::uint64_t user);
  void keep_retrying();
  void keep_asking(Browser& screen, Millis waited);

  People& people_;
  std::optional<GeoDns> dns_;
  std::optional<Certificates> certificates_;
  std::vector<Target> targets_;                    ///< The homes that browsers have asked.
  std::map<const SimNode*, std::size_t> indexes_;  ///< In `targets_`.
  std::uint64_t phones_seen_ = 0;
  std::list<std::unique_ptr<Browser>> phones_;  ///< The oldest first.
  std::list<std::unique_ptr<Browser>> screens_;
};

}  // namespace hearth::sim
