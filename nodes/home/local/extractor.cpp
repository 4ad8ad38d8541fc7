#include "nodes/home/local/extractor.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/home/local/joined_text.hpp"
#include "nodes/home/media/lyrics.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/media/subtitle_timing.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// The result is cached, so a client that gave up on a large film gets it at its next try.
constexpr Millis embedded_subtitle_timeout{600'000};
constexpr std::size_t extractions_queued_max = 192;  ///< For each asker.
/// The largest size in which apps ask for the covers of a page.
constexpr std::uint32_t cover_side_max = 800;
/// Up to this size, a picture of any format is decoded about as quickly as a phone's JPEG.
constexpr std::uint64_t quick_pixels_max = 2'000'000;

class MemoryContent final : public StreamContent {
 public:
  explicit MemoryContent(Bytes bytes) : bytes_(std::move(bytes)) {}

  void read(std::uint64_t offset, std::size_t bytes, OnRead done) override {
    const auto part = BytesView(bytes_).subspan(offset, bytes);
    done(Bytes(part.begin(), part.end()));
  }

  /// The version of a rendition is the digest of its bytes. A cover has the version of its item.
  [[nodiscard]] StreamHeader header_for(const ContentOrder& order) const {
    const auto format = order.request.rendition.format;
    auto header = order.header;
    header.size = bytes_.size();
    header.mime = format == RenditionFormat::webvtt   ? media::webvtt_mime
                  : format == RenditionFormat::lyrics ? media::lyrics_mime
                  : format == RenditionFormat::srt    ? media::srt_mime
                                                      : picture_type_of(bytes_).mime;
    if (format == RenditionFormat::key_frames) {
      header.mime = "text/plain";
    }
    if (format != RenditionFormat::original) {
      header.version = seal::digest_as<ItemVersion>(bytes_);
    }
    return header;
  }

  /// Subtitles are cached in the film's own time, and shifted for each order.
  [[nodiscard]] std::shared_ptr<MemoryContent> shifted_for(const Rendition& rendition) const {
    if (rendition.start_ms == 0 ||
        (rendition.format != RenditionFormat::srt && rendition.format != RenditionFormat::webvtt)) {
      return nullptr;
    }
    const auto text =
        media::shifted_subtitles(std::string(bytes_.begin(), bytes_.end()), rendition.start_ms);
    return std::make_shared<MemoryContent>(Bytes(text.begin(), text.end()));
  }

 private:
  const Bytes bytes_;
};

std::string_view media_extension_of(std::string_view path) {
  const auto* type = media_type_of(path.substr(path.rfind('/') + 1));
  return type == nullptr ? std::string_view{} : type->extension;
}

bool fits_into(const Rendition& rendition, std::uint32_t side) {
  return std::min(rendition.width_max, rendition.height_max) != 0 &&
         std::max(rendition.width_max, rendition.height_max) <= side;
}

bool is_heif(const StreamSource& source) {
  return !source.art_file &&
         (source.item.mime.starts_with("image/hei") || source.item.mime == "image/avif");
}

/// Only the household gets a preview in place of the picture.
ProbeTask picture_task(const StreamSource& source, const Rendition& rendition) {
  const auto* type = media_type_of_extension(media_extension_of(source.path));
  if (source.may_use_preview && type != nullptr && type->is_camera_raw) {
    return ProbeTask::jpeg_or_stand_in;
  }
  return source.may_use_preview && is_heif(source) && fits_into(rendition, tile_side)
             ? ProbeTask::preview
             : ProbeTask::jpeg;
}

/// Only a JPEG file can be decoded at a fraction of its size.
bool is_slow_to_shrink(const StreamSource& source, const Rendition& rendition) {
  const auto& item = source.item;
  if (source.art_file || source.embedded_art) {
    return false;
  }
  return item.kind == ItemKind::video ||
         (std::uint64_t{item.width} * item.height > quick_pixels_max &&
          (item.mime != "image/jpeg" || !fits_into(rendition, cover_side_max)));
}

Error explained(Error error, const ContentOrder& order) {
  const auto& item = order.source.item;
  if (error.code == ErrorCode::not_convertible && item.kind == ItemKind::image &&
      std::cmp_greater(std::uint64_t{item.width} * item.height, decoded_pixels_max)) {
    error.detail = fmt::format(
        "the picture has {} × {} pixels, and at most {} million are decoded: open the original, "
        "or save a smaller copy",
        item.width, item.height, decoded_pixels_max / 1'000'000);
  }
  return error;
}

}  // namespace

