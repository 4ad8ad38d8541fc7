#include "nodes/common/support/text/terminal.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <fmt/format.h>
#include <iostream>
#include <unistd.h>
#include <utility>

namespace hearth::cli {

std::string printable(std::string_view text) {
  return mask_controls(text);
}

std::string typed_answer(std::string_view question) {
  write_stderr(question);
  std::string answer;
  std::getline(std::cin, answer);
  return answer;
}

bool agrees(std::string_view question) {
  const auto answer = fold_case(normalize_typed(typed_answer(question)));
  return answer == "y" || answer == "yes";
}

ProgressBar::ProgressBar(std::string what)
    : what_(std::move(what)), visible_(::isatty(STDERR_FILENO) == 1) {}

ProgressBar::~ProgressBar() {
  if (visible_ && percent_ >= 0) {
    write_stderr("\r\x1b[K");
  }
}

void ProgressBar::show(std::uint64_t done, std::uint64_t total) {
  constexpr std::size_t width = 30;
  const auto percent =
      total == 0 ? 0
                 : static_cast<int>(100.0 * static_cast<double>(done) / static_cast<double>(total));
  if (!visible_ || percent == std::exchange(percent_, percent)) {
    return;
  }
  const auto filled = width * static_cast<std::size_t>(percent) / 100;
  write_stderr(fmt::format("\r\x1b[K{} [{:=<{}}{: <{}}] {}%", what_, "", filled, "", width - filled,
                           percent));
}

}  // namespace hearth::cli
