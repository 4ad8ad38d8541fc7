#pragma once

#include "actors/client/home_views.hpp"
#include "actors/client/media_stream.hpp"
#include "messages/base/result.hpp"
#include "messages/home/library_answer.hpp"
#include "messages/home/stream_messages.hpp"
#include "nodes/common/http/task.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace hearth::media {

struct Fetch {
  NodeId home;
  ItemId item;
  home::StreamPart part = home::StreamPart::media;
  ItemVersion version;  ///< Zero: whichever there is; then pinned for what follows.
  /// At the offset `home::size_unknown`, a transcode gives a header of that size and starts no job.
  std::uint64_t offset = 0;
  std::uint64_t end = 0;  ///< First byte not wanted; 0: to the end.
  home::Rendition rendition = {};
  std::vector<ItemId> within = {};  ///< As in `home::BrowseItems`.
  home::GrantId grant = {};         ///< As in `MediaSource::ask_as`. `GrantSource` sets it.
};

inline constexpr std::string_view webvtt_mime = "text/vtt; charset=utf-8";
inline constexpr std::string_view srt_mime = "application/x-subrip; charset=utf-8";

/// What a home is asked for `fetch`, without credit. The version of a thumbnail or subtitle is a
/// digest that the catalogue does not know. It is left out, and the caller checks it in the header.
[[nodiscard]] home::StreamRequest request_of(const Fetch& fetch);

using client::FileSender;
using client::MediaStream;
using client::StreamConsumer;

using http::Reply;

/// How old an item may be that decides which rendition is streamed.
inline constexpr Millis recent_age_max{30'000};

/// MediaSource is the one way from a protocol to the libraries that one caller may see. A source is
/// bound to its caller when it is made, and that caller's scope is enforced below it. A protocol
/// authenticates requests, never filters items, and asks through `Library`.
///
/// Call it on the thread of the event loop that it shares with the protocol. No call blocks. Each
/// `reply` is called once on that thread, never from inside the call, unless the loop stops first.
class MediaSource {
 public:
  MediaSource() = default;
  MediaSource(const MediaSource&) = delete;
  MediaSource& operator=(const MediaSource&) = delete;
  virtual ~MediaSource();

  virtual void homes(Reply<client::HomesView> reply) = 0;
  virtual void ask(const NodeId& home, const home::LibraryQuestion& question,
                   Reply<home::LibraryAnswer> reply) = 0;
  /// Starts to deliver bytes. `consumer` must live until the stream ends or is cancelled.
  [[nodiscard]] virtual std::shared_ptr<MediaStream> open(const Fetch& fetch,
                                                          StreamConsumer& consumer) = 0;

  /// Like `ask`, for a login or an app password that this source has verified. Only the sources of
  /// a home and of a gateway support it, and only `GrantSource` calls it.
  virtual void ask_as(const home::GrantId& grant, const NodeId& home,
                      const home::LibraryQuestion& question, Reply<home::LibraryAnswer> reply);

  /// Measures the path that streams from `home` take. It is `local` unless a source overrides this.
  virtual void path(const NodeId& home, Reply<client::PathView> reply);

  /// Returns the item as an answer at most `age_max` old had it, if this source keeps answers. It
  /// saves a round trip before a stream, which the home checks in any case.
  [[nodiscard]] virtual std::optional<home::Item> recall(const NodeId& home, const ItemId& item,
                                                         Millis age_max);
};

}  // namespace hearth::media
