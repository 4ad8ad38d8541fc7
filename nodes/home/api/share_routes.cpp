// /api/v1/shares: what the account shares with others.

#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/account_call.hpp"
#include "nodes/home/api/account_json.hpp"
#include "nodes/home/api/json_body.hpp"

#include <array>
#include <charconv>
#include <chrono>
#include <map>
#include <set>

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

/// The numbers of the shares whose home says that their folder is gone. A slow home says nothing.
std::set<std::uint64_t> lost_shares(const AccountCall& call,
                                    const std::vector<directory::Share>& shares) {
  std::map<std::uint64_t, std::future<bool>> asked;
  for (const auto& share : shares) {
    if (call.has_lost_folder && !share.granted.folder.is_zero()) {
      asked.emplace(share.number, call.has_lost_folder(share.granted));
    }
  }
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(2);
  std::set<std::uint64_t> lost;
  for (auto& [number, answer] : asked) {
    try {
      if (answer.wait_until(deadline) == std::future_status::ready && answer.get()) {
        lost.insert(number);
      }
    } catch (const std::future_error&) {
      break;  // The gateway is stopping, and has dropped the question.
    }
  }
  return lost;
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
  const auto lost = lost_shares(call, shares);
  const auto show = [&](const directory::Share& share) {
    auto json = share_json(share, names[share.granted.grantee]);
    if (lost.contains(share.number)) {
      json["lost"] = true;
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

Result<directory::ShareGranted> share_in(const AccountCall& call) {
  const auto body = json_body(
      call.request,
      {{"home"}, {"folder"}, {"everything", JsonMember::Type::flag}, {"account"}, {"expiresAt"}});
  const auto end = body ? end_in(call, body.value()) : Result<std::int64_t>(body.error());
  if (!end) {
    return end.error();
  }
  const auto home = id_in<NodeId>(body.value(), "home");
  const auto account = id_in<AccountId>(body.value(), "account");
  const auto folder = id_in<FolderId>(body.value(), "folder");
  if (!home || !account || (!folder && body.value().contains("folder"))) {
    return Error{ErrorCode::value_invalid,
                 "home and account have to be ids, and so has folder, which may be left out"};
  }
  if (body.value().value("everything", !folder) == folder.has_value()) {
    return Error{ErrorCode::value_invalid, "give either a folder, or everything as true"};
  }
  return directory::ShareGranted{*account, *home, folder.value_or(FolderId{}), end.value()};
}

http::Response create_share(const AccountCall& call) {
  const auto share = share_in(call);
  const auto allowed = share ? require_manager(call) : Result<void>(share.error());
  return allowed ? changed(call.port.sign(client::GrantShare{share.value()}))
                 : http::problem_of(allowed.error());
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