void answer_orders(const std::vector<PendingOrder>& orders, Result<Bytes> bytes) {
  const auto content = bytes ? std::make_shared<MemoryContent>(std::move(bytes.value())) : nullptr;
  for (const auto& pending : orders) {
    if (const auto order = pending.lock(); order && content) {
      const auto shifted = content->shifted_for(order->request.rendition);
      const auto& sent = shifted ? shifted : content;
      order->done(OpenedContent{sent->header_for(*order), sent});
    } else if (order) {
      order->done(explained(bytes.error(), *order));
    }
  }
}

struct Extractor::Job {
  std::shared_ptr<FileContent> file;
  std::string extension;
  ProbeTask task = ProbeTask::art;
  ProbeParameters parameters = {};
  bool reads_whole_film = false;
  bool is_slow_picture = false;  ///< If it is made from the whole file, and not from a preview.
  bool is_unasked = false;
  RenditionCache::Key key = {};

  [[nodiscard]] const BlockingPool& pool() const {
    const auto& disk = file->disk();
    if (reads_whole_film) {
      return disk.subtitles;
    }
    return task != ProbeTask::preview && is_slow_picture ? disk.pictures : disk.tiles;
  }
};

Extractor::Extractor(ProbeOptions probe, const ContentOptions& options)
    : probe_(std::move(probe)), cache_(options.cache_folder, options.cache_bytes_max) {}

Result<Extractor::Job> Extractor::job_for(const ContentOrder& order,
                                          const std::shared_ptr<FileContent>& file) {
  const auto& source = order.source;
  const auto& rendition = order.request.rendition;
  Job job{file, std::string(media_extension_of(source.path))};
  job.is_unasked = order.is_unasked;
  const bool is_jpeg = rendition.format == RenditionFormat::jpeg;
  if (is_jpeg) {
    job.task = picture_task(source, rendition);
    job.is_slow_picture = is_slow_to_shrink(source, rendition);
    job.parameters.width_max = rendition.width_max;
    job.parameters.height_max = rendition.height_max;
  } else if (rendition.format == RenditionFormat::lyrics) {
    job.task = ProbeTask::lyrics;
  } else if (rendition.format == RenditionFormat::key_frames) {
    job.task = ProbeTask::key_frames;
  } else if (rendition.format != RenditionFormat::original) {
    const auto& tracks = source.item.details.subtitles;
    if (rendition.subtitle >= tracks.size()) {
      return Error{ErrorCode::item_gone, "the item has no such subtitle"};
    }
    job.task = rendition.format == RenditionFormat::srt ? ProbeTask::srt : ProbeTask::webvtt;
    job.parameters.stream = tracks[rendition.subtitle].stream;
    job.parameters.frame_rate_mhz = source.item.details.picture.frame_rate_mhz;
    job.reads_whole_film = !source.subtitle_file;
  }
  const auto version =
      is_jpeg || job.task == ProbeTask::art ? picture_decoder_version : decoder_version;
  // The task keeps tiles from previews apart. Earlier releases drew only JPEG photos as today.
  const bool is_redrawn = source.item.kind == ItemKind::image && source.item.mime != "image/jpeg";
  const auto* mark = is_redrawn ? "0.11 " : "";
  // The ctime shows an edit by a tool that keeps the size and restores the mtime.
  const auto name =
      fmt::format("{}{} {} {}x{} {} {} {} {} {}/{}", mark, version, static_cast<int>(job.task),
                  job.parameters.width_max, job.parameters.height_max,
                  source.subtitle_file ? job.parameters.frame_rate_mhz : job.parameters.stream,
                  file->identity().size, file->identity().mtime_ns, file->ctime_ns(), source.folder,
                  source.path);
  job.key = seal::digest_as<RenditionCache::Key>(Bytes(name.begin(), name.end()));
  return job;
}

