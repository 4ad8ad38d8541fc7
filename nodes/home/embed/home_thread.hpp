#pragma once

#include "nodes/home/roles/home_runner.hpp"
#include "nodes/home/setup/home_setup.hpp"

#include <condition_variable>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace hearth::embed {

/// HomeThread runs one home on a thread of its own, which stands in for `main` of `hearth
/// home`.
class HomeThread final : private StopSource {
 public:
  /// Called on that thread when a home that was serving has failed and released everything.
  using Failed = std::function<void(const Error&)>;

  /// See `HostOptions::is_managed`.
  HomeThread(cli::HomeOptions options, bool is_managed, cli::HomeObserver observer, Failed failed);
  /// Stops the home and waits for it.
  ~HomeThread() override;

  /// Blocks until the home serves or has failed to start.
  [[nodiscard]] Result<void> started();
  /// See `HomeRunner::set_media`. Returns nothing if the home has failed.
  [[nodiscard]] std::optional<Result<void>> set_media(
      const std::vector<std::filesystem::path>& media);

 private:
  std::optional<Result<void>> wait(Millis patience) override;
  void fail(Error error) override;
  [[nodiscard]] std::stop_token token() const override { return stop_.get_token(); }
  void run(const cli::HomeOptions& options, cli::HomeObserver observer, const Failed& failed);
  void make_node(const cli::HomeOptions& options, cli::HomeObserver observer);
  /// Returns false if the outcome of the start was known before.
  bool settle_start(const Result<void>& outcome);

  bool is_managed_;
  std::stop_source stop_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::optional<Result<void>> start_;  ///< Under `mutex_`.
  std::optional<Error> error_;         ///< Under `mutex_`.
  std::mutex node_mutex_;              ///< Keeps `node_` alive for other threads.
  std::optional<cli::HomeRunner> node_;
  std::optional<setup::HomeSetup> setup_;  ///< Of a managed home. It lives as long as `node_`.
  std::jthread thread_;
};

}  // namespace hearth::embed
