#include "nodes/home/embed/home_join.hpp"

#include "messages/seal/key_words.hpp"
#include "nodes/home/backup/rejoin.hpp"
#include "nodes/home/embed/host_boundary.hpp"

#include <fmt/format.h>

namespace hearth::embed {

Result<Event> join_with_events(const cli::JoinRequest& request, EventQueue& events,
                               const std::stop_token& stop) {
  cli::JoinObserver observer;
  observer.pairing = [&events](const cli::account::PairingPrompt& prompt) {
    events.push({HEARTH_EVENT_PAIRING_CODE,
                 fmt::format("type `hearth pair {}` on a manager within {} minutes, and check that "
                             "it shows these words: {}",
                             prompt.code, prompt.life / std::chrono::minutes(1), prompt.words),
                 prompt.code, prompt.words});
  };
  observer.account_created = [&events](const std::filesystem::path& recovery_key_file) {
    events.push({HEARTH_EVENT_RECOVERY_KEY,
                 "move the recovery key off this machine: only it brings the account back if this "
                 "machine is lost",
                 recovery_key_file.string()});
  };
  observer.warning = [&events](const Error& error) {
    events.push({HEARTH_EVENT_WARNING, public_message(error), "join"});
  };
  HEARTH_TRY_VALUE(joined, cli::join_home(request, observer, stop));
  const auto& [name, id, has_new_keys] = joined;
  const auto effects = has_new_keys ? std::string("; ") + backup::rejoin_effects : "";
  return Event{HEARTH_EVENT_JOINED, "the home is in the account " + name + effects, name,
               seal::account_words(id)};
}

}  // namespace hearth::embed
