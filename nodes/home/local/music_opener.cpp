#include "nodes/home/local/music_opener.hpp"

#include "actors/library/names/plain_flac.hpp"
#include "nodes/home/local/music_content.hpp"
#include "nodes/home/local/transcode_content.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

using transcode::MusicLayout;

/// Counting anything longer would delay its start too much. The scan's duration stands in.
constexpr std::uint64_t counted_ms_max = std::uint64_t{20} * 60 * 1000;
constexpr std::size_t counts_remembered_max = 1024;

/// Whether the conversion would give the file's own sound in the file's own container.
bool is_the_file(const StreamSource& source, const Rendition& rendition,
                 const media::Encoding& encoding) {
  const auto& details = source.item.details;
  if (!source.cut.image.is_zero() || source.item.kind != ItemKind::audio ||
      rendition.start_ms != 0 || rendition.length_ms != 0) {
    return false;
  }
  switch (rendition.format) {
    case RenditionFormat::mp3: return encoding.copies_audio && details.container == "mp3";
    case RenditionFormat::aac: return encoding.copies_audio && details.container == "adts";
    case RenditionFormat::opus: return encoding.copies_audio && details.container == "ogg";
    case RenditionFormat::flac:
      return details.container == "flac" && details.sample_rate_hz == encoding.sample_rate_hz &&
             details.channels == encoding.channels && details.bit_depth == encoding.bit_depth;
    default: return false;
  }
}

/// Where the rendition starts, and how many samples it has at most. `total` may be `size_unknown`.
transcode::SampleSpan span_within(const Rendition& rendition, std::uint64_t rate_hz,
                                  std::uint64_t first, std::uint64_t total) {
  const auto skipped = std::min(rendition.start_ms * rate_hz / 1000, total - 1);
  auto count = total == size_unknown ? total : total - skipped;
  if (rendition.length_ms != 0) {
    count = std::min(count, rendition.length_ms * rate_hz / 1000);
  }
  return {first + skipped, count};
}

Error too_many_open_files() {
  return {ErrorCode::overloaded, "the home has too many open files"};
}

}  // namespace

struct MusicOpener::Conversion {
  transcode::Transcoder& transcoder;
  PendingOrder order;
  std::shared_ptr<FileContent> file;
  Rendition rendition;
  media::Encoding encoding;
  transcode::SampleSpan span = {};

  [[nodiscard]] bool follows_samples() const {
    return MusicLayout::follows_samples(rendition.format, encoding);
  }
  [[nodiscard]] StreamHeader header(const ContentOrder& wanted, std::uint64_t size) const {
    auto made = wanted.header;
    made.size = size;
    made.mime = media::mime_of(wanted.source.item, rendition);
    return made;
  }
  /// Null if the file cannot be opened once more.
  [[nodiscard]] std::unique_ptr<transcode::Output> run(const ContentOrder& wanted,
                                                       std::uint64_t offset) const {
    auto request = transcode_request(wanted, *file);
    if (!request) {
      return nullptr;
    }
    request.value().rendition = rendition;
    request.value().offset = offset;
    request.value().span = span;
    return transcoder.open(std::move(request.value()));
  }
  [[nodiscard]] std::string count_name(const ContentOrder& wanted) const {
    return fmt::format("{} {} {} {} {} {} {} {} {} {} {}", to_text(wanted.source.item.version),
                       wanted.source.item.duration_ms, static_cast<int>(rendition.format),
                       rendition.start_ms, rendition.length_ms, rendition.sound.value_or(0),
                       rendition.sound.has_value(), encoding.copies_audio, encoding.sample_rate_hz,
                       encoding.channels, encoding.audio_kbps);
  }
};

bool is_converted_music(const ContentOrder& order) {
  const auto format = order.request.rendition.format;
  return media::is_music(format) ||
         (format == RenditionFormat::original && order.request.part == StreamPart::media &&
          !order.source.cut.image.is_zero());
}

std::uint64_t stated_samples(const FileContent& file) {
  constexpr std::string_view magic = "fLaC";
  constexpr std::size_t count_at = 21;
  constexpr std::size_t count_bytes = 5;
  const auto head = file.read_now(0, count_at + count_bytes);
  if (!head || !std::equal(magic.begin(), magic.end(), head.value().begin())) {
    return 0;
  }
  std::uint64_t samples = 0;
  for (const auto byte : BytesView(head.value()).subspan(count_at)) {
    samples = samples << 8U | byte;
  }
  return samples & 0xF'FFFF'FFFFU;
}

