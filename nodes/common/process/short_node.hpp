#pragma once
// A node for as long as a command lasts: a link on TCP that only dials, and a log in memory.

#include "actors/link/link_counters.hpp"
#include "actors/runtime/wiring.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"

#include <memory>
#include <string>
#include <vector>

namespace hearth::cli {

/// What `actors` borrow must outlive it.
class ShortNode final {
 public:
  /// With this, the node hands its list to every server that has an older one.
  struct Signed {
    Bytes list;
    std::vector<SigningKey> roots;
  };

  ShortNode(const seal::Identity& self, Role role, const seal::NodeList& nodes,
            std::vector<NodeActor> actors, Signed offered = {});
  ShortNode(const ShortNode&) = delete;
  ShortNode& operator=(const ShortNode&) = delete;
  ~ShortNode();  ///< Waits until the actors have ended.

  [[nodiscard]] const link::LinkCounters& counters() const;
  /// A sentence for each server that the link has rejected for its release.
  [[nodiscard]] std::vector<std::string> outdated_servers() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace hearth::cli
