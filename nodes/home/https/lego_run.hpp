#pragma once

#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/home/https/https_options.hpp"
#include "nodes/home/https/lego_failure.hpp"

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <variant>

namespace hearth::https {

/// LegoRun is one request for a certificate: a lego child process that answers the TLS-ALPN-01
/// challenge on a loopback port. Destroying it kills the process.
class LegoRun final {
 public:
  /// The new key and chain as PEM, or why there are none.
  using Outcome = std::variant<std::string, LegoFailure>;

  /// lego keeps its ACME account in `folder`. A failure to start is the outcome of `poll`.
  LegoRun(const AcmeOptions& options, std::filesystem::path folder, std::string host);

  /// The port of the challenge on 127.0.0.1.
  [[nodiscard]] std::uint16_t port() const { return port_; }
  /// Returns nothing while lego runs, which is at most five minutes. It does not block.
  [[nodiscard]] std::optional<Outcome> poll();

 private:
  [[nodiscard]] std::optional<Problem> start(const AcmeOptions& options);
  [[nodiscard]] Result<std::vector<std::string>> environment(const AcmeOptions& options);
  void read_output();
  [[nodiscard]] Outcome collect();

  std::filesystem::path folder_;
  std::string host_;
  Instant started_;
  std::uint16_t port_ = 0;
  UniqueFd output_pipe_;
  std::string output_;  ///< Only its end.
  std::unique_ptr<sandbox::ChildProcess> child_;
  std::optional<Problem> not_started_;
};

}  // namespace hearth::https
