#include "nodes/home/gateway/socket_port.hpp"

#include "nodes/common/link/data_socket.hpp"
#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/link/socket.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

namespace asio = boost::asio;
using client::DataConnection;
using tcp = asio::ip::tcp;
using ErrorCodeOf = boost::system::error_code;

/// The buffer grows while reads fill it. Larger ones would leave the second-level cache.
constexpr std::size_t input_bytes_min = 64U << 10U;
constexpr std::size_t input_bytes_max = 256U << 10U;

/// The state of one connection. Kept alive by operations under way; `closed_` ends them.
class Pipe final : public std::enable_shared_from_this<Pipe> {
 public:
  Pipe(http::EventLoop& loop, DataPool& pool, client::StreamReceiverMachine machine,
       DataConnection::OnEffects on_effects)
      : loop_(loop),
        pool_(pool),
        socket_(loop.context()),
        machine_(std::move(machine)),
        on_effects_(std::move(on_effects)) {}

  void start(link::DataRequest request) {
    job_ = pool_.open(
        std::move(request), [&loop = loop_, weak = weak_from_this()](Result<OpenedData> result) {
          asio::post(loop.context(), [weak, opened = std::move(result)]() mutable {
            if (const auto self = weak.lock()) {
              opened ? self->connected(std::move(opened.value())) : self->refused(opened.error());
            }
          });
        });
  }

  void close() {
    closed_ = true;
    deadline_.reset();
    on_effects_ = nullptr;
    ErrorCodeOf ignored;
    pool_.forget(job_);
    if (socket_.is_open() && !finished_) {
      reset_when_closed(socket_.native_handle());  // What is under way is not wanted any more.
    }
    socket_.close(ignored);
  }

  void taken(std::uint64_t bytes) {
    loop_.post([self = shared_from_this(), bytes] { self->step(client::MediaTaken{bytes}); });
  }

 private:
  void refused(const Error& why) {
    if (const auto tell = on_effects_) {
      tell(DataConnection::refusal(why));
    }
  }

  void connected(OpenedData opened) {
    auto& socket = opened.socket;
    if (socket && !closed_) {
      ErrorCodeOf ignored;
      socket_.assign(is_ipv6_socket(socket.get()) ? tcp::v6() : tcp::v4(), socket.get(), ignored);
    }
    if (!socket_.is_open()) {
      step(client::DataClosed{});
      return;
    }
    static_cast<void>(socket.release());
    input_.resize(input_bytes_min);
    tick();
    step(client::DataConnected{opened.ordered_at});
    read();
  }

  void tick() {
    deadline_ = loop_.after(client::receiver_tick, [weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->tick();
        self->step(client::ReceiverTick{});
      }
    });
  }

  void read() {
    if (closed_) {
      return;
    }
    socket_.async_read_some(asio::buffer(input_), [self = shared_from_this()](
                                                      const ErrorCodeOf& error, std::size_t size) {
      if (error) {
        self->step(client::DataClosed{});
        return;
      }
      self->step(client::DataArrived{BytesView{self->input_}.first(size)});
      if (size == self->input_.size() && size < input_bytes_max) {
        self->input_.resize(2 * size);
      }
      self->read();
    });
  }

  void step(const client::ReceiverInput& input) {
    if (closed_) {
      return;
    }
    auto effects = machine_.step(input, http::EventLoop::now());
    waiting_.insert(waiting_.end(), effects.send.begin(), effects.send.end());
    effects.send.clear();
    finished_ = finished_ || effects.finished;
    write();
    if (DataConnection::has_news(effects)) {
      // A copy: what it tells may end this connection, and with it the function.
      const auto tell = on_effects_;
      tell(std::move(effects));
    }
  }

  void write() {
    if (closed_ || !sending_.empty() || waiting_.empty()) {
      return;
    }
    sending_.swap(waiting_);
    asio::async_write(socket_, asio::buffer(sending_),
                      [self = shared_from_this()](const ErrorCodeOf& error, std::size_t) {
                        self->sending_.clear();
                        if (!error) {
                          self->write();
                        }
                      });
  }

  http::EventLoop& loop_;
  DataPool& pool_;
  DataPool::Job job_ = 0;
  tcp::socket socket_;
  client::StreamReceiverMachine machine_;
  DataConnection::OnEffects on_effects_;
  std::shared_ptr<void> deadline_;
  Bytes input_;
  Bytes waiting_;
  Bytes sending_;
  bool closed_ = false;
  bool finished_ = false;
};

class PipeHandle final : public DataConnection {
 public:
  explicit PipeHandle(std::shared_ptr<Pipe> pipe) : pipe_(std::move(pipe)) {}
  ~PipeHandle() override { pipe_->close(); }
  void taken(std::uint64_t bytes) override { pipe_->taken(bytes); }

 private:
  std::shared_ptr<Pipe> pipe_;
};

class SocketPort final : public client::FetchPort {
 public:
  SocketPort(http::EventLoop& loop, DataPool& pool, LibraryClient& library)
      : loop_(loop), pool_(pool), library_(library) {}

  [[nodiscard]] Instant now() const override { return http::EventLoop::now(); }
  Handle after(Millis delay, std::function<void()> task) override {
    return loop_.after(delay, std::move(task));
  }
  void ask(client::Question question, OnAnswer on_answer, Millis budget) override {
    library_.ask(std::move(question), std::move(on_answer), budget);
  }
  [[nodiscard]] std::vector<AddressRange> subnets() const override { return local_subnets(); }
  void park(link::ParkingWish wish) override { pool_.want(std::move(wish)); }

  Handle probe(link::DataRequest request, OnProbed on_probed) override {
    auto reply = std::make_shared<OnProbed>(std::move(on_probed));
    const auto job = pool_.open(std::move(request), [&loop = loop_, weak = std::weak_ptr(reply)](
                                                        Result<OpenedData> opened) {
      const auto round_trip = opened ? std::optional(opened.value().round_trip) : std::nullopt;
      loop.post([weak, round_trip] {
        if (const auto wanted = weak.lock()) {
          (*wanted)(round_trip);
        }
      });
    });
    return {nullptr, [&pool = pool_, job, reply](void* /*nothing*/) { pool.forget(job); }};
  }

  std::unique_ptr<DataConnection> connect(link::DataRequest request, client::StreamPlan plan,
                                          DataConnection::OnEffects on_effects) override {
    auto pipe = std::make_shared<Pipe>(loop_, pool_, client::StreamReceiverMachine{std::move(plan)},
                                       std::move(on_effects));
    pipe->start(std::move(request));
    return std::make_unique<PipeHandle>(std::move(pipe));
  }

 private:
  http::EventLoop& loop_;
  DataPool& pool_;
  LibraryClient& library_;
};

}  // namespace

std::shared_ptr<client::FetchPort> socket_port(http::EventLoop& loop, DataPool& pool,
                                               LibraryClient& library) {
  return std::make_shared<SocketPort>(loop, pool, library);
}

}  // namespace hearth::gateway
