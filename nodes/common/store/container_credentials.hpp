#pragma once

#include "nodes/common/store/s3_http.hpp"

#include <mutex>
#include <string>

namespace hearth::store {

/// ContainerCredentials fetches temporary S3 credentials from the agent that the variable
/// AWS_CONTAINER_CREDENTIALS_FULL_URI names, as EKS Pod Identity sets it. Any thread.
class ContainerCredentials {
 public:
  /// The agent renews its credentials long before they expire.
  static constexpr Millis kept_for{60'000};

  /// Empty if no agent is named. Errors: `value_invalid` for a URL that would expose the token.
  [[nodiscard]] static Result<std::string> find_agent(const VariableLookup& variables);

  /// Errors: `not_allowed`, and those of `S3Http::send`. None repeats a credential.
  [[nodiscard]] Result<S3Credentials> get(const std::string& agent, const VariableLookup& variables,
                                          S3Http& http, const Deadline& deadline);

 private:
  std::mutex mutex_;
  S3Credentials kept_;
  Instant kept_until_{};
};

}  // namespace hearth::store