void Extractor::open(const std::shared_ptr<const ContentOrder>& order,
                     const std::shared_ptr<FileContent>& file) {
  if (!order->source.more.empty()) {
    open_joined_text(*this, order, file);
    return;
  }
  const auto planned = job_for(*order, file);
  if (!planned) {
    order->done(planned.error());
    return;
  }
  const auto& job = planned.value();
  if (job.is_unasked && !cache_.wants_unasked(job.key)) {
    order->done(Error{ErrorCode::limit_reached, ""});
    return;
  }
  if (auto cached = cache_.find(job.key)) {
    answer_orders({order}, std::move(*cached));
    return;
  }
  if (job.pool().is_behind_by(extractions_queued_max, order->source.asker)) {
    order->done(Error{ErrorCode::overloaded, ""});
    return;
  }
  enqueue(job, order);
}

/// Each order queues the job in its asker's turn, and the first of those turns does it for all.
void Extractor::enqueue(const Job& job, const std::shared_ptr<const ContentOrder>& order) {
  const std::lock_guard lock(mutex_);
  auto& waiting = waiting_[job.key];
  std::erase_if(waiting.orders, std::mem_fn(&PendingOrder::expired));
  waiting.orders.emplace_back(order);
  if (!waiting.is_running) {
    job.pool().post([self = shared_from_this(), job](std::any& worker) { self->run(job, worker); },
                    order->source.asker, order);
  }
}

void Extractor::run(const Job& job, std::any& worker) {
  std::unique_lock lock(mutex_);
  const auto entry = waiting_.find(job.key);
  if (entry == waiting_.end() || entry->second.is_running) {
    return;
  }
  std::erase_if(entry->second.orders, std::mem_fn(&PendingOrder::expired));
  if (entry->second.orders.empty() || stop_.stop_requested()) {
    waiting_.erase(entry);
    return;
  }
  entry->second.is_running = true;
  lock.unlock();
  auto bytes = extract(job, worker);
  if (bytes && job.task != ProbeTask::art && !stop_.stop_requested()) {
    cache_.store(job.key, bytes.value(), job.is_unasked);
  }
  lock.lock();
  const auto orders = std::move(waiting_.extract(entry).mapped().orders);
  lock.unlock();
  if (job.task != ProbeTask::preview || bytes || bytes.error().code != ErrorCode::not_convertible) {
    answer_orders(orders, std::move(bytes));
    return;
  }
  auto whole = job;
  whole.task = ProbeTask::jpeg;
  for (const auto& pending : orders) {
    if (const auto order = pending.lock()) {
      enqueue(whole, order);
    }
  }
}

Result<Bytes> Extractor::extract(const Job& job, std::any& worker) {
  if (!worker.has_value()) {
    auto options = probe_;
    if (job.reads_whole_film) {
      options.timeout = embedded_subtitle_timeout;
      options.stall_max = embedded_subtitle_timeout;
    }
    worker = std::make_shared<ProbeWorker>(std::move(options));
  }
  const auto ask = [&] {
    return std::any_cast<std::shared_ptr<ProbeWorker>&>(worker)->ask(
        job.task, job.file->fd(), job.extension, job.parameters, stop_.get_token());
  };
  auto bytes = ask();
  if (!bytes && bytes.error().code == ErrorCode::stopping && !stop_.stop_requested()) {
    bytes = ask();  // The worker retired between two tasks.
  }
  HEARTH_TRY(job.file->check_unchanged());
  if (bytes && bytes.value().empty() && job.task == ProbeTask::art) {
    return Error{ErrorCode::item_gone, "there is no cover in the file"};
  }
  // A file that has crashed one worker would crash the next, so that error must not be transient.
  if (bytes ? bytes.value().empty() : bytes.error().code == ErrorCode::unreachable) {
    return Error{ErrorCode::not_convertible, ""};
  }
  return bytes;
}

}  // namespace hearth::home
