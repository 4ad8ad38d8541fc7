#include "nodes/home/local/served_stream.hpp"

#include "actors/home/stream_places.hpp"
#include "nodes/common/http/all_at_once.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <utility>

namespace hearth::home {

namespace {

/// What is read, sealed and written at once should stay within a processor's second-level cache.
constexpr std::size_t frames_per_read = 4;

}  // namespace

ServedStream::ServedStream(const Shop& shop, ServeStream order, OnEnd on_end)
    : shop_(shop),
      socket_(shop.io),
      timer_(socket_.get_executor()),
      order_(std::move(order)),
      on_end_(std::move(on_end)),
      mailbox_([executor = socket_.get_executor()](Mailbox::Task task) {
        boost::asio::post(executor, std::move(task));
      }) {}

Instant ServedStream::now() {
  return std::chrono::steady_clock::now();
}

void ServedStream::start(UniqueFd direct) {
  boost::asio::post(
      socket_.get_executor(), [self = shared_from_this(), socket = std::move(direct)]() mutable {
        if (self->over_) {
          return;
        }
        if (const auto& order = self->order_; order.header.error == 0) {
          self->opening_ = self->shop_.content.open(
              {order.request, order.header, order.source, order.client,
               self->mailbox_.to(self->weak_from_this(), &ServedStream::take_content)});
        }
        socket ? self->connected(std::move(socket)) : self->dial();
      });
}

void ServedStream::cut() {
  boost::asio::post(socket_.get_executor(), [self = shared_from_this()] { self->end(false); });
}

// ---- connection ----

void ServedStream::dial() {
  dial_ = shop_.pool.open(
      {{order_.data, order_.data_key},
       order_.client,
       relay::AcceptStream{order_.pair},
       shop_.dial_timeout},
      [self = shared_from_this(), executor = socket_.get_executor()](Result<OpenedData> opened) {
        auto socket = opened ? std::move(opened.value().socket) : UniqueFd{};
        boost::asio::post(executor, [self, won = std::move(socket)]() mutable {
          self->connected(std::move(won));
        });
      });
}

void ServedStream::connected(UniqueFd socket) {
  if (socket && !over_) {
    Failure ignored;
    socket_.assign(is_ipv6_socket(socket.get()) ? Tcp::v6() : Tcp::v4(), socket.get(), ignored);
  }
  if (!socket_.is_open()) {
    end(false);
    return;
  }
  static_cast<void>(socket.release());
  begin();
}

// ---- the stream ----

void ServedStream::begin() {
  machine_.emplace(StreamPlan{order_.context, std::move(order_.grants), order_.request,
                              order_.header, opening_ != nullptr, seal::has_hardware_gcm(),
                              frames_per_read});
  perform(machine_->step(StreamConnected{}, now()));
  if (!over_) {
    listen();
    tick();
  }
}

void ServedStream::listen() {
  socket_.async_read_some(boost::asio::buffer(incoming_),
                          [self = shared_from_this()](const Failure& failure, std::size_t bytes) {
                            if (self->over_) {
                              return;
                            }
                            if (failure) {  // A client that has all it wants closes first.
                              self->end(self->closing_ && self->closing_->code == ErrorCode::none &&
                                        self->writing_.empty());
                              return;
                            }
                            if (!self->closing_) {
                              const auto got = BytesView(self->incoming_).first(bytes);
                              self->perform(self->machine_->step(StreamBytes{got}, now()));
                            }
                            if (!self->over_) {
                              self->listen();
                            }
                          });
}

void ServedStream::tick() {
  timer_.expires_after(stream_tick);
  timer_.async_wait([self = shared_from_this()](const Failure& failure) {
    if (failure || self->over_ || self->closing_) {
      return;
    }
    self->perform(self->machine_->step(StreamTick{}, now()));
    if (!self->over_ && !self->closing_) {
      self->tick();
    }
  });
}

void ServedStream::perform(StreamEffects effects) {
  queue(std::move(effects.send));
  if (const auto read = effects.read) {
    if (const auto cached = content_->read_cached(read->offset, read->bytes)) {
      effects = machine_->step(ChunkRead{*cached}, now());
      queue(std::move(effects.send));
    }
  }
  closing_ = std::move(effects.close);
  if (closing_ && closing_->code != ErrorCode::none) {
    end(false);
    return;
  }
  if (effects.read) {
    content_->read(effects.read->offset, effects.read->bytes,
                   mailbox_.to(weak_from_this(), &ServedStream::take_chunk));
  }
  if (!over_) {
    flush();
  }
}

void ServedStream::queue(Bytes bytes) {
  if (outgoing_.empty()) {
    outgoing_ = std::move(bytes);
  } else {
    outgoing_.insert(outgoing_.end(), bytes.begin(), bytes.end());
  }
}

void ServedStream::take_content(const Result<OpenedContent>& opened) {
  opening_.reset();
  if (over_ || closing_) {
    return;
  }
  if (opened) {
    order_.header = opened.value().header;
    content_ = opened.value().content;
  } else {
    order_.header.error = static_cast<std::uint16_t>(opened.error().code);
  }
  if (machine_) {
    perform(machine_->step(ContentOpened{order_.header}, now()));
  }
}

void ServedStream::take_chunk(const Result<Bytes>& read) {
  if (over_) {
    return;
  }
  if (!read) {
    logs::info("stream.cut", "a stream was cut", {{"reason", read.error().detail}});
    end(false);
    return;
  }
  perform(machine_->step(ChunkRead{read.value()}, now()));
}

void ServedStream::flush() {
  if (!writing_.empty() || outgoing_.empty()) {
    return;
  }
  std::swap(writing_, outgoing_);
  boost::asio::async_write(
      socket_, boost::asio::buffer(writing_), http::all_at_once,
      [self = shared_from_this()](const Failure& failure, std::size_t /*bytes*/) {
        if (failure || self->over_) {
          self->end(false);
          return;
        }
        self->writing_ = Bytes();
        if (!self->outgoing_.empty()) {
          self->flush();
        } else if (self->closing_) {
          self->finish();
        } else {
          self->perform(self->machine_->step(StreamWritable{}, now()));
        }
      });
}

/// All bytes are with the kernel: says so, and waits for the client to close.
void ServedStream::finish() {
  Failure ignored;
  socket_.shutdown(Tcp::socket::shutdown_send, ignored);
  timer_.expires_after(stream_linger_max);
  timer_.async_wait([self = shared_from_this()](const Failure& failure) {
    if (!failure) {
      self->end(true);
    }
  });
}

void ServedStream::end(bool complete) {
  if (std::exchange(over_, true)) {
    return;
  }
  Failure ignored;
  socket_.close(ignored);
  shop_.pool.forget(dial_);
  timer_.cancel();
  mailbox_.close();
  const bool was_opening = std::exchange(opening_, nullptr) != nullptr;
  content_.reset();
  on_end_({complete && !was_opening, order_.header.error != 0,
           machine_ ? machine_->media_bytes_sent() : 0});
}

}  // namespace hearth::home
