#include "nodes/cli/account/joining.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/names.hpp"
#include "messages/directory/pairing_link.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/account/pairing_wait.hpp"
#include "nodes/account/questions.hpp"
#include "nodes/cli/account/qr_text.hpp"
#include "nodes/support/exit_code.hpp"
#include "nodes/support/terminal.hpp"

#include <chrono>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli::account {

namespace {

constexpr Millis look_period{1000};

Result<client::DevicesListed> account_of(DirectorySession& session) {
  return session.ask<client::DevicesListed>(client::ListDevices{}, patience);
}

void show(const Joiner& joiner, const std::string& code, std::int64_t seconds) {
  const auto& keys = joiner.identity.keys;
  const auto link = to_text(directory::PairingLink{code, seal::key_fingerprint(keys)}, joiner.page);
  write_stderr(fmt::format(
      "code      {}-{}\nwords     {}\nlink      {}\n{}"
      "On a manager, type `hearth pair {}` within {} minutes, and see that it shows the same "
      "words; "
      "or give it the link, or open that in a browser: then they need no comparing.\n",
      code.substr(0, code.size() / 2), code.substr(code.size() / 2), seal::key_words(keys), link,
      ::isatty(STDERR_FILENO) == 1 ? qr_text(link) : "", code, seconds / 60));
}

}  // namespace

Result<Joined> join_account(const Joiner& joiner, const seal::NodeList& nodes) {
  DirectorySession session(joiner.identity, joiner.role, nodes, joiner.memory);
  auto account = account_of(session);
  if (account) {
    return Joined{std::move(account.value()), true};
  }
  if (account.error().code != ErrorCode::device_unknown) {
    return explained(account.error(), "pairing");
  }
  if (auto checked = check_new_name(joiner.name); !checked) {
    return checked.error();
  }
  auto end = std::chrono::steady_clock::now() + limits::pairing_life;
  PairingPorts ports;
  ports.ask = [&](const client::AccountRequest& request) {
    return session.answer_to(request, patience);
  };
  ports.show = [&](const directory::PairingOffered& offered) {
    const auto& [code, life_ms] = offered;
    show(joiner, code, life_ms / 1000);
    end = std::chrono::steady_clock::now() + Millis(life_ms);
  };
  ports.pause = [&] {
    const bool has_time = std::chrono::steady_clock::now() < end;
    ::poll(nullptr, 0, static_cast<int>(look_period.count()));
    return has_time;
  };
  account = wait_for_pairing({{joiner.identity.keys, joiner.kind, joiner.name}}, ports);
  if (account) {
    return Joined{std::move(account.value()), false};
  }
  return account.error().code == ErrorCode::pairing_unknown
             ? Error{ErrorCode::timed_out, "pairing: " + account.error().detail}
             : explained(account.error(), "pairing");
}

std::string to_text(const Joined& joined) {
  return fmt::format("{} account {}\naccount words  {}\n", joined.was_in ? "already in" : "now in",
                     printable(joined.account.name), seal::account_words(joined.account.account));
}

}  // namespace hearth::cli::account
