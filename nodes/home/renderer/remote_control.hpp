#pragma once

#include "nodes/home/renderer/device.hpp"
#include "nodes/home/renderer/track_server.hpp"
#include "nodes/home/renderer/volume_control.hpp"

#include <memory>
#include <string>
#include <utility>

namespace hearth::renderer {

/// RemoteControl is a UPnP renderer as a `Device`. It repeats a transport action that the renderer
/// refuses for the moment. Keep the object until a call is answered.
class RemoteControl final : public Device {
 public:
  RemoteControl(const PlayerContext& context, ControlPoint& control)
      : loop_(context.loop), control_(control), server_(context, target_) {}

  void set_target(Renderer target) { target_ = std::move(target); }
  [[nodiscard]] const Renderer& description() const override { return target_; }
  void poll(const media::Reply<Observation>& reply) override;
  void prepare(const Done& done) override;
  [[nodiscard]] bool shows_films() const override {
    const auto& formats = server_.sink();
    return formats.find("video/") != std::string::npos ||
           formats.find("audio/") == std::string::npos;
  }

  void offer(const NodeId& home, const home::Item& item, const TrackWishes& wishes, Millis from,
             const media::Reply<dlna::Offer>& reply) override {
    server_.offer(home, item, wishes, from, reply);
  }
  [[nodiscard]] bool has_fetched(const ItemId& item) const override {
    return server_.was_fetched(item);
  }
  void withdraw() override { server_.close(); }

  void start(const dlna::Offer& offer, const Done& done) override;
  void set_next(const dlna::Offer& offer, const Done& done) override;
  void play(const Done& done) override;
  void pause(const Done& done) override;
  /// Waits a moment for the renderer to be stopped.
  void stop(const Done& done) override;
  void seek(Millis position, const Done& done) override;
  void volume(std::optional<unsigned> percent, const media::Reply<unsigned>& reply) override {
    volume_.change(percent, reply);
  }

 private:
  struct Attempt;

  void send(const Action& action, const Done& done);
  void send_patiently(const Attempt& attempt, const Done& done);
  void on_refusal(Attempt attempt, const Error& refusal, const Observation& seen, const Done& done);
  void reset_play_mode(const Done& done);
  void await_stop(Instant until, const Done& done);

  http::EventLoop& loop_;
  ControlPoint& control_;
  Renderer target_;
  TrackServer server_;
  VolumeControl volume_{control_, target_};
  bool may_hold_next_ = false;
  bool must_reset_mode_ = false;
  std::shared_ptr<void> retry_timer_;
};

}  // namespace hearth::renderer
