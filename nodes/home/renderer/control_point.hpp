#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/dlna/glib_thread.hpp"
#include "nodes/home/dlna/lan_interface.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::renderer {

inline constexpr std::size_t renderers_max = 256;

/// A MediaRenderer as it describes itself. Its texts are bounded and have no control characters.
struct Renderer {
  std::string id = {};  ///< Its UDN without "uuid:".
  std::string name = {};
  std::string model = {};  ///< Manufacturer and model name.
  std::string address = {};
  std::string local_address = {};  ///< This computer's, in the renderer's subnet.
  std::string model_number = {};
  bool has_group_volume = false;
  std::string coordinator = {};  ///< The id of the speaker whose group it has joined, if any.
  std::vector<std::string> aliases = {};  ///< What else names it, such as a member of its group.
};

enum class Service : std::uint8_t { transport, rendering, connections, group_rendering };

struct Action {
  std::string name = {};
  /// In the order of the specification. InstanceID is put in front where the service has it.
  std::vector<std::pair<std::string, std::string>> arguments = {};
  std::vector<std::string> results = {};  ///< The names of the wanted output arguments.
  Service service = Service::transport;
  Millis deadline{5000};
};

/// One value for each of `Action::results`. It is empty if the renderer left the argument out.
using Outputs = std::vector<std::string>;

/// ControlPoint finds renderers and calls their actions with GUPnP on the GLib thread. It contacts
/// only addresses in the subnet in which a renderer announced itself.
///
/// Calls and callbacks are on the loop's thread. Destroy it after the loop has stopped, and before
/// the GLib thread.
class ControlPoint final {
 public:
  ControlPoint(http::EventLoop& loop, dlna::GlibThread& glib,
               std::function<void(const Renderer&)> on_found);
  ControlPoint(const ControlPoint&) = delete;
  ControlPoint& operator=(const ControlPoint&) = delete;
  ~ControlPoint();

  /// Every renderer that answers is reported, also one that was found before.
  void search(const std::vector<dlna::LanInterface>& lans);
  /// Errors: `unreachable` without an answer; `not_convertible` if the renderer refuses. An
  /// AVTransport action without results may also fail with `overloaded` if the renderer is busy,
  /// and with `outcome_unknown` if it gives no reason (UPnP error 501). The task keeps no
  /// reference to the arguments.
  Task<Outputs> call(const Renderer& target, const Action& action);
  /// Gives the minimum and the maximum of the volume, as the description of RenderingControl
  /// states them. Errors: `unreachable` and `not_convertible`.
  Task<Outputs> describe_volume(const Renderer& target);

 private:
  class Upnp;
  struct Pending {
    media::Reply<Outputs> reply;  ///< It ends a task, so it must stay on the loop's thread.
    std::shared_ptr<void> timer;
  };
  void finish(std::uint64_t number, const Result<Outputs>& outcome);

  http::EventLoop& loop_;
  dlna::GlibThread& glib_;
  std::function<void(const Renderer&)> on_found_;
  std::shared_ptr<Upnp> upnp_;  ///< Made by the first search, and used only on the GLib thread.
  std::map<std::uint64_t, Pending> pending_;
  std::uint64_t calls_ = 0;
};

[[nodiscard]] Error no_answer_from(const Renderer& target);

}  // namespace hearth::renderer
