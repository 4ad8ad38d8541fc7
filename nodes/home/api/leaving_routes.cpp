// /api/v1/account/export and delete: for who leaves.

#include "nodes/common/account/export_text.hpp"
#include "nodes/home/api/account_call.hpp"

#include <array>

namespace hearth::gateway {

namespace {

http::Response export_account(const AccountCall& call) {
  const auto all = cli::account::collect_export(
      [&call](const client::AccountRequest& request) { return reply_to(call, request); });
  return all ? json_response(200, cli::account::to_json(all.value(), call.port.self, call.now))
             : http::problem_of(all.error());
}

/// There is no way back: the name is asked for, as where people type.
http::Response delete_account(const AccountCall& call) {
  const auto body = body_of(call.request, {"name"});
  const auto allowed = body ? require_manager(call) : Result<void>(body.error());
  const auto account = allowed ? look<client::DevicesListed>(call, client::ListDevices{})
                               : Result<client::DevicesListed>(allowed.error());
  if (!account) {
    return http::problem_of(account.error());
  }
  return body.value().value("name", std::string()) == account.value().name
             ? changed(call.port.sign(client::CloseAccount{}))
             : http::problem_of({ErrorCode::value_invalid,
                                 "name is not that of the account: nothing was deleted"});
}

constexpr std::array all_about_leaving{
    AccountRoute{"GET", "/api/v1/account/export", export_account},
    AccountRoute{"POST", "/api/v1/account/delete", delete_account},
};

}  // namespace

std::span<const AccountRoute> leaving_routes() {
  return all_about_leaving;
}

}  // namespace hearth::gateway
