#include "nodes/drills/stress/account_setup.hpp"

#include <utility>

namespace hearth::stress {
namespace {

constexpr Millis wish_budget{20'000};
constexpr Millis throttled_pause{30'000};
/// Together, the pauses outlast the directories' window of ten minutes.
constexpr unsigned throttled_tries_max = 24;
/// With the budgets, the setup outlasts an outage of two minutes.
constexpr Millis failure_pause{2000};
constexpr unsigned failures_max = 5;

}  // namespace

AccountSetup::AccountSetup(const LoadContext& context, const Device& owner,
                           std::vector<client::Wish> wishes, Done done)
    : context_(context),
      wishes_(std::move(wishes)),
      done_(std::move(done)),
      node_(context.host.start_manager(
          owner, [this](const client::AccountAnswer& answer) { on_answer(answer); })) {
  ask();
}

void AccountSetup::ask() {
  if (granted_ == 0 && failures_ == 0) {
    began_ = http::EventLoop::now();
  }
  node_->post({granted_ + refusals_ + failures_ + 1, wishes_[granted_], wish_budget});
}

void AccountSetup::on_answer(const client::AccountAnswer& answer) {
  if (!answer.answer) {
    const auto& error = answer.answer.error();
    if (error.code == ErrorCode::too_many_attempts && ++refusals_ <= throttled_tries_max) {
      retry_ = context_.loop.after(throttled_pause, [this] { ask(); });
      return;
    }
    if (kind_of(error.code) == ErrorKind::transient && ++failures_ <= failures_max) {
      ++context_.tally.enrol_retries;
      retry_ = context_.loop.after(failure_pause, [this] { ask(); });
      return;
    }
    ++context_.tally.enrol.errors[error.code];
    std::exchange(done_, nullptr)(error);
  } else if (++granted_ < wishes_.size()) {
    ask();
  } else {
    context_.tally.enrol.latency.add(http::EventLoop::now() - began_);
    std::exchange(done_, nullptr)({});
  }
}

}  // namespace hearth::stress
