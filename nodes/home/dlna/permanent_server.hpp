#pragma once

#include "nodes/home/dlna/approved_networks.hpp"
#include "nodes/home/dlna/household.hpp"
#include "nodes/home/dlna/media_server.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::dlna {

/// SettingSource tells where the setting `dlna` comes from, and so whether the owner may change it.
struct SettingSource {
  std::filesystem::path file = {};  ///< Remembers the choice. Empty: nothing is remembered.
  std::string fixed_by = {};        ///< The file or variable that sets it, if one does.
  bool is_flag = false;             ///< It replaces the remembered choice.
};

/// PermanentServer is the `MediaServer` for every device in the approved networks, which the owner
/// switches on and off. Use it as a `MediaServer`.
class PermanentServer final {
 public:
  /// They must outlive the server.
  struct Parts {
    http::EventLoop& loop;
    GlibThread& glib;
    media::MediaSource& source;  ///< It keeps to what `household` allows.
    Household& household;
    ApprovedNetworks& networks;
  };

  /// An empty interface in `options` means off. `has_visit` tells whether a visit runs.
  PermanentServer(const Parts& parts, MediaServerOptions options, std::function<bool()> has_visit);

  /// A remembered interface that does not exist is no error: the server waits for it.
  /// Errors: those of `MediaServer::start` and of writing.
  [[nodiscard]] Result<void> start(SettingSource source);
  /// Precondition: the choice is not fixed. Errors: `in_use` during a visit, and those of `start`.
  [[nodiscard]] Result<void> turn(bool is_on);

  /// The two calls below then hold for `other` too, because the owner means the network.
  void approve_along(ApprovedNetworks& other) { approvals_.push_back(&other); }
  /// Errors: `in_use` during a visit, and those of `ApprovedNetworks::approve`.
  [[nodiscard]] Result<void> approve_networks();
  [[nodiscard]] Result<void> forget_networks();
  [[nodiscard]] bool needs_approval() const { return !parts_.networks.waiting().empty(); }

  [[nodiscard]] Household& household() const { return parts_.household; }
  /// As `Household::lacks_choice`, and false while the server is off.
  Task<bool> lacks_folders() const;

  /// Null while it does not serve.
  [[nodiscard]] MediaServer* server() const { return server_.get(); }
  [[nodiscard]] bool is_on() const { return is_on_; }
  /// The interface that it serves, or would serve.
  [[nodiscard]] const std::string& interface() const { return options_.interface; }
  [[nodiscard]] const std::string& fixed_by() const { return setting_.fixed_by; }
  /// Why devices cannot find it although it is on, as "cause: remedy". Otherwise empty.
  [[nodiscard]] std::string problem() const;

 private:
  [[nodiscard]] Result<void> open();
  void open_when_possible();
  [[nodiscard]] bool recall();
  [[nodiscard]] Result<void> remember(bool is_on) const;

  Parts parts_;
  std::vector<ApprovedNetworks*> approvals_{&parts_.networks};
  MediaServerOptions options_;
  std::function<bool()> has_visit_;
  SettingSource setting_;
  bool is_on_ = false;
  std::unique_ptr<MediaServer> server_;
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::dlna
