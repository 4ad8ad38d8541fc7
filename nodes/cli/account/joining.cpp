#include "nodes/cli/account/joining.hpp"

#include "messages/directory/pairing_link.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/account/questions.hpp"
#include "nodes/cli/account/qr_text.hpp"
#include "nodes/support/exit_code.hpp"
#include "nodes/support/terminal.hpp"

#include <chrono>
#include <fmt/format.h>
#include <optional>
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

Error nobody_approved(const std::string& code) {
  return {ErrorCode::timed_out,
          fmt::format("pairing: nobody approved the code {} while it held: begin again", code)};
}

/// What has become of the offer that got `code`, which is made once more. Nothing: it waits.
std::optional<Result<Joined>> look(DirectorySession& session, const directory::OfferPairing& offer,
                                   const std::string& code) {
  const auto again = session.ask<directory::PairingOffered>(offer, patience);
  if (again) {
    return again.value().code == code ? std::nullopt
                                      : std::optional(Result<Joined>(nobody_approved(code)));
  }
  auto why = again.error();
  if (why.code == ErrorCode::device_exists) {
    auto account = account_of(session);
    if (account) {
      return Result<Joined>(Joined{std::move(account.value()), false});
    }
    why = account.error();
  }
  return kind_of(why.code) == ErrorKind::transient
             ? std::nullopt
             : std::optional(Result<Joined>(explained(why, "pairing")));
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
  const directory::OfferPairing offer{{joiner.identity.keys, joiner.kind, joiner.name}};
  const auto offered = session.ask<directory::PairingOffered>(offer, patience);
  if (!offered) {
    return explained(offered.error(), "pairing");
  }
  const auto& [code, life_ms] = offered.value();
  show(joiner, code, life_ms / 1000);
  const auto end = std::chrono::steady_clock::now() + Millis(life_ms);
  while (std::chrono::steady_clock::now() < end) {
    ::poll(nullptr, 0, static_cast<int>(look_period.count()));
    if (auto outcome = look(session, offer, code)) {
      return std::move(*outcome);
    }
  }
  return nobody_approved(code);
}

std::string to_text(const Joined& joined) {
  return fmt::format("{} account {}\naccount words  {}\n", joined.was_in ? "already in" : "now in",
                     printable(joined.account.name), seal::account_words(joined.account.account));
}

}  // namespace hearth::cli::account
