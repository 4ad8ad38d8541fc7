#pragma once

#include "actors/client/client_ports.hpp"
#include "actors/client/manager_machine.hpp"
#include "actors/home/home_ports.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/network/address.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::stress {

struct Device {
  seal::Identity identity;
  std::string region;
  std::size_t number = 0;  ///< Devices with consecutive numbers take the source addresses in turn.
};

/// A node that runs until this handle is dropped. None of its callbacks is called after that.
template <class Input>
class HostedNode {
 public:
  HostedNode() = default;
  HostedNode(const HostedNode&) = delete;
  HostedNode& operator=(const HostedNode&) = delete;
  virtual ~HostedNode() = default;

  virtual void post(Input input) = 0;
};

struct Attachment {
  bool is_attached = false;             ///< To at least one super-peer.
  ErrorCode refusal = ErrorCode::none;  ///< The last answer of a super-peer.
};

/// NodeHost runs thousands of nodes on one actor system. Each has the product's machine and link,
/// and a log in memory that starts empty. Use it on the thread of `loop`, which also runs all
/// callbacks. Its destructor waits for the actors, so drop every node first.
class NodeHost {
 public:
  template <class Output>
  using Callback = std::function<void(Output)>;

  NodeHost(http::EventLoop& loop, FetchedCluster cluster,
           const std::vector<SocketAddress>& sources);
  NodeHost(const NodeHost&) = delete;
  NodeHost& operator=(const NodeHost&) = delete;
  ~NodeHost();

  [[nodiscard]] std::unique_ptr<HostedNode<client::AccountCommand>> start_manager(
      const Device& device, Callback<client::AccountAnswer> on_answer);
  [[nodiscard]] std::unique_ptr<HostedNode<client::UiQuestion>> start_client(
      const Device& device, Callback<client::UiAnswer> on_answer);
  [[nodiscard]] std::unique_ptr<HostedNode<home::HomeExternal>> start_home(
      const Device& device, const std::string& media_folder, Callback<home::HomeCommand> on_command,
      Callback<Attachment> on_attachment);

  /// Calls `done` once the actors' thread has got to a job that is queued now.
  void await_actors(std::function<void()> done);

 private:
  struct State;
  template <class External>
  class Node;
  std::unique_ptr<State> state_;
};

}  // namespace hearth::stress
