#pragma once

#include "actors/home/home_ports.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/local/content_opener.hpp"

#include <cstdint>
#include <functional>
#include <memory>

namespace hearth::home {

/// ObjectReader carries out the home machine's `ReadObject` commands. It answers each with one
/// `ObjectRead`, within `patience`. The machine limits their number.
class ObjectReader final {
 public:
  /// A client waits 4 s. What takes longer is left to a stream, which has signs of life.
  static constexpr Millis patience{3000};

  /// Called on the loop's thread.
  using Done = std::function<void(ObjectRead)>;

  /// `loop` and `opener` must outlive the reader, and the loop must be stopped before it ends.
  ObjectReader(http::EventLoop& loop, ContentOpener& opener, Done done);
  ~ObjectReader();
  ObjectReader(const ObjectReader&) = delete;
  ObjectReader& operator=(const ObjectReader&) = delete;

  /// From any thread. Returns at once.
  void read(ReadObject order);

  /// The number of objects that were read whole. From any thread.
  [[nodiscard]] std::uint64_t objects_read() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::home
