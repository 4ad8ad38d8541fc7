// /api/v1/pairings: devices that wait to be let into the account, by the codes that they show.

#include "messages/directory/pairing_code.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/home/api/account_call.hpp"
#include "nodes/home/api/account_json.hpp"

#include <array>

namespace hearth::gateway {

namespace {

using Etag = FixedBytes<struct EtagTag, 16>;

/// The code of the path, for a manager.
Result<std::string> code_in(const AccountCall& call) {
  const auto code = directory::read_pairing_code(call.values.at("code"));
  if (!code) {
    return Error{ErrorCode::value_invalid,
                 "this is no code: 6 letters and digits, without I, O, 0 and 1"};
  }
  const auto allowed = require_manager(call);
  return allowed ? Result<std::string>(*code) : allowed.error();
}

struct Waiting {
  std::string code;
  directory::PairingShown shown;
  std::string etag;  ///< Of all that is to be approved.
};

Result<Waiting> waiting_in(const AccountCall& call) {
  const auto code = code_in(call);
  auto shown = code ? client::answer_in<directory::PairingShown>(
                          call.port.sign(directory::ShowPairing{code.value()}))
                    : Result<directory::PairingShown>(code.error());
  if (!shown) {
    return shown.error();
  }
  const auto device = encode(directory::OfferPairing{shown.value().device});
  return Waiting{code.value(), std::move(shown.value()),
                 '"' + to_text(seal::digest_as<Etag>(device)) + '"'};
}

http::Response show_pairing(const AccountCall& call) {
  const auto waiting = waiting_in(call);
  if (!waiting) {
    return http::problem_of(waiting.error());
  }
  const auto& [code, shown, etag] = waiting.value();
  auto response = ok(pairing_json(code, shown, call.port.self));
  response.fields.add("etag", etag);
  return response;
}

/// Nothing but what the person was shown is let in.
http::Response approve_pairing(const AccountCall& call) {
  const auto seen = call.request.fields.find("if-match");
  if (!seen) {
    return http::problem(428, "precondition_required",
                         "Send the ETag of what the person was shown as If-Match.");
  }
  const auto waiting = waiting_in(call);
  if (!waiting) {
    return http::problem_of(waiting.error());
  }
  const auto& [code, shown, etag] = waiting.value();
  return *seen == etag ? changed(call.port.sign(client::ApprovePairing{code, shown.device}))
                       : http::problem(412, "precondition_failed",
                                       "Another device shows this code than the person was shown.");
}

http::Response refuse_pairing(const AccountCall& call) {
  const auto code = code_in(call);
  return code ? accepted(call.port.sign(directory::RefusePairing{code.value()}))
              : http::problem_of(code.error());
}

constexpr std::array all_about_pairing{
    AccountRoute{"GET", "/api/v1/pairings/{code}", show_pairing},
    AccountRoute{"POST", "/api/v1/pairings/{code}/approve", approve_pairing},
    AccountRoute{"DELETE", "/api/v1/pairings/{code}", refuse_pairing},
};

}  // namespace

std::span<const AccountRoute> pairing_routes() {
  return all_about_pairing;
}

}  // namespace hearth::gateway
