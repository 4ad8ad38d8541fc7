#include "nodes/home/api/page/static_files.hpp"

#include "messages/base/check.hpp"
#include "nodes/common/http/conditions.hpp"
#include "nodes/home/api/page/built_files.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::page {

namespace {

const File& file_at(std::string_view path) {
  const auto files = built_files();
  const auto found = std::ranges::find(files, path == "/" ? "/index.html" : path, &File::path);
  HEARTH_CHECK(found != files.end());
  return *found;
}

/// The page at the public address may fetch media from the LAN address. The policy cannot name that
/// address, because a phone keeps its copy of the page while the address changes. The page at the
/// LAN address may ask whether the computer's name leads to the same home. If it was opened at that
/// name or in a VPN, it plays a receiver's URL from the wifi's address.
http::Response response_with_policy(std::string_view type, const char* caching,
                                    bool is_public = false, bool is_lan = false) {
  const std::string wifi = is_public || is_lan ? " http://*:*/cast/" : "";
  const std::string name = is_lan ? " http://*.local:*/lan-address" : "";
  http::Response response;
  response.fields.add("content-type", std::string{type});
  response.fields.add("cache-control", caching);
  // hls.js hands its MediaSource to the video element as a blob: URL. Avatars are blobs too,
  // because fetching one needs a header, and so are the songs that a phone keeps.
  response.fields.add("content-security-policy",
                      "default-src 'self'; connect-src 'self' blob:" + wifi + name +
                          "; media-src 'self' blob:" + wifi +
                          "; object-src 'none'; img-src 'self' blob:; "
                          "base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
  response.fields.add("referrer-policy", "no-referrer");
  response.fields.add("cross-origin-opener-policy", "same-origin");
  return response;
}

}  // namespace

const std::vector<std::string>& paths() {
  static const auto all = [] {
    std::vector<std::string> found{"/"};
    for (const auto& file : built_files()) {
      if (!file.path.ends_with(".html")) {
        found.emplace_back(file.path);
      }
    }
    return found;
  }();
  return all;
}

http::Response file_response(const http::Request& request, std::string_view path) {
  const auto& file = file_at(path);
  const bool compresses = !file.gzip.empty() && http::accepts_gzip(request.fields);
  const bool has_hashed_name = path.starts_with("/assets/");
  auto response = response_with_policy(
      file.type, has_hashed_name ? "public, max-age=31536000, immutable" : "no-cache",
      request.is_secure, request.is_lan);
  const auto etag = '"' + std::string{file.digest} + (compresses ? "-gzip\"" : "\"");
  response.fields.add("etag", etag);
  response.fields.add("vary", "accept-encoding");
  switch (http::evaluate_conditions(request.fields, etag)) {
    case http::Condition::not_modified: response.status = 304; return response;
    case http::Condition::precondition_failed: response.status = 412; return response;
    case http::Condition::proceed: break;
  }
  if (compresses) {
    response.fields.add("content-encoding", "gzip");
  }
  response.body = compresses ? file.gzip : file.bytes;
  return response;
}

std::string_view html(std::string_view path) {
  return file_at(path).bytes;
}

http::Response html_response(unsigned status, std::string body) {
  auto response = response_with_policy("text/html; charset=utf-8", "no-store");
  response.status = status;
  response.body = std::move(body);
  return response;
}

}  // namespace hearth::page
