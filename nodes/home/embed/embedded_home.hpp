#pragma once

#include "nodes/home/embed/event_queue.hpp"
#include "nodes/home/embed/home_join.hpp"
#include "nodes/home/embed/home_thread.hpp"
#include "nodes/home/embed/host_options.hpp"

#include <filesystem>
#include <hearth/home.h>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace hearth::embed {

/// See `hearth_status`.
struct Status {
  /// What is known only of a running home.
  struct Live {
    cli::HomeAddress address;
    home::ScanProgress scan;
    bool is_online = false;
  };

  hearth_state state = HEARTH_STATE_STOPPED;
  hearth_membership membership = HEARTH_MEMBERSHIP_STANDALONE;
  std::vector<std::filesystem::path> folders;
  Live live;
};

/// EmbeddedHome is what a `hearth_home` handle stands for. hearth/home.h documents its methods.
class EmbeddedHome {
 public:
  /// `data` is absolute.
  explicit EmbeddedHome(std::filesystem::path data);
  EmbeddedHome(const EmbeddedHome&) = delete;
  EmbeddedHome& operator=(const EmbeddedHome&) = delete;
  ~EmbeddedHome() = default;

  /// Stops the home and its join for good. It must come before the destructor, if either has begun.
  void close();

  [[nodiscard]] Result<void> set_option(const std::string& key,
                                        const std::optional<std::string>& value);
  [[nodiscard]] Result<void> add_folder(const std::filesystem::path& folder);
  [[nodiscard]] Result<void> remove_folder(const std::filesystem::path& folder);
  [[nodiscard]] Result<void> start();
  [[nodiscard]] Result<void> stop();
  [[nodiscard]] Result<void> join(const std::string& invitation,
                                  const std::optional<std::string>& new_account);
  [[nodiscard]] Result<void> cancel_join();
  [[nodiscard]] Status status() const;
  [[nodiscard]] EventQueue& events() { return events_; }

 private:
  // These need `control_`.
  [[nodiscard]] Result<void> launch();
  [[nodiscard]] Result<void> set_folders(std::vector<std::filesystem::path> folders,
                                         bool waits_for_start = false);
  [[nodiscard]] Result<void> store_folders(std::vector<std::filesystem::path> folders) const;
  [[nodiscard]] Result<void> check_usable() const;
  [[nodiscard]] Result<void> prepare_folder();
  void keep_owners_folders();
  void restart_if_joined();
  void read_membership();

  // These run on the threads of the home or of the join.
  [[nodiscard]] cli::HomeObserver observer();
  void report(Event event);
  void release_events();  ///< Needs `status_mutex_`.
  void on_failure(const Error& error);
  void run_join(const cli::JoinRequest& request, const std::stop_token& stop);

  const std::filesystem::path data_;
  EventQueue events_;
  mutable std::mutex status_mutex_;  ///< Never held while waiting.
  Status status_;
  /// A starting home's events wait here, so that they follow its STARTED or JOINED event.
  std::vector<Event> early_events_;
  bool holds_events_ = false;

  std::timed_mutex control_;  ///< Held by each call that changes the home. Guards the rest.
  HostOptions options_;
  bool has_inherited_folders_ = true;  ///< The folders are still those of an earlier handle.
  /// Those that the app added in earlier runs. The first start keeps them beside the host's.
  std::vector<std::filesystem::path> owners_folders_;
  bool has_started_or_removed_ = false;  ///< Until then, added folders are stored by the start.
  bool runs_standalone_ = false;
  bool is_closed_ = false;
  std::shared_ptr<void> log_file_;
  std::optional<HomeThread> thread_;
  std::jthread join_;
};

}  // namespace hearth::embed
