#include "nodes/home/api/account_call.hpp"

#include "nodes/home/api/json_body.hpp"

#include <fmt/format.h>
#include <vector>

namespace hearth::gateway {

Result<client::AccountReply> reply_to(const AccountCall& call,
                                      const client::AccountRequest& request) {
  auto reply = call.port.look(request);
  return !reply && reply.error().code == ErrorCode::device_unknown
             ? Error{ErrorCode::not_allowed,
                     "this gateway is in no account: pair it with `hearth gateway --pair`"}
             : std::move(reply);
}

bool is_managed(const AccountCall& call, const client::DevicesListed& account) {
  const auto& signers = account.signers;
  return std::find(signers.begin(), signers.end(), call.port.signer()) != signers.end();
}

Result<void> require_manager(const AccountCall& call) {
  const auto account = look<client::DevicesListed>(call, client::ListDevices{});
  if (!account) {
    return account.error();
  }
  return is_managed(call, account.value())
             ? Result<void>()
             : Error{
                   ErrorCode::not_allowed,
                   "no manager of this account signs what this page changes: go on where one does, "
                   "or with `hearth device`, `hearth share` and `hearth pair`; or make a manager "
                   "on this PC with `hearth pair --new --kind manager`"};
}

http::Response changed(Result<client::AccountReply> reply) {
  const auto done = client::answer_in<directory::EventAppended>(std::move(reply));
  return done ? ok({{"event", done.value().number}}) : http::problem_of(done.error());
}

http::Response accepted(Result<client::AccountReply> reply) {
  if (const auto done = client::answer_in<Accepted>(std::move(reply)); !done) {
    return http::problem_of(done.error());
  }
  http::Response response;
  response.status = 204;
  return response;
}

Result<nlohmann::json> body_of(const http::Request& request,
                               std::initializer_list<std::string_view> members) {
  if (request.body.empty()) {
    return Error{ErrorCode::value_invalid, "the body is not a JSON object"};
  }
  std::vector<JsonMember> texts;
  for (const auto name : members) {
    texts.push_back({name});
  }
  return json_body(request, texts);
}

std::string key_of(std::uint64_t number) {
  return fmt::format("{:020}", number);
}

}  // namespace hearth::gateway
