#include "nodes/common/acme/lego_failure.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <array>

namespace hearth::https {

namespace {

struct Symptom {
  std::string_view words;
  FailureKind kind;
  const char* summary;
  bool is_account_lost = false;
};

constexpr const char* rate_limited =
    "the certificate authority is rate-limiting requests; the home waits and tries again";
constexpr const char* unreachable =
    "the certificate authority cannot be reached or is out of service; the home keeps trying. If "
    "it lasts, check the network and home.acme_directory";
constexpr const char* unsupported =
    "the certificate authority does not offer TLS-ALPN-01, which homes need; choose another one";
constexpr const char* account_lost =
    "the ACME account is no longer usable; the home makes a new one";
constexpr const char* not_validated =
    "the certificate authority could not reach the home through the edge; the service's operator "
    "should check the edge, its port 443 and its wildcard DNS record";

/// The first that matches counts. The error types are those of RFC 8555 section 6.7.
constexpr std::array<Symptom, 16> symptoms{{
    {"error:rateLimited", FailureKind::rate_limited, rate_limited},
    {" 429 ::", FailureKind::rate_limited, rate_limited},
    {"error:accountDoesNotExist", FailureKind::unreachable, account_lost, true},
    {"Could not parse file for account", FailureKind::unreachable, account_lost, true},
    {"Could not load RSA private key", FailureKind::unreachable, account_lost, true},
    {"could not determine solvers", FailureKind::refused, unsupported},
    {"requires External Account Binding", FailureKind::refused,
     "the certificate authority requires external account binding; set home.acme_eab_kid and "
     "home.acme_eab_key_file"},
    {"error:serverInternal", FailureKind::unreachable, unreachable},
    {"error:badNonce", FailureKind::unreachable, unreachable},
    {"error:connection", FailureKind::refused, not_validated},
    {"error:dns", FailureKind::refused, not_validated},
    {"error:tls", FailureKind::refused, not_validated},
    {"acme:error:", FailureKind::refused,
     "the certificate authority refused the request; `hearth https status` shows its reason"},
    {"x509: ", FailureKind::unreachable,
     "the ACME server's own certificate is not trusted; check the clock, or name its root in "
     "home.acme_ca"},
    {"flag provided but not defined", FailureKind::local,
     "this version of lego is not supported; install lego 4 or 5 and set home.lego"},
    {"", FailureKind::unreachable, unreachable},
}};

/// Let's Encrypt writes "retry after 2027-01-31 12:00:00 UTC", and used to write RFC 3339.
std::optional<WallTime> retry_time_in(std::string_view output) {
  constexpr std::string_view marker = "retry after ";
  constexpr std::string_view shape = "2027-01-31T12:00:00";
  const auto found = output.rfind(marker);
  if (found == std::string_view::npos || output.size() < found + marker.size() + shape.size()) {
    return std::nullopt;
  }
  std::string time(output.substr(found + marker.size(), shape.size()));
  time[shape.find('T')] = 'T';
  return read_time(time + "Z");
}

std::string last_line_of(std::string_view output) {
  constexpr std::size_t bytes_max = 400;
  constexpr std::string_view stamp = "2027/01/31 12:00:00 ";
  output = output.substr(0, output.find_last_not_of(" \t\r\n") + 1);
  auto line = output.substr(output.rfind('\n') + 1);
  if (line.size() > stamp.size() && line[4] == '/' && line[stamp.size() - 1] == ' ') {
    line.remove_prefix(stamp.size());
  }
  return mask_controls(http::trimmed(line).substr(0, bytes_max));
}

/// lego repeats a request whose nonce was refused. Version 4 logs that as "retry due to: …" or
/// "nonce error retry: …", and version 5 as "Retry.". Such a line is not why the run has failed.
std::string without_retries(std::string_view output) {
  std::string kept;
  for (const auto& line : split_at_any(output, "\n")) {
    const auto nonce = line.find("error:badNonce");
    if (nonce == std::string::npos || ascii_lower(line).find("retry") > nonce) {
      kept.append(line).push_back('\n');
    }
  }
  return kept;
}

}  // namespace

LegoFailure explain_lego_output(std::string_view output) {
  const auto lines = without_retries(output);
  const auto& symptom = *std::find_if(symptoms.begin(), symptoms.end(), [&lines](const auto& each) {
    return lines.find(each.words) != std::string::npos;
  });
  return {symptom.kind,
          {symptom.summary, last_line_of(output)},
          retry_time_in(output),
          symptom.is_account_lost};
}

}  // namespace hearth::https
