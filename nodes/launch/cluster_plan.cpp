#include "nodes/launch/cluster_plan.hpp"

#include "messages/seal/random.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/roles/roles.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/common/support/files/token_file.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/drills/network/host.hpp"
#include "nodes/launch/port_book.hpp"
#include "nodes/launch/test_ca.hpp"
#include "nodes/launch/tls_tools.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli::up {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view loopback = "127.0.0.1";
constexpr std::string_view home_name = "Demo home";

/// Browsers and curl resolve names below "localhost" by themselves (RFC 6761).
edge::EdgeService service_at(const seal::Endpoint& address) {
  return {"hearth.localhost", address.port};
}

/// Gathers the plan; the first error ends it.
class Planner {
 public:
  Planner(const Options& options, const DataFolder& folder, PortBook& book)
      : options_(options), folder_(folder), book_(book) {}

  /// The first of a region has number 1.
  Result<void> add_directory(const std::string& region, std::uint32_t number);
  Result<void> add_super_peer(const std::string& region, std::uint32_t number = 1);
  Result<void> add_home();
  Result<void> add_gateway();
  Result<void> add_page();
  /// Call it before `add_home`, which then adds the CA and turns HTTPS on.
  Result<void> add_edge();

  [[nodiscard]] ClusterPlan& plan() { return plan_; }
  [[nodiscard]] std::vector<seal::ListedNode>& nodes() { return nodes_; }

 private:
  struct Started {
    ProcessPlan plan;
    seal::Identity identity;
    std::string address;
  };
  /// In an emulated network, the home's loopback is not the visitor's.
  [[nodiscard]] bool has_sample_home() const { return options_.has_samples && !options_.subnet; }
  [[nodiscard]] std::string next_address();
  Result<Started> begin(const std::string& role, const std::string& region,
                        std::uint32_t number = 1);
  Result<seal::Endpoint> listen(Started& started, const std::string& purpose,
                                const std::string& flag);
  Result<TestCa> add_test_ca(const seal::Endpoint& edge_address);
  Result<void> turn_https_on(Started& home);

  const Options& options_;
  const DataFolder& folder_;
  PortBook& book_;
  ClusterPlan plan_;
  std::vector<seal::ListedNode> nodes_;
  std::size_t hosts_ = 0;  ///< Of the emulated network, this machine left out.
};

/// Host n + 1 of the emulated network is the n-th process.
std::string Planner::next_address() {
  return options_.subnet ? network::address_of(*options_.subnet, ++hosts_) : std::string(loopback);
}

Result<Planner::Started> Planner::begin(const std::string& role, const std::string& region,
                                        std::uint32_t number) {
  Started started;
  started.plan.role = role;
  started.plan.region = region;
  started.plan.name = region.empty() ? role
                      : number == 1  ? fmt::format("{}-{}", role, region)
                                     : fmt::format("{}{}-{}", role, number, region);
  started.plan.data = folder_.path() / started.plan.name;
  auto identity = init_node_folder(started.plan.data, role);
  if (!identity) {
    return identity.error();
  }
  started.identity = identity.value();
  started.plan.id = started.identity.id;
  started.address = next_address();
  auto admin = book_.choose(started.plan.name, "admin");
  if (!admin) {
    return admin.error();
  }
  started.plan.arguments = {role,          "--isolated",
                            "--data",      started.plan.data.string(),
                            "--admin",     fmt::format("{}:{}", started.address, admin.value()),
                            "--cluster",   (folder_.path() / "cluster.toml").string(),
                            "--node-list", (folder_.path() / "node_list").string(),
                            "--log-level", options_.log_level};
  if (role != "home" && role != "gateway" && !options_.store.empty()) {
    started.plan.arguments.insert(started.plan.arguments.end(), {"--store", options_.store});
  }
  if (!region.empty()) {
    started.plan.arguments.insert(started.plan.arguments.end(), {"--region", region});
  } else if (options_.drills && (role == "home" || role == "gateway")) {
    // All regions are equally near now, but a drill puts the household into the first.
    started.plan.arguments.insert(started.plan.arguments.end(),
                                  {"--region", nodes_.front().region});
  }
  return started;
}

/// Returns where others find it, which may be another place than where it listens.
Result<seal::Endpoint> Planner::listen(Started& started, const std::string& purpose,
                                       const std::string& flag) {
  auto port = book_.choose(started.plan.name, purpose);
  if (!port) {
    return port.error();
  }
  auto& arguments = started.plan.arguments;
  arguments.insert(arguments.end(), {flag, fmt::format("{}:{}", started.address, port.value())});
  return seal::Endpoint{started.address,
                        book_.advertised(started.plan.name, purpose, port.value())};
}

