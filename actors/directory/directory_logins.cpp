// DirectoryMachine: how often one place may try passwords, and make accounts.

#include "actors/directory/directory_machine.hpp"
#include "messages/base/probe.hpp"

#include <string_view>

namespace hearth::directory {

namespace {

/// As the link names loopback. Whoever is there fills the disk without accounts, too.
bool is_own_machine(std::string_view source) {
  return source.starts_with("127.") || source == "::";
}

}  // namespace

bool DirectoryMachine::tries_password(const Question& question) {
  if (question.header.kind != LogIn::kind) {
    return false;
  }
  const auto command = unpack<LogIn>(question.envelope);
  return command && !command.value().name.empty();
}

/// Many households may share one address, so a password that was right or never checked is free.
void DirectoryMachine::refund_password(const Question& question) {
  if (tries_password(question)) {
    passwords_by_source_.refund(question.asker.source);
  }
}

/// A try counts from the start, so that parallel guesses cannot exceed the limit.
Result<void> DirectoryMachine::count_password(const Question& question, Instant now) {
  if (!tries_password(question)) {
    return {};
  }
  const auto& source = question.asker.source;
  if (!passwords_by_source_.may_guess(source, now)) {
    HEARTH_PROBE(true, "directory: passwords are tried too often from one place");
    return Error{ErrorCode::too_many_attempts, "too many passwords: try again in ten minutes"};
  }
  passwords_by_source_.was_wrong(source, now);
  return {};
}

/// Names are given away for good, so nobody may take them by the thousand. What the same device
/// asks again is the same account.
Result<void> DirectoryMachine::count_account(const Asker& asker, Instant now) {
  if (is_own_machine(asker.source) || accounts_by_device_.is_counted(asker.node, now)) {
    return {};
  }
  // Where more places ask than can be counted, new ones are let in: else these would keep all out.
  const bool may_count = accounts_by_source_.may_guess(asker.source, now);
  if (!may_count && accounts_by_source_.is_counted(asker.source, now)) {
    HEARTH_PROBE(true, "directory: too many accounts are made from one place");
    return Error{ErrorCode::too_many_attempts, "too many accounts: try again in ten minutes"};
  }
  if (may_count) {
    accounts_by_source_.was_wrong(asker.source, now);
  }
  if (accounts_by_device_.may_guess(asker.node, now)) {
    accounts_by_device_.was_wrong(asker.node, now);
  }
  return {};
}

}  // namespace hearth::directory
