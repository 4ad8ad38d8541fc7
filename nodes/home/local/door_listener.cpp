#include "nodes/home/local/door_listener.hpp"

#include "messages/base/result.hpp"
#include "nodes/common/link/data_socket.hpp"
#include "nodes/common/link/socket.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <thread>
#include <utility>
#include <vector>

namespace hearth::home {

class DoorListener::Impl {
 public:
  Impl(Post post, Adopt adopt) : post_(std::move(post)), adopt_(std::move(adopt)) {}
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  ~Impl() {
    if (thread_.joinable()) {
      thread_.request_stop();
      wake();
      thread_.join();
      ::shutdown(listener_.get(), SHUT_RDWR);  // A forked child would keep the port.
    }
  }

  Result<std::uint16_t> listen(std::uint16_t port) {
    HEARTH_TRY_VALUE(socket, listen_on("::", port));
    HEARTH_TRY_VALUE(bound, local_endpoint(socket.get()));
    UniqueFd event(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC));
    if (!event || ::fcntl(socket.get(), F_SETFL, O_NONBLOCK) != 0) {
      return Error{ErrorCode::limit_reached, "no descriptor is left for the direct port"};
    }
    const std::lock_guard lock(mutex_);
    listener_ = std::move(socket);
    wake_ = std::move(event);
    thread_ = std::jthread([this](const std::stop_token& stop) {
      while (!stop.stop_requested()) {
        turn();
      }
    });
    return bound.port;
  }

  void set(SetDoor door) {
    const std::lock_guard lock(mutex_);
    perform(machine_.set(std::move(door)));
    wake();  // A socket that is being polled stays open until the poll ends.
  }

  void refuse(const RefuseDirect& order) {
    const std::lock_guard lock(mutex_);
    perform(machine_.refuse(order));
  }

  UniqueFd take(DoorId id) {
    const std::lock_guard lock(mutex_);
    const auto status = machine_.hand_over(id);
    if (!status || !send(id, *status)) {
      return {};
    }
    tune_for_stream(sockets_.at(id).get());
    return std::move(sockets_.extract(id).mapped());
  }

  DoorCounts counts() const {
    const std::lock_guard lock(mutex_);
    return machine_.counts();
  }

 private:
  static constexpr std::size_t own_descriptors = 2;  ///< The event and the listener come first.
  static constexpr unsigned accepts_per_turn = 16;
  /// Without descriptors, the listener would stay readable and be polled in a tight loop.
  static constexpr Millis accept_pause{100};

  struct Watch {
    std::vector<pollfd> descriptors;
    std::vector<DoorId> ids;  ///< Of the connections among them.
    int timeout_ms = -1;
  };

  static Instant now() { return std::chrono::steady_clock::now(); }

  void wake() const {
    if (wake_) {
      ::eventfd_write(wake_.get(), 1);
    }
  }

  Watch watch() const {
    const std::lock_guard lock(mutex_);
    const auto at = now();
    const bool accepts = at >= accept_at_;
    Watch watch{{{wake_.get(), POLLIN, 0}, {accepts ? listener_.get() : -1, POLLIN, 0}}, {}, -1};
    for (const auto& [id, socket] : sockets_) {
      if (machine_.wants(id) > 0) {
        watch.descriptors.push_back({socket.get(), POLLIN, 0});
        watch.ids.push_back(id);
      }
    }
    const auto until = std::min(machine_.next_tick().value_or(Instant::max()),
                                accepts ? Instant::max() : accept_at_);
    if (until != Instant::max()) {
      watch.timeout_ms =
          static_cast<int>(std::max(std::chrono::ceil<Millis>(until - at), Millis{0}).count());
    }
    return watch;
  }

  void turn() {
    auto watched = watch();
    ::poll(watched.descriptors.data(), watched.descriptors.size(), watched.timeout_ms);
    const std::lock_guard lock(mutex_);
    if (watched.descriptors[0].revents != 0) {
      eventfd_t ignored = 0;
      ::eventfd_read(wake_.get(), &ignored);
    }
    for (std::size_t i = 0; i < watched.ids.size(); ++i) {
      if (watched.descriptors[own_descriptors + i].revents != 0) {
        read(watched.ids[i]);
      }
    }
    if (watched.descriptors[1].revents != 0) {
      accept();
    }
    perform(machine_.tick(now()));
  }

