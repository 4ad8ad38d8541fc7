#pragma once
// Pipes for splice(2). A direction of a stream holds one only while bytes of it are inside, so
// that few serve many. Big ones first: they cost a fifth less CPU per byte than small ones (whose
// slots fill up). But an unprivileged process gets only 64 MiB of pipe pages from a stock kernel
// (fs.pipe-user-pages-soft), and slow readers keep theirs: so few are big. One thread.

#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstddef>
#include <optional>
#include <vector>

namespace hearth {

/// Sizes are powers of two; counts are of pipes that exist at a time.
struct PipeBounds {
  std::size_t big_bytes = std::size_t{1} << 20U;
  std::size_t big_max = 24;
  std::size_t small_bytes = 256U << 10U;
  std::size_t small_max = 1000;
};

struct Pipe {
  UniqueFd read_end;
  UniqueFd write_end;
  std::size_t bytes = 0;  ///< That it was made for.

  explicit operator bool() const { return static_cast<bool>(read_end); }
};

class PipePool {
 public:
  static constexpr Millis sweep_period{2000};

  explicit PipePool(const PipeBounds& bounds);

  /// An empty pipe, both ends non-blocking. Nothing when the pool is dry: by its bounds, or
  /// because the kernel gives no more; then the caller copies.
  [[nodiscard]] std::optional<Pipe> take();
  /// Precondition: `pipe` came from `take` and is empty.
  void give_back(Pipe pipe);
  /// Closes a pipe that still holds bytes.
  void discard(Pipe pipe);

  /// Closes the pipes that nobody took for a whole period, so that a burst leaves none behind.
  /// Call it after taking pipes, and at `sweep_at`.
  void sweep(Instant now);
  /// Nothing while no pipe exists.
  [[nodiscard]] std::optional<Instant> sweep_at() const { return sweep_at_; }

 private:
  /// Pipes of one size.
  struct Kind {
    std::size_t bytes = 0;
    std::size_t max = 0;
    std::size_t made = 0;
    std::vector<Pipe> free = {};  ///< Taken from the back.
    std::size_t unused = 0;       ///< The first so many were not taken since the last sweep.
  };

  std::optional<Pipe> take(Kind& kind);
  [[nodiscard]] Kind& kind_of(const Pipe& pipe);

  Kind big_;
  Kind small_;
  std::optional<Instant> sweep_at_;
  int patience_ = 0;  ///< Takes until the kernel is asked again, after it refused.
};

}  // namespace hearth
