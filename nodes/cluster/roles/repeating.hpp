#pragma once

#include "messages/base/types.hpp"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace hearth::cli {

/// A thread that runs `task` at once, and then after every 500 ms until it is stopped.
template <class Task>
[[nodiscard]] std::jthread repeating_twice_a_second(const Task& task) {
  return std::jthread([task](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    for (std::condition_variable_any stopped; !stop.stop_requested();) {
      task();
      stopped.wait_for(lock, stop, Millis{500}, [] { return false; });
    }
  });
}

}  // namespace hearth::cli
