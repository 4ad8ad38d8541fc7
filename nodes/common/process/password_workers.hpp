#pragma once
// Passwords are worked on here, on threads beside those of the actors: at most half as many as
// there are processors, so that a flood of them leaves the other half to everything else.

#include "actors/directory/password_port.hpp"
#include "nodes/common/support/program/worker_queue.hpp"

#include <cstddef>
#include <functional>
#include <utility>

namespace hearth::cli {

class PasswordWorkers final {
 public:
  using Derive = std::function<directory::PasswordDerived(const directory::DerivePassword&)>;
  using Done = std::function<void(directory::PasswordDerived)>;

  /// Of each thread; whoever asks has gone before more of them are worked on.
  static constexpr std::size_t waiting_max = 8;

  /// With `threads` 0, half of the processors. `derive` is called on all threads.
  explicit PasswordWorkers(std::size_t threads = 0, Derive derive = with_argon2id);

  /// Any thread; returns at once. `done` is called once, on a thread of the workers, or with
  /// `overloaded` before this returns. After `stop` nobody is called.
  void work(directory::DerivePassword wanted, Done done);

  /// Forgets who waits, and waits for what is under way. Done by the destructor too.
  void stop();

  [[nodiscard]] static directory::PasswordDerived with_argon2id(
      const directory::DerivePassword& wanted);

 private:
  using Job = std::pair<directory::DerivePassword, Done>;

  WorkerQueue<Job> queue_;
};

}  // namespace hearth::cli
