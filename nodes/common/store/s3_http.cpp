#include "nodes/common/store/s3_http.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/store/s3_xml.hpp"
#include "nodes/common/support/network/trusted_roots.hpp"

#include <algorithm>
#include <curl/curl.h>
#include <fmt/format.h>

namespace hearth::store {
namespace {

constexpr long connect_timeout_s = 5;
constexpr long stall_timeout_s = 20;
constexpr int cancel_check_ms = 50;
constexpr std::size_t idle_connections_max = 8;
/// A page of 1,000 keys of 1,024 bytes each, percent-encoded, fits.
constexpr std::size_t answer_bytes_max = 8U << 20U;

using EasyHandle = std::unique_ptr<CURL, decltype(&curl_easy_cleanup)>;
using HeaderList = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

/// What the callbacks of one request share.
struct Exchange {
  const S3Request& request;
  CURL* easy = nullptr;
  std::uint64_t sent = 0;
  std::uint64_t received = 0;
  Sink answer{answer_bytes_max};
  Result<void> outcome = {};

  [[nodiscard]] long status() const {
    long code = 0;
    curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &code);
    return code;
  }
  [[nodiscard]] std::string header(const char* name) const {
    curl_header* found = nullptr;
    return curl_easy_header(easy, name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK ? found->value
                                                                                  : "";
  }
};

std::size_t send_body(char* to, std::size_t size, std::size_t count, void* context) {
  auto& exchange = *static_cast<Exchange*>(context);
  const auto read = exchange.request.body.read(exchange.sent,
                                               {reinterpret_cast<std::uint8_t*>(to), size * count});
  if (!read) {
    exchange.outcome = read.error();
    return CURL_READFUNC_ABORT;
  }
  exchange.sent += read.value();
  return read.value();
}

int rewind_body(void* context, curl_off_t offset, int /*origin*/) {
  static_cast<Exchange*>(context)->sent = static_cast<std::uint64_t>(offset);
  return CURL_SEEKFUNC_OK;
}

std::size_t receive_body(const char* data, std::size_t size, std::size_t count, void* context) {
  auto& exchange = *static_cast<Exchange*>(context);
  const auto& request = exchange.request;
  auto bytes = bytes_in({data, size * count});
  if (request.sink == nullptr || exchange.status() / 100 != 2) {
    exchange.outcome = exchange.answer.write(bytes);
  } else {
    if (request.first_bytes > 0) {  // A server may ignore the range.
      bytes = bytes.first(std::min(bytes.size(), request.first_bytes - exchange.received));
    }
    exchange.received += bytes.size();
    exchange.outcome = request.sink->write(bytes);
  }
  return exchange.outcome ? size * count : CURL_WRITEFUNC_ERROR;
}

/// libcurl 7.88 signs the URL as it is, so it must be in SigV4's canonical form already.
std::string canonical_url(const S3Place& place, const S3Request& request) {
  auto url = place.url + "/" + percent_encoded(request.key, "/");
  char separator = '?';
  for (const auto& [name, value] : request.query) {
    url += fmt::format("{}{}={}", std::exchange(separator, '&'), name, percent_encoded(value));
  }
  return url;
}

HeaderList header_list(const S3Request& request, const S3Credentials& credentials) {
  auto lines = request.headers;
  lines.push_back("x-amz-content-sha256: " + request.body_hash);
  if (!credentials.session_token.empty()) {
    lines.push_back("x-amz-security-token: " + credentials.session_token);
  }
  curl_slist* list = nullptr;
  for (const auto& line : lines) {
    list = curl_slist_append(list, line.c_str());
  }
  return {list, curl_slist_free_all};
}

void configure(Exchange& exchange, const S3Place& place, const S3Credentials& credentials) {
  const auto& request = exchange.request;
  const auto set = [&exchange](CURLoption option, auto value) {
    curl_easy_setopt(exchange.easy, option, value);
  };
  const bool is_signed = request.unsigned_url.empty();
  set(CURLOPT_URL, (is_signed ? canonical_url(place, request) : request.unsigned_url).c_str());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  set(CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
  set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
  if (is_signed) {
    set(CURLOPT_AWS_SIGV4, fmt::format("aws:amz:{}:s3", place.region).c_str());
    set(CURLOPT_USERNAME, credentials.access_key.c_str());
    set(CURLOPT_PASSWORD, credentials.secret_key.c_str());
  }
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_QUICK_EXIT, 1L);  // A cancelled call does not wait for its name lookup.
  set(CURLOPT_CONNECTTIMEOUT, connect_timeout_s);
  set(CURLOPT_LOW_SPEED_LIMIT, 1L);
  set(CURLOPT_LOW_SPEED_TIME, request.method == "POST" ? 0L : stall_timeout_s);
  set(CURLOPT_WRITEFUNCTION, &receive_body);
  set(CURLOPT_WRITEDATA, static_cast<void*>(&exchange));
  if (place.is_loopback || !is_signed) {
    set(CURLOPT_PROXY, "");
  }
  set(CURLOPT_CAINFO, place.ca_bundle.empty() ? trusted_roots_file() : place.ca_bundle.c_str());
  if (request.first_bytes > 0) {
    set(CURLOPT_RANGE, fmt::format("0-{}", request.first_bytes - 1).c_str());
  }
  if (request.method == "PUT" || request.method == "POST") {
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
    set(CURLOPT_READFUNCTION, &send_body);
    set(CURLOPT_READDATA, static_cast<void*>(&exchange));
    set(CURLOPT_SEEKFUNCTION, &rewind_body);
    set(CURLOPT_SEEKDATA, static_cast<void*>(&exchange));
  }
}

Result<CURLcode> perform(CURLM* multi, CURL* easy, const Deadline& deadline) {
  curl_multi_add_handle(multi, easy);
  auto going = deadline.check();
  int running = 1;
  while (going && curl_multi_perform(multi, &running) == CURLM_OK && running > 0) {
    curl_multi_poll(multi, nullptr, 0, cancel_check_ms, nullptr);
    going = deadline.check();
  }
  int queued = 0;
  const auto* message = curl_multi_info_read(multi, &queued);
  const auto code = message == nullptr ? CURLE_FAILED_INIT : message->data.result;
  curl_multi_remove_handle(multi, easy);
  return going ? Result<CURLcode>(code) : going.error();
}

}  // namespace

S3Http::Connections S3Http::borrow() {
  static const bool is_ready = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
  const std::lock_guard lock(mutex_);
  if (idle_.empty()) {
    return {is_ready ? curl_multi_init() : nullptr, curl_multi_cleanup};
  }
  auto connections = std::move(idle_.back());
  idle_.pop_back();
  return connections;
}

void S3Http::give_back(Connections connections) {
  const std::lock_guard lock(mutex_);
  if (idle_.size() < idle_connections_max) {
    idle_.push_back(std::move(connections));
  }
}

Result<S3Response> S3Http::send(const S3Request& request, const S3Credentials& credentials,
                                const Deadline& deadline) {
  auto connections = borrow();
  const auto headers = header_list(request, credentials);
  const EasyHandle easy(connections ? curl_easy_init() : nullptr, curl_easy_cleanup);
  if (!easy) {
    return Error{ErrorCode::unreachable, "libcurl does not start"};
  }
  Exchange exchange{request, easy.get()};
  configure(exchange, place_, credentials);
  curl_easy_setopt(easy.get(), CURLOPT_HTTPHEADER, headers.get());
  const auto code = perform(connections.get(), easy.get(), deadline);
  give_back(std::move(connections));
  HEARTH_TRY(code);
  HEARTH_TRY(exchange.outcome);
  if (code.value() == CURLE_PEER_FAILED_VERIFICATION || code.value() == CURLE_SSL_CACERT_BADFILE) {
    return Error{ErrorCode::certificate_invalid,
                 "its certificate cannot be verified: name its CA in AWS_CA_BUNDLE"};
  }
  if (code.value() != CURLE_OK) {
    return Error{ErrorCode::unreachable,
                 fmt::format("{}: check that the service runs, and AWS_ENDPOINT_URL",
                             curl_easy_strerror(code.value()))};
  }
  return S3Response{exchange.status(), exchange.header("etag"),
                    exchange.header("x-amz-meta-sha256"), exchange.answer.take()};
}

}  // namespace hearth::store
