#include "sim/world/world.hpp"

#include "actors/directory/directory_machine.hpp"
#include "messages/base/check.hpp"
#include "messages/base/invariant.hpp"
#include "sim/disk/memory_node_disk.hpp"
#include "sim/disk/rocks_node_disk.hpp"
#include "sim/world/folder_tree.hpp"
#include "sim/world/sim_edge.hpp"
#include "storage/rocks_event_log.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;
using Place = drill::Role;

constexpr Millis restart_first{200};
constexpr unsigned doublings_max = 5;
constexpr double real_seals = 0.1;
/// An account for each would double the cost of a big world, and no super-peer would notice.
constexpr std::uint32_t dormant_homes_per_account = 7;
constexpr std::string_view owner_prefix = "owner/";

seal::SecretKey drawn_secret(Random& random) {
  std::array<std::uint8_t, 32> bytes{};
  for (auto& byte : bytes) {
    byte = static_cast<std::uint8_t>(random.below(256));
  }
  return seal::SecretKey(bytes);
}

/// Some disks flush and compact often, so that crashes find them at it; most as seldom as may be.
/// The accounts of a big world would be compacted all the time: its disks are as deployed ones.
std::size_t write_buffer_of(Random random, std::uint32_t homes) {
  constexpr auto smallest = RocksNodeDisk::write_buffer_bytes_min;
  constexpr std::uint32_t many_homes = 500;
  if (homes >= many_homes) {
    return storage::RocksOptions{}.write_buffer_bytes;
  }
  return random.chance(0.2) ? smallest : 32 * smallest;
}

bool is_service(Place role) {
  return role == Place::directory || role == Place::super_peer;
}

/// The topology's nodes, and then a client for each account of `dormant_homes`.
std::vector<drill::Node> nodes_with_owners(const drill::Topology& topology,
                                           std::uint32_t dormant_homes) {
  auto specs = drill::nodes_of(topology);
  for (std::uint32_t i = 0; i * dormant_homes_per_account < dormant_homes; ++i) {
    specs.push_back({fmt::format("{}{}", owner_prefix, i + 1), Place::client,
                     topology.regions[i % topology.regions.size()]});
  }
  return specs;
}

void join_lan(Network& network, HostId host, std::uint32_t lan) {
  const auto number = static_cast<std::uint32_t>(host);
  network.routes().join_lan(host, lan);
  network.set_address(host, fmt::format("10.{}.{}.{}", lan, number / 250, 1 + (number % 250)));
}

}  // namespace

std::string host_name_of(const drill::Node& node) {
  auto name = node.name;
  std::replace(name.begin(), name.end(), '/', '.');
  return name;
}

seal::ListedNode listed(const drill::Node& node, const seal::Identity& identity) {
  seal::ListedNode entry;
  entry.keys = identity.keys;
  entry.role = node.role == Place::directory ? Role::directory : Role::super_peer;
  entry.region = node.region;
  entry.control = {{host_name_of(node), control_port}};
  if (node.role == Place::super_peer) {
    entry.data = {{host_name_of(node), data_port}};
  }
  entry.issues_tickets = node.role == Place::directory;
  return entry;
}

World::World(const WorldOptions& options, Observer& observer)
    : options_(options),
      random_(options.seed),
      entropy_(random_.fork("entropy")),
      engine_(random_.fork("order")),
      network_(engine_, random_.fork("network")),
      node_world_{&engine_,       &network_,         &filters_, &trace_, &observer,
                  options.limits, &options_.profile, {},        {}},
      keys_(random_.fork("keys")),
      root_([this] {
        auto random = random_.fork("root");
        return drawn_secret(random);
      }()),
      operator_(
          engine_, options.groups,
          [this](const auto& wanted, auto answered) { return order(wanted, std::move(answered)); },
          [this](const replication::MemberGoal& goal) {
            if (goal.kind == replication::GoalKind::replace) {
              strike(goal.leaves);
            }
          }) {
  set_invariant_seed(options.seed);
  if (!options.real_seal.value_or(random_.fork("seal").chance(real_seals))) {
    light_seal_.emplace();
  }
  node_world_.lists.roots = {seal::signing_key_of(root_)};
  engine_.watch = [this](const Engine::Step& step, const auto& text) {
    trace_.step(engine_.now(), step.drawn, step.ready, text);
  };
  node_world_.failed = [this](const std::string& node, const Error& why) { on_failed(node, why); };
  node_world_.download = [this](HostId from, const seal::NodeList& known) {
    return download_list(from, known);
  };
  network_.routes().set_distances(options_.topology);
  add_nodes();
  found_households();
}