Result<void> Planner::add_directory(const std::string& region, std::uint32_t number) {
  auto started = begin("directory", region, number);
  if (!started) {
    return started.error();
  }
  // All directories share one folder here, so a copy of it has none that is older than the others.
  if (backup::is_copied_folder(started.value().plan.data)) {
    HEARTH_TRY(backup::forget_mark(started.value().plan.data));
  }
  auto control = listen(started.value(), "control", "--listen");
  if (!control) {
    return control.error();
  }
  seal::ListedNode node;
  node.keys = started.value().identity.keys;
  node.role = Role::directory;
  node.region = region;
  node.control = {control.value()};
  node.issues_tickets = true;
  nodes_.push_back(node);
  plan_.service.push_back(std::move(started.value().plan));
  return {};
}

Result<void> Planner::add_super_peer(const std::string& region, std::uint32_t number) {
  auto started = begin("super-peer", region, number);
  if (!started) {
    return started.error();
  }
  auto control = listen(started.value(), "control", "--listen");
  auto data = control ? listen(started.value(), "data", "--data-listen") : control;
  if (!data) {
    return data.error();
  }
  seal::ListedNode node;
  node.keys = started.value().identity.keys;
  node.role = Role::super_peer;
  node.region = region;
  node.control = {control.value()};
  node.data = {data.value()};
  nodes_.push_back(node);
  plan_.service.push_back(std::move(started.value().plan));
  return {};
}

Result<void> Planner::add_home() {
  auto started = begin("home", "");
  if (!started) {
    return started.error();
  }
  auto& arguments = started.value().plan.arguments;
  arguments.insert(arguments.end(), {"--name", std::string(home_name), "--manager",
                                     (folder_.path() / "owner").string()});
  arguments.insert(arguments.end(), {"--direct", options_.direct});
  if (has_sample_home()) {  // Windows of this machine stand in for a phone and a TV.
    arguments.insert(arguments.end(), {"--lan", std::string(loopback)});
  }
  if (options_.follow_symlinks) {
    arguments.emplace_back("--follow-symlinks");
  }
  if (!options_.sweep_period.empty()) {
    arguments.insert(arguments.end(), {"--sweep-period", options_.sweep_period});
  }
  for (const auto& folder : options_.media) {
    arguments.insert(arguments.end(), {"--media", folder.string()});
  }
  if (auto turned = plan_.edge ? turn_https_on(started.value()) : Result<void>(); !turned) {
    return turned;
  }
  plan_.household.push_back(std::move(started.value().plan));
  return {};
}

Result<void> Planner::add_gateway() {
  auto started = begin("gateway", "");
  if (!started) {
    return started.error();
  }
  plan_.http = options_.http;
  if (plan_.http.port == 0) {  // Chosen here, because others must know it before the gateway runs.
    auto port = book_.choose(started.value().plan.name, "http");
    if (!port) {
      return port.error();
    }
    plan_.http.port = port.value();
  }
  if (options_.subnet) {
    plan_.http.host = started.value().address;
  }
  auto& arguments = started.value().plan.arguments;
  arguments.insert(arguments.end(), {"--http", to_text(plan_.http), "--token-file",
                                     (folder_.path() / "token").string()});
  if (options_.has_samples && options_.direct == "off") {  // It would listen for homes in the LAN.
    arguments.insert(arguments.end(), {"--direct", "off"});
  }
  if (!options_.lan.dlna.empty()) {
    arguments.insert(arguments.end(), {"--dlna", options_.lan.dlna});
  }
  if (!options_.lan.dlna_profiles.empty()) {
    arguments.insert(arguments.end(), {"--dlna-profiles", options_.lan.dlna_profiles.string()});
  }
  // In a network the token travels in the clear: it must not open the account there.
  if (options_.subnet || is_loopback(plan_.http)) {
    arguments.insert(arguments.end(), {"--manager", (folder_.path() / "owner").string()});
  }
  plan_.household.push_back(std::move(started.value().plan));
  return {};
}

Result<void> Planner::add_page() {
  const std::string name(page_role);
  const auto port = book_.choose(name, "http");
  if (!port) {
    return port.error();
  }
  plan_.page = fmt::format("http://{}:{}", loopback, port.value());
  plan_.page_token = to_text(seal::random_id<NodeId>());
  HEARTH_TRY(write_file(folder_.path() / page_token_file, plan_.page_token + "\n", 0600));
  std::vector<std::string> arguments{"demo-page", "--data", folder_.path().string(), "--port",
                                     std::to_string(port.value())};
  if (has_sample_home()) {
    arguments.emplace_back("--sample-home");
  }
  plan_.household.push_back({name, name, "", "", std::move(arguments)});
  return {};
}

