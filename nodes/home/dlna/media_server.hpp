#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/dlna/glib_thread.hpp"
#include "nodes/home/dlna/lan_interface.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::dlna {

/// The port that the manual tells people to open in their firewall.
inline constexpr std::uint16_t usual_port = 8200;

class ApprovedNetworks;

struct MediaServerOptions {
  std::string interface = "auto";  ///< As `lan_interfaces` takes it.
  std::uint16_t port = 0;          ///< If it is zero or taken, a free port is used.
  std::string name = "Hearth";     ///< What devices show.
  /// The UUID is derived from this text. Empty: a random UUID.
  std::string identity = {};
  /// URLs are signed with a key derived from this text. Empty: they die with this server.
  std::string url_secret = {};
  std::filesystem::path profiles_file = {};  ///< Empty: only the built-in profiles.
  /// If false, there is no SSDP, description, SOAP or eventing. Only the URLs from `offer` and
  /// `m3u_url` are served.
  bool announces = true;
  /// Whether a TV may record resume positions at the home. If not, the menus also leave out the
  /// personal views, such as favourites.
  bool has_personal_data = true;
  /// Is asked for every SOAP, subscription, media and M3U request and before every event, but not
  /// for descriptions and icons. Empty: everybody in the subnet. It must not destroy the server.
  std::function<bool(const std::string& address, const std::string& user_agent)> admit = {};
  /// If set, only approved networks are served. It must outlive the server.
  ApprovedNetworks* networks = nullptr;
};

/// What a control point knows about a renderer.
struct RendererFacts {
  std::string address = {};
  std::string description = {};  ///< Manufacturer, model name and friendly name, in one text.
  std::string sink = {};         ///< The Sink list of GetProtocolInfo. It may be empty.
};

/// The arguments of SetAVTransportURI.
struct Offer {
  std::string url = {};
  std::string metadata = {};   ///< DIDL-Lite.
  bool is_transcoded = false;  ///< If so, the stream begins at the start time that was asked for.
  home::Rendition rendition = {};
  /// The tracks of a film that the renderer starts with, counted as in `media::PlaybackChoices`.
  std::optional<std::uint32_t> sound = {};
  std::optional<std::uint32_t> subtitle = {};
  ItemId version = {};  ///< The file that plays, and whose tracks these are.
};

struct ServedInterface {
  LanInterface interface = {};
  std::string url = {};  ///< "http://ADDRESS:PORT". The description is at /description.xml.
};

/// MediaServer shows a `MediaSource` to a LAN as a DLNA media server. It follows the chosen
/// interfaces as they come and go, and answers only peers in their subnets.
///
/// Start, call and destroy it on the loop's thread, or while the loop does not run. The loop, the
/// GLib thread and the source must outlive it.
class MediaServer final {
 public:
  /// Listens at once on the interfaces that are up.
  /// Errors: those of `check_interface`, and those of the profiles file with its name and line.
  [[nodiscard]] static Result<std::unique_ptr<MediaServer>> start(http::EventLoop& loop,
                                                                  GlibThread& glib,
                                                                  media::MediaSource& source,
                                                                  MediaServerOptions options);
  MediaServer(const MediaServer&) = delete;
  MediaServer& operator=(const MediaServer&) = delete;
  /// Says byebye, cuts all connections and drops the cache. It does not block.
  ~MediaServer();

  [[nodiscard]] std::vector<ServedInterface> interfaces() const;

  /// Describes a file in a format that the renderer plays. Only a transcode uses `start_ms`.
  /// Errors: `unreachable` if the renderer is in no served subnet; `not_convertible`.
  [[nodiscard]] Result<Offer> offer(const NodeId& home, const home::Item& item,
                                    const RendererFacts& renderer,
                                    const media::PlaybackChoices& choices, std::uint64_t start_ms);
  /// Whether a device has asked a server that is not announced for the bytes of this file.
  [[nodiscard]] bool was_fetched(const ItemId& item) const;

  /// A short URL, on the first interface, that lists the tracks and films of a container.
  /// Errors: `unreachable` if no interface is up; `limit_reached`.
  [[nodiscard]] Result<std::string> m3u_url(const NodeId& home, const ItemId& container);

  /// Drops the cache and announces the server anew, so that devices look again. Call it when the
  /// source's scope has changed, or when a device that was refused is now admitted.
  /// Once media has been served, there is an update event but no new announcement.
  void refresh();
  /// Does at once what it does every second: it opens and closes listeners to match the networks.
  void follow_networks();
  /// Cuts the streams that are open. A device that is still allowed may ask for the rest.
  void end_streams();

 private:
  class Impl;
  explicit MediaServer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::dlna
