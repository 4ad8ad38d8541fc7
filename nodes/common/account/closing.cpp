#include "nodes/common/account/closing.hpp"

#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <chrono>
#include <fmt/format.h>

namespace hearth::cli::account {

namespace {

WallTime end_of_erasure(const ClosedAccount& closed) {
  return closed.at + limits::erasure_max;
}

}  // namespace

Result<ClosedAccount> find_closed(DirectorySession& session) {
  const auto page = session.ask<directory::ChainPage>(directory::FetchChain{}, patience);
  if (!page) {
    return explained(page.error(), "the deleted account");
  }
  const auto& events = page.value().events;
  return events.empty() ? Error{ErrorCode::message_malformed, "a directory tells nothing of it"}
                        : Result<ClosedAccount>(ClosedAccount{
                              page.value().account, WallTime(Millis(events.back().at_ms))});
}

std::string to_table(const ClosedAccount& closed, WallTime now) {
  const auto end = end_of_erasure(closed);
  return fmt::format(
      "account   deleted at {}\nid        {}\nstate     {}\n", time_text(closed.at),
      to_text(closed.account),
      now < end ? fmt::format("erasing: over at {}, on every directory that runs", time_text(end))
                : "erased");
}

std::string to_json(const ClosedAccount& closed, WallTime now) {
  const auto end = end_of_erasure(closed);
  return json_object({{"account", json_text(to_text(closed.account))},
                      {"deleted", json_text(time_text(closed.at))},
                      {"state", json_text(now < end ? "erasing" : "erased")},
                      {"erased", json_text(time_text(end))}});
}

void print_closed(const ClosedAccount& closed, bool json) {
  const auto now = wall_now();
  fmt::print("{}", json ? to_json(closed, now) + "\n" : to_table(closed, now));
}

Result<void> show_closed(DirectorySession& session, bool json) {
  const auto closed = find_closed(session);
  if (!closed) {
    return closed.error();
  }
  print_closed(closed.value(), json);
  return {};
}

}  // namespace hearth::cli::account