Result<TestCa> Planner::add_test_ca(const seal::Endpoint& edge_address) {
  const std::string name(test_ca_role);
  const auto acme = book_.choose(name, "acme");
  const auto management = acme ? book_.choose(name, "management") : acme;
  const auto dns = management ? book_.choose(name, "dns") : management;
  if (!dns) {
    return dns.error();
  }
  const TestCa ca{folder_.path() / name, acme.value(), management.value(), dns.value(),
                  edge_address};
  auto made = make_folder(ca.folder);
  made = made ? write_loopback_certificate(ca.server_certificate(), ca.server_key()) : made;
  if (!made) {
    return made.error();
  }
  plan_.service.push_back(
      {name,
       name,
       "",
       ca.folder,
       {"test-ca", "--data", ca.folder.string(), "--acme", std::to_string(ca.acme_port),
        "--management", std::to_string(ca.management_port), "--dns", std::to_string(ca.dns_port),
        "--edge-host", ca.edge.host, "--edge-port", std::to_string(ca.edge.port)}});
  return ca;
}

Result<void> Planner::add_edge() {
  auto started = begin("edge", "");
  const auto address = started ? listen(started.value(), "https", "--listen") : started.error();
  if (!address) {
    return address.error();
  }
  plan_.edge = EdgePlan{{}, address.value(), {}, {}};
  const auto& process = plan_.service.emplace_back(std::move(started.value().plan));
  return issue_edge_permit(plan_.service.front().data, process.id, service_at(address.value()),
                           process.data / edge_permit_file);
}

Result<void> Planner::turn_https_on(Started& home) {
  auto& path = *plan_.edge;
  const auto http = book_.choose(home.plan.name, "http");
  const auto ca = http ? add_test_ca(path.address) : http.error();
  if (!ca) {
    return ca.error();
  }
  path.url = edge::url_of(home.plan.id, service_at(path.address));
  path.ca = ca.value().trusted_root();
  path.home_http = {home.address, http.value()};
  home.plan.arguments.insert(
      home.plan.arguments.end(),
      {"--http", to_text(path.home_http), "--https", "--acme-directory", ca.value().directory_url(),
       "--acme-ca", ca.value().server_certificate().string()});
  // Pebble has forgotten the home's account, and without its root the certificate is of no use.
  if (!is_there(path.ca)) {
    std::error_code ignored;
    fs::remove_all(home.plan.data / "https", ignored);
  }
  return {};
}

/// The regions of the first start founded the accounts. Some may stay away, a majority may not;
/// others come after them, and their directories wait until an operator adds them. From then on
/// they may be needed too, so that who names no regions gets all.
Result<std::vector<std::string>> regions_in_order(const Options& options, PortBook& book) {
  const auto has = [](const std::vector<std::string>& regions, const std::string& region) {
    return std::find(regions.begin(), regions.end(), region) != regions.end();
  };
  const auto& wanted = options.regions;
  if (book.replicas.empty()) {
    book.replicas = wanted.empty() ? std::vector<std::string>{"eu", "us", "ap"} : wanted;
  }
  std::copy_if(
      wanted.begin(), wanted.end(), std::back_inserter(book.joined),
      [&](const auto& region) { return !has(book.replicas, region) && !has(book.joined, region); });
  const auto is_wanted = [&](const auto& region) { return wanted.empty() || has(wanted, region); };
  std::vector<std::string> regions;
  std::copy_if(book.replicas.begin(), book.replicas.end(), std::back_inserter(regions), is_wanted);
  if (regions.size() <= book.replicas.size() / 2) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("the accounts in {} began in {}: a majority of these must be in "
                             "--regions",
                             options.data.string(), fmt::join(book.replicas, ", "))};
  }
  std::copy_if(book.joined.begin(), book.joined.end(), std::back_inserter(regions), is_wanted);
  return regions;
}

/// Any of them may hold accounts by now: with fewer there might be no majority.
Result<std::uint32_t> directories_in_each(const Options& options, PortBook& book) {
  if (options.directories != 0 && options.directories < book.directories) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} has had {} directories in each region, and any may hold accounts: "
                             "--directories must be {} or more",
                             options.data.string(), book.directories, book.directories)};
  }
  book.directories = std::max({options.directories, book.directories, 1U});
  return book.directories;
}

