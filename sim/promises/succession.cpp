// P2: what managers of an account do to each other happens in the order of its chain. Whoever was
// revoked, or was there before a recovery, signs nothing after that; who was told that a rival is
// out is right; somebody always has a say; and homes follow the same chain.

#include "actors/directory/account_group.hpp"
#include "actors/directory/chain_rows.hpp"
#include "actors/home/home_machine.hpp"
#include "messages/seal/identity.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/group_copy.hpp"

#include <fmt/format.h>
#include <set>
#include <variant>

namespace hearth::sim {

namespace {

using directory::AccountGroup;

/// Who may sign, by rules of its own: those of `AccountChain` are what is judged.
class Signers final {
 public:
  [[nodiscard]] bool may_sign(const SigningKey& key) const {
    return key == recovery_ || manages(seal::node_id_of(key));
  }
  [[nodiscard]] bool manages(const NodeId& device) const { return managers_.contains(device); }
  /// The recovery key may leave an account without a manager, since it makes the next one.
  [[nodiscard]] bool are_gone_by(const SigningKey& key) const {
    return managers_.empty() && key != recovery_;
  }
  void apply(const directory::ChainEvent& event) {
    if (const auto* opened = std::get_if<directory::AccountOpened>(&event.action)) {
      recovery_ = opened->recovery;
      add(opened->device);
    } else if (const auto* enrolled = std::get_if<directory::DeviceEnrolled>(&event.action)) {
      const bool is_manager = enrolled->device.kind == directory::DeviceKind::manager;
      if (is_manager && event.signer == recovery_) {
        managers_.clear();
      }
      if (is_manager) {
        add(enrolled->device);
      }
    } else if (const auto* revoked = std::get_if<directory::DeviceRevoked>(&event.action)) {
      managers_.erase(revoked->device);
    }
  }

 private:
  void add(const directory::Device& device) {
    managers_.insert(seal::node_id_of(device.keys.signing));
  }

  SigningKey recovery_;
  std::set<NodeId> managers_;
};

class Succession final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P2"; }

  /// Beyond what is promised events may be lost. Of a closed account there is only the last one.
  void finished() override {
    if (scene_.tolerance == drill::Tolerance::beyond) {
      return;
    }
    const auto map = directory::founding_map(scene_.world().groups());
    for (const auto& household : scene_.world().households()) {
      const auto account = scene_.shares.account_of(household.founder);
      if (!account || scene_.accounts.is_closing_asked(household.founder)) {
        continue;
      }
      const auto group = map.group_of(directory::bucket_of(account->view()));
      if (const auto copy = newest_copy(scene_.world(), group)) {
        follow(household, *account, *copy);
      }
    }
  }

 private:
  /// What cannot be read is for the checker of error lines.
  void follow(const Household& household, const AccountId& account,
              const storage::LogReader& copy) {
    Signers signers;
    chain::ChainPin last{account, 0, {}};
    for (std::uint64_t number = 1;; ++number) {
      const auto kept = directory::read_chain_event(copy, AccountGroup::stream, account, number);
      const auto read = kept && kept.value() ? directory::read_event(kept.value()->event)
                                             : Result<directory::ReadEvent>(Error{});
      if (!read) {
        break;
      }
      const auto& event = read.value().event;
      if (number > 1 && !signers.may_sign(event.signer)) {
        violate("accounts", fmt::format("event {} of {} is signed by who had no say any more",
                                        number, household.account));
      }
      signers.apply(event);
      if (signers.are_gone_by(event.signer)) {
        violate("accounts",
                fmt::format("event {} leaves {} without a manager", number, household.account));
      }
      last.length = number;
      last.head = read.value().hash;
    }
    for (const auto* client : household.clients) {
      if (signers.manages(client->id()) && scene_.accounts.revoked_since(client->id())) {
        violate(client->name(), "was revoked, as somebody was told, and still manages");
      }
    }
    for (const auto* home : household.homes) {
      const auto* machine = home->machine<home::HomeMachine>();
      if (machine != nullptr && !machine->is_dormant() && machine->follows() != last) {
        violate(home->name(), "follows another chain than the directories have");
      }
    }
  }
};

}  // namespace

std::unique_ptr<Checker> succession_checker(Scene& scene) {
  return std::make_unique<Succession>(scene);
}

}  // namespace hearth::sim
