#pragma once

#include "nodes/home/renderer/device.hpp"
#include "nodes/home/renderer/track_server.hpp"
#include "nodes/home/renderer/volume_control.hpp"

#include <optional>
#include <string>
#include <utility>

namespace hearth::renderer {

/// RemoteControl is a UPnP renderer as a `Device`. It repeats a transport action that the renderer
/// refuses for the moment. It must outlive its tasks.
class RemoteControl final : public Device {
 public:
  RemoteControl(const PlayerContext& context, ControlPoint& control)
      : loop_(context.loop), control_(control), server_(context, target_) {}

  void set_target(Renderer target) { target_ = std::move(target); }
  [[nodiscard]] const Renderer& description() const override { return target_; }
  Task<Observation> poll() override;
  Task<> prepare() override;
  [[nodiscard]] bool shows_films() const override {
    const auto& formats = server_.sink();
    return formats.find("video/") != std::string::npos ||
           formats.find("audio/") == std::string::npos;
  }

  Task<dlna::Offer> offer(const NodeId& home, const home::Item& item, const TrackWishes& wishes,
                          Millis from) override {
    return server_.offer(home, item, wishes, from);
  }
  [[nodiscard]] bool has_fetched(const ItemId& item) const override {
    return server_.was_fetched(item);
  }
  void withdraw() override { server_.close(); }

  Task<> start(const dlna::Offer& offer) override;
  Task<> set_next(const dlna::Offer& offer) override;
  Task<> play() override;
  Task<> pause() override;
  /// Waits a moment for the renderer to be stopped.
  Task<> stop() override;
  Task<> seek(Millis position) override;
  Task<unsigned> volume(std::optional<unsigned> percent) override {
    return volume_.change(percent);
  }

 private:
  struct Attempt;

  Task<std::optional<Outputs>> send_optional(const Action& action);
  Task<> send_patiently(Attempt attempt);
  Task<> reset_play_mode();

  http::EventLoop& loop_;
  ControlPoint& control_;
  Renderer target_;
  TrackServer server_;
  VolumeControl volume_{control_, target_};
  bool may_hold_next_ = false;
  bool must_reset_mode_ = false;
};

}  // namespace hearth::renderer
