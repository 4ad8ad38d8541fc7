#pragma once
// One node: the same tree of actors in a process and in the simulator. Only the ports differ.

#include "actors/link/link_maker.hpp"
#include "actors/runtime/any_machine.hpp"
#include "actors/runtime/log_door.hpp"

#include <any>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth {

/// What a node borrows from its world. All of it outlives the actors.
struct NodePorts {
  LinkMaker link;
  storage::EventLog* log = nullptr;          ///< Null: a node without durable state.
  LogDoor* door = nullptr;                   ///< With `log`.
  std::function<void(const Error&)> failed;  ///< Why the node is about to stop. Any thread.
};

/// One domain actor of a node.
struct NodeActor {
  std::string name;
  std::function<caf::actor(caf::event_based_actor* root, const NodePorts& ports,
                           const caf::actor& writer, const caf::actor& link)>
      spawn;
};

/// An actor around `machine`. `spawned` gets the handle for external inputs, on the root's thread.
[[nodiscard]] NodeActor node_actor(std::shared_ptr<AnyMachine> machine,
                                   std::function<void(caf::actor)> spawned);

/// Likewise. `command` is the node's port for the machine's orders and must not block.
template <class M>
[[nodiscard]] NodeActor node_actor(std::shared_ptr<M> machine,
                                   std::function<void(typename M::Command)> command,
                                   std::function<void(caf::actor)> spawned = {}) {
  return node_actor(any_machine(std::move(machine), std::move(command)), std::move(spawned));
}

/// Sends the actor of a machine its `External`. Any thread.
void send_external(const caf::actor& actor, std::any input);

/// The machine that `actor` runs. Null if it is another kind of actor, or has ended. Only a
/// simulation may look at it, between two messages.
[[nodiscard]] const AnyMachine* machine_of(const caf::actor& actor);

/// Spawns the node and returns its root, which takes newer node lists (`link::OfferNodeList`).
/// Whoever of the tree dies, the whole node dies: a restart
/// from the log is the only recovery that is tested, so it is the only one there is.
[[nodiscard]] caf::actor spawn_node(caf::actor_system& system, NodePorts ports,
                                    std::vector<NodeActor> actors);

}  // namespace hearth
