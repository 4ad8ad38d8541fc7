#pragma once
// The one port through which a home asks a service of somebody else. The program `hearth` passes in
// `cli::ask_outside`. libhearth-home passes in nothing, and so needs no libcurl.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>

namespace hearth {

struct OutsideRequest {
  std::string url = {};            ///< With http or https. It may hold a secret, so never log it.
  std::string authorization = {};  ///< The value of that header. Empty: none is sent.
  std::string json_body = {};      ///< If not empty, the request is a POST.
  Millis budget{30'000};           ///< For all of it.
  std::size_t bytes_max = std::size_t{4} << 20U;  ///< Of the answer's body.
  std::stop_token stop = {};                      ///< Ends the request within about a second.
  /// Requests with the same place, which starts empty, reuse connections. One at a time.
  std::shared_ptr<void>* kept_connection = nullptr;
};

struct OutsideAnswer {
  unsigned status = 0;  ///< Redirects are not followed, so that a secret reaches no other host.
  std::string body = {};
  Millis retry_after{0};  ///< From Retry-After or X-RateLimit-Reset-In. Zero: not stated.
};

/// Blocks, so call it on a thread of your own, and never on one that scans, plays or runs a loop.
/// It verifies certificates against the system's roots or SSL_CERT_FILE, and honours https_proxy,
/// http_proxy and no_proxy.
///
/// Errors: `unreachable`, `timed_out`, `certificate_invalid`, `limit_reached` (`bytes_max`),
/// `value_invalid` (the URL), `stopping`. A detail names the host and nothing else of the URL.
using AskOutside = std::function<Result<OutsideAnswer>(const OutsideRequest&)>;

}  // namespace hearth
