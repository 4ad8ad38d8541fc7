#include "nodes/home/media/whole_fetch.hpp"

#include <memory>
#include <utility>

namespace hearth::media {

namespace {

constexpr std::size_t whole_bytes_max = std::size_t{16} << 20U;

/// Its reply may destroy it.
class WholeFetch final : public StreamConsumer {
 public:
  ~WholeFetch() override {
    if (stream_) {
      stream_->cancel();
    }
  }

  void start(MediaSource& source, const Fetch& fetch, Reply<std::string> reply) {
    reply_ = std::move(reply);
    stream_ = source.open(fetch, *this);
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
  void finish(Result<std::string> outcome) { std::exchange(reply_, nullptr)(std::move(outcome)); }

  Reply<std::string> reply_;
  std::shared_ptr<MediaStream> stream_;
  std::string text_;
};

}  // namespace

Task<std::string> fetch_whole(MediaSource& source, const Fetch& fetch) {
  WholeFetch whole;
  const auto start = [&](Reply<std::string> reply) {
    whole.start(source, fetch, std::move(reply));
  };
  co_return co_await Task<std::string>::of_reply(start).result();
}

}  // namespace hearth::media
