#include "nodes/home/media/whole_fetch.hpp"

#include <memory>
#include <utility>

namespace hearth::media {

namespace {

constexpr std::size_t whole_bytes_max = std::size_t{16} << 20U;

/// WholeFetch owns itself from `start` until it has replied.
class WholeFetch final : public StreamConsumer {
 public:
  static void start(MediaSource& source, const Fetch& fetch, Reply<std::string> reply) {
    const auto self = std::make_shared<WholeFetch>();
    self->reply_ = std::move(reply);
    self->stream_ = source.open(fetch, *self);
    self->self_ = self;
  }

  void on_header(const home::StreamHeader& /*header*/) override {}

  void on_media(Bytes bytes) override {
    if (text_.size() + bytes.size() > whole_bytes_max) {
      finish(Error{ErrorCode::not_convertible, "the home sent more than 16 MiB of text"});
      return;
    }
    text_.append(bytes.begin(), bytes.end());
    stream_->taken(bytes.size());
  }

  void on_end() override { finish(std::move(text_)); }
  void on_failed(const Error& error) override { finish(error); }

 private:
  void finish(const Result<std::string>& outcome) {
    const auto self = std::exchange(self_, nullptr);
    std::exchange(stream_, nullptr)->cancel();
    reply_(outcome);
  }

  Reply<std::string> reply_;
  std::shared_ptr<MediaStream> stream_;
  std::shared_ptr<WholeFetch> self_;
  std::string text_;
};

}  // namespace

void fetch_whole(MediaSource& source, const Fetch& fetch, Reply<std::string> reply) {
  WholeFetch::start(source, fetch, std::move(reply));
}

}  // namespace hearth::media