  void accept() {
    for (unsigned i = 0; i < accepts_per_turn; ++i) {
      SocketAddress peer;
      peer.size = sizeof peer.bytes;
      UniqueFd socket(::accept4(listener_.get(), reinterpret_cast<sockaddr*>(&peer.bytes),
                                &peer.size, SOCK_NONBLOCK | SOCK_CLOEXEC));
      if (!socket) {
        accept_at_ = errno == EAGAIN || errno == ECONNABORTED ? accept_at_ : now() + accept_pause;
        return;
      }
      // A link-local source has a zone, does not parse, and is closed.
      if (const auto source = AddressRange::parse(numeric_endpoint(peer).host)) {
        tune_for_parking(socket.get());
        sockets_.emplace(++last_id_, std::move(socket));
        perform(machine_.accepted(last_id_, *source, now()));
      }
    }
  }

  void read(DoorId id) {
    std::array<std::uint8_t, 1024> buffer{};
    while (const auto wanted = std::min(machine_.wants(id), buffer.size())) {
      const auto got = ::recv(sockets_.at(id).get(), buffer.data(), wanted, 0);
      if (got <= 0) {
        if (got == 0 || (errno != EAGAIN && errno != EINTR)) {
          drop(id);
        }
        return;
      }
      perform(machine_.received(id, BytesView(buffer).first(static_cast<std::size_t>(got)), now()));
    }
  }

  /// Drops the connection if it does not take all of `bytes`.
  bool send(DoorId id, const Bytes& bytes) {
    const auto sent = ::send(sockets_.at(id).get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    const bool is_sent = std::cmp_equal(sent, bytes.size());
    if (!is_sent) {
      drop(id);
    }
    return is_sent;
  }

  void drop(DoorId id) {
    machine_.closed(id);
    sockets_.erase(id);
  }

  void perform(DoorEffects effects) {
    for (const auto& [id, bytes] : effects.sends) {
      send(id, bytes);
    }
    for (const auto id : effects.closes) {
      sockets_.erase(id);
    }
    for (auto& open : effects.opens) {
      post_(std::move(open));
    }
    for (auto& [id, first] : effects.sessions) {
      adopt_(std::move(sockets_.extract(id).mapped()), std::move(first));
    }
    for (const auto& beacon : effects.beacons) {
      broadcast(beacon);
    }
  }

  /// The source address selects the interface. A beacon that cannot be sent is like a lost one.
  static void broadcast(const Beacon& beacon) {
    const auto from = numeric_address({beacon.source, 0});
    const auto to = numeric_address({"255.255.255.255", beacon_port});
    const UniqueFd socket(::socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const int on = 1;
    if (from && to && socket &&
        ::setsockopt(socket.get(), SOL_SOCKET, SO_BROADCAST, &on, sizeof on) == 0 &&
        ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&from->bytes), from->size) == 0) {
      ::sendto(socket.get(), beacon.bytes.data(), beacon.bytes.size(), 0,
               reinterpret_cast<const sockaddr*>(&to->bytes), to->size);
    }
  }

  Post post_;
  Adopt adopt_;
  mutable std::mutex mutex_;
  DoorMachine machine_;
  std::map<DoorId, UniqueFd> sockets_;
  DoorId last_id_ = 0;
  Instant accept_at_{};
  UniqueFd listener_;
  UniqueFd wake_;
  std::jthread thread_;
};

DoorListener::DoorListener(Post post, Adopt adopt)
    : impl_(std::make_unique<Impl>(std::move(post), std::move(adopt))) {}

DoorListener::~DoorListener() = default;

Result<std::uint16_t> DoorListener::listen(std::uint16_t port) {
  return impl_->listen(port);
}

void DoorListener::set(SetDoor door) {
  impl_->set(std::move(door));
}

void DoorListener::refuse(const RefuseDirect& order) {
  impl_->refuse(order);
}

UniqueFd DoorListener::take(DoorId id) {
  return impl_->take(id);
}

DoorCounts DoorListener::counts() const {
  return impl_->counts();
}

}  // namespace hearth::home
