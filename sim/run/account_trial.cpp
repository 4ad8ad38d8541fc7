#include "sim/run/account_trial.hpp"

#include "messages/directory/pairing_code.hpp"
#include "sim/run/people.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

namespace hearth::sim {

namespace {

/// AccountTrial sends one device's commands, and judges the answers.
class AccountTrial final {
 public:
  /// Empty until the answer has come.
  using Outcome = std::shared_ptr<std::optional<ErrorCode>>;

  AccountTrial(Town& town, SimNode& device) : town_(town), device_(device) {}

  Outcome send(client::AccountRequest request, Millis budget = patience) {
    auto outcome = std::make_shared<std::optional<ErrorCode>>();
    device_.client()->send({town_.people().random().next(), std::move(request), budget},
                           [outcome](const client::AccountAnswer& told) {
                             *outcome = told.answer ? ErrorCode::none : told.answer.error().code;
                           });
    return outcome;
  }

  ErrorCode await(const Outcome& outcome) {
    auto& engine = town_.world().engine();
    const auto end = engine.now() + patience;
    while (!*outcome && engine.step(end)) {
    }
    return outcome->value_or(ErrorCode::timed_out);
  }

  void works(std::string_view what, const Outcome& outcome, const char* promise = "P6") {
    if (const auto code = await(outcome); code != ErrorCode::none) {
      town_.record().violate(promise, device_.name(),
                             fmt::format("cannot {}: {}", what, name_of(code)));
    }
  }

  /// Each directory that the device asks counts to `limit` by itself, and a slow request may be
  /// sent to each of them. A device that changes its keys may come to ask `reachable` directories.
  void is_stopped(std::string_view what, std::size_t limit, ErrorCode refusal,
                  const std::function<client::AccountRequest(std::size_t)>& request,
                  std::size_t reachable = 0) {
    constexpr auto counters = client::ManagerMachine::directories_asked;
    const auto most = limit * std::max<std::size_t>(counters, reachable);
    std::size_t tries = 0;
    while (tries <= most && await(send(request(tries))) != refusal) {
      ++tries;
    }
    if (tries < limit / counters || tries > most) {
      town_.record().violate(tries > limit ? "P3" : "P6", device_.name(),
                             fmt::format("can {} {} times, not {}", what, tries, limit));
    }
  }

  /// Gives the device new keys and an empty disk.
  directory::Device reinstall() {
    town_.world().begin_afresh(device_);
    return {device_.member().self.keys, directory::DeviceKind::manager, device_.name()};
  }

  client::CreateAccount new_account(std::size_t number) {
    return {fmt::format("newcomer{}", number), seal::Identity::generate().keys.signing,
            reinstall()};
  }

 private:
  static constexpr Millis patience{90'000};

  Town& town_;
  SimNode& device_;
};

SimNode& first_manager(Town& town) {
  return town.manager_of(*town.open_households().front());
}

/// Restarts a directory, or holds back what it sends for longer than a claim may stay open.
void disturb_a_directory(World& world, Random& random) {
  auto* directory =
      world.leader_of(GroupId{static_cast<std::uint32_t>(random.below(world.groups()))});
  if (directory != nullptr && random.chance(0.5)) {
    directory->crash();
    directory->boot();
  } else if (directory != nullptr) {
    directory->set_asleep(true);
    world.run_for(Millis(random.between(1000, 15'000)));
    directory->set_asleep(false);
  }
}

}  // namespace

void try_guessing(Town& town) {
  constexpr auto refusal = ErrorCode::too_many_attempts;
  auto& people = town.people();
  const auto& account = town.open_households().front()->account;
  const auto log_in = [&people](const std::string& name, const char* password) {
    return directory::LogIn{people.draw_id<SessionId>(), name, password};
  };
  AccountTrial trial(town, first_manager(town));
  trial.is_stopped("guess a pairing code", 5, refusal,
                   [](auto) { return directory::ShowPairing{directory::draw_pairing_code()}; });
  trial.is_stopped("guess a name", 10, refusal, [](auto number) {
    return directory::FindAccount{fmt::format("nobody{}", number), {}};
  });
  trial.is_stopped("guess a password", 10, refusal,
                   [&](auto) { return log_in(account, "a wrong password"); });
  trial.is_stopped("try a password on other accounts", 50, refusal, [&](auto number) {
    return log_in(fmt::format("nobody{}", number), "a common password");
  });
  for (std::size_t session = 0; session <= limits::account_sessions_max; ++session) {
    trial.works("log in with its keys", trial.send(log_in("", "")));
    town.world().run_for(Millis{2000});  // A session makes room when it is a minute old.
  }
}

void try_flooding(Town& town) {
  AccountTrial trial(town, first_manager(town));
  trial.is_stopped("offer to be paired", 32, ErrorCode::limit_reached,
                   [&trial](auto) { return directory::OfferPairing{trial.reinstall()}; });
  trial.is_stopped(
      "sign up", 100, ErrorCode::too_many_attempts,
      [&trial](auto number) { return trial.new_account(number); },
      town.world().nodes(drill::Role::directory).size());
}

void try_interrupted_sign_ups(Town& town) {
  constexpr std::size_t rounds = 8;
  auto& random = town.people().random();
  AccountTrial trial(town, first_manager(town));
  for (std::size_t round = 0; round < rounds; ++round) {
    auto wish = trial.new_account(round);
    const Millis moment(random.between(1, 60U << random.below(5)));
    if (random.chance(0.5)) {
      const auto opened = trial.send(wish);
      const auto enrolled = trial.send(client::EnrolDevice{
          {seal::Identity::generate().keys, directory::DeviceKind::player, "radio"}});
      town.world().run_for(moment);
      disturb_a_directory(town.world(), random);
      trial.works("sign up while a directory fails", opened);
      trial.works("enrol a device right after its sign-up", enrolled);
    } else {  // The person gives up, and begins again with another recovery key.
      trial.await(trial.send(wish, moment));
      wish.recovery = seal::Identity::generate().keys.signing;
      if (const auto again = trial.send(wish); trial.await(again) != ErrorCode::device_exists) {
        trial.works("repeat a sign-up", again);
      }
    }
    trial.works("use its new account", trial.send(client::ListDevices{}), "P1");
  }
}

}  // namespace hearth::sim