void MusicOpener::open(transcode::Transcoder& transcoder, const PendingOrder& pending,
                       const std::shared_ptr<FileContent>& file, std::uint64_t samples) {
  const auto order = pending.lock();
  if (!order) {
    return;
  }
  const auto& source = order->source;
  const auto& item = source.item;
  auto rendition = order->request.rendition;
  const bool needs_length = std::exchange(rendition.needs_length, false);
  if (rendition.format == RenditionFormat::original) {
    rendition = {.format = RenditionFormat::flac};
  }
  if (const auto possible = media::check_transcode(item, rendition); !possible) {
    order->done(possible.error());
    return;
  }
  Conversion conversion{transcoder, pending, file, rendition, media::encoding_of(item, rendition)};
  if (order->request.offset == size_unknown) {
    order->done(OpenedContent{conversion.header(*order, size_unknown), nullptr});
    return;
  }
  if (is_the_file(source, rendition, conversion.encoding)) {
    order->done(OpenedContent{conversion.header(*order, item.size), file});
    return;
  }
  const std::uint64_t rate_hz = conversion.encoding.sample_rate_hz;
  const auto resampled = [&](std::uint64_t count) {
    const std::uint64_t own_rate_hz = std::max(item.details.sample_rate_hz, 1U);
    return (count * rate_hz + own_rate_hz - 1) / own_rate_hz;
  };
  samples = source.cut.image.is_zero() ? samples : source.cut.sample_count;
  const auto first = resampled(source.cut.first_sample);
  auto total = std::max<std::uint64_t>(resampled(source.cut.first_sample + samples) - first, 1);
  const bool is_long = item.duration_ms > rendition.start_ms + counted_ms_max ||
                       (item.kind == ItemKind::video && item.duration_ms != 0);
  if (samples == 0) {
    total =
        is_long && conversion.follows_samples() ? item.duration_ms * rate_hz / 1000 : size_unknown;
  }
  conversion.span = span_within(rendition, rate_hz, first, total);
  if (conversion.follows_samples() ? total == size_unknown : needs_length && !is_long) {
    count(*order, conversion);
  } else {
    start(*order, conversion, conversion.follows_samples() ? conversion.span.count : size_unknown);
  }
}

std::optional<std::uint64_t> MusicOpener::known_count(const std::string& name) {
  const std::lock_guard lock(mutex_);
  const auto found = counts_.find(name);
  return found == counts_.end() ? std::nullopt : std::optional(found->second);
}

void MusicOpener::count(const ContentOrder& order, const Conversion& conversion) {
  if (const auto known = known_count(conversion.count_name(order))) {
    start(order, conversion, *known);
    return;
  }
  auto counting = conversion;
  counting.span.is_counted = conversion.follows_samples();
  const std::shared_ptr<transcode::Output> output = counting.run(order, 0);
  if (!output) {
    order.done(too_many_open_files());
    return;
  }
  order.job = output;
  count_on(conversion, *output, 0);
}

void MusicOpener::remember_count(const std::string& name, std::uint64_t count) {
  const std::lock_guard lock(mutex_);
  if (counts_.size() >= counts_remembered_max) {
    counts_.clear();
  }
  counts_[name] = count;
}

void MusicOpener::count_on(const Conversion& conversion, transcode::Output& output,
                           std::uint64_t so_far) {
  // The order owns the output.
  output.read(1U << 20U, [this, conversion, &output, so_far](const Result<Bytes>& bytes) {
    const auto order = conversion.order.lock();
    if (order && !bytes) {
      order->done(bytes.error());
    } else if (order && !bytes.value().empty()) {
      count_on(conversion, output, so_far + bytes.value().size());
    } else if (order) {
      remember_count(conversion.count_name(*order), so_far);
      order->job.reset();
      start(*order, conversion, so_far);
    }
  });
}

void MusicOpener::start(const ContentOrder& order, Conversion conversion, std::uint64_t amount) {
  const auto& source = order.source;
  const auto& request = order.request;
  const auto format = conversion.rendition.format;
  MusicLayout layout(source.item, conversion.rendition, amount);
  // Players read the end of an Ogg file of known size before they start, and so wait for all of it.
  const bool hides_size = format == RenditionFormat::opus && !request.rendition.needs_length;
  const auto header = conversion.header(order, hides_size ? size_unknown : layout.size());
  if (request.offset >= layout.size() ||
      (request.end != 0 && request.end <= layout.head().size())) {
    order.done(OpenedContent{
        header, std::make_shared<MusicContent>(std::move(layout), 0, nullptr, conversion.file)});
    return;
  }
  auto& span = conversion.span;
  auto block = layout.block_at(request.offset);
  span.count = conversion.follows_samples() ? amount : span.count;
  span.padded_count = layout.padded_samples();
  if (format == RenditionFormat::flac &&
      conversion.encoding.sample_rate_hz == source.item.details.sample_rate_hz &&
      (source.cut.image.is_zero() ? seeks_exactly(source.item.details)
                                  : source.cut.seeks_exactly)) {
    const auto skipped = std::exchange(block, 0) * PlainFlac::block_samples;
    span = {span.first + skipped, amount - skipped, amount - skipped};
  }
  auto output = conversion.run(order, block * layout.block_bytes());
  if (!output) {
    order.done(too_many_open_files());
    return;
  }
  if (!order.client.is_zero() || header.size != size_unknown) {
    output->keep_for_resume();  // A relay may have died, or the player asks for another range.
  }
  const auto content = std::make_shared<MusicContent>(std::move(layout), request.offset,
                                                      std::move(output), conversion.file);
  order.job = content;
  content->fill([pending = conversion.order, header](const Result<Bytes>& filled) {
    if (const auto wanted = pending.lock(); wanted && filled) {
      wanted->done(OpenedContent{header, std::static_pointer_cast<MusicContent>(wanted->job)});
    } else if (wanted) {
      wanted->done(filled.error());
    }
  });
}

}  // namespace hearth::home
