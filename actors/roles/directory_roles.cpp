#include "actors/roles/directory_roles.hpp"

#include "actors/directory/avatar_machine.hpp"
#include "actors/directory/directory_machine.hpp"
#include "actors/replication/founding_members.hpp"
#include "actors/replication/replicas.hpp"
#include "actors/runtime/machine_actor.hpp"

#include <caf/actor_addr.hpp>
#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace hearth {

namespace {

using directory::AccountGroup;
using directory::DirectoryMachine;
using replication::GroupView;

/// Nothing for who is no founder: it would take itself for a member of a group that it is not in.
std::optional<replication::Configuration> first_configuration(const Membership& member,
                                                              std::uint32_t group) {
  const auto& founders = member.founders;
  if (std::find(founders.begin(), founders.end(), member.self.id) == founders.end()) {
    return std::nullopt;
  }
  return replication::founding_members(group, founders,
                                       replication::listed_directories(member.nodes));
}

/// Of their logs, by all groups together: there may be a thousand.
constexpr std::size_t log_bytes_kept = std::size_t{128} << 20U;

/// What the actors of a directory share.
struct Shared {
  PasswordPort passwords;
  std::function<void(TelemetryEvent)> emit;
  std::map<GroupId, std::shared_ptr<GroupView>> views;
  caf::actor replicas;
  std::shared_ptr<directory::MapView> map;
};

void open_groups(const Membership& member, const storage::LogReader& log, Shared& shared,
                 replication::ReplicasPorts& ports) {
  for (std::uint32_t number = 0; number < member.groups; ++number) {
    const GroupId group{number};
    auto view = std::make_shared<GroupView>(group, log);
    ports.groups.push_back({group, first_configuration(member, number), view});
    shared.views.emplace(group, std::move(view));
  }
}

NodeActor replicas_actor(const Membership& member, OperatorDoor door,
                         const DirectorySettings& settings, std::shared_ptr<Shared> shared) {
  return {"replicas",
          [member, door = std::move(door), options = settings.group, shared = std::move(shared)](
              caf::event_based_actor* root, const NodePorts& ports, const caf::actor& writer,
              const caf::actor& link) {
            auto borrowed = std::make_shared<replication::ReplicasPorts>();
            borrowed->self = member.self.id;
            open_groups(member, *ports.log, *shared, *borrowed);
            for (const auto& [group, view] : shared->views) {
              if (door.watch_leader) {
                door.watch_leader([view = view] { return view->leader(); });
              }
            }
            borrowed->listed = replication::listed_directories(member.nodes);
            borrowed->options = options;
            borrowed->log = ports.log;
            borrowed->writer = writer;
            borrowed->link = link;
            borrowed->failed = ports.failed;
            borrowed->answer = door.answer;
            borrowed->clock_ahead = door.clock_ahead;
            shared->replicas = root->spawn<caf::linked>(replication::replicas, std::move(borrowed));
            door.spawned(shared->replicas);
            return shared->replicas;
          }};
}

/// The port's way back to the group at `group`, which is known once the group is spawned.
std::function<void(directory::DerivePassword)> password_port(
    const PasswordPort& port, const std::shared_ptr<caf::actor_addr>& group) {
  return [port, group](directory::DerivePassword wanted) {
    port(std::move(wanted), [group](directory::PasswordDerived derived) {
      if (const auto actor = caf::actor_cast<caf::actor>(*group)) {
        send_external(actor, std::move(derived));
      }
    });
  };
}

/// One actor for each group, by its number.
std::vector<caf::actor> spawn_groups(caf::event_based_actor* root, const NodePorts& ports,
                                     const caf::actor& link, AccountGroup::Config config,
                                     const WallClock& clock, const Shared& shared) {
  std::vector<caf::actor> groups;
  for (const auto& [group, view] : shared.views) {
    config.group = group;
    const auto address = std::make_shared<caf::actor_addr>();
    groups.push_back(root->spawn<MachineActor, caf::linked>(
        any_machine(std::make_shared<AccountGroup>(config, clock),
                    password_port(shared.passwords, address)),
        MachinePorts{&view->reader, &view->door, shared.replicas, link, ports.failed,
                     shared.emit}));
    *address = groups.back().address();  // before it decides anything: it has not joined
    caf::send_as(groups.back(), shared.replicas, replication::JoinGroup{group});
  }
  return groups;
}

std::map<GroupId, directory::GroupPort> ports_of(const Shared& shared) {
  std::map<GroupId, directory::GroupPort> ports;
  for (const auto& [group, view] : shared.views) {
    ports.emplace(group,
                  directory::GroupPort{&view->reader, [view = view] { return view->leader(); },
                                       [view = view] { return view->recent_since(); },
                                       [view = view] { return view->applied(); }});
  }
  return ports;
}

AccountGroup::Config group_config(const Membership& member, const DirectorySettings& settings) {
  AccountGroup::Config config;
  config.self = member.self;
  config.map = std::make_shared<directory::MapView>(directory::founding_map(member.groups));
  config.accounts_held = settings.accounts_held.value_or(config.accounts_held);
  config.quota_bytes = member.quota_bytes;
  config.service = settings.service;
  config.is_root = settings.is_root;
  config.erasure_wait = settings.erasure_wait.value_or(config.erasure_wait);
  return config;
}

NodeActor accounts_actor(const Membership& member, const WallClock& clock,
                         const DirectorySettings& settings, std::shared_ptr<Shared> shared) {
  return {
      DirectoryMachine::name, [config = group_config(member, settings), nodes = member.nodes,
                               &clock, part = settings.presence_part, shared = std::move(shared)](
                                  caf::event_based_actor* root, const NodePorts& ports,
                                  const caf::actor& /*writer*/, const caf::actor& link) mutable {
        const auto views = shared->views;
        shared->map = config.map;
        config.leader_of = [views](GroupId group) {
          const auto view = views.find(group);
          return view == views.end() ? NodeId{} : view->second->leader();
        };
        DirectoryMachine::Config front{
            config.self, nodes, config.map, ports_of(*shared), config.quota_bytes, config.service};
        front.presence_part = part.value_or(front.presence_part);
        auto groups = spawn_groups(root, ports, link, config, clock, *shared);
        const auto hand_over = [groups = std::move(groups)](directory::ToGroup order) {
          caf::anon_send(groups.at(static_cast<std::uint32_t>(order.group)),
                         std::move(order.request));
        };
        shared->replicas = nullptr;  // an actor that holds another keeps it from ending
        return root->spawn<MachineActor, caf::linked>(
            any_machine(std::make_shared<DirectoryMachine>(std::move(front), clock), hand_over),
            MachinePorts{nullptr, nullptr, {}, link, ports.failed, shared->emit});
      }};
}

/// Spawned after the accounts actor, whose map it shares.
NodeActor avatars_actor(const WallClock& clock, directory::AvatarPort port,
                        std::shared_ptr<Shared> shared) {
  using directory::AvatarMachine;
  return {AvatarMachine::name, [&clock, port = std::move(port), shared = std::move(shared)](
                                   caf::event_based_actor* root, const NodePorts& ports,
                                   const caf::actor& /*writer*/, const caf::actor& link) {
            const auto address = std::make_shared<caf::actor_addr>();
            const auto ask_store = [port, address](directory::AvatarStoreRequest request) {
              port(std::move(request), [address](directory::AvatarStoreAnswer answer) {
                if (const auto actor = caf::actor_cast<caf::actor>(*address)) {
                  send_external(actor, std::move(answer));
                }
              });
            };
            auto machine = std::make_shared<AvatarMachine>(
                DirectoryMachine::Config{{}, {}, shared->map, ports_of(*shared)}, clock);
            auto actor = root->spawn<MachineActor, caf::linked>(
                any_machine(std::move(machine), ask_store),
                MachinePorts{nullptr, nullptr, {}, link, ports.failed});
            *address = actor.address();  // Its first request to the store follows a timer.
            return actor;
          }};
}

}  // namespace

std::vector<NodeActor> directory_actors(const Membership& member, const WallClock& clock,
                                        OperatorDoor door, PasswordPort passwords,
                                        const DirectorySettings& settings) {
  const auto shared = std::make_shared<Shared>();
  shared->passwords = std::move(passwords);
  shared->emit = door.emit;
  auto bounded = settings;
  bounded.group.bytes_kept = std::min(settings.group.bytes_kept, log_bytes_kept / member.groups);
  std::vector actors{replicas_actor(member, std::move(door), bounded, shared),
                     accounts_actor(member, clock, settings, shared)};
  if (settings.avatars) {
    actors.push_back(avatars_actor(clock, settings.avatars, shared));
  }
  return actors;
}

}  // namespace hearth