World::~World() {
  for (auto& node : nodes_) {
    keep_down(*node);
    node->crash();
  }
  nodes_.clear();
}

std::uint32_t World::homes_in_use() const {
  const auto homes = options_.topology.homes;
  return homes > options_.dormant_homes ? homes - options_.dormant_homes : std::min(homes, 1U);
}

void World::add_nodes() {
  const auto specs = nodes_with_owners(options_.topology, options_.topology.homes - homes_in_use());
  std::vector<seal::Identity> identities;
  list_.lease = options_.list_lease;
  for (const auto& spec : specs) {
    identities.push_back(draw_identity());
    if (is_service(spec.role)) {
      list_.nodes.push_back(listed(spec, identities.back()));
    }
  }
  signed_list_ = sign_list(list_);
  std::vector<NodeId> directories;
  for (const auto& directory : replication::listed_directories(list_)) {
    directories.push_back(directory.node);
  }
  std::uint32_t homes = 0;
  for (std::size_t i = 0; i < specs.size(); ++i) {
    const auto& spec = specs[i];
    NodeParts parts;
    parts.spec = spec;
    parts.host = network_.add_host(host_name_of(spec), spec.region, !is_server(spec.role));
    if (options_.lans > 0 && !is_server(spec.role)) {
      const auto lan = random_.fork("lan", i).between(1, options_.lans);
      join_lan(network_, parts.host, static_cast<std::uint32_t>(lan));
    }
    parts.member = {identities[i], list_, spec.region, directories, options_.groups};
    parts.member.quota_bytes = options_.limits.quota_bytes;
    parts.signed_list = signed_list_;
    parts.link_seed = random_.fork("link", i).next();
    auto disk = random_.fork("disk", i);
    const bool rocks = is_service(spec.role) ||
                       (spec.role == Place::home && homes < options_.topology.rocks_homes);
    if (rocks && options_.rocks) {
      const auto buffer = write_buffer_of(disk.fork("write buffer"), options_.topology.homes);
      parts.disk = std::make_unique<RocksNodeDisk>(engine_, std::move(disk), buffer);
    } else {
      parts.disk = std::make_unique<MemoryNodeDisk>(engine_, std::move(disk));
    }
    if (spec.role == Place::home) {
      const auto files = homes < homes_in_use() ? options_.files_per_home : 1;
      parts.media =
          std::make_unique<Media>(++homes, files, options_.bytes_per_file,
                                  draw_folder_tree(random_.fork("folders", i), options_.folders));
    }
    network_.set_service(parts.host, service_times(spec.role));
    parts.disk->faults().set(disk_times());
    parts.manages = spec.role == Place::client;
    parts.only_manages = spec.name.starts_with(owner_prefix);
    parts.serves_browsers = spec.role == Place::home && options_.topology.servers(Place::edge) > 0;
    nodes_.push_back(std::make_unique<SimNode>(node_world_, std::move(parts)));
    if (spec.role == Place::edge) {
      nodes_.back()->permit_edge(edge_domain, identities.front());
    }
    by_name_.emplace(spec.name, nodes_.back().get());
    by_role_[spec.role].push_back(nodes_.back().get());
    by_id_.emplace(nodes_.back()->id(), nodes_.back().get());
  }
}

/// As many households as there are clients and homes for: client and home number n are of
/// household n modulo their count. If the options give a count, each household gets one home and
/// one client, and the others are drawn.
void World::found_households() {
  const auto& topology = options_.topology;
  const auto most = std::max(1U, std::min(homes_in_use(), topology.clients));
  const bool is_drawn = options_.households > 0;
  const auto count = is_drawn ? std::min(options_.households, most) : most;
  auto random = random_.fork("households");
  const auto household_for = [&](std::size_t number) {
    return is_drawn && number >= count ? random.below(count) : number % count;
  };
  households_.resize(count);
  std::size_t homes = 0;
  std::size_t clients = 0;
  std::size_t dormant = 0;
  std::size_t owners = 0;
  const auto join = [this](SimNode& member, std::size_t number) -> Household& {
    households_.resize(std::max(households_.size(), number + 1));
    household_by_node_[&member] = number;
    return households_[number];
  };
  for (auto& node : nodes_) {
    if (node->spec().role == Place::home && homes < homes_in_use()) {
      join(*node, household_for(homes++)).homes.push_back(node.get());
    } else if (node->spec().role == Place::home) {
      join(*node, count + (dormant++ / dormant_homes_per_account)).homes.push_back(node.get());
    } else if (node->name().starts_with(owner_prefix)) {
      join(*node, count + owners++).clients.push_back(node.get());
    } else if (!is_server(node->spec().role)) {
      join(*node, household_for(clients++)).clients.push_back(node.get());
    }
  }
  for (std::size_t i = 0; i < households_.size(); ++i) {
    households_[i].is_away = i >= count;
    households_[i].account = "household" + std::to_string(i + 1);
    if (!households_[i].clients.empty()) {
      households_[i].founder = households_[i].clients.front()->id();
    }
    auto keys = random_.fork("recovery", i);
    const auto signing = drawn_secret(keys);
    households_[i].recovery = seal::Identity::from_secrets(signing, drawn_secret(keys));
  }
}

