#include "nodes/home/local/joined_text.hpp"

#include "nodes/home/media/subtitle_timing.hpp"

#include <mutex>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// JoinedText collects the texts of the parts, which come on any thread. It ends with its order.
class JoinedText {
 public:
  JoinedText(PendingOrder order, std::size_t count) : order_(std::move(order)), texts_(count) {}

  void take(std::size_t index, const Result<OpenedContent>& opened) {
    std::unique_lock lock(mutex_);
    if (opened) {  // The content is in memory, and answers at once.
      opened.value().content->read(0, opened.value().header.size, [&](const Result<Bytes>& bytes) {
        texts_[index].assign(bytes.value().begin(), bytes.value().end());
      });
    } else if (index == 0 || opened.error().code != ErrorCode::not_convertible) {
      failure_ = opened.error();
    }
    const auto order = ++taken_ == texts_.size() ? order_.lock() : nullptr;
    lock.unlock();
    if (order) {
      answer_orders({order}, failure_ ? Result<Bytes>(*failure_) : joined(*order));
    }
  }

  std::vector<std::shared_ptr<const ContentOrder>> parts;

 private:
  [[nodiscard]] Result<Bytes> joined(const ContentOrder& order) const {
    auto text = texts_.front();
    std::size_t index = 1;
    std::uint64_t start_ms = 0;
    for (const auto& part : order.source.item.parts) {
      if (index < texts_.size() && parts[index]->source.item.id == part.id) {
        if (order.request.rendition.format == RenditionFormat::key_frames) {
          text += delayed_times(texts_[index], start_ms);
        } else {
          text = media::appended_subtitles(std::move(text), texts_[index], start_ms);
        }
        ++index;
      }
      start_ms += part.duration_ms;
    }
    return Bytes(text.begin(), text.end());
  }

  static std::string delayed_times(const std::string& text, std::uint64_t delay_ms) {
    std::string delayed;
    std::istringstream lines(text);
    for (std::uint64_t time_ms = 0; lines >> time_ms;) {
      delayed.append(std::to_string(time_ms + delay_ms)).append("\n");
    }
    return delayed;
  }

  PendingOrder order_;
  std::mutex mutex_;
  std::vector<std::string> texts_;
  std::size_t taken_ = 0;
  std::optional<Error> failure_;
};

}  // namespace

void open_joined_text(Extractor& extractor, const std::shared_ptr<const ContentOrder>& order,
                      const std::shared_ptr<FileContent>& file) {
  const auto& more = order->source.more;
  std::vector sources{order->source};
  std::vector files{file};
  sources.front().more.clear();
  for (std::size_t index = 0; index < more.size(); ++index) {
    if (more[index].item.kind == ItemKind::video) {  // Sound files and VobSubs have no text.
      sources.push_back(more[index]);
      files.push_back(file->more()[index]);
    }
  }

  const auto joined = std::make_shared<JoinedText>(order, files.size());
  order->job = joined;
  auto request = order->request;
  request.rendition.start_ms = 0;
  for (std::size_t index = 0; index < files.size(); ++index) {
    const auto done = [weak = std::weak_ptr(joined), index](const Result<OpenedContent>& opened) {
      if (const auto wanted = weak.lock()) {
        wanted->take(index, opened);
      }
    };
    joined->parts.push_back(std::make_shared<const ContentOrder>(
        ContentOrder{request, order->header, sources[index], order->client, done}));
  }
  for (std::size_t index = 0; index < files.size(); ++index) {
    extractor.open(joined->parts[index], files[index]);
  }
}

}  // namespace hearth::home
