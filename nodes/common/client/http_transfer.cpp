#include "nodes/common/client/http_transfer.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/network/trusted_roots.hpp"
#include "nodes/common/support/program/version.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <curl/curl.h>
#include <memory>
#include <string_view>

namespace hearth::cli {

namespace {

constexpr long connect_seconds = 5;
constexpr long stall_seconds = 30;

struct FreeEasy {
  void operator()(CURL* easy) const { curl_easy_cleanup(easy); }
};
struct FreeList {
  void operator()(curl_slist* list) const { curl_slist_free_all(list); }
};
using Easy = std::unique_ptr<CURL, FreeEasy>;
using List = std::unique_ptr<curl_slist, FreeList>;

/// What the callbacks see.
struct Progress {
  const TransferRequest& request;
  TransferHead head;
  bool head_told = false;
};

std::string_view value_of(std::string_view line, std::string_view name) {
  if (line.size() <= name.size() || line[name.size()] != ':' ||
      ascii_lower(line.substr(0, name.size())) != name) {
    return {};
  }
  return trim(line.substr(name.size() + 1));
}

std::size_t take_header(const char* data, std::size_t size, std::size_t count, void* to) {
  auto& head = static_cast<Progress*>(to)->head;
  const std::string_view line{data, size * count};
  if (line.substr(0, 5) == "HTTP/") {
    head = {};  // "100 Continue" had a head of its own
    head.status_line = line.substr(0, line.find('\r'));
  } else if (const auto etag = value_of(line, "etag"); !etag.empty()) {
    head.etag = etag;
  } else if (const auto folders = value_of(line, "hearth-unrecorded"); !folders.empty()) {
    head.unrecorded = folders;
  } else if (const auto length = value_of(line, "content-length"); !length.empty()) {
    std::uint64_t bytes = 0;
    std::from_chars(length.data(), length.data() + length.size(), bytes);
    head.content_length = bytes;
  }
  for (const auto wait : {value_of(line, "retry-after"), value_of(line, "x-ratelimit-reset-in")}) {
    std::from_chars(wait.data(), wait.data() + wait.size(), head.retry_after_s);
  }
  return size * count;
}

bool tell_head(CURL* easy, Progress& progress) {
  if (std::exchange(progress.head_told, true)) {
    return true;
  }
  long status = 0;
  curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
  progress.head.status = static_cast<unsigned>(status);
  return !progress.request.on_head || progress.request.on_head(progress.head);
}

struct Body {
  CURL* easy;
  Progress* progress;
};

std::size_t take_body(const char* data, std::size_t size, std::size_t count, void* to) {
  const auto& body = *static_cast<Body*>(to);
  const BytesView bytes{reinterpret_cast<const std::uint8_t*>(data), size * count};
  return tell_head(body.easy, *body.progress) && body.progress->request.on_body(bytes)
             ? bytes.size()
             : CURL_WRITEFUNC_ERROR;
}

int ask_to_go_on(void* to, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const TransferRequest*>(to)->on_wait() ? 0 : 1;
}

/// The scheme, host and port, which hold no secret.
std::string origin_in(const std::string& url) {
  auto origin = url.substr(0, url.find_first_of("/?#", 8));
  if (const auto at = origin.rfind('@'); at != std::string::npos) {
    origin.erase(0, at + 1);
  }
  return origin;
}

Error error_of(CURLcode code, const TransferRequest& request) {
  const std::string detail = origin_in(request.url) + ": " + curl_easy_strerror(code);
  if (request.is_outside && code == CURLE_PEER_FAILED_VERIFICATION) {
    return {ErrorCode::certificate_invalid,
            origin_in(request.url) + ": its certificate cannot be verified"};
  }
  switch (code) {
    case CURLE_OPERATION_TIMEDOUT: return {ErrorCode::timed_out, detail};
    case CURLE_URL_MALFORMAT:
    case CURLE_UNSUPPORTED_PROTOCOL: return {ErrorCode::value_invalid, detail};
    case CURLE_ABORTED_BY_CALLBACK:
    case CURLE_WRITE_ERROR: return {ErrorCode::outcome_unknown, detail};
    default: return {ErrorCode::unreachable, detail};
  }
}

/// `said` is libcurl's message. It quotes OpenSSL's verdict on the chain, unless the chain is valid
/// and the name is wrong.
Error handshake_error(CURLcode code, std::string_view said) {
  constexpr std::string_view verdict = "SSL certificate problem: ";
  if (code == CURLE_SSL_CACERT_BADFILE) {
    return {ErrorCode::certificate_invalid, "the CA file holds no certificate"};
  }
  if (code != CURLE_PEER_FAILED_VERIFICATION) {
    return {ErrorCode::unreachable, "the TLS handshake was not completed"};
  }
  return {
      ErrorCode::certificate_invalid,
      std::string(said.starts_with(verdict) ? said.substr(verdict.size()) : "hostname mismatch")};
}

void trust_only(CURL* easy, std::string root) {
  curl_blob pem{root.data(), root.size(), CURL_BLOB_COPY};
  curl_easy_setopt(easy, CURLOPT_CAINFO_BLOB, &pem);
  curl_easy_setopt(easy, CURLOPT_CAINFO, nullptr);
  curl_easy_setopt(easy, CURLOPT_CAPATH, nullptr);
  curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
}

curl_socket_t take_socket(void* from, curlsocktype, curl_sockaddr*) {
  return static_cast<const TransferRequest*>(from)->connect();
}

int say_connected(void*, curl_socket_t, curlsocktype) {
  return CURL_SOCKOPT_ALREADY_CONNECTED;
}

Result<void> perform(CURL* easy, const TransferRequest& request) {
  auto connect_to = request.connect_to;
  if (request.connect) {
    connect_to = "127.0.0.1:";  // One address, so that libcurl asks for one socket. It is not used.
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, &take_socket);
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, static_cast<const void*>(&request));
    curl_easy_setopt(easy, CURLOPT_SOCKOPTFUNCTION, &say_connected);
  }
  const List route{connect_to.empty() ? nullptr
                                      : curl_slist_append(nullptr, ("::" + connect_to).c_str())};
  std::array<char, CURL_ERROR_SIZE> said{};
  curl_easy_setopt(easy, CURLOPT_CONNECT_TO, route.get());
  curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, said.data());
  curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, request.trusts_any_issuer ? 0L : 1L);
  curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, request.trusts_any_name ? 0L : 2L);
  if (request.trusted_root) {
    trust_only(easy, *request.trusted_root);
  }
  const auto code = curl_easy_perform(easy);
  curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, nullptr);
  if (code == CURLE_OK) {
    return {};
  }
  // libcurl has no code for a TLS alert, and quotes OpenSSL's name of it.
  if (code == CURLE_SSL_CONNECT_ERROR && !request.is_outside &&
      std::string_view(said.data()).contains("alert access denied")) {
    return Error{ErrorCode::quota_exceeded,
                 origin_in(request.url) + ": the account is suspended or has used up its quota"};
  }
  long sent_bytes = 0;
  curl_easy_getinfo(easy, CURLINFO_REQUEST_SIZE, &sent_bytes);
  return request.trusted_root && sent_bytes == 0 ? handshake_error(code, said.data())
                                                 : error_of(code, request);
}