/// One of each region before the second of any: where not all founders vote, each region does.
Result<void> add_processes(Planner& planner, const std::vector<std::string>& regions,
                           std::uint32_t directories, bool has_edge) {
  for (std::uint32_t number = 1; number <= directories; ++number) {
    for (const auto& region : regions) {
      if (auto added = planner.add_directory(region, number); !added) {
        return added;
      }
    }
  }
  for (const auto& region : regions) {
    if (auto added = planner.add_super_peer(region); !added) {
      return added;
    }
  }
  // With an edge there are always two super-peers, so that one of them can be killed.
  auto added =
      has_edge && regions.size() == 1 ? planner.add_super_peer(regions.front(), 2) : Result<void>();
  added = added && has_edge ? planner.add_edge() : added;
  added = added ? planner.add_home() : added;
  return added ? planner.add_gateway() : added;
}

/// The household's manager: commands take it with --data, and the gateway's page signs with it.
Result<void> make_owner(const fs::path& data) {
  const auto folder = DataFolder::open(data / "owner", "client");
  if (!folder) {
    return folder.error();
  }
  std::error_code ignored;
  fs::rename(data / "owner.key", data / "owner" / "identity", ignored);  // it was there before
  const auto keys = folder.value()->load_or_create_identity();
  return keys ? Result<void>() : keys.error();
}

Result<void> sign_and_save(const DataFolder& folder, std::vector<seal::ListedNode> nodes,
                           PortBook& book, WallTime now) {
  const auto cluster = folder.path() / trust::cluster_file;
  if (!is_there(cluster)) {
    if (auto made = trust::make_trust_root(folder.path(), "demo", Cluster{}.groups); !made) {
      return made.error();
    }
  }
  if (auto keys = load_or_create_identity(folder.path() / "recovery.key"); !keys) {
    return keys.error();
  }
  if (auto owner = make_owner(folder.path()); !owner) {
    return owner;
  }
  if (auto saved = book.save(folder.path() / "ports.toml"); !saved) {
    return saved;
  }
  const auto done = trust::sign_nodes(
      {cluster, folder.path() / trust::root_files.front(), folder.path() / "node_list"},
      std::move(nodes), now);
  return done ? Result<void>() : done.error();
}

}  // namespace

Result<ClusterPlan> prepare_cluster(const Options& options, const DataFolder& folder,
                                    WallTime now) {
  auto book = PortBook::load(folder.path() / "ports.toml");
  if (!book) {
    return book.error();
  }
  auto regions = regions_in_order(options, book.value());
  auto directories = regions ? directories_in_each(options, book.value()) : regions.error();
  if (!directories) {
    return directories.error();
  }
  Planner planner(options, folder, book.value());
  if (auto added = add_processes(planner, regions.value(), directories.value(), options.has_edge);
      !added) {
    return added.error();
  }
  if (auto added = options.drills ? planner.add_page() : Result<void>(); !added) {
    return added.error();
  }
  if (auto saved = sign_and_save(folder, std::move(planner.nodes()), book.value(), now); !saved) {
    return saved.error();
  }
  auto token = load_or_create_token(folder.path() / "token");
  if (!token) {
    return token.error();
  }
  planner.plan().token = token.value().text;
  return std::move(planner.plan());
}

Result<EnrolmentPlan> plan_enrolment(const fs::path& data, WallTime now) {
  auto cluster = load_cluster(data / "cluster.toml");
  auto signed_list =
      cluster ? load_current_node_list(data / "node_list", cluster.value(), now) : cluster.error();
  auto owner = load_identity(data / "owner" / "identity");
  auto recovery = load_identity(data / "recovery.key");
  auto home = load_identity(data / "home" / "identity");
  auto gateway = load_identity(data / "gateway" / "identity");
  for (const auto* keys : {&owner, &recovery, &home, &gateway}) {
    if (!*keys) {
      return keys->error();
    }
  }
  if (!signed_list) {
    return signed_list.error();
  }
  EnrolmentPlan plan;
  plan.node_list = std::move(signed_list.value().list);
  plan.household.account = "demo";
  plan.household.owner_name = "Owner";
  plan.household.owner = owner.value();
  plan.household.recovery = recovery.value().keys.signing;
  plan.household.devices = {
      {home.value().keys, directory::DeviceKind::home, std::string(home_name)},
      {gateway.value().keys, directory::DeviceKind::gateway, "Gateway"}};
  return plan;
}

}  // namespace hearth::cli::up
