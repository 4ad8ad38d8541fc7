#pragma once

#include "messages/edge/certificate_policy.hpp"
#include "nodes/common/acme/acme_options.hpp"
#include "nodes/common/acme/lego_failure.hpp"
#include "nodes/common/sandbox/child_process.hpp"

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
  /// An `authority` with a key id and no key has its key in the file that `options` names.
  LegoRun(AcmeOptions options, edge::Authority authority, std::filesystem::path folder,
          std::string host);

  /// The port of the challenge on 127.0.0.1.
  [[nodiscard]] std::uint16_t port() const { return port_; }
  /// Returns nothing while lego runs, which is at most five minutes. It does not block.
  [[nodiscard]] std::optional<Outcome> poll();

 private:
  /// Debian's lego does not tell its version, so a run learns it from lego's first complaint.
  enum class Dialect {
    usual,      ///< Version 4.
    key_flag,   ///< Before 4.14, the binding key cannot come from the environment.
    version_5,  ///< The flags follow the command, and some have other names.
  };

  [[nodiscard]] std::optional<Problem> start();
  [[nodiscard]] Result<std::vector<std::string>> environment();
  [[nodiscard]] std::vector<std::string> command(const std::string& program) const;
  /// Returns whether it has started lego again, in the dialect that its output asks for.
  [[nodiscard]] bool change_dialect();
  void read_output();
  [[nodiscard]] Outcome collect();

  AcmeOptions options_;
  edge::Authority authority_;
  Dialect dialect_ = Dialect::usual;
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
