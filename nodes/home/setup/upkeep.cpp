#include "nodes/home/setup/upkeep.hpp"

#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/home/setup/autostart.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::setup {
namespace {

using ProgramState = ProgramWatch::State;

constexpr std::size_t release_text_bytes_max = 4096;

}  // namespace

// The first question waits, so that homes that start together after a power cut only connect.
Upkeep::Upkeep(Options options)
    : options_(std::move(options)),
      program_(options_.program),
      ask_at_(steady_now() + release_age_shown) {}

Upkeep::Due Upkeep::poll(const std::filesystem::path& edge_file) {
  const auto now = steady_now();
  program_.look(now);
  if (question_) {
    take_release();
  } else if (!edge_file.empty()) {
    ask_service(edge_file, now);
  }
  publish_status();
  if (is_stop_wanted_) {
    return Due::stop;
  }
  if (options_.only_reports || !program_.has_settled(now)) {
    return Due::nothing;
  }
  if (program_.state() == ProgramState::removed) {
    end_autostart_retries();
    return Due::stop;
  }
  const bool is_free = is_restart_wanted_.exchange(false) || !is_in_use_;
  return program_.state() == ProgramState::replaced && is_free ? Due::restart : Due::nothing;
}

/// The command asks, because libhearth-home has no HTTP client, and the home must not wait.
void Upkeep::ask_service(const std::filesystem::path& edge_file, Instant now) {
  std::unique_lock lock(mutex_);
  if (now < ask_at_) {
    return;
  }
  asked_at_ = now;
  ask_at_ = now + release_age_max;
  lock.unlock();
  const auto domain = read_trimmed_file(edge_file, release_text_bytes_max);
  if (!domain) {
    return;
  }
  if (auto run = sandbox::run_program(
          {companion_program("hearth"), "release", "newest", "--json", domain.value()},
          sandbox::own_environment())) {
    question_ = std::move(run.value());
  }
}

void Upkeep::take_release() {
  if (!question_->child->exit_status()) {
    return;
  }
  const auto answer = input::json_or_null<nlohmann::json>(
      sandbox::last_bytes(question_->output, release_text_bytes_max));
  question_.reset();
  if (!answer.is_object()) {
    return;  // What was known stays.
  }
  const auto before = std::exchange(newer_, std::nullopt);
  const NewerRelease told{tolerant::text_in(answer, "version"), tolerant::text_in(answer, "site")};
  if (::strverscmp(told.version.c_str(), cli::version) > 0) {
    newer_ = told;
  }
  if (newer_ && (!before || before->version != told.version)) {
    const auto text = fmt::format("Hearth {} is available, and this home runs {}: upgrade it",
                                  told.version, cli::version);
    logs::info("home.newer_release", text);
    options_.warning("newer", text);
  }
}

std::optional<HealthCheck> Upkeep::program_problem() const {
  const auto problem = [this](const char* check, const std::string& text) {
    return HealthCheck{check, {"the program " + program().string() + text}};
  };
  switch (program_.state()) {
    case ProgramState::unchanged: break;
    case ProgramState::replaced:
      return problem("replaced", options_.only_reports
                                     ? " was replaced: restart the program that runs this home"
                                     : " was replaced: the home restarts once nothing plays");
    case ProgramState::cannot_start:
      return problem("upgrade", " was replaced by one that cannot start: install it again (" +
                                    program_.failure() + ")");
    case ProgramState::removed:
      return problem("removed",
                     std::string(" is missing, so ") +
                         (options_.only_reports ? "no new media is read" : "the home stops") +
                         ": install Hearth again, or start it from its new place");
  }
  return std::nullopt;
}

void Upkeep::publish_status() {
  const auto state = program_.state();
  UpkeepStatus status{{},
                      state == ProgramState::replaced ? std::nullopt : newer_,
                      state == ProgramState::replaced && !options_.only_reports};
  const auto check = program_problem();
  if (check) {
    status.problems.push_back(*check);
  }
  if (may_sleep_) {
    status.problems.push_back(
        {"sleep",
         {"the system refuses to stay awake while the home plays: install Hearth's polkit rule, or "
          "turn suspend off with `sudo systemctl mask sleep.target`"}});
  }
  std::unique_lock lock(mutex_);
  const auto before = std::exchange(status_, status);
  lock.unlock();
  if (const auto text = check ? check->problems.front() : "";
      std::exchange(reported_, text) != text && check) {
    logs::warning("home.program_changed", text);
    options_.warning(check->name, text);
  }
  const auto problems = &HealthCheck::problems;
  if (!std::ranges::equal(before.problems, status.problems, {}, problems, problems) ||
      before.newer != status.newer) {
    options_.changed();
  }
}

void Upkeep::note_failed_start(const std::string& why) {
  program_.note_failed_start(why);
  publish_status();
}

void Upkeep::note_use(bool is_in_use, bool may_sleep) {
  is_in_use_ = is_in_use;
  may_sleep_ = may_sleep;
}

void Upkeep::refresh_release(Millis age) {
  const std::lock_guard lock(mutex_);
  ask_at_ = std::min<Instant>(ask_at_, asked_at_ ? *asked_at_ + age : Instant{});
}

UpkeepStatus Upkeep::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

}  // namespace hearth::setup
