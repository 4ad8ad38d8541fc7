#pragma once

#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/renderer/command_queue.hpp"
#include "nodes/home/renderer/control_point.hpp"
#include "nodes/home/renderer/play_queue.hpp"

#include <memory>
#include <string>
#include <utility>

namespace hearth::renderer {

/// RemoteControl speaks AVTransport and ConnectionManager to one renderer.
/// It repeats a transport action that the renderer refuses for the moment. Make one call at a time,
/// and keep the object until it is answered. Errors: `unreachable` without an answer, `overloaded`
/// if the renderer stays busy, and `not_convertible` if it refuses.
class RemoteControl {
 public:
  RemoteControl(http::EventLoop& loop, ControlPoint& control) : loop_(loop), control_(control) {}

  void set_target(Renderer target) { target_ = std::move(target); }
  [[nodiscard]] const Renderer& target() const { return target_; }

  void poll(const media::Reply<Observation>& reply);
  /// The formats that it plays, as a protocolInfo list. Empty if it does not tell.
  void sink(const media::Reply<std::string>& reply);
  /// Sets the URI and plays it. Many renderers accept this only after `stop`.
  void start(const dlna::Offer& offer, const Done& done);
  /// Names the track that follows without a gap. Many renderers refuse, and it is not repeated.
  void set_next(const dlna::Offer& offer, const Done& done);
  void play(const Done& done);
  void pause(const Done& done);
  /// Also withdraws the next track, and waits a moment for the renderer to be stopped. A refusal is
  /// no error, because renderers refuse to stop when they hold nothing.
  void stop(const Done& done);
  void seek(Millis position, const Done& done);

 private:
  struct Attempt;

  void send(const Action& action, const Done& done);
  void send_patiently(const Attempt& attempt, const Done& done);
  void on_refusal(Attempt attempt, const Error& refusal, const Observation& seen, const Done& done);
  void await_stop(Instant until, const Done& done);

  http::EventLoop& loop_;
  ControlPoint& control_;
  Renderer target_;
  bool may_hold_next_ = false;
  std::shared_ptr<void> retry_timer_;
};

}  // namespace hearth::renderer
