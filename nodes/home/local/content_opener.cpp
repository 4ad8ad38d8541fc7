#include "nodes/home/local/content_opener.hpp"

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/support/program/mailbox.hpp"
#include "nodes/home/local/activity.hpp"
#include "nodes/home/local/extractor.hpp"
#include "nodes/home/local/file_content.hpp"
#include "nodes/home/local/music_opener.hpp"
#include "nodes/home/local/transcode_content.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/scan/media_type.hpp"

#include <algorithm>
#include <atomic>
#include <functional>
#include <mutex>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

constexpr Millis lease_retry_pause{100};
/// A disk that is so many tasks behind gets no more, so that it cannot use up the home's streams.
constexpr std::size_t disk_backlog_max = 64;

/// A cover's size and type come from the file, because the catalogue does not have them.
Result<OpenedContent> as_original(const ContentOrder& order,
                                  const std::shared_ptr<FileContent>& file) {
  auto header = order.header;
  if (order.source.art_file) {
    header.size = file->identity().size;
    HEARTH_TRY_VALUE(head, file->read_now(0, std::min<std::uint64_t>(header.size, 16)));
    header.mime = picture_type_of(head).mime;
  }
  return OpenedContent{std::move(header), file};
}

bool is_sound_or_film(const ContentOrder& order) {
  const auto kind = order.source.item.kind;
  const auto format = order.request.rendition.format;
  return (kind == ItemKind::audio || kind == ItemKind::video) &&
         order.request.part == StreamPart::media &&
         (format == RenditionFormat::original || media::is_transcoded(format));
}

/// StreamUse notes which contents or orders are open. Any thread may call it.
class StreamUse {
 public:
  void add(const std::shared_ptr<const void>& content) {
    const std::lock_guard lock(mutex_);
    forget_closed();
    contents_.push_back(content);
  }

  /// Whether any has been open since the last call.
  bool take() {
    const std::lock_guard lock(mutex_);
    const bool was_used = !contents_.empty();
    forget_closed();
    return was_used;
  }

 private:
  void forget_closed() {
    std::erase_if(contents_, [](const auto& content) { return content.expired(); });
  }

  std::mutex mutex_;
  std::vector<std::weak_ptr<const void>> contents_;
};

struct ContentUse {
  StreamUse played;
  StreamUse served;
  Activity activity;
};

}  // namespace