ServiceTimes World::service_times(drill::Role role) const {
  const auto& profile = options_.profile;
  ServiceTimes times;
  times.chunk = std::chrono::nanoseconds(profile.piece_ns);
  // An edge saves this on a call that it refuses, and pays it for one that it routes.
  const auto saved = role == Place::edge ? profile.accept_ns - profile.refusal_ns : 0;
  times.accept = std::chrono::nanoseconds(profile.accept_ns - saved);
  times.connection = std::chrono::nanoseconds(profile.connection_ns + profile.session_ns + saved);
  times.nanoseconds_per_byte = profile.byte_ns;
  return times;
}

DiskTimes World::disk_times() const {
  const auto& profile = options_.profile;
  return {std::chrono::microseconds(profile.sync_least_us),
          std::chrono::microseconds(profile.sync_most_us), profile.slow_sync_ratio,
          static_cast<unsigned>(profile.slow_sync_factor)};
}

SimNode* World::find(std::string_view name) {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : found->second;
}

SimNode* World::find(const NodeId& id) {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : found->second;
}

SimNode* World::leader_of(GroupId group) {
  for (const auto& node : nodes_) {
    const auto* directory = node->machine<directory::DirectoryMachine>();
    auto* leader = directory == nullptr ? nullptr : find(directory->leader_of(group));
    if (leader != nullptr && leader->up()) {
      return leader;
    }
  }
  return nullptr;
}

const Household& World::household_of(const SimNode& node) const {
  const auto number = household_by_node_.at(&node);
  return number < households_.size() ? households_[number] : away_[number - households_.size()];
}

/// These households and their clients are the last of their kind.
void World::send_owners_away() {
  const auto first = std::ranges::find(households_, true, &Household::is_away);
  away_.insert(away_.end(), first, households_.end());
  households_.erase(first, households_.end());
  while (away_owners_.size() < away_.size()) {
    keep_down(*nodes_.back());
    nodes_.back()->crash();
    away_owners_.push_back(std::move(nodes_.back()));
    nodes_.pop_back();
    by_role_[Place::client].pop_back();
  }
}

void World::boot_all() {
  for (auto& node : nodes_) {
    node->boot();
  }
}

WallTime World::end_of_list() const {
  const auto passed = std::chrono::duration_cast<Millis>(engine_.now().time_since_epoch());
  return SimClock::beginning + passed +
         (list_.is_delegated() ? list_.lease : std::chrono::days(30));
}

seal::Identity World::draw_identity() {
  const auto signing = drawn_secret(keys_);
  return seal::Identity::from_secrets(signing, drawn_secret(keys_));
}

void World::begin_afresh(SimNode& client) {
  client.crash();
  const auto identity = draw_identity();
  client.renew(identity);
  by_id_.emplace(identity.id, &client);
  client.boot();
}

void World::on_failed(const std::string& name, const Error& why) {
  failures_.push_back({engine_.now(), name, why});
  node_world_.observer->node_failed(name, why);
  auto& restarts = restarts_[name];
  const auto pause = restart_first * (1U << std::min(restarts++, doublings_max));
  engine_.befall(pause, [this, name] {
    auto* node = find(name);
    if (stay_down_.count(node) == 0) {
      node->boot();
    }
  });
}

bool World::run_until(Instant end, const std::function<bool()>& done) {
  constexpr std::uint64_t steps_between_looks = 64;
  for (std::uint64_t i = 0;; ++i) {
    if (i % steps_between_looks == 0 && done()) {
      return true;
    }
    if (!engine_.step(end)) {
      return done();
    }
  }
}

void World::run_for(std::chrono::nanoseconds time) {
  const auto end = engine_.now() + time;
  while (engine_.step(end)) {
  }
}

}  // namespace hearth::sim
