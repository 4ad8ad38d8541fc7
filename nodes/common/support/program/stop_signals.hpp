#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <mutex>
#include <optional>
#include <stop_token>

namespace hearth {

/// StopSource tells a node when to end, and takes the error with which it cannot go on.
class StopSource {
 public:
  StopSource() = default;
  StopSource(const StopSource&) = delete;
  StopSource& operator=(const StopSource&) = delete;
  virtual ~StopSource() = default;

  /// Returns at a request to stop, or with the error of `fail`; with nothing when `patience` is
  /// over. One thread.
  [[nodiscard]] virtual std::optional<Result<void>> wait(Millis patience) = 0;

  /// Ends `wait`. Any thread; the first error stays.
  virtual void fail(Error error) = 0;

  /// Interrupts work that blocks between two calls of `wait`, if this source can do that.
  [[nodiscard]] virtual std::stop_token token() const { return {}; }
};

/// SIGTERM and SIGINT as something to wait for, and the node's own way to say that it cannot go
/// on. Make it in `main` before any thread, because threads inherit what is blocked.
class StopSignals final : public StopSource {
 public:
  StopSignals();

  [[nodiscard]] std::optional<Result<void>> wait(Millis patience) override;
  void fail(Error error) override;

 private:
  std::mutex mutex_;
  std::optional<Error> error_;
};

}  // namespace hearth