class ContentOpener::Impl {
 public:
  Impl(const ProbeOptions& probe, const ContentOptions& options)
      : extractor_(std::make_shared<Extractor>(probe, options)), transcoder_(options.transcode) {
    loop_.start();
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;
  ~Impl() {
    extractor_->stop();
    mailbox_.close();
    loop_.stop();
  }

  void open(const std::shared_ptr<const ContentOrder>& order) {
    const auto disk = disks_.of(order->source);
    if (disk.reads.is_behind_by(disk_backlog_max)) {
      order->done(Error{ErrorCode::overloaded, "the disk that holds this item does not answer"});
      return;
    }
    // The task may outlive this object, which it therefore uses only through the mailbox.
    disk.reads.post([this, disk, mailbox = mailbox_, extractor = extractor_,
                     pending = PendingOrder(order)](std::any& /*kept*/) {
      const auto wanted = pending.lock();
      if (!wanted) {
        return;
      }
      const auto& rendition = wanted->request.rendition;
      const auto file = FileContent::open(wanted->source, disk);
      if (!file && file.error().code == ErrorCode::in_use) {
        mailbox.post([this, pending] { retry_later(pending); });
      } else if (!file) {
        wanted->done(file.error());
      } else if (is_converted_music(*wanted)) {
        mailbox.post(
            [this, pending, input = file.value(), samples = stated_samples(*file.value())] {
              music_.open(transcoder_, pending, input, samples);
            });
      } else if (media::is_transcoded(rendition.format)) {
        find_key_frames(*extractor, wanted, file.value(),
                        starter_of(this, mailbox, pending, file.value()));
      } else if (rendition.format != RenditionFormat::original || wanted->source.embedded_art) {
        extractor->open(wanted, file.value());
      } else {
        wanted->done(as_original(*wanted, file.value()));
      }
    });
  }

  [[nodiscard]] const std::shared_ptr<ContentUse>& use() const { return use_; }

 private:
  /// `self` may be gone, and is used only through the mailbox.
  static std::function<void(std::vector<std::uint64_t>)> starter_of(
      Impl* self, const Mailbox& mailbox, const PendingOrder& pending,
      const std::shared_ptr<FileContent>& input) {
    return [self, mailbox, pending, input](std::vector<std::uint64_t> key_frames_ms) {
      mailbox.post([self, pending, input, times = std::move(key_frames_ms)] {
        open_transcode(self->transcoder_, pending, input, times);
      });
    };
  }

  /// A leased file occupies no thread while its holder takes time to let go.
  void retry_later(const PendingOrder& pending) {
    leased_.push_back(pending);
    if (leased_.size() == 1) {
      retry_timer_ = loop_.after(lease_retry_pause, [this] { retry(); });
    }
  }

  void retry() {
    for (const auto& pending : std::exchange(leased_, {})) {
      if (const auto order = pending.lock()) {
        open(order);
      }
    }
  }

  std::shared_ptr<ContentUse> use_ = std::make_shared<ContentUse>();
  Disks disks_;
  std::shared_ptr<Extractor> extractor_;
  MusicOpener music_;
  transcode::Transcoder transcoder_;
  http::EventLoop loop_;
  Mailbox mailbox_{[this](Mailbox::Task task) { loop_.post(std::move(task)); }};
  // The rest belongs to the loop's thread.
  std::vector<PendingOrder> leased_;
  std::shared_ptr<void> retry_timer_;
};

ContentOpener::ContentOpener(const ProbeOptions& probe, const ContentOptions& options)
    : cache_folder_(options.cache_bytes_max == 0 ? "" : options.cache_folder),
      impl_(std::make_unique<Impl>(probe, options)) {}

ContentOpener::~ContentOpener() = default;

bool ContentOpener::has_streamed() {
  return impl_->use()->played.take();
}

bool ContentOpener::has_served() {
  return impl_->use()->served.take();
}

Activity& ContentOpener::activity() {
  return impl_->use()->activity;
}

std::shared_ptr<const void> ContentOpener::open(ContentOrder order) {
  auto held = std::make_shared<ContentOrder>(std::move(order));
  if (!held->is_unasked) {
    impl_->use()->served.add(held);
    held->done = [use = impl_->use(), plays = is_sound_or_film(*held), pending = PendingOrder(held),
                  done = std::move(held->done)](Result<OpenedContent> opened) {
      const auto content = opened ? opened.value().content : nullptr;
      if (content) {
        use->served.add(content);
      }
      if (content && plays) {
        use->played.add(content);
      }
      // A HEAD request opens a stream at its end.
      if (const auto wanted = content && plays ? pending.lock() : nullptr;
          wanted && !wanted->request.rendition.is_background &&
          wanted->request.offset < opened.value().header.size) {
        use->activity.note(wanted->source, content);
      }
      done(std::move(opened));
    };
  }
  // Whichever comes first answers the order: its content, or the news that its drive hangs.
  const auto once = [done = std::make_shared<decltype(held->done)>(std::move(held->done)),
                     is_done =
                         std::make_shared<std::atomic<bool>>(false)](Result<OpenedContent> opened) {
    if (!is_done->exchange(true)) {
      (*done)(std::move(opened));
    }
  };
  const auto use = drives_.use(join_path(held->source.folder, held->source.path),
                               [once, error = drive_error(held->source)] { once(error); });
  held->done = [once, use](Result<OpenedContent> opened) { once(std::move(opened)); };
  impl_->open(held);
  return held;
}

}  // namespace hearth::home
