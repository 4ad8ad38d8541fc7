#pragma once

#include "nodes/home/gateway/library_client.hpp"
#include "nodes/home/media/media_source.hpp"

#include <functional>
#include <memory>

namespace hearth::gateway {

/// SmallObjects fetches covers, thumbnails and subtitles over the session with their home, as many
/// at a time as that home's `client::ObjectWindow` allows. Whatever it cannot deliver that way it
/// hands to a stream, unnoticed by the consumer. It lives on the loop's thread.
class SmallObjects final {
 public:
  using OpenStream = std::function<std::shared_ptr<media::MediaStream>(const media::Fetch&,
                                                                       media::StreamConsumer&)>;

  /// `library` must outlive this object.
  SmallObjects(LibraryClient& library, OpenStream open_stream);

  /// As `MediaSource::open`, for any fetch.
  [[nodiscard]] std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                                         media::StreamConsumer& consumer);

 private:
  class Scheduler;
  std::shared_ptr<Scheduler> scheduler_;
};

}  // namespace hearth::gateway
