#pragma once

#include <functional>
#include <memory>

namespace hearth::dlna {

/// GlibThread runs a GLib main context of its own, which is the thread-default context of every
/// task. GSSDP and GUPnP objects are made, used and released only in tasks. Their warnings go to
/// the debug log. The thread starts with the first task.
class GlibThread final {
 public:
  GlibThread();
  GlibThread(const GlibThread&) = delete;
  GlibThread& operator=(const GlibThread&) = delete;
  /// Runs the tasks that were posted and the callbacks that are ready, then joins the thread.
  ~GlibThread();

  /// Any thread may call it. Tasks run in order.
  void post(std::function<void()> task);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

struct GObjectUnref {
  void operator()(void* object) const;
};

/// Owns one reference to a GObject.
template <class Object>
using GObjectPtr = std::unique_ptr<Object, GObjectUnref>;

}  // namespace hearth::dlna
