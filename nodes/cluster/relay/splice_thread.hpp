#pragma once

#include "actors/relay/splice_rules.hpp"
#include "messages/base/result.hpp"
#include "nodes/cluster/relay/splice_engine.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace hearth {

/// SpliceThread runs a splice loop under given rules, and takes work for it from other threads.
class SpliceThread final {
 public:
  using Task = std::function<SpliceEffects(Instant now)>;
  /// Gets the id of the socket, or nothing if there was none or it cannot be watched.
  using Adopted = std::function<SpliceEffects(std::optional<relay::ConnectionId>, Instant now)>;

  /// `rules` must outlive the thread. `options.limits` is not used: the rules have the limits.
  /// Errors: as `SpliceEngine::start`.
  [[nodiscard]] static Result<std::unique_ptr<SpliceThread>> start(
      std::vector<UniqueFd> listeners, const SpliceEngineOptions& options, SpliceRules& rules);
  SpliceThread(const SpliceThread&) = delete;
  SpliceThread& operator=(const SpliceThread&) = delete;
  ~SpliceThread();

  /// Any thread. Tasks run on the loop's thread in the order of the calls.
  void post(Task task);
  /// Like `post`, and gives the loop a connected, non-blocking socket.
  void adopt(UniqueFd socket, Adopted adopted);
  /// Like `post`, for `SpliceLoop::set_listening`.
  void set_listening(bool listens);
  /// Lets the rules end everything, and waits for the thread. Not from the loop's thread.
  void stop();

  [[nodiscard]] const SpliceCounters& counters() const;

 private:
  struct State;
  explicit SpliceThread(std::unique_ptr<State> state);

  std::unique_ptr<State> state_;
};

}  // namespace hearth
