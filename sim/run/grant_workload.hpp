#pragma once

#include "sim/promises/grant_record.hpp"
#include "sim/run/people.hpp"

#include <deque>
#include <functional>
#include <string>

namespace hearth::sim {

/// GrantWorkload makes logins, links and app passwords as owners and guests do, uses them as a
/// home's HTTPS server does, and revokes some. It also tries wrong secrets, ended grants and those
/// of other accounts. Each answer is compared with the grant's `GrantRecord`.
class GrantWorkload final {
 public:
  explicit GrantWorkload(People& people) : people_(people) {}

  void act();

 private:
  using Shown = std::function<void(const Result<home::AccessShown>&)>;

  /// Asks over the session of `client`, or in the home's own process if that is null.
  void manage(SimNode* client, SimNode& home, home::ManageAccess question, Shown shown);
  void create();
  void keep(SimNode* client, SimNode& home, const home::ManageAccess& asked,
            const home::Grant& grant);
  void approve_browser(SimNode& client, SimNode& home);
  void redeem(GrantRecord& invitation);
  void revoke(GrantRecord& kept);
  void list(GrantRecord& kept);
  void verify(GrantRecord& kept);
  void misuse(GrantRecord& kept);
  void misuse_as_guest(const GrantRecord& kept);
  void use(GrantRecord& kept);
  /// Reports a breach if the grant must not have worked. Returns what it may have been shown.
  Portion worked(GrantRecord& kept, Instant asked, bool was_locked_out);
  [[nodiscard]] Shown expect_refusal(const SimNode& home, const std::string& what);

  People& people_;
  std::deque<GrantRecord> kept_;
};

}  // namespace hearth::sim
