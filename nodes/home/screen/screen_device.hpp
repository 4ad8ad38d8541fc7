#pragma once

#include "nodes/common/http/exchange.hpp"
#include "nodes/home/renderer/device.hpp"
#include "nodes/home/screen/screen_track.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace hearth::screen {

/// What a screen's page says, after each event and whenever something changes there.
struct Report {
  std::uint32_t version = 0;  ///< Of the last event that it has carried out.
  renderer::Observation seen = {};
  bool is_blocked = false;  ///< The browser plays nothing until somebody presses a key.
};

/// ScreenDevice is a browser's page as a `Device`. A command changes what the page should do and
/// is answered at once, and the page gets all of that as one server-sent event. Polls are answered
/// from its last report. Use it on the loop's thread.
class ScreenDevice final : public renderer::Device {
 public:
  /// A page reports at least every two seconds.
  static constexpr Millis silence_max{7000};
  /// Gets all that the screen may fetch from now on, by the keys of the URLs.
  using Played = std::function<void(std::map<home::ScreenKey, ItemId>)>;

  ScreenDevice(http::EventLoop& loop, renderer::Renderer description, Played played);
  ~ScreenDevice() override;

  /// Sends the events on `exchange`, in place of an earlier one.
  void listen(const http::ExchangePtr& exchange);
  void introduce(Browser browser) { browser_ = std::move(browser); }
  void take(const Report& report);
  /// Repeats the event, which the page answers.
  void beat() { send_soon(); }
  /// Tells the page that the screen has ended.
  void close();
  [[nodiscard]] bool is_online() const;

  [[nodiscard]] const renderer::Renderer& description() const override { return description_; }
  [[nodiscard]] std::string obstacle() const override;
  [[nodiscard]] bool seeks_in_pause() const override { return true; }
  [[nodiscard]] bool levels_songs() const override { return true; }
  [[nodiscard]] bool draws_overlay() const override { return true; }
  void set_overlay(const renderer::Overlay& overlay) override;
  Task<renderer::Observation> poll() override;
  Task<> prepare() override;
  Task<dlna::Offer> offer(const NodeId& home, const home::Item& item,
                          const renderer::TrackWishes& wishes, Millis from) override;
  [[nodiscard]] bool has_fetched(const ItemId& /*item*/) const override { return true; }
  void withdraw() override;
  Task<> start(const dlna::Offer& offer) override;
  Task<> set_next(const dlna::Offer& offer) override;
  Task<> play() override;
  Task<> pause() override;
  Task<> stop() override;
  Task<> seek(Millis position) override;
  Task<unsigned> volume(std::optional<unsigned> percent) override;

 private:
  struct Listening;

  /// A command has taken effect. Until the page confirms it, it counts as being in `expected`.
  void change(renderer::Transport expected);
  void publish_tracks();
  void send_soon();
  void send();

  http::EventLoop& loop_;
  renderer::Renderer description_;
  Played played_;
  std::optional<Browser> browser_;
  std::shared_ptr<Listening> listening_;
  std::shared_ptr<void> send_timer_;

  std::optional<Track> offered_;
  Millis offered_from_ = {};  ///< The page starts there by itself, so that seek is left out.
  std::optional<Track> track_;
  std::optional<Track> next_;
  std::uint32_t version_ = 1;
  std::uint32_t seeks_ = 0;
  Millis seek_target_ = {};
  bool is_paused_ = false;
  unsigned volume_ = 100;
  renderer::Overlay overlay_;

  Report last_;
  Instant seen_at_ = http::EventLoop::now();   ///< When `last_` was true.
  Instant heard_at_ = http::EventLoop::now();  ///< Of any report.
};

}  // namespace hearth::screen
