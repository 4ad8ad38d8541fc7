#pragma once

#include "nodes/home/dlna/glib_thread.hpp"
#include "nodes/home/dlna/lan_interface.hpp"

#include <memory>
#include <string>

namespace hearth::dlna {

/// SsdpAnnouncer announces one device on one interface and answers searches for it, with GSSDP.
/// Its methods only post to the GLib thread, which must outlive it.
class SsdpAnnouncer {
 public:
  SsdpAnnouncer(GlibThread& glib, LanInterface interface, std::string uuid, std::string location);
  SsdpAnnouncer(const SsdpAnnouncer&) = delete;
  SsdpAnnouncer& operator=(const SsdpAnnouncer&) = delete;
  /// Says byebye.
  ~SsdpAnnouncer();

  /// Call it once a second. It tries again if the SSDP port could not be opened.
  void tick();
  /// Says byebye and alive, which makes devices read the server anew.
  void announce_again();

 private:
  class State;

  GlibThread& glib_;
  std::shared_ptr<State> state_;
};

}  // namespace hearth::dlna
