#include "nodes/home/local/transcode_content.hpp"

#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <algorithm>
#include <cstddef>
#include <fcntl.h>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t first_output_bytes = 4096;

class TranscodeContent final : public StreamContent {
 public:
  /// `first` was already read from `output`.
  TranscodeContent(std::shared_ptr<transcode::Output> output, std::shared_ptr<FileContent> input,
                   Bytes first)
      : output_(std::move(output)), input_(std::move(input)), first_(std::move(first)) {}

  void read(std::uint64_t /*offset*/, std::size_t bytes, OnRead done) override {
    if (!first_.empty()) {
      const auto end = first_.begin() + static_cast<std::ptrdiff_t>(std::min(bytes, first_.size()));
      Bytes part(first_.begin(), end);
      first_.erase(first_.begin(), end);
      done(std::move(part));
      return;
    }
    output_->read(bytes, [input = input_, reply = std::move(done)](Result<Bytes> output) {
      if (output && output.value().empty()) {
        // FFmpeg ends without an error on an input that was truncated. An empty read checks that.
        input->read(0, 0, reply);
      } else {
        reply(std::move(output));
      }
    });
  }

 private:
  std::shared_ptr<transcode::Output> output_;
  std::shared_ptr<FileContent> input_;
  Bytes first_;
};

StreamHeader transcode_header(const ContentOrder& order) {
  auto header = order.header;
  header.size = size_unknown;
  header.mime = media::mime_of(order.source.item, order.request.rendition);
  return header;
}

void start_transcode(transcode::Transcoder& transcoder,
                     const std::shared_ptr<const ContentOrder>& order,
                     const std::shared_ptr<FileContent>& file) {
  UniqueFd input(::fcntl(file->fd(), F_DUPFD_CLOEXEC, 0));
  if (!input) {
    order->done(Error{ErrorCode::overloaded, "the home has too many open files"});
    return;
  }
  auto item = order->source.item;
  auto rendition = order->request.rendition;
  if (const auto& cut = order->source.cut; !cut.image.is_zero()) {
    const auto left_ms = item.duration_ms - std::min(item.duration_ms, rendition.start_ms);
    const auto first_ms = cut.first_sample * 1000 / item.details.sample_rate_hz;
    rendition.length_ms =
        std::min(rendition.length_ms == 0 ? left_ms : rendition.length_ms, left_ms);
    rendition.start_ms += first_ms;
    item.duration_ms += first_ms;
  }
  const std::shared_ptr<transcode::Output> output = transcoder.open(
      {std::move(input), std::move(item), rendition, order->client, order->request.offset});
  if (!order->client.is_zero()) {
    output->keep_for_resume();  // A relay that dies looks the same as a listener who leaves.
  }
  order->job = output;
  output->read(first_output_bytes, [pending = PendingOrder(order), file](Result<Bytes> first) {
    if (const auto wanted = pending.lock(); wanted && first) {
      auto job = std::static_pointer_cast<transcode::Output>(wanted->job);
      wanted->done(OpenedContent{
          transcode_header(*wanted),
          std::make_shared<TranscodeContent>(std::move(job), file, std::move(first.value()))});
    } else if (wanted) {
      wanted->done(first.error());
    }
  });
}

}  // namespace

void open_transcode(transcode::Transcoder& transcoder, const PendingOrder& pending,
                    const std::shared_ptr<FileContent>& file) {
  const auto order = pending.lock();
  if (!order) {
    return;
  }
  if (const auto possible = media::check_transcode(order->source.item, order->request.rendition);
      !possible) {
    order->done(possible.error());
  } else if (order->request.offset == size_unknown) {
    order->done(OpenedContent{transcode_header(*order), nullptr});
  } else {
    start_transcode(transcoder, order, file);
  }
}

}  // namespace hearth::home
