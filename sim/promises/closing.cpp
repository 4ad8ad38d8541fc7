// P1: an account that was closed stays closed. P3: its homes hear of it, for they serve whom they
// trust where no super-peer is needed too. P4: of what directories kept of it, nothing is left that
// has a name.

#include "actors/directory/account_group.hpp"
#include "actors/directory/account_rows.hpp"
#include "actors/directory/erasure_book.hpp"
#include "actors/home/home_machine.hpp"
#include "messages/envelope/codec.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/group_copy.hpp"

#include <fmt/format.h>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace hearth::sim {

namespace {

using directory::AccountGroup;
using directory::AccountState;

/// Whether the answer tells how it is with the account that the sender is of. Its closing is
/// acknowledged as often as it is asked for.
bool is_about_own_account(const client::AccountRequest& request) {
  if (const auto* wish = std::get_if<client::Wish>(&request)) {
    return !std::holds_alternative<client::CloseAccount>(*wish);
  }
  const auto& question = std::get<client::DirectoryQuestion>(request);
  if (const auto* show = std::get_if<directory::ShowAccount>(&question)) {
    return show->account.is_zero();
  }
  return !std::holds_alternative<directory::LogIn>(question);  // by a password: that of neighbours
}

class Closing final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P1"; }

  void command_sent(const NodeId& /*client*/, const client::AccountCommand& command) override {
    if (is_about_own_account(command.request)) {
      asked_at_.emplace(command.id, scene_.now());
    }
  }
  void command_answered(const NodeId& client, const client::AccountAnswer& answer) override {
    const auto asked = asked_at_.extract(answer.id);
    if (!asked) {
      return;
    }
    if (answer.answer && scene_.closed_at(client) < asked.mapped()) {
      rise(client, answer.id, "was done after the account was closed");
    }
    if (!answer.answer && answer.answer.error().code == ErrorCode::account_closed &&
        !scene_.is_closing_asked(client)) {
      rise(client, answer.id, "hears of a closing that nobody asked for");
    }
  }

  void second_passed() override {
    if (scene_.tolerance == drill::Tolerance::beyond) {
      return;  // groups may have forgotten the closing
    }
    for (const auto& household : scene_.world().households()) {
      const auto closed = scene_.accounts.closed_since(household.founder);
      if (closed && scene_.now() > scene_.bound_after(*closed)) {
        look_for_believers(household);
      }
    }
  }

  void finished() override {
    for (std::uint32_t group = 0; group < scene_.world().groups(); ++group) {
      if (const auto copy = newest_copy(scene_.world(), GroupId{group})) {
        look_for_leftovers(*copy);
      }
    }
  }

 private:
  void rise(const NodeId& client, std::uint64_t command, const char* what) {
    violate(scene_.name_of(client), fmt::format("account command {} {}", command, what));
  }

  /// Each home is looked at once: what it has heard it does not forget, as others check. One that
  /// never heard of who closed the account cannot verify that, and says so: its people must know.
  void look_for_believers(const Household& household) {
    for (const auto* home : household.homes) {
      const auto* machine = home->machine<home::HomeMachine>();
      const auto follows = machine != nullptr ? machine->follows() : std::nullopt;
      if (!follows || machine->is_dormant() || !looked_at_.insert(home->id()).second) {
        continue;
      }
      const auto closing = closing_of(follows->account);
      if (closing && *closing != *follows && !machine->has_raised_alarm()) {
        scene_.violate("P3", home->name(), "goes on trusting the devices of a closed account");
      }
    }
  }

  /// Nothing: its group cannot be read, or does not know that it is closed.
  std::optional<chain::ChainPin> closing_of(const AccountId& account) {
    const auto map = directory::founding_map(scene_.world().groups());
    const auto copy =
        newest_copy(scene_.world(), map.group_of(directory::bucket_of(account.view())));
    const auto row = copy ? copy->row(AccountGroup::stream, directory::account_key(account))
                          : Result<std::optional<Bytes>>(Error{});
    const auto state =
        row && row.value() ? decode<AccountState>(*row.value()) : Result<AccountState>(Error{});
    if (!state || !state.value().is_closed()) {
      return std::nullopt;
    }
    return chain::ChainPin{account, state.value().length, state.value().head};
  }

  /// What cannot be read is for the checker of error lines.
  void look_for_leftovers(const storage::LogReader& copy) {
    std::vector<AccountState> closed;
    static_cast<void>(
        copy.rows(AccountGroup::stream, {}, [&](std::string_view key, BytesView value) {
          const auto state = decode<AccountState>(value);
          if (state && state.value().is_closed() &&
              key == directory::account_key(state.value().account)) {
            closed.push_back(state.value());
          }
          return Result<void>();
        }));
    for (const auto& state : closed) {
      const auto left = count_leftovers(copy, state);
      if (left > 0) {
        scene_.violate("P4", "accounts", fmt::format("{} rows of a closed account are left", left));
      }
    }
  }

  static std::size_t count_leftovers(const storage::LogReader& copy, const AccountState& closed) {
    const auto state = directory::account_key(closed.account);
    const auto closing = directory::event_key(closed.account, closed.length);
    std::size_t count = 0;
    for (const auto& [stream, prefix] : directory::erased_with(closed.account)) {
      static_cast<void>(copy.rows(stream, prefix, [&](std::string_view key, BytesView) {
        count += key == state || key == closing ? 0 : 1;
        return Result<void>();
      }));
    }
    return count;
  }

  std::map<std::uint64_t, Instant> asked_at_;  ///< By command: those without an answer yet.
  std::set<NodeId> looked_at_;                 ///< Homes of closed accounts.
};

}  // namespace

std::unique_ptr<Checker> closing_checker(Scene& scene) {
  return std::make_unique<Closing>(scene);
}

}  // namespace hearth::sim
