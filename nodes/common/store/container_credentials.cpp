// Sources: the AWS SDKs and Tools reference, "Container credential provider", and botocore's
// `RefreshableCredentials`.

#include "nodes/common/store/container_credentials.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <ctime>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>

namespace hearth::store {
namespace {

constexpr std::size_t agent_text_bytes_max = 16U << 10U;
constexpr std::chrono::minutes renewal_lead{15};
constexpr std::chrono::minutes renewal_period_without_expiry{1};
/// After a failed attempt to renew credentials that are still valid.
constexpr std::chrono::seconds renewal_pause{10};
constexpr Millis renewal_timeout{2'000};

struct IssuedCredentials {
  S3Credentials keys;
  std::optional<WallTime> expires;
};

/// RFC 3339. Agents differ in the fraction of a second and in how they write the zone.
std::optional<WallTime> read_expiration(const std::string& text) {
  constexpr auto whole_seconds = std::string_view("2027-01-15T08:00:00").size();
  const auto local = read_time(text.substr(0, whole_seconds) + "Z");
  const auto zone = text.find_first_not_of(".0123456789", whole_seconds);
  std::tm parsed{};
  if (!local || zone == std::string::npos || ::strptime(&text[zone], "%z", &parsed) == nullptr) {
    return std::nullopt;
  }
  return *local - std::chrono::seconds(parsed.tm_gmtoff);
}

Result<IssuedCredentials> credentials_in(const S3Response& response, WallTime now) {
  if (response.status >= 500 || response.status == 408 || response.status == 429) {
    return Error{ErrorCode::overloaded,
                 fmt::format("the credentials agent is failing or overloaded (HTTP {}): try again "
                             "later, or read its log",
                             response.status)};
  }
  const bool is_read = response.status == 200 && response.body.size() <= agent_text_bytes_max;
  const auto json = input::json_or_null<nlohmann::json>(
      is_read ? std::string(response.body.begin(), response.body.end()) : std::string());
  const auto text = [&json](const char* name) {
    const auto found = json.find(name);
    return found != json.end() && found->is_string() ? found->get<std::string>() : std::string();
  };
  S3Credentials found{text("AccessKeyId"), text("SecretAccessKey"), text("Token")};
  const auto all = found.access_key + found.secret_key + found.session_token;
  if (found.access_key.empty() || found.secret_key.empty() || mask_controls(all) != all) {
    return Error{ErrorCode::not_allowed,
                 fmt::format("the credentials agent gave no credentials (HTTP {}): check the role "
                             "of the task, or of the pod's service account",
                             response.status)};
  }
  const auto expires = read_expiration(text("Expiration"));
  if (expires && *expires <= now) {
    return Error{ErrorCode::not_allowed,
                 "the credentials agent gave expired credentials: check the agent, and the clock "
                 "of this machine"};
  }
  return IssuedCredentials{std::move(found), expires};
}

Result<S3Response> ask_agent(const std::string& agent, const VariableLookup& variables,
                             S3Http& http, const Deadline& deadline) {
  const auto file = variables("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
  const auto token = file.empty()
                         ? Result<std::string>(variables("AWS_CONTAINER_AUTHORIZATION_TOKEN"))
                         : read_trimmed_file(file, agent_text_bytes_max);
  if (!token || mask_controls(token.value()) != token.value()) {
    return Error{ErrorCode::not_allowed,
                 "the agent's token cannot be used: check AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"};
  }
  S3Request request{"GET", ""};
  request.unsigned_url = agent;
  request.headers = {"Authorization: " + token.value()};
  auto response = http.send(request, {}, deadline);
  if (!response && response.error().code == ErrorCode::unreachable) {
    return Error{ErrorCode::unreachable,
                 "the credentials agent does not answer: check that it runs on this node"};
  }
  return response;
}

}  // namespace

Result<S3Credentials> ContainerCredentials::get(const std::string& agent, S3Http& http,
                                                const Deadline& deadline) {
  const auto now = wall_now();
  std::unique_lock lock(mutex_);
  const bool are_valid = now < expires_;
  if (are_valid && now < renew_at_) {
    return kept_;
  }
  // Other threads go on with the valid credentials, and a silent agent leaves this call time too.
  renew_at_ = now + renewal_pause;
  lock.unlock();
  const auto response = ask_agent(
      agent, variables_, http,
      are_valid ? deadline.within(std::min(renewal_timeout, deadline.left() / 2)) : deadline);
  const auto issued = response ? credentials_in(response.value(), now) : response.error();
  lock.lock();
  if (issued) {
    const auto& [keys, expires] = issued.value();
    kept_ = keys;
    expires_ = expires.value_or(WallTime::max());
    renew_at_ = expires ? *expires - renewal_lead : now + renewal_period_without_expiry;
  }
  return issued || wall_now() < expires_ ? Result<S3Credentials>(kept_) : issued.error();
}

void ContainerCredentials::note_refusal() {
  const std::lock_guard lock(mutex_);
  renew_at_ = {};
}

}  // namespace hearth::store
