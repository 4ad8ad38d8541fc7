#pragma once

#include "actors/visit/visit_policy.hpp"
#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/visit/folder_choice.hpp"
#include "nodes/home/visit/visit_source.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::visit {

struct VisitRequest {
  std::vector<ChosenFolder> folders = {};  ///< As `check_folders` takes them.
  Millis length = {};
  std::string interface = {};
  std::string name = {};  ///< What devices show. Empty: it is made from the home's name.
  std::vector<std::string> allowed = {};  ///< IPv4 addresses.
};

/// A visit in progress. Destroying it says byebye, cuts its streams, and drops its cache and the
/// key of its URLs.
struct Visit {
  std::string name;
  dlna::LanInterface lan;
  std::vector<ChosenFolder> folders;
  VisitPolicy policy;
  std::unique_ptr<dlna::MediaServer> server = {};
  std::shared_ptr<void> timer = {};
  Task<> homes_check = {};
};

/// VisitService runs at most one visit at a time. A visit is kept only in memory.
/// Use it on the loop's thread, and destroy it after the loop has stopped.
class VisitService final {
 public:
  struct Options {
    std::filesystem::path profiles_file = {};
    /// Returns the server of --dlna, or null. A visit on one of its interfaces is refused.
    std::function<dlna::MediaServer*()> permanent;
    std::function<void(const std::string& interface)> on_started;
    std::function<void()> on_ended;
    /// The name that the device at an address announces. Empty if it is unknown.
    std::function<std::string(const std::string& address)> announced_name;
    media::MediaSource* permanent_source = nullptr;  ///< What the server of --dlna shows.
  };

  VisitService(http::EventLoop& loop, dlna::GlibThread& glib, media::MediaSource& source,
               Options options);

  /// Errors: `in_use`, and those of `choose_lan`, `check_folders` and `allow`.
  Task<> start(VisitRequest request);
  /// `device` is an IPv4 address or a name. Errors: `not_found`, `value_invalid`, `limit_reached`.
  [[nodiscard]] Result<void> allow(const std::vector<std::string>& devices);
  void end(EndReason reason);

  /// The M3U URL of a container, from the visit's server or else from the permanent one.
  Task<std::string> m3u_url(NodeId home, ItemId container);

  /// Null if no visit runs.
  [[nodiscard]] const Visit* current();
  [[nodiscard]] std::optional<EndReason> last_end() const { return last_end_; }

 private:
  [[nodiscard]] Result<dlna::LanInterface> free_lan(const std::string& choice);
  [[nodiscard]] Result<void> begin(const VisitRequest& request, const FolderChoice& choice);
  [[nodiscard]] bool admit(const std::string& address, const std::string& user_agent);
  void observe();
  Task<> observe_homes();
  void tick();

  http::EventLoop& loop_;
  dlna::GlibThread& glib_;
  media::MediaSource& whole_;
  Options options_;
  VisitSource narrowed_;
  std::unique_ptr<Visit> visit_;
  std::optional<EndReason> last_end_;
};

/// The word for `reason` in the API and in logs.
[[nodiscard]] const char* end_word(EndReason reason);

}  // namespace hearth::visit
