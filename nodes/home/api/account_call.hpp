#pragma once
// What the routes about the account have in common: who is asked, what may be changed from here,
// bodies and pages.

#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/home/api/account_port.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/page_arguments.hpp"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::gateway {

/// One request, on the account's thread.
struct AccountCall {
  const http::Request& request;
  const http::PathValues& values;
  const AccountPort& port;
  WallTime now;
  const LostFolderCheck& has_lost_folder;   ///< Empty where no home can be asked.
  const OriginalsChoice& choose_originals;  ///< Likewise.
};

struct AccountRoute {
  const char* method;
  const char* path;
  http::Response (*answer)(const AccountCall&);
};
[[nodiscard]] std::span<const AccountRoute> profile_routes();
[[nodiscard]] std::span<const AccountRoute> leaving_routes();
[[nodiscard]] std::span<const AccountRoute> share_routes();
[[nodiscard]] std::span<const AccountRoute> pairing_routes();
[[nodiscard]] std::span<const AccountRoute> avatar_routes();

// ---- asking ----

/// Asks as the gateway. Errors: also `not_allowed`, where it is in no account.
[[nodiscard]] Result<client::AccountReply> reply_to(const AccountCall& call,
                                                    const client::AccountRequest& request);
template <class Answer>
[[nodiscard]] Result<Answer> look(const AccountCall& call, const client::AccountRequest& request) {
  return client::answer_in<Answer>(reply_to(call, request));
}

/// A device on this machine may sign what changes it.
[[nodiscard]] bool is_managed(const AccountCall& call, const client::DevicesListed& account);

/// Before anything is changed. Errors: `not_allowed`, with what to do, where nothing may be.
[[nodiscard]] Result<void> require_manager(const AccountCall& call);

/// The answer to a change: the number of the account's event that did it.
[[nodiscard]] http::Response changed(Result<client::AccountReply> reply);

/// The answer to what is no event of the account: 204.
[[nodiscard]] http::Response accepted(Result<client::AccountReply> reply);

// ---- bodies ----

/// An object of texts. Error: `value_invalid`, also for other members than `members`: without its
/// misspelt end a share would hold for good.
[[nodiscard]] Result<nlohmann::json> body_of(const http::Request& request,
                                             std::initializer_list<std::string_view> members);

/// The id under `name`; nothing: there is none, or it is none.
template <class Id>
[[nodiscard]] std::optional<Id> id_in(const nlohmann::json& body, const char* name) {
  const auto found = body.find(name);
  const auto id = found == body.end() ? std::nullopt : Id::parse(found->get<std::string>());
  return id && !id->is_zero() ? id : std::nullopt;
}

// ---- pages ----

/// As long for every number, so that keys are in the order of numbers.
[[nodiscard]] std::string key_of(std::uint64_t number);

/// Those of `all`, in the order of their keys, that come behind the cursor: the key of one before.
template <class Entry, class Key, class Show>
[[nodiscard]] http::Response page_of(const char* name, const std::vector<Entry>& all,
                                     const PageArguments& page, Key key, Show show) {
  const auto& cursor = page.cursor;
  if (!cursor.empty() && !all.empty() && cursor.size() != key(all.front()).size()) {
    return http::problem_of({ErrorCode::cursor_invalid, {}});
  }
  auto at = std::partition_point(all.begin(), all.end(),
                                 [&](const Entry& entry) { return key(entry) <= cursor; });
  auto shown = nlohmann::ordered_json::array();
  for (; at != all.end() && shown.size() < page.limit; ++at) {
    shown.push_back(show(*at));
  }
  nlohmann::ordered_json json{{name, std::move(shown)}};
  if (at != all.end()) {
    json["next"] = key(*std::prev(at));
  }
  return ok(json);
}

}  // namespace hearth::gateway
