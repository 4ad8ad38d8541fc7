#include "nodes/home/scan/probe_worker.hpp"

#include "nodes/common/sandbox/work_timer.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/home/scan/probe_socket.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace hearth::home {

namespace {

bool send_request(int socket, const ProbeRequest& request, int file) {
  iovec part{const_cast<ProbeRequest*>(&request), sizeof request};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof file)]{};
  msghdr message{};
  message.msg_iov = &part;
  message.msg_iovlen = 1;
  message.msg_control = control;
  message.msg_controllen = sizeof control;
  auto* header = CMSG_FIRSTHDR(&message);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_RIGHTS;
  header->cmsg_len = CMSG_LEN(sizeof file);
  std::memcpy(CMSG_DATA(header), &file, sizeof file);
  return ::sendmsg(socket, &message, MSG_NOSIGNAL) == sizeof request;
}

constexpr std::size_t length_bytes = 4;

std::size_t length_in(const Bytes& received) {
  std::size_t length = 0;
  for (std::size_t i = 0; i < length_bytes; ++i) {
    length |= std::size_t{received[i]} << (8 * i);
  }
  return length;
}

std::size_t answer_bytes_max(ProbeTask task) {
  return task == ProbeTask::describe ? probe_answer_bytes_max : art_bytes_max;
}

}  // namespace

std::string prober_program() {
  return companion_program("hearth-prober");
}

ProbeWorker::ProbeWorker(ProbeOptions options) : options_(std::move(options)) {}

ProbeWorker::~ProbeWorker() {
  kill();
}

Result<void> ProbeWorker::start() {
  int ends[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
    return Error{ErrorCode::overloaded, "no socket pair for a probe worker"};
  }
  auto child = sandbox::ChildProcess::spawn(options_.command, {ends[1], -1}, {});
  ::close(ends[1]);
  if (!child) {
    ::close(ends[0]);
    return Error{ErrorCode::overloaded, child.error().detail};
  }
  ::fcntl(ends[0], F_SETFL, O_NONBLOCK);
  socket_ = ends[0];
  child_ = std::move(child.value());
  return {};
}

Result<void> ProbeWorker::send(ProbeTask task, int file, std::string_view extension,
                               const ProbeParameters& parameters) {
  ProbeRequest request{};
  request.parameters = parameters;
  request.task = static_cast<std::uint8_t>(task);
  request.extension_bytes =
      static_cast<std::uint8_t>(std::min(extension.size(), sizeof request.extension));
  std::copy_n(extension.begin(), request.extension_bytes, request.extension);
  const bool fresh = socket_ < 0;
  if (fresh) {
    if (auto started = start(); !started) {
      return started;
    }
  }
  if (!send_request(socket_, request, file)) {
    const bool full = errno == EAGAIN;
    if (!full && !fresh && out_.empty()) {  // It died while it had nothing to do.
      kill();
      return send(task, file, extension, parameters);
    }
    return Error{ErrorCode::overloaded, "the probe worker takes no more"};
  }
  out_.push_back(task);
  return {};
}

Result<std::optional<Bytes>> ProbeWorker::receive() {
  while (!out_.empty()) {
    if (received_.size() >= length_bytes) {
      const auto length = length_in(received_);
      if (length == probe_farewell) {
        kill();
        return Error{ErrorCode::stopping, "the probe worker retired"};
      }
      if (length > answer_bytes_max(out_.front())) {
        kill();
        return Error{ErrorCode::message_malformed, "an answer beyond its bound"};
      }
      if (received_.size() >= length_bytes + length) {
        const auto begin = received_.begin() + length_bytes;
        const auto end = begin + static_cast<std::ptrdiff_t>(length);
        Bytes answer(begin, end);
        received_.erase(received_.begin(), end);
        out_.pop_front();
        return std::optional(std::move(answer));
      }
    }
    if (auto more = receive_more(); !more) {
      return more.error();
    } else if (!more.value()) {
      return std::optional<Bytes>{};
    }
  }
  return std::optional<Bytes>{};
}

Result<bool> ProbeWorker::receive_more() {
  constexpr std::size_t piece = 64U << 10U;
  const auto had = received_.size();
  received_.resize(had + piece);
  const auto got = ::recv(socket_, received_.data() + had, piece, 0);
  received_.resize(had + static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  if (got > 0) {
    return true;
  }
  if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
    return false;
  }
  kill();
  return Error{ErrorCode::unreachable, "the probe worker ended"};
}

Result<Bytes> ProbeWorker::ask(ProbeTask task, int file, std::string_view extension,
                               const ProbeParameters& parameters, const std::stop_token& stop) {
  for (bool is_retry = false;; is_retry = true) {
    if (auto sent = send(task, file, extension, parameters); !sent) {
      return sent.error();
    }
    auto answer = await_answer(stop);
    const bool retired =
        !answer && answer.error().code == ErrorCode::stopping && !stop.stop_requested();
    if (!retired || is_retry) {
      return answer;
    }
  }
}

Result<Bytes> ProbeWorker::await_answer(const std::stop_token& stop) {
  const std::stop_callback wake(stop, [socket = UniqueFd(::fcntl(socket_, F_DUPFD_CLOEXEC, 0))] {
    ::shutdown(socket.get(), SHUT_RDWR);
  });
  constexpr int check_period_ms = 250;
  sandbox::WorkTimer timer(pid());
  for (;;) {
    auto answer = receive();
    if (stop.stop_requested()) {
      kill();
      return Error{ErrorCode::stopping, "the task was cancelled"};
    }
    if (!answer) {
      return answer.error();
    }
    if (answer.value()) {
      return std::move(*answer.value());
    }
    if (timer.has_worked(options_.timeout) || timer.has_stalled(options_.stall_max)) {
      kill();
      return Error{ErrorCode::timed_out, "the probe worker does not answer"};
    }
    pollfd readable{socket_, POLLIN, 0};
    ::poll(&readable, 1, check_period_ms);
  }
}

void ProbeWorker::kill() {
  if (!child_) {
    return;
  }
  ::close(socket_);
  child_.reset();
  socket_ = -1;
  received_.clear();
  out_.clear();
}

}  // namespace hearth::home
