#pragma once

#include "nodes/home/roles/home_node.hpp"
#include "nodes/home/setup/upkeep.hpp"

#include <atomic>
#include <filesystem>
#include <mutex>
#include <optional>
#include <vector>

namespace hearth::cli {

/// HomeRunner runs a home for `hearth home` and for libhearth-home. It starts a new `HomeNode` on
/// the same ports when the home has joined a server, when its disk has filled up or has room again,
/// when it has repaired a damaged log or learnt of withdrawn choices, and after a restore. The
/// observer hears `serving` each time. It also carries out what `setup::Upkeep` decides about a
/// replaced or removed program.
class HomeRunner final : private StopSource {
 public:
  /// `stop` must outlive the runner.
  HomeRunner(HomeOptions options, StopSource& stop, HomeObserver observer,
             HomeNode::AddRoutes add_routes = {});

  /// Blocks until the home is asked to stop or cannot go on. Call it once. Errors: see roles.hpp.
  [[nodiscard]] Result<void> run();

  /// See `HomeNode::set_media`. Also `overloaded` while the home starts.
  [[nodiscard]] Result<void> set_media(const std::vector<std::filesystem::path>& media);
  /// Any thread.
  void restart_as_member() { has_joined_ = true; }
  /// Stops the home, restores `backup`, tells the observer, and starts the home. Any thread.
  void restart_from(std::filesystem::path backup);
  /// Stops the home, and starts it with the options that `change` has made. A later call before
  /// that replaces the change. Any thread.
  void restart_with(std::function<void(HomeOptions&)> change);
  [[nodiscard]] setup::Upkeep& upkeep() { return upkeep_; }

  /// These two are for the observer's `serving`.
  [[nodiscard]] HomeNode& node() { return *serving_; }
  [[nodiscard]] const HomeOptions& options() const { return options_; }

 private:
  std::optional<Result<void>> wait(Millis patience) override;
  void fail(Error error) override;
  [[nodiscard]] std::stop_token token() const override { return stop_.token(); }

  [[nodiscard]] Result<void> run_node();
  void on_serving(HomeNode& node, const HomeAddress& address);
  /// Ends the node with `outcome`, unless it is ending already. Returns false in that case.
  bool end_node(Result<void> outcome);
  [[nodiscard]] std::optional<Result<void>> ending();
  /// Prepares the next start after `error`, or returns the error that ends the home.
  [[nodiscard]] Result<void> recover_from(const Error& error);
  void poll_upkeep();
  void become_member();
  void follow_narrowed(const std::vector<backup::NarrowedChoice>& choices);
  void restore(const std::filesystem::path& file);

  HomeOptions options_;
  StopSource& stop_;
  HomeObserver observer_;
  HomeNode::AddRoutes add_routes_;
  setup::Upkeep upkeep_;
  bool has_new_program_ = false;
  bool is_stopped_ = false;
  bool may_salvage_ = true;  ///< False from a repair until the home serves.
  Millis write_pause_{0};    ///< Grows while a disk that seems to have room takes no writes.
  Instant write_due_{};      ///< No earlier is a log that is only read opened for writing.
  std::atomic<bool> has_joined_ = false;

  std::mutex ending_mutex_;
  std::optional<Result<void>> ending_;  ///< Of the current node.
  std::filesystem::path restore_from_;  ///< Guarded by `ending_mutex_`. Empty: no restore is due.
  std::function<void(HomeOptions&)> change_;      ///< Likewise.
  std::vector<backup::NarrowedChoice> narrowed_;  ///< Likewise.
  std::mutex serving_mutex_;                      ///< Guards the rest.
  HomeNode* serving_ = nullptr;
  std::optional<std::vector<std::filesystem::path>> chosen_media_;
};

}  // namespace hearth::cli
