#pragma once
// A child process that opens untrusted media: it gets a descriptor and an extension over a socket
// pair and says what it found. It has bounded CPU, memory and time, may write nothing, and is
// killed and started again when it crashes or hangs; nothing that it says is believed unchecked.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "nodes/home/scan/probe_socket.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <sys/types.h>
#include <vector>

namespace hearth::home {

/// The program `hearth-prober` that belongs to the running program or library.
[[nodiscard]] std::string prober_program();

struct ProbeOptions {
  /// Program and arguments of the child, whose standard input is the socket; it must call
  /// `run_probe_worker(0)`.
  std::vector<std::string> command{prober_program()};
  Millis timeout{20'000};    ///< CPU time for one file.
  Millis stall_max{60'000};  ///< For `WorkTimer::has_stalled`.
};

/// All but `describe` answer with at most `art_bytes_max` bytes, and with none if the file has
/// nothing of the kind or cannot be decoded.
enum class ProbeTask : std::uint8_t {
  describe = 1,
  art = 2,     ///< The embedded cover, unchanged.
  jpeg = 3,    ///< Upright sRGB, of a picture, else of the embedded cover, else of a film's frame.
  webvtt = 4,  ///< UTF-8, of a subtitle file or of one stream of a film.
  srt = 5,
  key_frames = 6,  ///< As `RenditionFormat::key_frames`.
  lyrics = 7,      ///< UTF-8, of a song's tags, or of a text file if the extension is empty.
  prove = 8,       ///< As `describe`, but a photo is read whole, for its proof.
  preview = 9,     ///< As `jpeg`, but only of the preview inside a HEIF file.
  /// As `jpeg`, but a RAW file that cannot be decoded gives the largest JPEG inside it.
  jpeg_or_stand_in = 10,
};

/// One child. Used by one thread. The child is started by the first `send` and after every death.
class ProbeWorker final {
 public:
  explicit ProbeWorker(ProbeOptions options);
  ~ProbeWorker();  ///< Kills the child.
  ProbeWorker(const ProbeWorker&) = delete;
  ProbeWorker& operator=(const ProbeWorker&) = delete;

  /// Hands over a task; `file` stays the caller's. `extension`: lower case, without the dot.
  /// Errors: `overloaded` (no child could be started, or it does not take more).
  Result<void> send(ProbeTask task, int file, std::string_view extension,
                    const ProbeParameters& parameters = {});

  /// To poll for reading while tasks are out; -1 without a child.
  [[nodiscard]] int socket() const { return socket_; }
  [[nodiscard]] pid_t pid() const { return child_ ? child_->pid() : -1; }

  /// The answer to the oldest task that is out, if it is complete; does not block.
  /// Errors: `unreachable` when the child died of a task, `stopping` when it ended between two,
  /// `message_malformed` when it talks nonsense: the child is then gone, and every task that was
  /// out with it.
  Result<std::optional<Bytes>> receive();

  /// Sends and waits for the answer, within the limits. Errors: as above, and `timed_out`.
  /// Any thread may request `stop`: the child is then killed and the error is `stopping`.
  Result<Bytes> ask(ProbeTask task, int file, std::string_view extension,
                    const ProbeParameters& parameters = {}, const std::stop_token& stop = {});

  /// Ends the child, and every task that is out with it.
  void kill();

 private:
  Result<void> start();
  Result<bool> receive_more();
  Result<Bytes> await_answer(const std::stop_token& stop);

  ProbeOptions options_;
  int socket_ = -1;
  std::unique_ptr<sandbox::ChildProcess> child_;
  Bytes received_;
  std::deque<ProbeTask> out_;  ///< Oldest first.
};

}  // namespace hearth::home
