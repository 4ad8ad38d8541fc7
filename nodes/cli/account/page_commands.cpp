// account login|logout|password|profile

#include "actors/chain/account_chain.hpp"
#include "messages/base/names.hpp"
#include "messages/seal/random.hpp"
#include "nodes/cli/account/commands.hpp"
#include "nodes/cli/account/secret_input.hpp"
#include "nodes/common/account/login_file.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::cli::account {

namespace {

/// One line, also of a file.
Result<std::string> read_password(const std::string& file, const char* prompt) {
  const auto text = read_secret(file, {"typing a password", prompt, "--password-file"});
  if (!text) {
    return text.error();
  }
  auto line = text.value().substr(0, text.value().find_first_of("\r\n"));
  const auto checked = seal::check_password(line);
  return checked ? Result<std::string>(std::move(line)) : checked.error();
}

/// Earlier releases took a file's byte order mark as part of the password that they stored.
std::optional<std::string> with_byte_order_mark(const std::string& password,
                                                const std::string& file) {
  constexpr std::size_t file_bytes_max = 4096;
  const auto marked = "\xEF\xBB\xBF" + password;
  std::error_code ignored;
  if (marked.size() > limits::password_bytes_max ||
      !std::filesystem::is_regular_file(file, ignored)) {
    return std::nullopt;
  }
  const auto bytes = read_file(file, file_bytes_max);
  return bytes && std::string(bytes.value().begin(), bytes.value().end()).starts_with(marked)
             ? std::optional(marked)
             : std::nullopt;
}

/// Typed twice, since nobody sees what is typed.
Result<std::string> choose_password(const std::string& file) {
  auto password = read_password(file, "New password (it is not shown): ");
  const auto again = password && file.empty() ? read_password(file, "The same again: ") : password;
  if (!again) {
    return again.error();
  }
  return again.value() == password.value()
             ? std::move(password)
             : Error{ErrorCode::value_invalid,
                     "these are two different passwords: nothing changed"};
}

/// What changed, under the names that `account show` has.
std::string change_json(const directory::ChangeAccount& done) {
  std::vector<std::pair<std::string_view, std::string>> fields;
  if (done.display_name) {
    fields.emplace_back("displayName", json_text_or_null(*done.display_name));
  }
  if (done.avatar) {
    fields.emplace_back(
        "avatar",
        json_text_or_null(done.avatar->is_zero() ? std::string() : to_text(*done.avatar)));
  }
  if (done.password) {
    fields.emplace_back("password", json_bool(true));
  }
  return json_object(fields);
}

Result<void> change(const AccountFlags& flags, const directory::ChangeAccount& wanted) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  auto session = session_of(own.value());
  const auto done = session.ask<Accepted>(wanted, patience);
  if (!done) {
    return explained_to_member(done.error(), "the account's page");
  }
  if (flags.json) {
    fmt::print("{}\n", change_json(wanted));
  }
  return {};
}

Result<BlobId> read_avatar(const std::string& text) {
  const auto id = text == "none" ? BlobId{} : BlobId::parse(text);
  return id ? Result<BlobId>(*id)
            : Error{ErrorCode::value_invalid,
                    "an avatar is the id of a picture, 64 digits, or none"};
}

}  // namespace

Result<void> log_in(const AccountFlags& flags) {
  if (auto checked = chain::check_name(flags.name); !checked) {
    return checked;
  }
  auto own = open_or_make_device(flags.places);
  const auto password = own ? read_password(flags.password_file, "Password (it is not shown): ")
                            : Result<std::string>(own.error());
  if (!password) {
    return password.error();
  }
  auto session = session_of(own.value());
  directory::LogIn command{seal::random_id<SessionId>(), flags.name, password.value()};
  auto opened = session.ask<directory::LoggedIn>(command, patience);
  const auto marked = with_byte_order_mark(password.value(), flags.password_file);
  if (marked && !opened && opened.error().code == ErrorCode::login_failed) {
    command = {seal::random_id<SessionId>(), flags.name, *marked};
    opened = session.ask<directory::LoggedIn>(command, patience);
  }
  if (!opened) {
    return explained(opened.error(), fmt::format("account \"{}\"", printable(flags.name)));
  }
  const auto& [account, life_ms] = opened.value();
  if (auto kept = write_login(own.value().folder->path(), {account, command.session}); !kept) {
    return kept;
  }
  const auto minutes = life_ms / 60'000;
  if (flags.json) {
    fmt::print("{}\n", json_object({{"account", json_text(to_text(account))},
                                    {"name", json_text(flags.name)},
                                    {"minutes", std::to_string(minutes)}}));
  } else {
    fmt::print("logged in to {}, until nobody looks for {} minutes: `hearth account show`\n",
               printable(flags.name), minutes);
  }
  return {};
}

Result<void> log_out(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  const auto& folder = own.value().folder->path();
  const auto login = read_login(folder);
  if (!login || !login.value()) {
    return login ? Error{ErrorCode::login_needed, "nobody is logged in here"} : login.error();
  }
  auto session = session_of(own.value());
  const directory::LogOut command{login.value()->account, login.value()->session};
  const auto done = session.ask<Accepted>(command, patience);
  if (!done && done.error().code != ErrorCode::login_needed) {  // then it was over already
    return explained(done.error(), "logging out");
  }
  remove_login(folder);
  if (flags.json) {
    fmt::print("{}\n", json_object({{"account", json_text(to_text(command.account))}}));
  }
  return {};
}

Result<void> change_password(const AccountFlags& flags) {
  auto password = choose_password(flags.password_file);
  return password ? change(flags, {{}, {}, std::move(password.value())})
                  : Result<void>(password.error());
}

Result<void> change_profile(const AccountFlags& flags) {
  const auto name =
      flags.display_name ? std::optional(trimmed_name(*flags.display_name)) : std::nullopt;
  if (auto checked = name && !name->empty() ? check_new_name(*name) : Result<void>(); !checked) {
    return checked;
  }
  directory::ChangeAccount wanted{name, {}, {}};
  if (!flags.avatar.empty()) {
    const auto avatar = read_avatar(flags.avatar);
    if (!avatar) {
      return avatar.error();
    }
    wanted.avatar = avatar.value();
  }
  return wanted == directory::ChangeAccount{}
             ? Error{ErrorCode::value_invalid, "nothing is to be changed: give --name or --avatar"}
             : change(flags, wanted);
}

}  // namespace hearth::cli::account
