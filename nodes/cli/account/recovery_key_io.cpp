#include "nodes/cli/account/recovery_key_io.hpp"

#include "messages/seal/recovery_key.hpp"
#include "nodes/cli/account/secret_input.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <filesystem>
#include <fmt/format.h>
#include <system_error>
#include <unistd.h>

namespace hearth::cli::account {

namespace {

constexpr const char* file_option = "--recovery-key-file";

}  // namespace

Result<void> hand_out(const seal::SecretKey& key, const std::string& file) {
  const auto text = seal::recovery_key_text(key) + "\n";
  if (!file.empty()) {
    return is_there(file) ? Error{ErrorCode::already_exists,
                                  file + " is there already: give --recovery-key-file another name"}
                          : write_file(file, text, 0600);
  }
  if (::isatty(STDERR_FILENO) == 0) {
    return no_terminal("showing the recovery key", file_option);
  }
  write_stderr(fmt::format(
      "Recovery key, shown this once. Write it down and keep it away from your devices: whoever "
      "has "
      "it can take the account over, and without it an account whose managers are lost is lost.\n"
      "\n    {}\n",
      text));
  return {};
}

void take_back(const std::string& file) {
  std::error_code ignored;
  if (file.empty()) {
    write_stderr("No account was made: forget the recovery key above.\n");
  } else {
    std::filesystem::remove(file, ignored);
  }
}

Result<seal::SecretKey> read_in(const std::string& file) {
  const auto text = read_secret(
      file, {"typing the recovery key", "Recovery key (it is not shown): ", file_option});
  if (!text) {
    return text.error();
  }
  const auto key = seal::read_recovery_key(text.value());
  return key ? Result<seal::SecretKey>(*key)
             : Error{ErrorCode::value_invalid,
                     "this is no recovery key, or one letter of it is wrong: it has 14 groups of "
                     "four letters and digits"};
}

}  // namespace hearth::cli::account
