#include "nodes/cli/support/support_session.hpp"

#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/support/typed_account.hpp"
#include "nodes/cluster/roles/service_files.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::cli {
namespace {

/// Of several directories in `data`, one that runs.
Result<LocalNode> directory_in(const std::string& data) {
  // Without a folder, the client refuses the directories of several clusters.
  HEARTH_TRY_VALUE(client, ClusterClient::find(data));
  HEARTH_TRY_VALUE(nodes,
                   find_local_nodes(data.empty() ? client.folders().front().string() : data));
  std::erase_if(nodes, [](const LocalNode& node) { return node.role != "directory"; });
  if (nodes.empty()) {
    return Error{ErrorCode::wrong_role, data + " has no directory: name a directory's data folder"};
  }
  const auto running = std::ranges::find_if(nodes, [](auto& each) { return is_in_use(each.data); });
  return running == nodes.end() ? nodes.front() : *running;
}

Result<std::vector<directory::FindSubscriber>> meanings_in(const AccountChoice& choice,
                                                           const edge::EdgeService& service) {
  return choice.is_name ? meaning_as_name(choice.typed) : meanings_of(choice.typed, service.domain);
}

Result<directory::SubscriberShown> search(const ClusterClient& client,
                                          directory::FindSubscriber question) {
  while (true) {
    auto shown = client.support<directory::SubscriberShown>(question);
    if (!shown || shown.value().subscriber) {
      return shown;
    }
    question.bucket = shown.value().bucket;
  }
}

}  // namespace

void add_directory_option(CLI::App& command, std::string& data) {
  command.add_option("--data", data,
                     "Data folder of a directory or server [one of yours that runs]");
}

void add_account_choice(CLI::App& command, AccountChoice& choice) {
  command
      .add_option("account", choice.typed,
                  "Its name or id, its short address, or a link, address or id of one of its homes")
      ->required();
  command.add_flag("--name", choice.is_name, "Take it as a name, whatever it looks like");
  add_directory_option(command, choice.data);
}

Result<SupportSession> SupportSession::open(const std::string& data) {
  HEARTH_TRY_VALUE(node, directory_in(data));
  HEARTH_TRY_VALUE(client, ClusterClient::find(data.empty() ? "" : node.data));
  HEARTH_TRY_VALUE(cluster, load_cluster(node.cluster_file));
  HEARTH_TRY_VALUE(filed, load_node_list(node.node_list, cluster));
  return SupportSession{std::move(client), node.data, cluster,
                        newest_node_list(filed, node.data, cluster),
                        stored_service_record(node.data).edges};
}

Result<directory::SubscriberShown> SupportSession::find(const AccountChoice& choice) const {
  HEARTH_TRY_VALUE(meanings, meanings_in(choice, service));
  Result<directory::SubscriberShown> found = Error{};
  for (const auto& meaning : meanings) {
    auto shown = search(client, meaning);
    if (!shown && shown.error().code != ErrorCode::account_unknown) {
      return shown;
    }
    // Anybody may name an account like another's label, to have the wrong one suspended.
    if (found && shown && found.value().subscriber->account != shown.value().subscriber->account) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("this is the name of one account, and belongs to the account '{}' "
                               "too: add --name for the first, or give the second's name",
                               printable(shown.value().subscriber->name))};
    }
    if (shown || !found) {
      found = std::move(shown);
    }
  }
  return found;
}

Result<directory::SubscriberShown> SupportSession::find_open(const AccountChoice& choice) const {
  HEARTH_TRY_VALUE(shown, find(choice));
  if (const auto state = shown.subscriber->state; shown.subscriber->name.empty()) {
    return Error{ErrorCode::account_unknown, state == directory::SubscriberState::erased
                                                 ? "this account was erased by an operator"
                                                 : "this account was deleted by its household"};
  }
  return std::move(shown);
}

Result<std::string> SupportSession::name_of(const AccountChoice& choice) const {
  HEARTH_TRY_VALUE(meanings, meanings_in(choice, service));
  if (meanings.size() == 1 && !meanings.front().name.empty()) {
    return meanings.front().name;
  }
  HEARTH_TRY_VALUE(shown, find_open(choice));
  return shown.subscriber->name;
}

Error with_explanation(Error error) {
  if (error.detail.empty()) {
    error.detail = explanation_of(error.code);
  }
  return error;
}

}  // namespace hearth::cli
