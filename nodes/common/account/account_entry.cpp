#include "nodes/common/account/account_entry.hpp"

#include "messages/base/names.hpp"
#include "messages/directory/pairing_link.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/common/account/joined_cluster.hpp"
#include "nodes/common/account/pairing_wait.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <chrono>
#include <condition_variable>
#include <fmt/format.h>
#include <mutex>
#include <utility>

namespace hearth::cli::account {
namespace {

/// Returns false at `stop`.
bool pause_between_polls(const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, stop, Millis{1000}, [] { return false; });
  return !stop.stop_requested();
}

/// Whether the account was perhaps made is not known then.
bool may_have_happened(const Error& error) {
  return kind_of(error.code) == ErrorKind::transient;
}

/// The key is in the person's hands before the account is: none is ever without.
Result<directory::EventAppended> request_account(DirectorySession& session, const OwnDevice& own,
                                                 const NewAccount& wish) {
  const auto& device = wish.manager;
  const auto listed = session.ask<client::DevicesListed>(client::ListDevices{}, patience);
  if (listed || listed.error().code != ErrorCode::device_unknown) {
    return listed ? session.ask<directory::EventAppended>(
                        client::CreateAccount{wish.name, {}, device}, patience)
                  : Result<directory::EventAppended>(explained(listed.error(), "own account"));
  }
  for (const auto& name : {trimmed_name(wish.name), device.name}) {
    HEARTH_TRY(check_new_name(name));
  }
  HEARTH_TRY_VALUE(proof, sign_up_proof(own.nodes, own.folder->path(), own.identity.id));
  HEARTH_TRY_VALUE(key, wish.hand_out_key());
  auto made = session.ask<directory::EventAppended>(
      client::CreateAccount{wish.name, seal::signing_key_of(key), device, proof}, patience);
  if (!made && !may_have_happened(made.error())) {
    wish.take_back_key();
  }
  return made;
}

}  // namespace

Result<Joined> pair_with_account(const Joiner& joiner, const seal::NodeList& nodes,
                                 const std::function<void(const PairingPrompt&)>& show,
                                 const std::stop_token& stop) {
  DirectorySession session(joiner.identity, joiner.role, nodes, joiner.memory, stop);
  auto account = session.ask<client::DevicesListed>(client::ListDevices{}, patience);
  if (account) {
    return Joined{std::move(account.value()), true};
  }
  if (account.error().code != ErrorCode::device_unknown) {
    return explained(account.error(), "pairing");
  }
  HEARTH_TRY(check_new_name(joiner.name));
  auto end = std::chrono::steady_clock::now() + limits::pairing_life;
  PairingPorts ports;
  ports.ask = [&](const client::AccountRequest& request) {
    return session.answer_to(request, patience);
  };
  ports.show = [&](const directory::PairingOffered& offered) {
    const auto& [code, life_ms] = offered;
    const auto& keys = joiner.identity.keys;
    show({code, seal::key_words(keys),
          to_text(directory::PairingLink{code, seal::key_fingerprint(keys)}, joiner.page),
          Millis(life_ms)});
    end = std::chrono::steady_clock::now() + Millis(life_ms);
  };
  ports.pause = [&] {
    const bool has_time = std::chrono::steady_clock::now() < end;
    return pause_between_polls(stop) && has_time;
  };
  account = wait_for_pairing({{joiner.identity.keys, joiner.kind, joiner.name}}, ports);
  if (account) {
    return Joined{std::move(account.value()), false};
  }
  return account.error().code == ErrorCode::pairing_unknown
             ? Error{ErrorCode::timed_out, "pairing: " + account.error().detail}
             : explained(account.error(), "pairing");
}

Result<directory::EventAppended> open_new_account(DirectorySession& session, const OwnDevice& own,
                                                  const NewAccount& wish) {
  auto made = request_account(session, own, wish);
  if (made || (!made.error().detail.empty() && made.error().code != ErrorCode::unreachable)) {
    return made;
  }
  return explained(made.error(), fmt::format("account \"{}\"", printable(wish.name)));
}

Result<void> enrol_local_node(DirectorySession& session, const OwnDevice& own, const Joiner& node,
                              const std::filesystem::path& data) {
  // For `load_cluster_nodes`, which only loses a source of lists if the link cannot be made.
  const auto link = own.folder->path() / (node.role == Role::home ? "home" : "gateway");
  std::error_code ignored;
  std::filesystem::create_directory_symlink(data, link, ignored);
  const directory::Device device{node.identity.keys, node.kind, node.name};
  const auto enrolled =
      session.ask<directory::EventAppended>(client::EnrolDevice{device}, patience);
  return enrolled ? Result<void>() : explained(enrolled.error(), "adding this machine");
}

}  // namespace hearth::cli::account
