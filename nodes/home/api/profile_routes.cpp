// /api/v1/account/profile, password and usage: what the account has that nobody signs.

#include "actors/chain/account_chain.hpp"
#include "messages/seal/password.hpp"
#include "nodes/home/api/account_call.hpp"
#include "nodes/home/api/account_json.hpp"

#include <array>

namespace hearth::gateway {

namespace {

http::Response show_profile(const AccountCall& call) {
  const auto shown = look<directory::AccountShown>(call, directory::ShowAccount{});
  return shown ? ok(profile_json(shown.value())) : http::problem_of(shown.error());
}

http::Response show_usage(const AccountCall& call) {
  const auto shown = look<directory::UsageShown>(call, directory::AccountQuota{});
  return shown ? ok(usage_json(shown.value())) : http::problem_of(shown.error());
}

http::Response change(const AccountCall& call, const Result<directory::ChangeAccount>& wanted) {
  const auto allowed = wanted ? require_manager(call) : Result<void>(wanted.error());
  return allowed ? accepted(call.port.sign(wanted.value())) : http::problem_of(allowed.error());
}

Result<directory::ChangeAccount> profile_in(const AccountCall& call) {
  const auto body = body_of(call.request, {"displayName", "avatar"});
  if (!body) {
    return body.error();
  }
  directory::ChangeAccount wanted;
  if (body.value().contains("displayName")) {
    wanted.display_name = body.value().value("displayName", std::string());
    const auto checked =
        wanted.display_name->empty() ? Result<void>() : chain::check_name(*wanted.display_name);
    if (!checked) {
      return checked.error();
    }
  }
  if (body.value().contains("avatar")) {
    const auto text = body.value().value("avatar", std::string());
    wanted.avatar = text.empty() ? BlobId{} : BlobId::parse(text);
    if (!wanted.avatar) {
      return Error{ErrorCode::value_invalid, "avatar is no id of a picture, which has 64 digits"};
    }
  }
  return wanted == directory::ChangeAccount{}
             ? Error{ErrorCode::value_invalid, "give displayName, avatar, or both"}
             : Result<directory::ChangeAccount>(std::move(wanted));
}

http::Response change_profile(const AccountCall& call) {
  return change(call, profile_in(call));
}

Result<directory::ChangeAccount> password_in(const AccountCall& call) {
  const auto body = body_of(call.request, {"password"});
  if (!body) {
    return body.error();
  }
  auto password = body.value().value("password", std::string());
  const auto checked = seal::check_password(password);
  return checked ? Result<directory::ChangeAccount>({{}, {}, std::move(password)})
                 : checked.error();
}

http::Response change_password(const AccountCall& call) {
  return change(call, password_in(call));
}

constexpr std::array all_about_the_profile{
    AccountRoute{"GET", "/api/v1/account/profile", show_profile},
    AccountRoute{"PATCH", "/api/v1/account/profile", change_profile},
    AccountRoute{"PUT", "/api/v1/account/password", change_password},
    AccountRoute{"GET", "/api/v1/account/usage", show_usage},
};

}  // namespace

std::span<const AccountRoute> profile_routes() {
  return all_about_the_profile;
}

}  // namespace hearth::gateway
