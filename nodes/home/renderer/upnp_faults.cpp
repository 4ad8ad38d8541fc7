#include "nodes/home/renderer/upnp_faults.hpp"

#include <array>

namespace hearth::renderer {

namespace {

struct Fault {
  std::optional<Service> service;  ///< Unset: every service.
  int number;
  FaultMeaning meaning;
};

constexpr std::array known_faults{
    Fault{{}, 401, {"invalid action"}},
    Fault{{}, 402, {"invalid arguments"}},
    Fault{{}, 501, {"action failed", ErrorCode::outcome_unknown}},
    Fault{{}, 600, {"argument value invalid"}},
    Fault{{}, 601, {"argument value out of range"}},
    Fault{{}, 602, {"optional action not implemented"}},
    Fault{{}, 603, {"out of memory", ErrorCode::outcome_unknown}},
    Fault{{}, 604, {"human intervention required; look at the device"}},
    Fault{{}, 605, {"string argument too long"}},
    Fault{{}, 606, {"action not authorized; allow this computer on the device"}},
    Fault{Service::transport, 701, {"transition not available", ErrorCode::overloaded}},
    Fault{Service::transport, 702, {"no contents"}},
    Fault{Service::transport, 703, {"read error"}},
    Fault{Service::transport, 704, {"format not supported for playback"}},
    Fault{Service::transport, 705, {"transport is locked", ErrorCode::overloaded}},
    Fault{Service::transport, 710, {"seek mode not supported"}},
    Fault{Service::transport, 711, {"illegal seek target"}},
    Fault{Service::transport, 712, {"play mode not supported"}},
    Fault{Service::transport, 714, {"illegal MIME type"}},
    Fault{Service::transport, 715, {"content busy", ErrorCode::overloaded}},
    Fault{Service::transport, 716, {"resource not found"}},
    Fault{Service::transport, 717, {"play speed not supported"}},
    Fault{Service::transport, 718, {"invalid instance ID"}},
    Fault{Service::rendering, 701, {"invalid name"}},
    Fault{Service::rendering, 702, {"invalid instance ID"}},
    Fault{Service::rendering, 703, {"invalid channel"}}};

}  // namespace

std::optional<FaultMeaning> meaning_of_fault(Service service, int number) {
  for (const auto& fault : known_faults) {
    if (fault.number == number && fault.service.value_or(service) == service) {
      return fault.meaning;
    }
  }
  return std::nullopt;
}

}  // namespace hearth::renderer