List header_lines(const TransferRequest& request) {
  List lines;
  const auto add = [&lines](const std::string& line) {
    auto* longer = curl_slist_append(lines.get(), line.c_str());
    static_cast<void>(lines.release());
    lines.reset(longer);
  };
  if (!request.token.empty()) {
    add("Authorization: Bearer " + request.token);
  }
  if (!request.json_body.empty()) {
    add("Content-Type: application/json");
  }
  if (!request.if_range.empty()) {
    add("If-Range: " + request.if_range);
  }
  if (!request.header.empty()) {
    add(request.header);
  }
  return lines;
}

}  // namespace

Result<TransferHead> transfer(const TransferRequest& request) {
  static const bool ready = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
  std::shared_ptr<void> own;
  auto& easy = request.kept_connection != nullptr ? *request.kept_connection : own;
  if (easy) {
    curl_easy_reset(easy.get());
  } else if (ready) {
    easy = Easy{curl_easy_init()};
  }
  if (!easy) {
    return Error{ErrorCode::unreachable, "libcurl does not start"};
  }
  Progress progress{request, {}, false};
  Body body{easy.get(), &progress};
  const auto lines = header_lines(request);
  const auto set = [&easy](CURLoption option, auto value) {
    curl_easy_setopt(easy.get(), option, value);
  };
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_CAINFO, trusted_roots_file());
  set(CURLOPT_PROTOCOLS_STR, "http,https");
  if (request.is_outside) {
    set(CURLOPT_USERAGENT, (std::string("Hearth/") + cli::version).c_str());
    set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // A name lookup that hangs must not outlast the budget.
  } else {
    set(CURLOPT_PROXY, "");
  }
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_DNS_CACHE_TIMEOUT, 0L);
  set(CURLOPT_CONNECTTIMEOUT, connect_seconds);
  set(CURLOPT_LOW_SPEED_LIMIT, 1L);
  set(CURLOPT_LOW_SPEED_TIME, stall_seconds);
  set(CURLOPT_TIMEOUT_MS, static_cast<long>(request.budget.count()));
  set(CURLOPT_HTTPHEADER, lines.get());
  set(CURLOPT_HEADERFUNCTION, &take_header);
  set(CURLOPT_HEADERDATA, static_cast<void*>(&progress));
  set(CURLOPT_WRITEFUNCTION, &take_body);
  set(CURLOPT_WRITEDATA, static_cast<void*>(&body));
  if (request.on_wait) {
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &ask_to_go_on);
    set(CURLOPT_XFERINFODATA, static_cast<const void*>(&request));
  }
  if (!request.range.empty()) {
    set(CURLOPT_RANGE, request.range.c_str());
  }
  if (request.method != "GET") {
    set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
    set(CURLOPT_POSTFIELDS, request.json_body.c_str());
  }
  if (const auto done = perform(easy.get(), request); !done) {
    return done.error();
  }
  if (!tell_head(easy.get(), progress)) {
    return Error{ErrorCode::outcome_unknown, "ended"};
  }
  return progress.head;
}

std::pair<std::string, std::string> host_and_port_of(const std::string& url) {
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), &curl_url_cleanup);
  curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0);
  const auto part = [&parsed](CURLUPart which) {
    char* text = nullptr;
    curl_url_get(parsed.get(), which, &text, CURLU_DEFAULT_PORT);
    std::string copy = text == nullptr ? "" : text;
    curl_free(text);
    std::erase_if(copy, [](char each) { return each == '[' || each == ']'; });
    return copy;
  };
  return {part(CURLUPART_HOST), part(CURLUPART_PORT)};
}

Result<TransferAnswer> transfer_whole(TransferRequest request, std::size_t bytes_max) {
  std::string body;
  request.on_body = [&body, bytes_max](BytesView bytes) {
    body.append(bytes.begin(), bytes.end());
    return body.size() <= bytes_max;
  };
  const auto head = transfer(request);
  return head ? Result<TransferAnswer>(TransferAnswer{head.value(), std::move(body)})
              : head.error();
}

}  // namespace hearth::cli
