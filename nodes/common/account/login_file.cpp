#include "nodes/common/account/login_file.hpp"

#include "nodes/common/support/files/files.hpp"

#include <fmt/format.h>
#include <sstream>
#include <string>
#include <system_error>

namespace hearth::cli::account {

namespace {

constexpr const char* login_name = "login";
constexpr std::size_t login_bytes_max = 256;

}  // namespace

Result<std::optional<Login>> read_login(const std::filesystem::path& folder) {
  const auto path = folder / login_name;
  const auto bytes = read_file(path, login_bytes_max);
  if (!bytes) {
    return bytes.error().code == ErrorCode::not_found ? Result<std::optional<Login>>(std::nullopt)
                                                      : bytes.error();
  }
  std::istringstream words(std::string(bytes.value().begin(), bytes.value().end()));
  std::string account;
  std::string session;
  words >> account >> session;
  const auto account_id = AccountId::parse(account);
  const auto session_id = SessionId::parse(session);
  if (!account_id || !session_id) {
    return Error{ErrorCode::message_malformed, path.string() + " is damaged: remove it"};
  }
  return std::optional(Login{*account_id, *session_id});
}

Result<void> write_login(const std::filesystem::path& folder, const Login& login) {
  const auto line = fmt::format("{} {}\n", to_text(login.account), to_text(login.session));
  return write_file(folder / login_name, line, 0600);
}

void remove_login(const std::filesystem::path& folder) {
  std::error_code ignored;
  std::filesystem::remove(folder / login_name, ignored);
}

}  // namespace hearth::cli::account
