#include "nodes/embed/home_join.hpp"

#include "messages/base/names.hpp"
#include "messages/seal/key_words.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/recovery_key.hpp"
#include "nodes/account/account_entry.hpp"
#include "nodes/account/chain_memory.hpp"
#include "nodes/account/device_name.hpp"
#include "nodes/account/joined_cluster.hpp"
#include "nodes/embed/host_boundary.hpp"
#include "nodes/roles/home_folder.hpp"
#include "nodes/roles/node_settings.hpp"
#include "nodes/support/files.hpp"
#include "nodes/support/text_file.hpp"

#include <fmt/format.h>

namespace hearth::embed {
namespace {

namespace account = cli::account;
namespace fs = std::filesystem;

Event joined_event(const std::string& name, const AccountId& id) {
  return {HEARTH_EVENT_JOINED, "the home is in the account " + name, name, seal::account_words(id)};
}

Result<Event> pair_home(const JoinRequest& request, const account::Joiner& home, EventQueue& events,
                        const std::stop_token& stop) {
  const auto show = [&events](const account::PairingPrompt& prompt) {
    events.push({HEARTH_EVENT_PAIRING_CODE,
                 fmt::format("type `hearth pair {}` on a manager within {} minutes, and check that "
                             "it shows these words: {}",
                             prompt.code, prompt.life / std::chrono::minutes(1), prompt.words),
                 prompt.code, prompt.words});
  };
  const auto nodes = account::load_cluster_nodes({request.data, {}, {}, {}, stop});
  const auto joined =
      nodes ? account::pair_with_account(home, nodes.value(), show, stop) : nodes.error();
  if (!joined) {
    return joined.error();
  }
  return joined_event(joined.value().account.name, joined.value().account.account);
}

/// An interrupted attempt may have created an account with the key in `file`, so that key is kept.
Result<seal::SecretKey> recovery_key_in(const fs::path& file) {
  constexpr std::size_t file_bytes_max = 1024;
  const auto made =
      is_there(file)
          ? Result<void>()
          : write_file(file, seal::recovery_key_text(seal::random_secret()) + "\n", 0600);
  const auto text = made ? read_trimmed_file(file, file_bytes_max) : made.error();
  if (!text) {
    return text.error();
  }
  const auto key = seal::read_recovery_key(text.value());
  return key ? Result<seal::SecretKey>(*key)
             : Error{ErrorCode::already_exists,
                     file.string() + " holds no recovery key: move it aside"};
}

Result<Event> found_account(const JoinRequest& request, const account::Joiner& home,
                            EventQueue& events, const std::stop_token& stop) {
  const auto folder = request.data / "manager";
  const auto key_file = folder / "recovery-key.txt";
  if (!is_there(folder / "chain")) {
    account::forget_cluster(folder);
  }
  auto opened =
      account::open_or_make_device({folder, {}, {}, invitation_text(request.invitation), stop});
  if (!opened) {
    return opened.error();
  }
  auto& own = opened.value();
  own.memory.keep = [&](const chain::ChainPin& pin) {
    if (const auto saved = cli::save_chain_pin(folder, pin); !saved) {
      events.push({HEARTH_EVENT_WARNING, public_message(saved.error())});
    }
  };
  cli::DirectorySession session(own.identity, Role::client, own.nodes, own.memory, stop);
  const directory::Device manager{own.identity.keys, directory::DeviceKind::manager,
                                  account::first_device_name({})};
  const auto made = account::open_new_account(
      session, own,
      {*request.new_account, manager, [&] { return recovery_key_in(key_file); }, [] {}});
  if (!made) {
    return made.error();
  }
  if (is_there(key_file)) {
    events.push({HEARTH_EVENT_RECOVERY_KEY,
                 "move the recovery key off this machine: only it brings the account back if this "
                 "machine is lost",
                 key_file.string()});
  }
  if (const auto enrolled = account::enrol_local_node(session, own, home, request.data);
      !enrolled) {
    return enrolled.error();
  }
  return joined_event(visible_name(*request.new_account), made.value().account);
}

}  // namespace

Result<Event> join_home(const JoinRequest& request, EventQueue& events,
                        const std::stop_token& stop) {
  account::forget_cluster(request.data);  // An earlier attempt may have been at another server.
  const auto known = account::join_cluster(request.invitation, request.data, stop);
  const auto identity = known ? load_identity(request.data / "identity") : known.error();
  if (!identity) {
    return identity.error();
  }
  constexpr auto kind = directory::DeviceKind::home;
  const account::Joiner home{
      identity.value(), Role::home, kind,
      account::joining_device_name(request.home_name, kind, identity.value().id)};
  auto joined = request.new_account ? found_account(request, home, events, stop)
                                    : pair_home(request, home, events, stop);
  constexpr std::string_view no_flags = "# This home joined through libhearth-home.\n";
  const auto saved =
      joined ? write_file(request.data / cli::joined_file, no_flags, 0600) : joined.error();
  if (!saved) {
    return saved.error();
  }
  cli::end_standalone(request.data);
  return joined;
}

}  // namespace hearth::embed
