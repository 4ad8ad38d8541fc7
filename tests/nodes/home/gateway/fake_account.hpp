#pragma once
// The account behind a gateway, for tests: the real rules on a real chain, without directories.

#include "actors/client/account_decision.hpp"
#include "nodes/home/api/account_port.hpp"
#include "tests/support/account_desk.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>

namespace hearth::test {

/// Of ann: the manager "pc", the home "Attic" and the gateway "Den".
class FakeAccount {
 public:
  FakeAccount() {
    const auto opened = directory::RecordedEvent{testing::opening_of(owner, "ann"), opened_at_ms};
    EXPECT_TRUE(known.apply({opened}));
    for (const auto& device :
         {directory::Device{attic.keys, directory::DeviceKind::home, "Attic"},
          directory::Device{den.keys, directory::DeviceKind::gateway, "Den"}}) {
      EXPECT_TRUE(answer(client::Wish{client::EnrolDevice{device}}, owner));
    }
  }

  [[nodiscard]] gateway::AccountPort port() {
    return {den.id, [this](const client::AccountRequest& request) { return answer(request, den); },
            [this] { return has_manager ? owner.id : NodeId{}; },
            [this](const client::AccountRequest& request) { return answer(request, owner); }};
  }

  static constexpr std::int64_t opened_at_ms = 1'700'000'000'000;
  static constexpr const char* code = "K7M2PX";

  const seal::Identity owner = testing::identity_of(2);
  const seal::Identity attic = testing::identity_of(3);
  const seal::Identity den = testing::identity_of(4);
  chain::ChainFollower known;
  bool has_manager = true;                         ///< On the gateway's machine.
  std::map<std::string, AccountId> others;         ///< By name.
  std::optional<directory::PairingShown> waiting;  ///< Shows `code`.
  bool is_refused = false;
  directory::AccountShown page;
  std::string password;  ///< Empty: none.
  directory::UsageShown usage;
  std::uint64_t events_max = 100;  ///< Then there is no majority to take another one.

 private:
  Result<client::AccountReply> answer(const client::AccountRequest& request,
                                      const seal::Identity& who) {
    if (const auto* question = std::get_if<client::DirectoryQuestion>(&request)) {
      return std::visit([this](const auto& each) { return on(each); }, *question);
    }
    auto decision = client::decide(std::get<client::Wish>(request), known, who);
    if (auto* reply = std::get_if<Result<client::AccountReply>>(&decision)) {
      return std::move(*reply);
    }
    if (known.length() >= events_max) {
      return Error{ErrorCode::no_quorum, {}};
    }
    const auto& event = std::get<directory::AppendEvent>(decision);
    if (!event.code.empty()) {
      waiting.reset();
    }
    EXPECT_TRUE(known.apply({{event.event, opened_at_ms}}));
    return client::AccountReply(
        directory::EventAppended{known.chain()->state().account, known.length()});
  }

  Result<client::AccountReply> on(const directory::ShowAccount& /*show*/) {
    return client::AccountReply(page);
  }
  Result<client::AccountReply> on(const directory::ChangeAccount& change) {
    auto& [display_name, avatar] = page.profile;
    display_name = change.display_name.value_or(display_name);
    avatar = change.avatar.value_or(avatar);
    password = change.password.value_or(password);
    page.has_password = !password.empty();
    return client::AccountReply(Accepted{});
  }
  Result<client::AccountReply> on(const directory::AccountQuota& /*show*/) {
    return client::AccountReply(usage);
  }
  Result<client::AccountReply> on(const directory::ListHomes& /*list*/) {
    return client::AccountReply(directory::HomesListed{{{attic.keys, {}}}, known.length()});
  }
  /// No page asks the other questions.
  template <class Question>
  Result<client::AccountReply> on(const Question& /*question*/) {
    ADD_FAILURE() << "asked of kind " << name_of(Question::kind);
    return Error{ErrorCode::not_allowed, {}};
  }
  Result<client::AccountReply> on(const directory::ShowPairing& show) {
    return waiting && show.code == code ? Result<client::AccountReply>(*waiting)
                                        : Error{ErrorCode::pairing_unknown, {}};
  }
  Result<client::AccountReply> on(const directory::RefusePairing& refuse) {
    is_refused = waiting && refuse.code == code;
    return is_refused ? Result<client::AccountReply>(Accepted{})
                      : Error{ErrorCode::pairing_unknown, {}};
  }
  Result<client::AccountReply> on(const directory::FindAccount& find) {
    for (const auto& [name, account] : others) {
      if (name == find.name || account == find.account) {
        return client::AccountReply(directory::AccountFound{account, name});
      }
    }
    return Error{ErrorCode::account_unknown, {}};
  }
};

}  // namespace hearth::test
