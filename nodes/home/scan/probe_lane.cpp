#include "nodes/home/scan/probe_lane.hpp"

#include <iterator>
#include <utility>

namespace hearth::home {

bool ProbeLane::send(Task& task, Instant now) {
  const auto extension =
      task.description_extension.empty() ? task.file.type->extension : task.description_extension;
  const auto wanted = task.file.needs_proof() ? ProbeTask::prove : ProbeTask::describe;
  if (!worker_->send(wanted, task.fd.get(), extension)) {
    return false;
  }
  if (out_.empty()) {
    timer_ = sandbox::WorkTimer(worker_->pid(), now);
  }
  out_.push_back(std::move(task));
  return true;
}

ProbeLane::Outcome ProbeLane::collect(Instant now) {
  Outcome outcome;
  while (!out_.empty()) {
    auto received = worker_->receive();
    if (!received) {
      blame_oldest(outcome, received.error().code != ErrorCode::stopping);
      return outcome;
    }
    if (!received.value()) {
      break;
    }
    auto answer = decode_probe_answer(*received.value());
    if (!answer) {
      worker_->kill();
      blame_oldest(outcome, true);
      return outcome;
    }
    outcome.answered.emplace_back(std::move(out_.front()), std::move(answer.value()));
    out_.pop_front();
    timer_ = sandbox::WorkTimer(worker_->pid(), now);
  }
  if (out_.empty()) {
    return outcome;
  }
  const bool is_spent = timer_.has_worked(timeout_, now);
  outcome.has_stalled = !is_spent && timer_.has_stalled(stall_max_, now);
  if (is_spent || outcome.has_stalled) {
    worker_->kill();
    blame_oldest(outcome, true);
  }
  return outcome;
}

void ProbeLane::blame_oldest(Outcome& outcome, bool blame) {
  if (blame) {
    outcome.culprit = std::move(out_.front());
    out_.pop_front();
  }
  std::ranges::move(out_, std::back_inserter(outcome.again));
  out_.clear();
}

}  // namespace hearth::home
