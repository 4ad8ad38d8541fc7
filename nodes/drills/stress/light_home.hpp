#pragma once

#include "nodes/drills/stress/load_context.hpp"

#include <functional>
#include <memory>

namespace hearth::stress {

/// LightHome is a home without a disk, scanner or web server. It serves the run's tracks.
class LightHome {
 public:
  /// Called once for each `start`: with `none` when the home is attached, or with why it is late.
  using Done = std::function<void(ErrorCode)>;

  LightHome(const LoadContext& context, Device device, Done done);

  /// Starts the home, or drops its connections and starts it again. Precondition: not starting.
  void start();
  [[nodiscard]] bool is_starting() const { return deadline_ != nullptr; }

 private:
  void on_command(home::HomeCommand command);
  void on_attachment(const Attachment& attachment);
  void set_attached(bool is_attached);

  const LoadContext& context_;
  Device device_;
  Done done_;
  Instant started_at_;
  Attachment attachment_;
  std::shared_ptr<void> deadline_;
  std::unique_ptr<HostedNode<home::HomeExternal>> node_;
};

}  // namespace hearth::stress
