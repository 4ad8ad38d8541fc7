#include "nodes/home/media/media_response.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/common/http/conditions.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/hls_playlist.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <string_view>
#include <utility>

namespace hearth::media {

namespace {

/// Covers up to this size are gathered before they are sent. A folder's cover has no version of
/// its own, so its ETag is made of its bytes; larger ones have none.
constexpr std::size_t cover_bytes_max = 1U << 20U;

/// How long a request for a file that has changed waits for the home to look at it anew.
constexpr Millis rescan_patience{3000};
constexpr Millis scan_pause{100};
/// Between the tries of a caller who may not start a scan, and waits for the home's own.
constexpr Millis retry_pause{300};
/// How long a stream of a recalled item may take to begin before the home is asked as well.
constexpr Millis recall_patience{1000};

std::string quoted(const ItemVersion& version) {
  return "\"" + to_text(version) + "\"";
}

/// What a browser may show from our origin: nothing that could run as a page of ours.
bool is_passive(std::string_view mime) {
  if (mime == webvtt_mime || mime == srt_mime) {
    return true;
  }
  const bool is_plain = std::all_of(mime.begin(), mime.end(), [](char c) {
    return c > 0x20 && c < 0x7F && c != '"' && c != '<' && c != '>';
  });
  constexpr std::array prefixes{"audio/", "video/", "image/"};
  return is_plain && mime.find("svg") == std::string_view::npos &&
         std::any_of(prefixes.begin(), prefixes.end(), [&mime](std::string_view prefix) {
           return mime.substr(0, prefix.size()) == prefix;
         });
}

http::Response media_head(const home::StreamHeader& file, const std::string& etag) {
  http::Response head;
  head.fields.add("content-type", is_passive(file.mime) ? file.mime : "application/octet-stream");
  head.fields.add("accept-ranges", "bytes");
  head.fields.add("cache-control", "private, no-cache");
  if (!etag.empty()) {
    head.fields.add("etag", etag);
  }
  return head;
}

bool is_outdated(const Error& why) {
  return why.code == ErrorCode::item_changed || why.code == ErrorCode::range_invalid ||
         why.code == ErrorCode::item_unknown;
}

/// Whether the catalogue says that `item` has what `fetch` asks for.
bool is_listed(const home::Item& item, const Fetch& fetch) {
  const auto format = fetch.rendition.format;
  if (format == home::RenditionFormat::webvtt || format == home::RenditionFormat::srt) {
    return fetch.rendition.subtitle < item.details.subtitles.size();
  }
  return fetch.part == home::StreamPart::media || !item.art_extension.empty();
}

}  // namespace

std::weak_ptr<ServedMedia> serve_media(http::EventLoop& loop, MediaSource& source, Fetch fetch,
                                       http::ExchangePtr exchange, ServeOptions options) {
  const auto response = std::make_shared<MediaResponse>(loop, source, std::move(fetch),
                                                        std::move(exchange), std::move(options));
  response->start();
  return response;
}

MediaResponse::MediaResponse(http::EventLoop& loop, MediaSource& library, Fetch name,
                             http::ExchangePtr exchange, ServeOptions options)
    : loop_(loop),
      library_(library),
      name_(std::move(name)),
      options_(std::move(options)),
      exchange_(std::move(exchange)) {}

MediaResponse::~MediaResponse() {
  if (fetcher_) {
    fetcher_->cancel();
  }
}

void MediaResponse::start() {
  // The exchange keeps this alive, and lets go when it is over or the client has gone.
  exchange_->on_client_gone([self = shared_from_this()] { self->finish(); });
  const auto& request = exchange_->request();
  auto& rendition = name_.rendition;
  const bool is_head = request.method == "HEAD";
  const bool is_partial =
      !is_head && request.fields.find("range").value_or("bytes=0-") != "bytes=0-";
  rendition.needs_length = is_music(rendition.format) && (rendition.needs_length || is_partial);
  const bool has_length = rendition.needs_length ||
                          rendition.format == home::RenditionFormat::mp3 ||
                          rendition.format == home::RenditionFormat::flac;
  asks_for_length_ = has_length && (is_head || is_partial);
  if (asks_for_length_) {
    fetch(0, 1);
  } else if (is_transcoded(rendition.format) && is_head) {
    fetch(home::size_unknown, home::size_unknown);
  } else if (name_.part == home::StreamPart::media &&
             (rendition.format == home::RenditionFormat::original || is_stamped())) {
    look_up();
  } else {
    fetch(options_.continues_at, 0);  // only the stream's header tells how large a cover is
  }
}

void MediaResponse::abort() {
  if (!done_) {
    exchange_->abort();  // The exchange calls `finish`.
  }
}

void MediaResponse::refuse(const Error& why) {
  exchange_->respond(http::problem_of(why));
  finish();
}

void MediaResponse::finish() {
  if (std::exchange(done_, true)) {
    return;
  }
  queue_.clear();
  pause_.reset();
  if (const auto stream = std::exchange(fetcher_, nullptr)) {
    stream->cancel();
  }
  if (const auto on_done = std::exchange(options_.on_done, nullptr)) {
    on_done();
  }
}

bool MediaResponse::is_stamped() const {
  return is_hls(name_.rendition.format) && !options_.film_stamp.empty();
}

void MediaResponse::look_up() {
  if (const auto item = std::exchange(options_.item, std::nullopt)) {
    may_recall_ = false;
    on_item(*item);
    return;
  }
  // However old it is, the stream names its version, and fails if the file is another one by now.
  const auto known = std::exchange(may_recall_, false)
                         ? library_.recall(name_.home, name_.item, Millis::max())
                         : std::nullopt;
  if (known) {
    is_recalled_ = true;
    pause_ = loop_.after(recall_patience, guarded([this] { ask_why_slow(); }));
    on_item(*known);
    return;
  }
  library().show(name_.item).then(guarded([this](const Result<home::Item>& answer) {
    on_item(answer);
  }));
}

/// A question tells better than a stream does why a home does not answer.
void MediaResponse::ask_why_slow() {
  if (is_recalled_ && !begun_) {
    library().show(name_.item).then(guarded([this](const Result<home::Item>& answer) {
      if (!answer && is_recalled_ && !begun_) {
        refuse(answer.error());
      }
    }));
  }
}

void MediaResponse::on_item(const Result<home::Item>& answer) {
  if (!answer) {
    on_failed(answer.error());
    return;
  }
  const auto& item = answer.value();
  if (item.kind == home::ItemKind::container) {
    on_failed({ErrorCode::item_unknown, "this item has no bytes"});
    return;
  }
  if (is_stamped() && film_stamp(item) != options_.film_stamp) {
    refuse(film_replaced());
    return;
  }
  if (is_stamped()) {
    version_ = item.version;  // If the home has another one by now, the stamp is compared again.
    fetch(0, 0);
    return;
  }
  // The catalogue may be older than the file. Whatever is said of it, bytes or none, the home has
  // opened it in this version first: an answer without bytes asks for the none at its end.
  bytes_follow_ = decide({0, item.version, item.size, 0, item.mime}, quoted(item.version));
  if (bytes_follow_) {
    fetch(range_.first, range_.first + range_.length);
  } else {
    fetch(item.size, item.size);
  }
}

/// Sets head and range, or the refusal, for the version of the file that `file` tells of. `etag`
/// empty: it has none. False: no bytes are to follow.
bool MediaResponse::decide(const home::StreamHeader& file, const std::string& etag) {
  decided_ = true;
  refusal_.reset();
  version_ = file.version;
  head_ = media_head(file, etag);
  range_ = {0, file.size};
  const auto condition = etag.empty()
                             ? http::Condition::proceed
                             : http::evaluate_conditions(exchange_->request().fields, etag);
  if (condition == http::Condition::precondition_failed) {
    refusal_ = http::problem(412, "precondition_failed", "The file is another version.");
    return false;
  }
  const auto choice = chosen_range(etag, file.size);
  if (condition == http::Condition::not_modified) {
    head_.status = 304;
  } else if (std::holds_alternative<http::RangeUnsatisfiable>(choice)) {
    refusal_ = http::problem(416, "range_not_satisfiable", "The range begins past the end.");
    refusal_->fields.add("content-range", http::unsatisfied_range(file.size));
    return false;
  } else if (const auto* part = std::get_if<http::ByteRange>(&choice)) {
    range_ = *part;
    head_.status = 206;
    head_.fields.add("content-range", http::content_range(range_, file.size));
  }
  return head_.status != 304 && range_.length != 0 && exchange_->request().method != "HEAD";
}

void MediaResponse::decide_streamed(const home::StreamHeader& header) {
  decided_ = true;
  head_ = media_head(header, "");
  head_.fields.set("accept-ranges", "none");
  head_.closes = options_.avoids_chunks;
  if (options_.continues_at != 0) {
    // RFC 8673 states a range of unknown length by a very large last position.
    head_.status = 206;
    head_.fields.add("content-range",
                     fmt::format("bytes {}-9007199254740991/*", options_.continues_at));
  }
  range_ = {0, http::length_unknown};
  bytes_follow_ = exchange_->request().method != "HEAD";
}

void MediaResponse::tell_head() {
  begun_ = true;
  if (refusal_) {
    exchange_->respond(std::move(*refusal_));
  } else {
    for (const auto& field : options_.fields.all()) {
      head_.fields.set(field.spelling, field.value);
    }
    exchange_->begin(std::move(head_), range_.length);
  }
  if (!bytes_follow_) {
    finish();
  }
}

http::RangeChoice MediaResponse::chosen_range(const std::string& etag, std::uint64_t size) const {
  const auto& request = exchange_->request();
  const auto range = request.fields.find("range");
  const auto if_range = request.fields.find("if-range");
  if (request.method != "GET" || !range || (if_range && !http::if_range_holds(*if_range, etag))) {
    return http::WholeFile{};
  }
  return http::choose_range(*range, size);
}

void MediaResponse::fetch(std::uint64_t offset, std::uint64_t end) {
  if (fetcher_) {
    fetcher_->cancel();
  }
  name_.version = version_;
  name_.offset = offset;
  name_.end = end;
  fetcher_ = library_.open(name_, *this);
}

void MediaResponse::on_header(const home::StreamHeader& header) {
  const auto self = shared_from_this();
  const bool has_only_length = std::exchange(asks_for_length_, false);
  if (!decided_ && header.size == home::size_unknown) {
    if (has_only_length && exchange_->request().method != "HEAD") {
      fetch(0, 0);
      return;
    }
    decide_streamed(header);
  } else if (!decided_) {
    const bool is_song = is_music(name_.rendition.format);
    if (header.size <= cover_bytes_max && !is_song) {
      cover_header_ = header;
      gathering_ = true;
      return;
    }
    // A later scan may read more tags from the same file, and they move the bytes of a conversion.
    const auto etag = is_song ? fmt::format("\"{}-{}\"", to_text(header.version), header.size)
                              : quoted(header.version);
    bytes_follow_ = decide(header, name_.part == home::StreamPart::art ? "" : etag);
    if (!bytes_follow_) {
      tell_head();
      return;
    }
    if (has_only_length || range_.length != header.size) {
      fetch(range_.first, range_.first + range_.length);
      return;
    }
  }
  tell_head();
  if (bytes_follow_ && is_hls(name_.rendition.format)) {
    on_media({});  // HTTP/1 sends a head with the first chunk, and a player may not wait for that.
  }
}

void MediaResponse::on_media(Bytes bytes) {
  if (gathering_) {
    cover_.insert(cover_.end(), bytes.begin(), bytes.end());
    fetcher_->taken(bytes.size());
    return;
  }
  queue_.push_back(std::move(bytes));
  pump();
}

void MediaResponse::on_file(const FileSender& send) {
  exchange_->lend_socket(send);
}

void MediaResponse::pump() {
  if (writing_ || done_) {
    return;
  }
  if (queue_.empty()) {
    if (all_received_ || written_ == range_.length) {
      exchange_->end();
      finish();
    }
    return;
  }
  writing_ = true;
  auto chunk = std::move(queue_.front());
  queue_.pop_front();
  const auto size = chunk.size();
  exchange_->write(std::move(chunk), [self = shared_from_this(), size] {
    self->writing_ = false;
    self->written_ += size;
    if (!self->done_ && !self->all_received_) {
      self->fetcher_->taken(size);
    }
    self->pump();
  });
}

void MediaResponse::on_end() {
  const auto self = shared_from_this();
  all_received_ = true;
  if (gathering_) {
    on_cover();
  }
  pump();
}

void MediaResponse::on_cover() {
  bytes_follow_ = decide(cover_header_, quoted(seal::digest_as<ItemVersion>(cover_)));
  tell_head();
  if (bytes_follow_) {
    const auto part = BytesView{cover_}.subspan(range_.first, range_.length);
    queue_.emplace_back(part.begin(), part.end());
  }
}

void MediaResponse::on_failed(const Error& error) {
  const auto self = shared_from_this();
  if (begun_ || done_) {
    abort();
  } else if (is_recalled_ && is_outdated(error)) {
    again();
  } else if (is_stamped() &&
             (error.code == ErrorCode::value_invalid || error.code == ErrorCode::range_invalid) &&
             !std::exchange(looked_again_, true)) {
    again();  // The caller's item may still have had a sound file or a part that is gone.
  } else if (is_recalled_ && kind_of(error.code) == ErrorKind::transient) {
    library().show(name_.item).then(guarded([this, error](const Result<home::Item>& answer) {
      refuse(answer ? error : answer.error());
    }));
  } else if (error.code == ErrorCode::item_gone && fetcher_ && !rescanned_) {
    look_for_lost_file(error);
  } else if (error.code != ErrorCode::item_changed &&
             (error.code != ErrorCode::range_invalid || !decided_)) {
    refuse(error);
  } else if (!std::exchange(looked_again_, true)) {
    // A rescan may have found the new version between the two questions.
    again();
  } else {
    rescan(error);
  }
}

void MediaResponse::again() {
  is_recalled_ = false;
  decided_ = false;
  gathering_ = false;
  cover_.clear();
  version_ = {};
  fetcher_.reset();
  start();
}

// ---- files that are not as their catalogue says ----

/// A file that the home lists and cannot find may just have been renamed, which keeps its id.
void MediaResponse::look_for_lost_file(const Error& why) {
  library().show(name_.item).then(guarded([this, why](const Result<home::Item>& answer) {
    if (answer && is_listed(answer.value(), name_)) {
      rescan(why);
    } else {
      refuse(why);
    }
  }));
}

/// Has the home look at its files, and tries again with what it finds. `why` is told when that
/// takes too long or does not help.
void MediaResponse::rescan(const Error& why) {
  const auto now = http::EventLoop::now();
  rescan_until_ = rescan_until_.value_or(now + rescan_patience);
  if (now >= *rescan_until_) {
    refuse(why);
    return;
  }
  ask_scan(true, 0);
}

/// `run`: the one that is waited for; 0 while it is not known.
void MediaResponse::ask_scan(bool start, std::uint64_t run) {
  (start ? library().start_scan() : library().show_scan())
      .then(guarded([this, run](const Result<home::ScanShown>& answer) { on_scan(answer, run); }));
}

void MediaResponse::on_scan(const Result<home::ScanShown>& answer, std::uint64_t run) {
  const auto* shown = answer ? &answer.value() : nullptr;
  if (shown == nullptr) {
    pause_ = loop_.after(retry_pause, guarded([this] { again(); }));
  } else if ((run != 0 && shown->finished >= run) || http::EventLoop::now() >= *rescan_until_) {
    rescanned_ = true;
    again();
  } else {
    // A home that was restarted counts anew.
    const auto wanted = run == 0 ? shown->run : std::min(run, shown->run);
    pause_ = loop_.after(scan_pause, guarded([this, wanted] { ask_scan(false, wanted); }));
  }
}

}  // namespace hearth::media
