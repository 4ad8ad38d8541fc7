#include "nodes/home/roles/home_join.hpp"

#include "messages/base/names.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/recovery_key.hpp"
#include "nodes/common/account/chain_memory.hpp"
#include "nodes/common/account/device_name.hpp"
#include "nodes/common/account/joined_cluster.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/home/backup/rejoin.hpp"
#include "nodes/home/roles/home_folder.hpp"

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

Result<JoinedAccount> pair_home(const fs::path& folder, const account::Joiner& home,
                                const JoinObserver& observer, const std::stop_token& stop) {
  HEARTH_TRY_VALUE(nodes, account::load_cluster_nodes({folder, {}, {}, {}, stop}));
  HEARTH_TRY_VALUE(joined, account::pair_with_account(home, nodes, observer.pairing, stop));
  return JoinedAccount{joined.account.name, joined.account.account};
}

/// An interrupted attempt may have created an account with the key in the file, so that key is
/// used again and never taken back.
account::NewAccount new_account_of(const JoinRequest& request, const account::OwnDevice& own) {
  const auto& file = request.recovery_key_file;
  const bool is_new = !is_there(file);
  const auto hand_out = [file, is_new] {
    const auto made =
        is_new ? write_file(file, seal::recovery_key_text(seal::random_secret()) + "\n", 0600)
               : Result<void>();
    return made ? stored_recovery_key(file) : made.error();
  };
  const auto take_back = [file, is_new] {
    if (std::error_code ignored; is_new) {
      fs::remove(file, ignored);
    }
  };
  return {*request.new_account,
          {own.identity.keys, directory::DeviceKind::manager, account::first_device_name({})},
          hand_out,
          take_back};
}

Result<JoinedAccount> found_account(const JoinRequest& request, const account::Joiner& home,
                                    const JoinObserver& observer, const std::stop_token& stop) {
  const auto& folder = request.manager;
  if (!is_there(folder / "chain") && !is_there(folder / "login")) {
    account::forget_cluster(folder);
  }
  HEARTH_TRY_VALUE(own, account::open_or_make_device(
                            {folder, {}, {}, invitation_text(request.invitation), stop}));
  own.memory.keep = [&](const chain::ChainPin& pin) {
    if (const auto saved = save_chain_pin(folder, pin); !saved) {
      observer.warning(saved.error());
    }
  };
  DirectorySession session(own.identity, Role::client, own.nodes, own.memory, stop);
  HEARTH_TRY_VALUE(made, account::open_new_account(session, own, new_account_of(request, own)));
  if (is_there(request.recovery_key_file)) {
    observer.account_created(request.recovery_key_file);
  }
  HEARTH_TRY(account::enrol_local_node(session, own, home, request.data));
  return JoinedAccount{visible_name(*request.new_account), made.account};
}

/// The manager beside a revoked home can enrol it anew, unless that is revoked too, or belongs to
/// another account or server. The account then gets a manager and a recovery key of its own.
Result<JoinedAccount> found_again(JoinRequest request, const account::Joiner& home,
                                  const JoinObserver& observer, const std::stop_token& stop) {
  auto joined = found_account(request, home, observer, stop);
  const auto code = joined ? ErrorCode::none : joined.error().code;
  if (request.manager != request.data / "manager" ||
      (code != ErrorCode::device_exists && code != ErrorCode::wrong_role &&
       code != ErrorCode::account_closed && code != ErrorCode::not_allowed)) {
    return joined;
  }
  const auto folder = request.data / backup::rejoin_folder;
  request.manager = folder / "new-manager";
  request.recovery_key_file =
      request.data / ("recovery-key-" + to_text(home.identity.id).substr(0, 8) + ".txt");
  HEARTH_TRY_VALUE(founded, found_account(request, home, observer, stop));
  std::error_code failed;
  fs::rename(request.manager, folder / "manager", failed);
  return failed ? file_error(failed.value(), request.manager, "cannot move") : Result(founded);
}

/// `folder` has the keys and the cluster with which the home joins.
Result<JoinedAccount> pair_or_found(const JoinRequest& request, const fs::path& folder,
                                    const JoinObserver& observer, const std::stop_token& stop) {
  HEARTH_TRY_VALUE(identity, load_identity(folder / "identity"));
  constexpr auto kind = directory::DeviceKind::home;
  const account::Joiner home{identity, Role::home, kind,
                             account::joining_device_name(request.home_name, kind, identity.id)};
  if (!request.new_account) {
    return pair_home(folder, home, observer, stop);
  }
  return folder == request.data ? found_account(request, home, observer, stop)
                                : found_again(request, home, observer, stop);
}

}  // namespace

Result<seal::SecretKey> stored_recovery_key(const fs::path& file) {
  constexpr std::size_t file_bytes_max = 1024;
  HEARTH_TRY_VALUE(text, read_trimmed_file(file, file_bytes_max));
  const auto key = seal::read_recovery_key(text);
  return key ? Result<seal::SecretKey>(*key)
             : Error{ErrorCode::already_exists,
                     file.string() + " holds no recovery key: move it aside"};
}

Result<void> join_home(const JoinSteps& steps, const std::stop_token& stop) {
  if (steps.is_standalone) {
    account::forget_cluster(steps.data);  // An earlier attempt may have been at another server.
  }
  HEARTH_TRY(account::join_cluster(steps.invitation, steps.data, stop));
  HEARTH_TRY(steps.enter_account());
  HEARTH_TRY(write_file(steps.data / joined_file, steps.flags, 0600));
  end_standalone(steps.data);
  return {};
}

Result<JoinedAccount> join_home(const JoinRequest& request, const JoinObserver& observer,
                                const std::stop_token& stop) {
  const bool is_revoked = backup::is_revoked(request.data);
  if (is_revoked) {
    HEARTH_TRY(backup::begin_rejoin(request.data));
  }
  const auto folder = is_revoked ? request.data / backup::rejoin_folder : request.data;
  Result<JoinedAccount> joined = JoinedAccount{};
  const auto enter = [&] {
    joined = pair_or_found(request, folder, observer, stop);
    return joined ? Result<void>() : joined.error();
  };
  constexpr auto no_flags = "# This home joined while it ran, so it has no flags.\n";
  HEARTH_TRY(join_home({folder, request.invitation, true, no_flags, enter}, stop));
  joined.value().has_new_keys = is_revoked;
  return joined;
}

}  // namespace hearth::cli
