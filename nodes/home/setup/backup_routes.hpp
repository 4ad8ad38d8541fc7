#pragma once

#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/setup/disk_reader.hpp"
#include "nodes/home/setup/manage_routes.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace hearth::setup {

/// BackupRoutes lists, makes, sends and restores a running home's backups. It answers on the loop's
/// thread, which never touches the backup disk.
class BackupRoutes final {
 public:
  BackupRoutes(const RunningHome& home, HomeSetup& setup);

  void show(const http::ExchangePtr& exchange);
  void back_up(const http::ExchangePtr& exchange) const;
  void choose_folder(const http::ExchangePtr& exchange);
  void download(const http::ExchangePtr& exchange);
  /// Verifies the backup while the home still serves, so that a bad one interrupts nothing.
  void restore(const http::ExchangePtr& exchange);
  void show_restore(const http::ExchangePtr& exchange) const;

 private:
  struct Download {
    std::shared_ptr<UniqueFd> file;
    std::string name;
    std::uint64_t bytes_left = 0;
  };
  void send_rest(const http::ExchangePtr& exchange, Download download);

  RunningHome home_;
  HomeSetup& setup_;
  DiskReader disk_;
  DiskReader verifier_;
  gateway::AccountThread changes_;
};

}  // namespace hearth::setup
