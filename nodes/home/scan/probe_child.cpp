// The child's side of a probe worker.
//
//   task:   number 1 | extension length 1 | extension 14, zero padded | parameters 12; with one
//   descriptor answer: length 4, little-endian | a ProbeAnswer, or the bytes that the task made

#include "nodes/home/scan/probe_child.hpp"

#include "messages/base/little_endian.hpp"
#include "nodes/common/sandbox/sandbox.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/scan/decode/description_text.hpp"
#include "nodes/home/scan/decode/heif_picture.hpp"
#include "nodes/home/scan/decode/key_frame_index.hpp"
#include "nodes/home/scan/decode/pixels.hpp"
#include "nodes/home/scan/decode/subtitle_converter.hpp"
#include "nodes/home/scan/descriptions.hpp"
#include "nodes/home/scan/probe_socket.hpp"
#include "nodes/home/scan/probe_worker.hpp"
#include "nodes/home/scan/prober.hpp"

#include <csignal>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <malloc.h>
#include <optional>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

namespace hearth::home {

namespace {

constexpr std::uint64_t cpu_s_max = 600;
constexpr std::clock_t cpu_s_enough = 300;  ///< Then the worker ends by itself, between files.
constexpr std::uint64_t memory_bytes_max = std::uint64_t{2} << 30U;

struct Order {
  ProbeTask task = ProbeTask::describe;
  std::string extension;
  UniqueFd file;
  ProbeParameters parameters;
};

UniqueFd descriptor_in(msghdr& message) {
  const auto* control = CMSG_FIRSTHDR(&message);
  if (control == nullptr || control->cmsg_type != SCM_RIGHTS) {
    return {};
  }
  int fd = -1;
  std::memcpy(&fd, CMSG_DATA(control), sizeof fd);
  return UniqueFd(fd);
}

/// Nothing when the home closed the socket.
std::optional<Order> next_order(int socket) {
  ProbeRequest request{};
  iovec part{&request, sizeof request};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))];
  msghdr message{};
  message.msg_iov = &part;
  message.msg_iovlen = 1;
  message.msg_control = control;
  message.msg_controllen = sizeof control;
  const auto got = ::recvmsg(socket, &message, MSG_WAITALL | MSG_CMSG_CLOEXEC);
  if (got != sizeof request || request.extension_bytes > sizeof request.extension) {
    return std::nullopt;
  }
  return Order{static_cast<ProbeTask>(request.task),
               std::string(request.extension, request.extension_bytes), descriptor_in(message),
               request.parameters};
}

bool send_all(int socket, BytesView bytes) {
  while (!bytes.empty()) {
    const auto sent = ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent <= 0) {
      return false;
    }
    bytes = bytes.subspan(static_cast<std::size_t>(sent));
  }
  return true;
}

bool send_framed(int socket, std::uint32_t length, Bytes answer) {
  answer.insert(answer.begin(), sizeof length, 0);
  put_le(answer.data(), length);
  return send_all(socket, answer);
}

Bytes carry_out(const Order& order) {
  const auto* type = media_type_of_extension(order.extension);
  const MediaType unknown{{}, Prober::streams, {}, {}};
  const auto& known = type != nullptr ? *type : unknown;
  const ByteSource file(order.file.get());
  if (!description_extension('.' + order.extension).empty()) {
    return encode_probe_answer(
        parse_description(order.extension, file.read(0, description_bytes_max)));
  }
  const auto stream = order.parameters.stream;
  const auto rate = order.parameters.frame_rate_mhz;
  const PictureSize box{order.parameters.width_max, order.parameters.height_max};
  switch (order.task) {
    case ProbeTask::describe: return encode_probe_answer(probe(file, known));
    case ProbeTask::prove: {
      auto answer = probe(file, known);
      answer.proof = answer.kind == ItemKind::image ? picture_proof(file, known) : answer.proof;
      return encode_probe_answer(std::move(answer));
    }
    case ProbeTask::art: return embedded_art(file, known);
    case ProbeTask::lyrics: return read_lyrics(file, type);
    case ProbeTask::jpeg: return make_jpeg(file, known, box);
    case ProbeTask::jpeg_or_stand_in: return make_jpeg(file, known, box, StandIn::allowed);
    case ProbeTask::preview: return heif_preview_jpeg(file, box);
    case ProbeTask::webvtt: return convert_subtitles(file, known, stream, CueFormat::webvtt, rate);
    case ProbeTask::key_frames: return key_frames_text(file);
    case ProbeTask::srt: return convert_subtitles(file, known, stream, CueFormat::srt, rate);
  }
  return {};
}

}  // namespace

bool serve_probe_task(int socket) {
  const auto order = next_order(socket);
  if (!order) {
    return false;
  }
  auto answer = carry_out(*order);
  if (answer.size() > art_bytes_max) {
    answer.clear();
  }
  const auto length = static_cast<std::uint32_t>(answer.size());
  return send_framed(socket, length, std::move(answer));
}

int run_probe_worker(int socket) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::mallopt(M_ARENA_MAX, 1);  // Each arena would take 64 MiB of the address space.
  // Otherwise the memory for each file's cover is mapped, faulted in and returned again.
  ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
  ::mallopt(M_TRIM_THRESHOLD, 8 << 20);
  ::setenv("TZ", "UTC0", 1);  // LibRaw reads a camera's clock as local time.
  if (!sandbox::has_landlock()) {
    load_picture_modules();
  }
  if (!sandbox::confine({.readable = {vips_library_folder()},
                         .memory_bytes_max = memory_bytes_max,
                         .cpu_s_max = cpu_s_max})) {
    return sandbox::exit_not_confined;
  }
  while (std::clock() < cpu_s_enough * CLOCKS_PER_SEC && serve_probe_task(socket)) {
  }
  send_framed(socket, probe_farewell, {});
  std::_Exit(EXIT_SUCCESS);
}

}  // namespace hearth::home
