#pragma once

#include "messages/base/result.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/common/link/list_fetch.hpp"

#include <CLI/App.hpp>
#include <filesystem>
#include <string>

namespace hearth::cli {

/// What an operator has typed to choose a directory and an account.
struct AccountChoice {
  std::string data;
  std::string typed;  ///< See `meanings_of`.
  bool is_name = false;
};

void add_directory_option(CLI::App& command, std::string& data);
/// The account as an argument, --name and --data.
void add_account_choice(CLI::App& command, AccountChoice& choice);

/// SupportSession is a running directory of this machine, with what its folder says of the service.
struct SupportSession {
  ClusterClient client;
  std::filesystem::path folder;  ///< The directory's data folder.
  Cluster cluster;
  SignedList nodes;  ///< The newest list that the directory has stored.
  edge::EdgeService service;

  /// `data` may also be the folder of `hearth serve` or `hearth up`. It asks no other server.
  /// Errors: `wrong_role`, those of `ClusterClient::find` and of reading the cluster's files.
  [[nodiscard]] static Result<SupportSession> open(const std::string& data);

  /// The result has a subscriber. Errors: `account_unknown`, `value_invalid` (also if the words fit
  /// two accounts), those of `ClusterClient::support`.
  [[nodiscard]] Result<directory::SubscriberShown> find(const AccountChoice& choice) const;
  /// Likewise, but an account that was deleted or erased is `account_unknown`.
  [[nodiscard]] Result<directory::SubscriberShown> find_open(const AccountChoice& choice) const;
  /// The name for an order. What can only be a name is not looked up, so that the account's leader
  /// decides whether it exists.
  [[nodiscard]] Result<std::string> name_of(const AccountChoice& choice) const;
};

/// `error` with an explanation, if it came from another directory without one.
[[nodiscard]] Error with_explanation(Error error);

}  // namespace hearth::cli
