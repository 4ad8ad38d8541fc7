#include "nodes/cli/account/joining.hpp"

#include "messages/seal/key_words.hpp"
#include "nodes/common/account/qr_text.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <chrono>
#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli::account {

namespace {

void show(const PairingPrompt& prompt) {
  const auto& [code, words, link, life] = prompt;
  write_stderr(fmt::format(
      "code      {}-{}\nwords     {}\nlink      {}\n{}"
      "On a manager, type `hearth pair {}` within {} minutes, and see that it shows the same "
      "words; "
      "or give it the link, or open that in a browser: then they need no comparing.\n",
      code.substr(0, code.size() / 2), code.substr(code.size() / 2), words, link,
      ::isatty(STDERR_FILENO) == 1 ? qr_text(link) : "", code, life / std::chrono::minutes(1)));
}

}  // namespace

Result<Joined> join_account(const Joiner& joiner, const seal::NodeList& nodes) {
  return pair_with_account(joiner, nodes, show);
}

std::string to_text(const Joined& joined) {
  return fmt::format("{} account {}\naccount words  {}\n", joined.was_in ? "already in" : "now in",
                     printable(joined.account.name), seal::account_words(joined.account.account));
}

}  // namespace hearth::cli::account
