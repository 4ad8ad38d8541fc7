#pragma once
// One HTTP request, by libcurl. Blocks.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace hearth::cli {

struct TransferHead {
  unsigned status = 0;
  std::string etag;
  std::optional<std::uint64_t> content_length;
  std::string status_line = {};
  std::uint64_t retry_after_s = 0;  ///< From Retry-After or X-RateLimit-Reset-In.
  std::string unrecorded = {};      ///< From Hearth-Unrecorded.
};

struct TransferRequest {
  std::string method = "GET";
  std::string url;
  std::string token;     ///< Empty: none is sent.
  std::string range;     ///< "A-B"; empty: none.
  std::string if_range;  ///< An ETag; empty: none.
  Millis budget{0};      ///< For all of it; 0: as long as bytes come.
  /// False ends the transfer. `head` before the first bytes.
  std::function<bool(const TransferHead& head)> on_head = {};
  std::function<bool(BytesView bytes)> on_body;
  /// Asked about once a second while nothing comes; false ends the transfer.
  std::function<bool()> on_wait = {};
  std::string json_body = {};  ///< Sent with any method but GET.
  std::string header = {};     ///< One more "Name: value".
  /// HOST:PORT to connect to in place of the URL's. With an IP address, libcurl starts no resolver
  /// thread.
  std::string connect_to = {};
  /// PEM of the only CA that is trusted, in place of the system's. The request uses HTTP/1.1.
  std::optional<std::string> trusted_root = {};
  /// Only the name in the certificate is checked. For requests that send and believe nothing.
  bool trusts_any_issuer = false;
  /// Transfers with the same place, which starts empty, reuse a connection. One at a time.
  std::shared_ptr<void>* kept_connection = nullptr;
  /// It goes to somebody else's service: it uses the environment's proxy, and names the program.
  bool is_outside = false;
  /// Called in place of resolving and connecting. It hands over a connected socket, or -1.
  std::function<int()> connect = {};
  bool trusts_any_name = false;  ///< With `trusts_any_issuer`: not even the name is checked.
};

/// Redirects are not followed, and proxies used only if `is_outside`: a token goes to the gateway
/// that was named.
///
/// Errors: `unreachable` (no connection, or it broke: the answer is not whole), `timed_out`,
/// `value_invalid` (the URL), `outcome_unknown` (ended by a callback), and with a `trusted_root` or
/// `is_outside`, `certificate_invalid`.
[[nodiscard]] Result<TransferHead> transfer(const TransferRequest& request);

/// The host of a URL without brackets, and its port or that of its scheme. Empty if it is no URL.
[[nodiscard]] std::pair<std::string, std::string> host_and_port_of(const std::string& url);

struct TransferAnswer {
  TransferHead head;
  std::string body;
};

/// A `transfer` that collects the body. One of more than `bytes_max` is `outcome_unknown`.
[[nodiscard]] Result<TransferAnswer> transfer_whole(TransferRequest request, std::size_t bytes_max);

}  // namespace hearth::cli
