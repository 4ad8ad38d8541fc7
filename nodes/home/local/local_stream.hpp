#pragma once

#include "actors/home/home_ports.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/program/mailbox.hpp"
#include "nodes/home/local/content_opener.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <memory>

namespace hearth::home {

/// LocalStream delivers one fetch of a `LocalSource`. It lives on the loop's thread.
class LocalStream final : public media::MediaStream,
                          public std::enable_shared_from_this<LocalStream> {
 public:
  /// `mailbox` posts to `loop`.
  LocalStream(http::EventLoop& loop, Mailbox mailbox, media::Fetch fetch,
              media::StreamConsumer& consumer);
  ~LocalStream() override;

  void start(ContentOpener& opener, const Result<StreamLocated>& located);
  void taken(std::uint64_t bytes) override;
  void cancel() override;

 private:
  void on_opened(const Result<OpenedContent>& opened);
  void read_more();
  void on_read(Result<Bytes> bytes);
  void send_file(int socket);
  void on_sent(const Result<void>& sent);
  void start_deadline();
  void finish(const Result<void>& outcome);

  http::EventLoop& loop_;
  Mailbox mailbox_;
  media::Fetch fetch_;               ///< `offset` moves with what was delivered.
  media::StreamConsumer* consumer_;  ///< Null once the stream is over.
  std::shared_ptr<const void> opening_;
  std::shared_ptr<const void> drive_;  ///< Ends the stream if its drive hangs.
  std::shared_ptr<StreamContent> content_;
  std::shared_ptr<UniqueFd> socket_;  ///< While a thread of the disk writes to it.
  std::shared_ptr<void> deadline_;
  std::uint64_t untaken_ = 0;
  bool is_reading_ = false;
};

}  // namespace hearth::home
