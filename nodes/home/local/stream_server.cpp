#include "nodes/home/local/stream_server.hpp"

#include "nodes/home/local/served_stream.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <map>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// StreamThread runs its own streams. Threads that share a context wake each other at every event.
class StreamThread {
 public:
  StreamThread() = default;
  StreamThread(const StreamThread&) = delete;
  StreamThread& operator=(const StreamThread&) = delete;
  ~StreamThread() { join(); }

  boost::asio::io_context& io() { return io_; }
  /// Waits until its streams are over.
  void join() {
    work_.reset();
    if (thread_.joinable()) {
      thread_.join();
    }
  }

 private:
  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{
      io_.get_executor()};
  std::thread thread_{[this] { io_.run(); }};
};

}  // namespace

class StreamServer::Engine final {
 public:
  explicit Engine(StreamServerOptions options)
      : options_(std::move(options)),
        content_(options_.probe, options_.content),
        threads_(options_.threads) {}
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;
  ~Engine() {
    cut_if([](const ServedStream& /*stream*/) { return true; });
    for (auto& thread : threads_) {
      thread.join();
    }
  }

  void serve(ServeStream order, UniqueFd direct) {
    const std::lock_guard lock(mutex_);
    const auto place = places_.take(order);
    stats_.streams_refused += place == StreamPlaces::Place::stream ? 0 : 1;
    if (place == StreamPlaces::Place::none) {
      return;
    }
    const auto number = ++last_number_;
    auto stream = std::make_shared<ServedStream>(
        ServedStream::Shop{threads_[number % threads_.size()].io(), content_, pool_,
                           options_.dial_timeout},
        std::move(order),
        [this, number, place](const ServedStream::Ended& ended) { forget(number, ended, place); });
    streams_.emplace(number, stream);
    stream->start(std::move(direct));
  }

  ContentOpener& content() { return content_; }
  DataPool& pool() { return pool_; }

  void end(const EndStreams& order) {
    cut_if([&](const ServedStream& stream) {
      return stream.client() == order.client && order.ends(stream.source());
    });
  }

  [[nodiscard]] StreamServerStats stats() const {
    const std::lock_guard lock(mutex_);
    auto stats = stats_;
    stats.streams_open = places_.streams();
    return stats;
  }

 private:
  template <class Predicate>
  void cut_if(const Predicate& predicate) {
    const std::lock_guard lock(mutex_);
    for (const auto& [number, stream] : streams_) {
      if (predicate(*stream)) {
        stream->cut();
      }
    }
  }

  void forget(std::uint64_t number, const ServedStream::Ended& ended, StreamPlaces::Place place) {
    const std::lock_guard lock(mutex_);
    streams_.erase(number);
    places_.give_back(place);
    if (place == StreamPlaces::Place::refusal) {  // and counted already
      return;
    }
    stats_.media_bytes += ended.media_bytes;
    ++(ended.refused    ? stats_.streams_refused
       : ended.complete ? stats_.streams_served
                        : stats_.streams_failed);
  }

  const StreamServerOptions options_;
  mutable std::mutex mutex_;
  std::map<std::uint64_t, std::shared_ptr<ServedStream>> streams_;
  StreamPlaces places_{options_.streams_max};
  std::uint64_t last_number_ = 0;
  StreamServerStats stats_;
  ContentOpener content_;

  std::vector<StreamThread> threads_;
  DataPool pool_{Role::home};
};

StreamServer::StreamServer(StreamServerOptions options)
    : engine_(std::make_unique<Engine>(std::move(options))) {}

StreamServer::~StreamServer() = default;

void StreamServer::serve(ServeStream order, UniqueFd direct) {
  engine_->serve(std::move(order), std::move(direct));
}

void StreamServer::end(EndStreams order) {
  engine_->end(order);
}

ContentOpener& StreamServer::content() {
  return engine_->content();
}

DataPool& StreamServer::pool() {
  return engine_->pool();
}

StreamServerStats StreamServer::stats() const {
  return engine_->stats();
}

}  // namespace hearth::home
