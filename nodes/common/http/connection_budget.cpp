#include "nodes/common/http/connection_budget.hpp"

#include <algorithm>
#include <utility>

namespace hearth::http {

ConnectionBudget::ConnectionBudget(const StrangerLimits& limits, Ports ports)
    : limits_(limits), ports_(std::move(ports)) {}

bool ConnectionBudget::send(std::uint64_t bytes) {
  sent_ += bytes;
  return check_bytes();
}

bool ConnectionBudget::receive(std::uint64_t bytes) {
  received_ += bytes;
  return check_bytes();
}

void ConnectionBudget::count_decoded(std::uint64_t bytes) {
  decoded_ += bytes;
  check_bytes();
}

void ConnectionBudget::count_response(std::uint64_t bytes) {
  promised_ = std::max(promised_, sent_) + std::min(bytes, limits_.bytes_hard_max);
  check_bytes();
}

void ConnectionBudget::count_request() {
  spend_if(++requests_ >= limits_.requests_max, "stranger_requests");
}

void ConnectionBudget::count_reset() {
  spend_if(++resets_ >= limits_.resets_max, "stranger_resets");
}

void ConnectionBudget::expire() {
  spend_if(true, "stranger_time");
}

void ConnectionBudget::lift() {
  if (!std::exchange(is_lifted_, true)) {
    ports_.lifted();
  }
}

std::uint64_t ConnectionBudget::held_bytes() const {
  return received_ + decoded_ + promised_ - std::min(promised_, sent_);
}

bool ConnectionBudget::check_bytes() {
  constexpr std::uint64_t held_step_bytes = 32U << 10U;
  if (is_lifted_) {
    return true;
  }
  spend_if(received_ + decoded_ + std::max(promised_, sent_) >= limits_.bytes_soft_max,
           "stranger_bytes");
  if (const auto steps = held_bytes() / held_step_bytes;
      steps > std::exchange(held_steps_, steps)) {
    ports_.holds_more();
  }
  return received_ + sent_ <= limits_.bytes_hard_max;
}

void ConnectionBudget::spend_if(bool is_reached, std::string_view reason) {
  if (is_reached && !is_lifted_ && !std::exchange(is_spent_, true)) {
    ports_.reached(reason);
  }
}

}  // namespace hearth::http
