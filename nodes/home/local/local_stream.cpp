#include "nodes/home/local/local_stream.hpp"

#include "actors/home/stream_sender_machine.hpp"
#include "nodes/home/local/file_content.hpp"

#include <algorithm>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <utility>

namespace hearth::home {

namespace {

/// The size of a read. A longer range of a file goes by sendfile, if the consumer allows it.
constexpr std::uint64_t local_chunk_bytes = 256U << 10U;

/// Whether sendfile(2) has long given a socket nothing, although its client has taken all. A mount
/// like rclone's hangs in that way while it still answers `DriveMonitor` from its cache.
bool waits_for_disk(const UniqueFd& socket) {
  tcp_info info{};
  socklen_t bytes = sizeof info;
  int unsent = 0;
  return ::getsockopt(socket.get(), IPPROTO_TCP, TCP_INFO, &info, &bytes) == 0 &&
         ::ioctl(socket.get(), TIOCOUTQ, &unsent) == 0 && unsent == 0 &&
         Millis(info.tcpi_last_data_sent) >= Millis(content_wait_max) * 3 / 4;
}

}  // namespace

LocalStream::LocalStream(http::EventLoop& loop, Mailbox mailbox, media::Fetch fetch,
                         media::StreamConsumer& consumer)
    : loop_(loop), mailbox_(std::move(mailbox)), fetch_(std::move(fetch)), consumer_(&consumer) {}

LocalStream::~LocalStream() {
  LocalStream::cancel();
}

void LocalStream::start(ContentOpener& opener, const Result<StreamLocated>& located) {
  if (!located) {
    finish(located.error());
  } else if (const auto& found = located.value(); found.header.error != 0) {
    const auto code = error_code_from(found.header.error);
    finish(code == ErrorCode::item_unavailable ? drive_error(found.source) : Error{code, ""});
  } else if (consumer_ != nullptr) {
    start_deadline();
    drive_ = opener.drives().use(join_path(found.source.folder, found.source.path),
                                 [end = mailbox_.to(weak_from_this(), &LocalStream::finish),
                                  error = drive_error(found.source)] { end(error); });
    opening_ = opener.open({media::request_of(fetch_),
                            found.header,
                            found.source,
                            {},
                            mailbox_.to(weak_from_this(), &LocalStream::on_opened)});
  }
}

void LocalStream::on_opened(const Result<OpenedContent>& opened) {
  opening_.reset();
  deadline_.reset();
  if (!opened) {
    finish(opened.error());
    return;
  }
  const auto& header = opened.value().header;
  fetch_.end = fetch_.end == 0 ? header.size : fetch_.end;
  if (!fetch_.version.is_zero() && fetch_.version != header.version) {
    finish(Error{ErrorCode::item_changed, ""});
  } else if (fetch_.offset > fetch_.end || fetch_.end > header.size) {
    finish(Error{ErrorCode::range_invalid, ""});
  } else if (consumer_ != nullptr) {
    content_ = opened.value().content;
    consumer_->on_header(header);
  }
  if (consumer_ == nullptr) {
    return;
  }
  const auto length = fetch_.end - fetch_.offset;
  if (length == 0) {
    finish({});
  } else if (length > local_chunk_bytes && consumer_->takes_files() &&
             std::dynamic_pointer_cast<FileContent>(content_)) {
    consumer_->on_file([weak = weak_from_this()](int socket) {
      if (const auto self = weak.lock(); self && self->consumer_ != nullptr) {
        self->send_file(socket);
      }
    });
  } else {
    read_more();
  }
}

void LocalStream::read_more() {
  if (!content_ || is_reading_ || untaken_ > local_chunk_bytes || fetch_.offset == fetch_.end) {
    return;
  }
  is_reading_ = true;
  start_deadline();
  const auto bytes = std::min(fetch_.end - fetch_.offset, local_chunk_bytes);
  auto done = mailbox_.to(weak_from_this(), &LocalStream::on_read);
  if (auto cached = content_->read_cached(fetch_.offset, bytes)) {
    done(std::move(*cached));
  } else {
    content_->read(fetch_.offset, bytes, std::move(done));
  }
}

void LocalStream::on_read(Result<Bytes> bytes) {
  is_reading_ = false;
  deadline_.reset();
  if (!bytes) {
    finish(bytes.error());
    return;
  }
  const auto size = bytes.value().size();
  fetch_.offset += size;
  untaken_ += size;
  if (size != 0 && consumer_ != nullptr) {
    consumer_->on_media(std::move(bytes.value()));
  }
  if (size == 0 || fetch_.offset == fetch_.end) {
    finish({});
  } else {
    read_more();
  }
}

void LocalStream::taken(std::uint64_t bytes) {
  untaken_ -= std::min(untaken_, bytes);
  read_more();
}

void LocalStream::send_file(int socket) {
  const auto done = mailbox_.to(weak_from_this(), &LocalStream::on_sent);
  socket_ = std::make_shared<UniqueFd>(::fcntl(socket, F_DUPFD_CLOEXEC, 0));
  if (!*socket_) {
    done(Error{ErrorCode::overloaded, "the home has too many open files"});
    return;
  }
  start_deadline();
  const auto file = std::static_pointer_cast<FileContent>(content_);
  file->disk().sends.post(
      [file, done, to = socket_, offset = fetch_.offset, end = fetch_.end](std::any& /*kept*/) {
        done(file->send_now(to->get(), offset, end));
      });
}

void LocalStream::on_sent(const Result<void>& sent) {
  socket_.reset();
  finish(sent);
}

void LocalStream::start_deadline() {
  deadline_ = loop_.after(content_wait_max, [weak = weak_from_this()] {
    if (const auto self = weak.lock(); self && self->socket_ && !waits_for_disk(*self->socket_)) {
      self->start_deadline();
    } else if (self) {
      self->finish(Error{ErrorCode::timed_out, "the home could not read this item in time"});
    }
  });
}

void LocalStream::cancel() {
  consumer_ = nullptr;
  opening_.reset();
  drive_.reset();
  content_.reset();
  deadline_.reset();
  if (const auto socket = std::exchange(socket_, nullptr)) {
    const linger discard{1, 0};  // Megabytes may be queued, and the client is not to have them.
    ::setsockopt(socket->get(), SOL_SOCKET, SO_LINGER, &discard, sizeof discard);
    ::shutdown(socket->get(), SHUT_RDWR);
  }
}

void LocalStream::finish(const Result<void>& outcome) {
  auto* consumer = consumer_;
  cancel();
  if (consumer != nullptr && outcome) {
    consumer->on_end();
  } else if (consumer != nullptr) {
    consumer->on_failed(outcome.error());
  }
}

}  // namespace hearth::home
