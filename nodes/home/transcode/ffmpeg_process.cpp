#include "nodes/home/transcode/ffmpeg_process.hpp"

#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/sandbox.hpp"
#include "nodes/common/support/program/companion_program.hpp"

#include <array>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

namespace hearth::transcode {

namespace {

/// Returns the end for writing, which is invalid after a failure.
UniqueFd open_pipe(UniqueFd& read_end) {
  std::array ends{-1, -1};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return {};
  }
  read_end = UniqueFd(ends[0]);
  return UniqueFd(ends[1]);
}

/// A valid `channel` becomes the descriptor after the request's files.
Result<FfmpegProcess> spawn_ffmpeg(const Options& options, const Request& request,
                                   std::vector<std::string> command, const UniqueFd& channel) {
  const auto launcher =
      options.launcher.empty() ? companion_program("hearth-sandbox") : options.launcher;
  if (::access(launcher.c_str(), X_OK) != 0) {
    return Error{ErrorCode::converter_missing,
                 "cannot start " + launcher + ": install Hearth again"};
  }
  const auto ffmpeg = sandbox::find_bundled_program(options.ffmpeg);
  if (ffmpeg.empty()) {
    return Error{ErrorCode::converter_missing, "the home cannot find FFmpeg: install it there"};
  }
  command.insert(command.begin(), {launcher, std::to_string(::getpid()), ffmpeg, "-progress",
                                   "pipe:2", "-stats_period", "86400"});
  FfmpegProcess process;
  const auto output = open_pipe(process.output);
  const auto messages = open_pipe(process.messages);
  if (!output || !messages) {
    return Error{ErrorCode::overloaded, "the home has run out of file descriptors"};
  }
  sandbox::ChildStreams streams{request.file.get(), output.get(), messages.get()};
  for (const auto& each : request.more_files) {
    streams.more.push_back(each.get());
  }
  if (channel) {
    streams.more.push_back(channel.get());
  }
  // Each malloc arena reserves 64 MiB of the limited address space.
  auto child = sandbox::ChildProcess::spawn(std::move(command), streams, {"MALLOC_ARENA_MAX=2"});
  if (!child) {
    return child.error().code == ErrorCode::not_found
               ? Error{ErrorCode::converter_missing, child.error().detail}
               : child.error();
  }
  process.child = std::move(child.value());
  return process;
}

}  // namespace

Result<FfmpegProcess> start_ffmpeg(const Options& options, const Request& request,
                                   std::vector<std::string> arguments) {
  return spawn_ffmpeg(options, request, std::move(arguments), {});
}

Standby::Standby(const Options& options, const Request& request) {
  std::array ends{-1, -1};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return;
  }
  channel_ = UniqueFd(ends[0]);
  const UniqueFd made(ends[1]);
  const auto number = STDERR_FILENO + 1 + static_cast<int>(request.more_files.size());
  const UniqueFd theirs(::fcntl(made.get(), F_DUPFD_CLOEXEC, number + 1));
  auto process = spawn_ffmpeg(
      options, request, {fmt::format("{}{}", sandbox::late_arguments_option, number)}, theirs);
  if (process) {
    process_ = std::move(process.value());
  }
}

std::optional<FfmpegProcess> Standby::run(const std::vector<std::string>& arguments) {
  std::string text;
  for (const auto& each : arguments) {
    text.append(each).push_back('\0');
  }
  char ready = 0;
  if (text.size() > sandbox::late_arguments_bytes_max ||
      ::recv(channel_.get(), &ready, 1, MSG_DONTWAIT) != 1 ||
      ::send(channel_.get(), text.data(), text.size(), MSG_DONTWAIT | MSG_NOSIGNAL) !=
          std::ssize(text) ||
      ::shutdown(channel_.get(), SHUT_WR) != 0) {
    return std::nullopt;
  }
  return std::move(process_);
}

}  // namespace hearth::transcode
