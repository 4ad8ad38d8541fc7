#pragma once

#include "sim/run/people.hpp"

#include <list>
#include <memory>
#include <optional>

namespace hearth::sim {

/// BrowserWorkload connects to homes through the edge, and expects each home to echo its bytes.
/// Browsers sign in at every other home. The rest get only strangers, for whom nobody is charged.
class BrowserWorkload final {
 public:
  explicit BrowserWorkload(People& people);
  ~BrowserWorkload();

  void connect();
  /// Closes the connections. Call before the world ends.
  void stop();

 private:
  struct Browser;
  void judge(const Browser& browser);

  People& people_;
  std::optional<HostId> host_;
  std::list<std::unique_ptr<Browser>> browsers_;  ///< The oldest first.
};

}  // namespace hearth::sim
