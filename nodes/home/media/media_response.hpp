#pragma once
// The answer to one GET or HEAD of a media or art URL. Nothing is said of a file that the home has
// not just opened, and a file that is newer than its catalogue is scanned first.

#include "nodes/common/http/byte_range.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/exchange.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/media/serve_media.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

namespace hearth::media {

/// Lives on the loop's thread, until the answer is out or the client has gone.
class MediaResponse final : public StreamConsumer,
                            public ServedMedia,
                            public std::enable_shared_from_this<MediaResponse> {
 public:
  /// `loop` and `library` must outlive it.
  MediaResponse(http::EventLoop& loop, MediaSource& library, Fetch name, http::ExchangePtr exchange,
                ServeOptions options);
  ~MediaResponse() override;

  void start();
  void abort() override;

  void on_header(const home::StreamHeader& header) override;
  void on_media(Bytes bytes) override;
  void on_end() override;
  void on_failed(const Error& error) override;
  [[nodiscard]] bool takes_files() const override {
    return begun_ && !exchange_->request().is_secure;
  }
  void on_file(const FileSender& send) override;

 private:
  /// Wraps `action` so that it runs only while this answer is in progress.
  template <class Action>
  auto guarded(Action action) {
    return [weak = weak_from_this(), action](const auto&... arguments) {
      if (const auto self = weak.lock(); self && !self->done_) {
        action(arguments...);
      }
    };
  }

  [[nodiscard]] Library library() const { return {library_, name_.home}; }
  [[nodiscard]] bool is_stamped() const;
  void look_up();
  void ask_why_slow();
  void on_item(const Result<home::Item>& answer);
  bool decide(const home::StreamHeader& file, const std::string& etag);
  [[nodiscard]] http::RangeChoice chosen_range(const std::string& etag, std::uint64_t size) const;
  void decide_streamed(const home::StreamHeader& header);
  void tell_head();
  void on_cover();
  void fetch(std::uint64_t offset, std::uint64_t end);
  void pump();
  void again();
  void refuse(const Error& why);
  void finish();
  void look_for_lost_file(const Error& why);
  void rescan(const Error& why);
  void ask_scan(bool start, std::uint64_t run);
  void on_scan(const Result<home::ScanShown>& answer, std::uint64_t run);

  http::EventLoop& loop_;
  MediaSource& library_;
  Fetch name_;
  ServeOptions options_;
  http::ExchangePtr exchange_;
  std::shared_ptr<MediaStream> fetcher_;
  http::Response head_;
  std::optional<http::Response> refusal_;  ///< Takes the place of `head_`.
  http::ByteRange range_;                  ///< Of what is sent.
  ItemVersion version_;
  std::deque<Bytes> queue_;
  home::StreamHeader cover_header_;
  Bytes cover_;  ///< While `gathering_`.
  bool gathering_ = false;
  bool asks_for_length_ = false;  ///< The fetch is of one byte, for the sake of its header.
  bool decided_ = false;
  bool begun_ = false;
  bool writing_ = false;
  bool bytes_follow_ = false;  ///< The head that was decided on.
  bool may_recall_ = true;
  bool is_recalled_ = false;  ///< The item that was decided on is from an earlier answer.
  bool looked_again_ = false;
  bool rescanned_ = false;
  bool all_received_ = false;
  bool done_ = false;
  std::uint64_t written_ = 0;
  std::optional<Instant> rescan_until_;
  std::shared_ptr<void> pause_;
};

}  // namespace hearth::media
