#include "nodes/home/media/serve_archive.hpp"

#include "actors/access/hidden_place.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/media/archive_files.hpp"
#include "nodes/home/media/zip_format.hpp"

#include <algorithm>
#include <deque>
#include <memory>
#include <utility>
#include <zlib.h>

namespace hearth::media {

namespace {

/// ArchiveResponse fetches one file at a time. The exchange keeps it alive.
class ArchiveResponse final : public StreamConsumer,
                              public std::enable_shared_from_this<ArchiveResponse> {
 public:
  ArchiveResponse(MediaSource& source, const NodeId& home, http::ExchangePtr exchange,
                  http::Response head)
      : source_(source), home_(home), exchange_(std::move(exchange)), head_(std::move(head)) {}
  ~ArchiveResponse() override { finish(); }

  void start(const home::Item& container, const Result<std::vector<ArchiveFile>>& files) {
    name_ = container.artist.empty() ? container.title : container.artist + " - " + container.title;
    // A link that release 0.9 has made keeps its entries, so only the archive's name tells.
    names_videos_ = !home::is_withheld(container);
    if (const auto missing = container.context.playlist.missing_count; missing != 0) {
      left_out_ = "Entries whose files are gone: " + std::to_string(missing) + "\r\n";
    }
    const auto self = shared_from_this();
    exchange_->on_client_gone([self] { self->finish(); });
    files ? on_files(files.value()) : on_failed(files.error());
  }

  void on_header(const home::StreamHeader& header) override {
    const auto self = shared_from_this();
    if (is_rendered(files_[current_])) {
      entries_[current_].size = header.size;
    } else if (header.size != entries_[current_].size) {
      on_failed({ErrorCode::item_changed, ""});
      return;
    }
    begin();
    send(zip_entry_head(entries_[current_]), false);
  }

  void on_media(Bytes bytes) override {
    auto& crc = entries_[current_].crc;
    crc = static_cast<std::uint32_t>(::crc32_z(crc, bytes.data(), bytes.size()));
    send(std::move(bytes), true);
  }

  void on_end() override {
    const auto self = shared_from_this();
    stream_.reset();
    send(zip_entry_tail(entries_[current_]), false);
    ++current_;
    go_on();
  }

  void on_failed(const Error& error) override {
    const auto self = shared_from_this();
    // A picture is rendered before its first byte is sent.
    if (error.code == ErrorCode::not_convertible && stream_ && is_rendered(files_[current_])) {
      stream_.reset();
      left_out_ += "Damaged, or could not be converted: " + files_[current_].path + "\r\n";
      files_.erase(files_.begin() + static_cast<std::ptrdiff_t>(current_));
      entries_.erase(entries_.begin() + static_cast<std::ptrdiff_t>(current_));
      go_on();
      return;
    }
    has_begun_ ? exchange_->abort() : exchange_->respond(http::problem_of(error));
    finish();
  }

 private:
  [[nodiscard]] static bool is_rendered(const ArchiveFile& file) {
    return file.is_withheld && file.kind == home::ItemKind::image;
  }

  void on_files(const std::vector<ArchiveFile>& files) {
    for (const auto& file : files) {
      if (!file.is_withheld || is_rendered(file)) {
        files_.push_back(file);
      } else if (names_videos_) {
        left_out_ += "Can be played, but not downloaded: " + file.path + "\r\n";
      }
    }
    if (files_.empty()) {
      on_failed({ErrorCode::not_allowed, "these videos can be played, but not downloaded"});
      return;
    }
    const auto* ending = files_.size() == files.size() ? ".zip" : " (without videos).zip";
    head_.fields.set("content-disposition", attachment_field(portable_name(name_ + ending)));
    has_length_ = left_out_.empty() && std::ranges::none_of(files_, is_rendered);
    for (const auto& file : files_) {
      entries_.push_back({file.path, file.size, file.added_at_ms});
    }
    if (exchange_->request().method == "HEAD") {
      begin();
      finish();
    } else {
      pump();
    }
  }

  /// Opens the next file, or ends the archive. Its last entry names what was left out.
  void go_on() {
    if (current_ < files_.size()) {
      pump();
      return;
    }
    begin();
    Bytes end;
    if (!left_out_.empty()) {
      const Bytes note(left_out_.begin(), left_out_.end());
      const auto crc = static_cast<std::uint32_t>(::crc32_z(0, note.data(), note.size()));
      const auto& entry = entries_.emplace_back(ZipEntry{"Left out.txt", note.size(), 0, crc});
      for (const auto& part : {zip_entry_head(entry), note, zip_entry_tail(entry)}) {
        end.insert(end.end(), part.begin(), part.end());
      }
    }
    const auto directory = zip_directory(entries_);
    end.insert(end.end(), directory.begin(), directory.end());
    send(std::move(end), false);
  }

  void begin() {
    if (!std::exchange(has_begun_, true)) {
      exchange_->begin(std::move(head_), has_length_ ? zip_size(entries_) : http::length_unknown);
    }
  }

  void send(Bytes bytes, bool is_media) {
    queue_.emplace_back(std::move(bytes), is_media);
    pump();
  }

  /// The next file is opened when all of the last one is out, so a slow client holds one stream.
  void pump() {
    if (is_writing_ || is_done_) {
      return;
    }
    if (!queue_.empty()) {
      write_next();
    } else if (current_ == files_.size()) {
      if (!has_length_) {
        exchange_->end();
      }
      finish();
    } else if (!stream_) {
      const auto& file = files_[current_];
      Fetch fetch{home_, file.item, home::StreamPart::media, file.version};
      if (is_rendered(file)) {
        fetch.version = {};
        fetch.rendition = {home::RenditionFormat::jpeg, rendered_side_max, rendered_side_max};
      }
      stream_ = source_.open(fetch, *this);
    }
  }

  void write_next() {
    is_writing_ = true;
    auto piece = std::move(queue_.front());
    queue_.pop_front();
    const auto media_bytes = piece.second ? piece.first.size() : 0;
    exchange_->write(std::move(piece.first), [self = shared_from_this(), media_bytes] {
      self->is_writing_ = false;
      if (self->stream_ && media_bytes != 0) {
        self->stream_->taken(media_bytes);
      }
      self->pump();
    });
  }

  void finish() {
    is_done_ = true;
    queue_.clear();
    if (const auto stream = std::exchange(stream_, nullptr)) {
      stream->cancel();
    }
  }

  MediaSource& source_;
  NodeId home_;
  http::ExchangePtr exchange_;
  http::Response head_;
  std::string name_;
  bool names_videos_ = true;
  bool has_length_ = false;
  std::vector<ArchiveFile> files_;
  std::vector<ZipEntry> entries_;  ///< One for each of `files_`.
  std::string left_out_;           ///< A line for each file that the archive lacks.
  std::size_t current_ = 0;
  std::shared_ptr<MediaStream> stream_;
  std::deque<std::pair<Bytes, bool>> queue_;  ///< True for bytes of the stream.
  bool has_begun_ = false;
  bool is_writing_ = false;
  bool is_done_ = false;
};

}  // namespace

Task<> serve_archive(Library library, const home::Item& container, http::ExchangePtr exchange,
                     http::Fields fields) {
  if (!has_archive(container)) {
    exchange->respond(http::problem_of(
        {ErrorCode::value_invalid,
         "this item has no archive: ask for an album, an artist, a folder or a playlist"}));
    co_return {};
  }
  const auto files = co_await list_archive_files(library, container).result();
  http::Response head;
  head.fields = std::move(fields);
  head.fields.set("content-type", "application/zip");
  head.fields.set("accept-ranges", "none");
  head.fields.set("cache-control", "no-store");
  std::make_shared<ArchiveResponse>(library.source(), library.home(), std::move(exchange),
                                    std::move(head))
      ->start(container, files);
  co_return {};
}

std::string attachment_field(std::string_view file_name) {
  std::string ascii(file_name);
  const auto is_unsafe = [](char c) {
    return c < ' ' || c > '~' || c == '"' || c == '\\' || c == '/' || c == '%' || c == ';';
  };
  std::ranges::replace_if(ascii, is_unsafe, '_');
  return "attachment; filename=\"" + ascii + "\"; filename*=UTF-8''" +
         percent_encoded(file_name, {}, HexCase::lower);
}

}  // namespace hearth::media
