#include "nodes/home/local/transcode_content.hpp"

#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/hls_playlist.hpp"
#include "nodes/home/media/key_frames.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <algorithm>
#include <cstddef>
#include <fcntl.h>
#include <functional>
#include <utility>

namespace hearth::home {

namespace {

class TranscodeContent final : public StreamContent {
 public:
  TranscodeContent(std::shared_ptr<transcode::Output> output, std::shared_ptr<FileContent> input)
      : output_(std::move(output)), input_(std::move(input)) {}

  void read(std::uint64_t /*offset*/, std::size_t bytes, OnRead done) override {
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
};

StreamHeader transcode_header(const ContentOrder& order) {
  auto header = order.header;
  header.size = size_unknown;
  header.mime = media::mime_of(order.source.item, order.request.rendition);
  return header;
}

bool is_converted_segment(const ContentOrder& order) {
  const auto& rendition = order.request.rendition;
  const auto encoding = media::encoding_of(order.source.item, rendition);
  return media::is_hls(rendition.format) && encoding.has_video && !encoding.copies_video;
}

void start_transcode(transcode::Transcoder& transcoder,
                     const std::shared_ptr<const ContentOrder>& order,
                     const std::shared_ptr<FileContent>& file,
                     std::span<const std::uint64_t> key_frames_ms) {
  auto request = transcode_request(*order, *file);
  if (!request) {
    order->done(request.error());
    return;
  }
  auto& item = request.value().item;
  auto& rendition = request.value().rendition;
  if (const auto& cut = order->source.cut; !cut.image.is_zero()) {
    const auto left_ms = item.duration_ms - std::min(item.duration_ms, rendition.start_ms);
    const auto first_ms = cut.first_sample * 1000 / item.details.sample_rate_hz;
    rendition.length_ms =
        std::min(rendition.length_ms == 0 ? left_ms : rendition.length_ms, left_ms);
    rendition.start_ms += first_ms;
    item.duration_ms += first_ms;
  }
  if (is_converted_segment(*order)) {
    request.value().cuts_ms = media::hls_cuts_from(item, rendition, key_frames_ms);
  }
  const std::shared_ptr<transcode::Output> output = transcoder.open(std::move(request.value()));
  // A relay that dies looks the same as a listener who leaves, and so does an impatient player.
  if (!order->client.is_zero() || media::is_hls(order->request.rendition.format)) {
    output->keep_for_resume();
  }
  order->job = output;
  output->read(0, [pending = PendingOrder(order), file](const Result<Bytes>& first) {
    if (const auto wanted = pending.lock(); wanted && first) {
      auto job = std::static_pointer_cast<transcode::Output>(wanted->job);
      wanted->done(OpenedContent{transcode_header(*wanted),
                                 std::make_shared<TranscodeContent>(std::move(job), file)});
    } else if (wanted) {
      wanted->done(first.error());
    }
  });
}

}  // namespace

Result<transcode::Request> transcode_request(const ContentOrder& order, const FileContent& file) {
  transcode::Request request{UniqueFd(::fcntl(file.fd(), F_DUPFD_CLOEXEC, 0)), order.source.item,
                             order.request.rendition, order.client, order.request.offset};
  auto& more = request.more_files;
  for (const auto& each : file.more()) {
    more.emplace_back(
        ::fcntl(each->fd(), F_DUPFD_CLOEXEC, static_cast<int>(file.more().size()) + 3));
  }
  if (!request.file || std::ranges::any_of(more, [](const UniqueFd& each) { return !each; })) {
    return Error{ErrorCode::overloaded, "the home has too many open files"};
  }
  // A job goes on while the version stays, so that must stand for all files that the job reads.
  auto& version = request.item.version.bytes;
  for (const auto& each : order.source.more) {
    std::ranges::transform(version, each.item.version.bytes, version.begin(),
                           std::bit_xor<std::uint8_t>());
  }
  return request;
}

void find_key_frames(Extractor& extractor, const std::shared_ptr<const ContentOrder>& order,
                     const std::shared_ptr<FileContent>& file,
                     const std::function<void(std::vector<std::uint64_t>)>& then) {
  const auto& film = order->source.item;
  if (!is_converted_segment(*order) || film.details.picture.key_frame_gap_ms == 0) {
    then({});
    return;
  }
  // The playlist was made from this text, so it is usually in the cache. Without it, each segment
  // may need a process of its own.
  const auto index = std::make_shared<ContentOrder>(*order);
  index->request.rendition = {RenditionFormat::key_frames};
  index->done = [then, end_ms = film.duration_ms](const Result<OpenedContent>& opened) {
    if (!opened) {
      then({});
      return;
    }
    opened.value().content->read(
        0, opened.value().header.size, [then, end_ms](const Result<Bytes>& text) {
          then(text ? media::key_frames_in({text.value().begin(), text.value().end()}, end_ms)
                    : std::vector<std::uint64_t>());
        });
  };
  order->job = index;
  extractor.open(index, file);
}

void open_transcode(transcode::Transcoder& transcoder, const PendingOrder& pending,
                    const std::shared_ptr<FileContent>& file,
                    std::span<const std::uint64_t> key_frames_ms) {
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
    start_transcode(transcoder, order, file, key_frames_ms);
  }
}

}  // namespace hearth::home
