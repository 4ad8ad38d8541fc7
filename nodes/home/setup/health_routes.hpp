#pragma once

#include "nodes/common/http/task.hpp"
#include "nodes/home/setup/disk_reader.hpp"
#include "nodes/home/setup/manage_routes.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::setup {

/// HealthRoutes tells an owner what is wrong with their home. It has no checks of its own: it
/// shows those of the running home and of `hearth doctor`, each with a sentence for a household.
class HealthRoutes final {
 public:
  HealthRoutes(const RunningHome& home, std::filesystem::path data, Upkeep& upkeep);

  /// What the home knows already, and whether its backup folder is there. It is quick, so the app
  /// may ask at any time.
  void show(const http::ExchangePtr& exchange);
  /// Runs `hearth doctor`. Requests that come meanwhile get the same answer.
  void run_doctor(const http::ExchangePtr& exchange);
  /// Changes to a newly installed program without waiting until nothing plays.
  void restart(const http::ExchangePtr& exchange);

 private:
  struct OnDisk {
    std::string missing_backups;
    std::vector<std::string> choices;
  };

  Task<OnDisk> read_on_disk();
  Task<http::Response> report();

  RunningHome home_;
  std::filesystem::path data_;
  Upkeep& upkeep_;
  DiskReader backup_disk_;
  DiskReader doctor_;
  std::vector<http::ExchangePtr> waiting_;
};

}  // namespace hearth::setup
