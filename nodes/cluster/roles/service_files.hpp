#pragma once

#include "actors/directory/service_view.hpp"
#include "messages/base/result.hpp"

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <thread>

namespace hearth::cli {

/// What the directory in `data` has stored. It is empty if there is none, or it cannot be read.
[[nodiscard]] directory::ServiceRecord stored_service_record(const std::filesystem::path& data);

/// The files of the `hearth serve` in `server` by name, with the service's settings wherever its
/// own disagree, so that a restore does not spread one server's mistake. Errors: those of reading.
[[nodiscard]] Result<std::map<std::string, std::string>> agreed_server_files(
    const std::filesystem::path& server);

/// ServiceFiles does the blocking work for a directory's `ServiceView`, on threads of its own. It
/// stores the record in the file `service`, identifies the store, points the server to the
/// service's store, and logs who disagrees.
class ServiceFiles {
 public:
  /// `data` is the directory's folder, and `store` the location of its own store.
  ServiceFiles(const NodeId& self, std::filesystem::path data, std::string store);
  ServiceFiles(const ServiceFiles&) = delete;
  ServiceFiles& operator=(const ServiceFiles&) = delete;
  ~ServiceFiles();

  [[nodiscard]] const std::shared_ptr<directory::ServiceView>& view() const { return view_; }

 private:
  void save_record();
  void log_findings();
  void follow_store() const;

  NodeId self_;
  std::filesystem::path data_;
  std::string store_;
  directory::ServiceRecord saved_;
  std::shared_ptr<directory::ServiceView> view_;
  std::map<std::string, unsigned> looks_by_finding_;
  std::jthread saver_;
  std::jthread store_watcher_;  ///< A store that hangs must not hold up the record.
  std::jthread store_copier_;
};

}  // namespace hearth::cli
