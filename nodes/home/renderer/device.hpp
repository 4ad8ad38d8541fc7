#pragma once

#include "nodes/home/dlna/media_server.hpp"
#include "nodes/home/renderer/control_point.hpp"
#include "nodes/home/renderer/play_queue.hpp"
#include "nodes/home/renderer/track_wishes.hpp"

#include <optional>
#include <string>

namespace hearth::renderer {

/// How a screen draws the subtitles that are text.
struct SubtitleStyle {
  unsigned size_percent = 100;
  Millis delay = {};  ///< Above zero, they appear later.
  friend bool operator==(const SubtitleStyle&, const SubtitleStyle&) = default;
};

/// What a screen draws over a film.
struct Overlay {
  SubtitleStyle subtitles = {};
  bool continues = false;         ///< Another track starts by itself when this one has ended.
  bool asks_if_watching = false;  ///< As `Player::asks_if_watching`.
  friend bool operator==(const Overlay&, const Overlay&) = default;
};

/// Device is what a `Player` plays on: a UPnP renderer or a browser's screen. Await one task at a
/// time. A task may end inside the call. Errors: `unreachable` if the device is silent,
/// `overloaded` if it stays busy, and `not_convertible` if it refuses.
class Device {
 public:
  Device() = default;
  Device(const Device&) = delete;
  Device& operator=(const Device&) = delete;
  virtual ~Device() = default;

  [[nodiscard]] virtual const Renderer& description() const = 0;
  /// What keeps it from playing and only a person there can mend. Empty: nothing.
  [[nodiscard]] virtual std::string obstacle() const { return {}; }
  /// UPnP renderers need not seek in a pause, so their seek waits until they play again.
  [[nodiscard]] virtual bool seeks_in_pause() const { return false; }
  /// Whether it needs `TrackWishes::is_within_album`, which costs questions to the home.
  [[nodiscard]] virtual bool levels_songs() const { return false; }
  /// A UPnP renderer draws subtitles in its own way, and ignores the overlay.
  [[nodiscard]] virtual bool draws_overlay() const { return false; }
  /// It may be called at any time.
  virtual void set_overlay(const Overlay& /*overlay*/) {}
  virtual Task<Observation> poll() = 0;
  /// Learns what it plays. Call it before the first offer of a queue.
  virtual Task<> prepare() = 0;
  /// False if `prepare` has found it to be a speaker.
  [[nodiscard]] virtual bool shows_films() const { return true; }

  /// Makes the URL for `start` or `set_next`. A converted film may begin before `from`.
  virtual Task<dlna::Offer> offer(const NodeId& home, const home::Item& item,
                                  const TrackWishes& wishes, Millis from) = 0;
  [[nodiscard]] virtual bool has_fetched(const ItemId& item) const = 0;
  /// All URLs die.
  virtual void withdraw() = 0;

  /// Plays the offer. Many devices accept this only after `stop`.
  virtual Task<> start(const dlna::Offer& offer) = 0;
  /// Names the track that follows without a gap. Many devices refuse. An offer without a URL
  /// withdraws the one that was named.
  virtual Task<> set_next(const dlna::Offer& offer) = 0;
  virtual Task<> play() = 0;
  virtual Task<> pause() = 0;
  /// Also withdraws the next track. A device that holds nothing is no error.
  virtual Task<> stop() = 0;
  virtual Task<> seek(Millis position) = 0;
  /// Sets the volume if `percent` is given, and gives what the device then has.
  virtual Task<unsigned> volume(std::optional<unsigned> percent) = 0;
};

}  // namespace hearth::renderer
