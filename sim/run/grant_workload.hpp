#pragma once

#include "messages/home/access_commands.hpp"
#include "sim/promises/grant_record.hpp"
#include "sim/run/people.hpp"
#include "sim/run/personal_trials.hpp"
#include "sim/run/persons.hpp"

#include <deque>
#include <functional>
#include <optional>
#include <string>

namespace hearth::sim {

/// GrantWorkload makes logins, links and app passwords as owners, guests and logins do, some of
/// them for persons. It uses them as a home's HTTPS server does, and revokes some. It also tries
/// wrong secrets, ended grants and those of other accounts. Each answer is compared with the
/// grant's `GrantRecord`.
class GrantWorkload final {
 public:
  explicit GrantWorkload(People& people) : people_(people), persons_(people), personal_(people) {}

  void act();

 private:
  using Shown = std::function<void(const Result<home::AccessShown>&)>;

  GrantRecord& draw_grant();
  void use_daily_login();
  /// Asks over the session of `client`. If that is null, asks in the home's own process, with
  /// `login` if there is one.
  void manage(SimNode* client, SimNode& home, home::AccessQuestion question, Shown shown,
              const home::GrantId& login = {});
  /// Asks as the creator or the device of `draft`.
  void ask_for(const GrantRecord& draft, home::AccessQuestion question, Shown shown);
  /// `creator` is the login that asks, or null.
  void create(GrantRecord* creator);
  /// `asked` is empty unless `grant` is a link.
  void keep(GrantRecord draft, const home::CreateLink& asked, const home::Grant& grant);
  void approve_browser(const GrantRecord& draft, bool in_lan);
  void redeem(GrantRecord& invitation);
  void revoke(GrantRecord& kept);
  void list(GrantRecord& kept);
  void verify(GrantRecord& kept);
  void misuse(GrantRecord& kept);
  void misuse_as_guest(const GrantRecord& kept);
  void misuse_as_person(const GrantRecord& kept);
  void use(GrantRecord& kept);
  /// Reports a breach if the grant must not have worked. Returns what it may have been shown.
  Portion worked(GrantRecord& kept, Instant asked, bool was_locked_out);
  [[nodiscard]] Shown expect_refusal(const SimNode& home, const std::string& what,
                                     const char* promise = "P3");

  People& people_;
  Persons persons_;
  PersonalTrials personal_;
  std::deque<GrantRecord> kept_;
  std::optional<GrantRecord> daily_login_;  ///< Nobody revokes it.
};

}  // namespace hearth::sim
