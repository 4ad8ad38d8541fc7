#pragma once
// The data folder of `hearth up`: a throw-away trust root, the list of nodes that it signs, one
// folder for each process, and the household `demo`.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/common/account/enrolment.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/launch/options.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli::up {

/// One process to be started.
struct ProcessPlan {
  std::string name;  ///< Unique; also of its data folder.
  std::string role;
  std::string region;  ///< Empty where there is none.
  std::filesystem::path data;
  std::vector<std::string> arguments;  ///< Without the program's name.
  int netns = -1;                      ///< To run in, borrowed; -1: that of the supervisor.
  NodeId id = {};
};

/// The role of the throw-away CA's process, which is not a node.
inline constexpr std::string_view test_ca_role = "ca";
/// Likewise, of the process that serves the cluster's page.
inline constexpr std::string_view page_role = "page";
/// The file in the cluster's folder from which that process reads its token.
inline constexpr std::string_view page_token_file = "page_token";

[[nodiscard]] inline bool is_node(const ProcessPlan& process) {
  return process.role != test_ca_role && process.role != page_role;
}

/// How browsers reach the home.
struct EdgePlan {
  std::string url;
  seal::Endpoint address;
  std::filesystem::path ca;  ///< The root certificate that they have to trust.
  seal::Endpoint home_http;  ///< The home's local API.
};

struct ClusterPlan {
  std::vector<ProcessPlan> service;    ///< Directories, super-peers, edge, CA: these first.
  std::vector<ProcessPlan> household;  ///< Home, gateway and page, once the household is enrolled.
  seal::Endpoint
      http;  ///< Of the gateway: as in the options, but that port 0 became one of the book.
  std::string token;  ///< Opens the gateway.
  std::optional<EdgePlan> edge = {};
  std::string page = {};        ///< The URL of the cluster's page, if it serves one.
  std::string page_token = {};  ///< Opens that page, until this run ends.
};

/// Makes what is missing in `folder` and keeps what is there. `now` dates the node list.
/// Errors: those of `DataFolder::open` for each process; `value_invalid` when too few are left of
/// the regions that hold the accounts, or of the directories in each.
[[nodiscard]] Result<ClusterPlan> prepare_cluster(const Options& options, const DataFolder& folder,
                                                  WallTime now);

struct EnrolmentPlan {
  Household household;
  seal::NodeList node_list;
};

/// What is to be enrolled, as `prepare_cluster` left it in the folder `data`.
[[nodiscard]] Result<EnrolmentPlan> plan_enrolment(const std::filesystem::path& data, WallTime now);

}  // namespace hearth::cli::up
