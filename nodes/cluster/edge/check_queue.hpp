#pragma once

#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::edge {

/// CheckQueue gives health checks a listen backlog of their own, so that DNS keeps an edge whose
/// kernel drops browsers' calls.
///
/// Each port gets a second listener, to which the kernel leads the addresses that have sent a
/// check. Where the kernel cannot do that, there is none.
class CheckQueue {
 public:
  /// Appends the second listeners. They must stay open while this is used.
  void open(std::vector<UniqueFd>& listeners);
  /// `source` is as `source_of` gives it.
  void on_health_check(const std::string& source, Instant now);

 private:
  /// Returns whether the kernel took the rule.
  [[nodiscard]] bool steer(int listener) const;

  std::vector<int> listeners_;
  std::map<std::string, Instant> checked_at_;
};

}  // namespace hearth::edge
