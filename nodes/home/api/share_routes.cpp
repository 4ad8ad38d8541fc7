// /api/v1/shares: what the account shares with others.

#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/account_call.hpp"
#include "nodes/home/api/account_json.hpp"
#include "nodes/home/api/json_body.hpp"

#include <array>
#include <charconv>
#include <chrono>
#include <map>
#include <optional>

namespace hearth::gateway {

namespace {

/// Names are for people: when directories go away meanwhile, the rest is left out.
std::map<AccountId, std::string> grantees_of(const AccountCall& call,
                                             const std::vector<directory::Share>& shares) {
  std::map<AccountId, std::string> names;
  for (const auto& share : shares) {
    const auto& grantee = share.granted.grantee;
    if (names.contains(grantee)) {
      continue;
    }
    const auto found = look<directory::AccountFound>(call, directory::FindAccount{{}, grantee});
    if (!found && kind_of(found.error().code) == ErrorKind::transient) {
      break;
    }
    names[grantee] = found ? found.value().name : std::string();
  }
  return names;
}

/// What a home has answered by the deadline. A slow home says nothing, nor does a stopping gateway.
template <class Value>
Value answer_by(std::future<Value>& answer, std::chrono::steady_clock::time_point deadline) {
  try {
    const bool is_ready =
        answer.valid() && answer.wait_until(deadline) == std::future_status::ready;
    return is_ready ? answer.get() : Value{};
  } catch (const std::future_error&) {
    return Value{};
  }
}

/// What only the home of a share knows about it.
struct ShareQuestions {
  std::future<bool> is_lost;
  std::future<std::optional<bool>> originals;
};

std::map<std::uint64_t, ShareQuestions> ask_homes_about(
    const AccountCall& call, const std::vector<directory::Share>& shares) {
  std::map<std::uint64_t, ShareQuestions> asked;
  for (const auto& [number, granted] : shares) {
    if (call.has_lost_folder && !granted.folder.is_zero()) {
      asked[number].is_lost = call.has_lost_folder(granted);
    }
    if (call.choose_originals) {
      asked[number].originals = call.choose_originals(granted.home, number, std::nullopt);
    }
  }
  return asked;
}

http::Response list_shares(const AccountCall& call) {
  const auto page = page_arguments(call.request);
  const auto account = page ? look<client::DevicesListed>(call, client::ListDevices{})
                            : Result<client::DevicesListed>(page.error());
  if (!account) {
    return http::problem_of(account.error());
  }
  const auto& shares = account.value().shares;  // in the order of their numbers
  auto names = grantees_of(call, shares);
  auto asked = ask_homes_about(call, shares);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(2);
  const auto show = [&](const directory::Share& share) {
    auto json = share_json(share, names[share.granted.grantee]);
    if (answer_by(asked[share.number].is_lost, deadline)) {
      json["lost"] = true;
    }
    if (const auto originals = answer_by(asked[share.number].originals, deadline)) {
      json["originals"] = *originals;
    }
    return json;
  };
  return page_of(
      "shares", shares, page.value(), [](const auto& share) { return key_of(share.number); }, show);
}

/// When the share that the body wants shall end, in Unix time; 0: never.
Result<std::int64_t> end_in(const AccountCall& call, const nlohmann::json& body) {
  const auto text = body.value("expiresAt", std::string());
  const auto end = read_time(text);
  if (body.contains("expiresAt") && (!end || *end <= call.now)) {
    return Error{ErrorCode::value_invalid,
                 "expiresAt is no time to come, written like " + hearth::time_text(call.now)};
  }
  return end ? end->time_since_epoch().count() : std::int64_t{0};
}

Result<directory::ShareGranted> share_in(const AccountCall& call, const nlohmann::json& body) {
  HEARTH_TRY_VALUE(end, end_in(call, body));
  const auto home = id_in<NodeId>(body, "home");
  const auto account = id_in<AccountId>(body, "account");
  const auto folder = id_in<FolderId>(body, "folder");
  if (!home || !account || (!folder && body.contains("folder"))) {
    return Error{ErrorCode::value_invalid,
                 "home and account have to be ids, and so has folder, which may be left out"};
  }
  if (body.value("everything", false) == folder.has_value()) {
    return Error{ErrorCode::value_invalid, "give either a folder, or everything as true"};
  }
  return directory::ShareGranted{*account, *home, folder.value_or(FolderId{}), end};
}

Result<nlohmann::ordered_json> grant_share(const AccountCall& call) {
  HEARTH_TRY_VALUE(body, json_body(call.request, {{"home"},
                                                  {"folder"},
                                                  {"everything", JsonMember::Type::flag},
                                                  {"originals", JsonMember::Type::flag},
                                                  {"account"},
                                                  {"expiresAt"}}));
  HEARTH_TRY(require_manager(call));
  HEARTH_TRY_VALUE(share, share_in(call, body));
  HEARTH_TRY_VALUE(event, client::answer_in<directory::EventAppended>(
                              call.port.sign(client::GrantShare{share})));
  nlohmann::ordered_json json{{"event", event.number}};
  if (call.choose_originals) {
    auto answer = call.choose_originals(share.home, event.number, body.value("originals", false));
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(10);
    if (const auto originals = answer_by(answer, deadline)) {
      json["originals"] = *originals;
    }
  }
  return Result<nlohmann::ordered_json>(std::move(json));
}

http::Response create_share(const AccountCall& call) {
  const auto granted = grant_share(call);
  return granted ? ok(granted.value()) : http::problem_of(granted.error());
}

http::Response revoke_share(const AccountCall& call) {
  const auto& text = call.values.at("share");
  std::uint64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  const bool is_number = read.ec == std::errc{} && read.ptr == end;
  const auto allowed =
      is_number ? require_manager(call) : Result<void>(Error{ErrorCode::share_unknown, {}});
  return allowed ? changed(call.port.sign(client::RevokeShare{number}))
                 : http::problem_of(allowed.error());
}

constexpr std::array all_about_shares{
    AccountRoute{"GET", "/api/v1/shares", list_shares},
    AccountRoute{"POST", "/api/v1/shares", create_share},
    AccountRoute{"DELETE", "/api/v1/shares/{share}", revoke_share},
};

}  // namespace

std::span<const AccountRoute> share_routes() {
  return all_about_shares;
}

}  // namespace hearth::gateway
