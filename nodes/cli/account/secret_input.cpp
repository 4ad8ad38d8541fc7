#include "nodes/cli/account/secret_input.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <csignal>
#include <fmt/format.h>
#include <iostream>
#include <termios.h>
#include <unistd.h>

namespace hearth::cli::account {

namespace {

constexpr std::size_t secret_bytes_max = 1024;

/// The terminal shows nothing of what is typed while this lives, and shows it again to who
/// interrupts. One at a time.
class Unseen {
 public:
  Unseen() {
    is_changed_ = ::tcgetattr(STDIN_FILENO, &before_) == 0;
    if (is_changed_) {
      on_interrupt_before_ = std::signal(SIGINT, leave);
      auto quiet = before_;
      quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO);
      ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet);
    }
  }
  Unseen(const Unseen&) = delete;
  Unseen& operator=(const Unseen&) = delete;
  ~Unseen() {
    if (is_changed_) {
      ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before_);
      std::signal(SIGINT, on_interrupt_before_);
      write_stderr("\n");
    }
  }

 private:
  static void leave(int /*signal*/) {
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before_);
    ::_exit(static_cast<int>(ExitCode::interrupted));
  }

  static inline termios before_{};  // The handler of a signal reaches nothing else.
  void (*on_interrupt_before_)(int) = SIG_DFL;
  bool is_changed_ = false;
};

Result<std::string> line_of_stdin() {
  std::string line;
  for (char next = 0; std::cin.get(next) && next != '\n';) {
    if (line.size() == secret_bytes_max) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("the line on stdin is longer than {} bytes, the limit for a secret",
                               secret_bytes_max)};
    }
    line += next;
  }
  return decode_text(line);
}

}  // namespace

Error no_terminal(const char* what, const char* option) {
  return {ErrorCode::value_invalid,
          fmt::format("{} wants a person at a terminal, or {}", what, option)};
}

Result<std::string> read_secret(const std::string& file, const SecretQuestion& question) {
  if (file == "-") {
    return line_of_stdin();
  }
  if (!file.empty()) {
    return read_text_file(file, secret_bytes_max);
  }
  if (::isatty(STDIN_FILENO) == 0) {
    return no_terminal(question.what, question.option);
  }
  write_stderr(question.prompt);
  const Unseen unseen;
  return line_of_stdin();
}

}  // namespace hearth::cli::account
