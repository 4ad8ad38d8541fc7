// Source: the AWS SDKs and Tools reference, "Container credential provider".

#include "nodes/common/store/container_credentials.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/text_file.hpp"
#include "nodes/common/support/time_text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace hearth::store {
namespace {

constexpr std::size_t agent_text_bytes_max = 16U << 10U;

/// Plain HTTP is for this machine, and for the fixed addresses of the agents of ECS and EKS.
bool is_safe_agent(const std::string& url) {
  constexpr std::array hosts{"localhost",     "127.0.0.1",      "[::1]",
                             "169.254.170.2", "169.254.170.23", "[fd00:ec2::23]"};
  return url.find('@') == std::string::npos &&
         (url.starts_with("https://") || std::ranges::any_of(hosts, [&url](const char* host) {
            const auto origin = std::string("http://") + host;
            return url == origin || url.starts_with(origin + ":") || url.starts_with(origin + "/");
          }));
}

Result<S3Credentials> credentials_in(const S3Response& response) {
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
                             "of the pod's service account",
                             response.status)};
  }
  return found;
}

}  // namespace

Result<std::string> ContainerCredentials::find_agent(const VariableLookup& variables) {
  auto url = variables("AWS_CONTAINER_CREDENTIALS_FULL_URI");
  if (!url.empty() && !is_safe_agent(url)) {
    return Error{ErrorCode::value_invalid,
                 "AWS_CONTAINER_CREDENTIALS_FULL_URI must use https, or name this machine or the "
                 "agent of ECS or EKS"};
  }
  return url;
}

Result<S3Credentials> ContainerCredentials::get(const std::string& agent,
                                                const VariableLookup& variables, S3Http& http,
                                                const Deadline& deadline) {
  if (const std::lock_guard lock(mutex_); steady_now() < kept_until_) {
    return kept_;
  }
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
  const auto response = http.send(request, {}, deadline);
  if (!response && response.error().code == ErrorCode::unreachable) {
    return Error{ErrorCode::unreachable,
                 "the credentials agent does not answer: check that it runs on this node"};
  }
  auto found = response ? credentials_in(response.value()) : response.error();
  if (found) {
    const std::lock_guard lock(mutex_);
    kept_ = found.value();
    kept_until_ = steady_now() + kept_for;
  }
  return found;
}

}  // namespace hearth::store
