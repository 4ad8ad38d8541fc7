// A store in an S3 bucket. Sources: the Amazon S3 API reference (ListObjectsV2, multipart uploads,
// error responses) and its "error best practices".

#include "nodes/common/store/s3_backend.hpp"

#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/store/container_credentials.hpp"
#include "nodes/common/store/s3_http.hpp"
#include "nodes/common/store/s3_xml.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <fmt/format.h>
#include <initializer_list>
#include <openssl/evp.h>

namespace hearth::store {
namespace {

constexpr unsigned attempts_max = 5;
constexpr std::uint64_t first_backoff_ms = 100;
constexpr std::uint64_t parts_max = 10'000;
constexpr std::uint64_t object_bytes_max = std::uint64_t{5} << 40U;
constexpr Millis abort_timeout{2'000};

/// Only the code of an error is passed on. Its message can quote the request, credentials included.
std::string error_code_in(const S3Response& response) {
  auto code = xml_field(response.body, "Error", "Code");
  const bool is_word = code.size() <= 64 && std::all_of(code.begin(), code.end(), [](char c) {
                         return std::isalnum(static_cast<unsigned char>(c)) != 0;
                       });
  return is_word ? code : std::string();
}

Error refusal_of(long status, const std::string& code) {
  const auto is = [&code](std::initializer_list<std::string_view> codes) {
    return std::find(codes.begin(), codes.end(), code) != codes.end();
  };
  const auto error = [&](ErrorCode ours, std::string_view remedy) {
    return Error{ours,
                 fmt::format("HTTP {}{}{}: {}", status, code.empty() ? "" : " ", code, remedy)};
  };
  if (is({"NoSuchKey"})) {
    return error(ErrorCode::not_found, "there is no such object");
  }
  if (status == 507 || is({"QuotaExceeded", "XMinioStorageFull", "InsufficientStorage"})) {
    return error(ErrorCode::disk_full, "the store is full: make room, or raise its quota");
  }
  if ((status >= 500 && status != 501) || status == 408 || status == 429 ||
      is({"InternalError", "SlowDown", "ServiceUnavailable", "RequestTimeout", "OperationAborted",
          "BadDigest", "XAmzContentSHA256Mismatch"})) {
    return error(ErrorCode::overloaded, "the store is failing or overloaded: try again later");
  }
  if (status / 100 == 3 || is({"AuthorizationHeaderMalformed", "InvalidRegionName"})) {
    return error(ErrorCode::not_readable,
                 "set AWS_REGION and the endpoint to those of the bucket; for Cloudflare R2, the "
                 "region is auto");
  }
  if (is({"RequestTimeTooSkewed"})) {
    return error(ErrorCode::not_allowed, "set the clock of this machine");
  }
  if (status == 401 || status == 403 || is({"ExpiredToken", "InvalidToken"})) {
    return error(ErrorCode::not_allowed,
                 "the store refuses the credentials: check the keys and what they may do");
  }
  if (is({"EntityTooLarge"})) {
    return error(ErrorCode::limit_reached, "the object is too large for this store");
  }
  return error(ErrorCode::not_readable, is({"NoSuchBucket"})
                                            ? "the bucket does not exist: create it"
                                            : "check that the endpoint is an S3 service");
}

/// A bucket with Object Lock takes no upload without a checksum, and Content-MD5 is the one that
/// every S3 service knows. It is left out where the system forbids MD5.
Result<S3Request> with_checksum(S3Request request, const Deadline& deadline) {
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> md5(EVP_MD_CTX_new(),
                                                                    EVP_MD_CTX_free);
  if (!md5 || EVP_DigestInit_ex(md5.get(), EVP_md5(), nullptr) != 1) {
    return request;
  }
  const auto read = request.body.visit(deadline, [&md5](BytesView bytes) {
    EVP_DigestUpdate(md5.get(), bytes.data(), bytes.size());
    return Result<void>();
  });
  HEARTH_TRY(read);
  std::array<std::uint8_t, 16> digest{};
  std::array<std::uint8_t, 25> base64{};
  EVP_DigestFinal_ex(md5.get(), digest.data(), nullptr);
  const auto size = EVP_EncodeBlock(base64.data(), digest.data(), static_cast<int>(digest.size()));
  request.headers.push_back("Content-MD5: " + std::string(base64.begin(), base64.begin() + size));
  return request;
}

class S3Backend final : public Backend {
 public:
  S3Backend(const S3Place& place, StoreOptions options)
      : place_(place), options_(std::move(options)), http_(place), container_(options_.variables) {}

  Result<void> write(const std::string& key, const Source& source,
                     const Deadline& deadline) override {
    if (source.size() > object_bytes_max) {
      return Error{ErrorCode::limit_reached, "an object in S3 has at most 5 TiB"};
    }
    HEARTH_TRY_VALUE(hash, source.hash(deadline));
    S3Request request{"PUT", place_.prefix + key};
    request.headers = {"Content-Type: application/octet-stream", "x-amz-meta-sha256: " + hash};
    if (source.size() > options_.part_bytes) {
      return write_in_parts(request, source, deadline);
    }
    request.body = source;
    request.body_hash = hash;
    HEARTH_TRY(upload(request, deadline));
    return {};
  }

  Result<std::vector<std::string>> read(const std::string& key, Sink& sink,
                                        const Deadline& deadline) override {
    S3Request request{"GET", place_.prefix + key};
    request.sink = &sink;
    HEARTH_TRY_VALUE(response, send(request, deadline));
    const auto& hash = response.hash;
    return std::vector<std::string>(hash.empty() ? 0 : 1, hash);
  }

  Result<void> read_start(const std::string& key, std::size_t bytes, Sink& sink,
                          const Deadline& deadline) override {
    S3Request request{"GET", place_.prefix + key};
    request.sink = &sink;
    request.first_bytes = bytes;
    HEARTH_TRY(send(request, deadline));
    return {};
  }

  Result<ObjectPage> list(const ListQuery& query, const Deadline& deadline) override {
    const auto prefix = place_.prefix + query.prefix;
    S3Request request{"GET", ""};
    request.query = {{"encoding-type", "url"},
                     {"list-type", "2"},
                     {"max-keys", std::to_string(query.limit)},
                     {"prefix", prefix}};
    if (!query.cursor.empty()) {
      request.query["continuation-token"] = query.cursor;
    }
    HEARTH_TRY_VALUE(response, send(request, deadline));
    auto page = read_listing(response.body);
    if (!page || (!query.cursor.empty() && page.value().next == query.cursor)) {
      return named(request, {ErrorCode::message_malformed,
                             page ? "its listing does not advance" : page.error().detail});
    }
    auto& objects = page.value().objects;
    for (auto& object : objects) {
      object.key = object.key.starts_with(prefix) ? object.key.substr(place_.prefix.size()) : "";
    }
    // Consoles mark folders with keys that end in a slash.
    std::erase_if(objects, [](const ObjectInfo& object) { return !check_key(object.key); });
    return page;
  }

  Result<void> remove(const std::string& key, const Deadline& deadline) override {
    const auto response = send({"DELETE", place_.prefix + key}, deadline);
    return response || response.error().code == ErrorCode::not_found ? Result<void>()
                                                                     : response.error();
  }

  [[nodiscard]] std::string location() const override { return place_.location(); }

 private:
  [[nodiscard]] Error named(const S3Request& request, const Error& error) const {
    return {error.code,
            fmt::format("s3://{}/{}: {}", place_.bucket,
                        request.key.empty() ? place_.prefix : request.key, error.detail)};
  }

  Result<S3Credentials> find_credentials(const Deadline& deadline) {
    const auto source = find_s3_credentials(options_.variables);
    if (!source) {
      return Error{ErrorCode::not_allowed, source.error().detail};
    }
    const auto& agent = source.value().agent;
    const S3Credentials& keys = source.value();
    return agent.empty() ? Result<S3Credentials>(keys) : container_.get(agent, http_, deadline);
  }

  Result<S3Response> upload(const S3Request& request, const Deadline& deadline) {
    HEARTH_TRY_VALUE(checked, with_checksum(request, deadline));
    return send(checked, deadline);
  }

  Result<S3Response> send_once(const S3Request& request, const Deadline& deadline) {
    HEARTH_TRY_VALUE(credentials, find_credentials(deadline));
    if (request.sink != nullptr) {
      HEARTH_TRY(request.sink->restart());
    }
    HEARTH_TRY_VALUE(response, http_.send(request, credentials, deadline));
    // An answer with status 200 can still carry an error, and an empty object has no first byte.
    const auto status = response.status;
    const auto code = error_code_in(response);
    if ((status / 100 == 2 && code.empty()) || (status == 416 && request.first_bytes > 0)) {
      return std::move(response);
    }
    auto refusal = refusal_of(status, code);
    if (refusal.code == ErrorCode::not_allowed) {
      container_.note_refusal();
    }
    if (request.key.empty() && code == "NoSuchBucket") {
      refusal.code = ErrorCode::not_found;
    }
    return refusal;
  }

  /// Retries with exponential backoff and jitter. Every request here is safe to repeat.
  Result<S3Response> send(const S3Request& request, const Deadline& deadline) {
    for (unsigned attempt = 1;; ++attempt) {
      auto response = send_once(request, deadline);
      if (response) {
        return response;
      }
      const auto code = response.error().code;
      const auto half = (first_backoff_ms << (attempt - 1)) / 2;
      const Millis pause(half + seal::random_u64() % half);
      if ((code != ErrorCode::unreachable && code != ErrorCode::overloaded) ||
          attempt == attempts_max || pause >= deadline.left()) {
        return named(request, response.error());
      }
      if (const auto waited = deadline.wait(pause); !waited) {
        return named(request, waited.error());
      }
    }
  }

  Result<void> write_in_parts(S3Request request, const Source& source, const Deadline& deadline) {
    request.method = "POST";
    request.query = {{"uploads", ""}};
    HEARTH_TRY_VALUE(begun, send(request, deadline));
    const auto id = xml_field(begun.body, "InitiateMultipartUploadResult", "UploadId");
    if (id.empty()) {
      return named(request, {ErrorCode::message_malformed, "it began no multipart upload"});
    }
    S3Request whole{"PUT", request.key, {{"uploadId", id}}};
    const auto parts = send_parts(whole, source, deadline);
    auto done = parts ? complete(whole, parts.value(), deadline) : parts.error();
    if (!done && done.error().code != ErrorCode::stopping) {
      whole.method = "DELETE";  // Parts are billed until they are aborted.
      static_cast<void>(send_once(whole, Deadline({abort_timeout})));
    }
    return done;
  }

  /// Returns the parts as XML elements.
  Result<std::string> send_parts(S3Request request, const Source& source,
                                 const Deadline& deadline) {
    const auto part_bytes = std::max(options_.part_bytes, source.size() / parts_max + 1);
    std::string parts;
    for (std::uint64_t number = 1; (number - 1) * part_bytes < source.size(); ++number) {
      request.query["partNumber"] = std::to_string(number);
      request.body = source.part((number - 1) * part_bytes, part_bytes);
      HEARTH_TRY_VALUE(hash, request.body.hash(deadline));
      request.body_hash = hash;
      HEARTH_TRY_VALUE(response, upload(request, deadline));
      parts += fmt::format("<Part><PartNumber>{}</PartNumber><ETag>{}</ETag></Part>", number,
                           markup_escaped(response.etag));
    }
    return parts;
  }

  Result<void> complete(S3Request request, const std::string& parts, const Deadline& deadline) {
    const auto xml = "<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>";
    request.method = "POST";
    request.headers = {"Content-Type: application/xml"};
    request.body = Source(bytes_in(xml));
    request.body_hash = sha256_hex(bytes_in(xml));
    HEARTH_TRY_VALUE(response, send(request, deadline));
    if (xml_field(response.body, "CompleteMultipartUploadResult", "ETag").empty()) {
      return named(request, {ErrorCode::message_malformed, "it did not confirm the upload"});
    }
    return {};
  }

  S3Place place_;
  StoreOptions options_;
  S3Http http_;
  ContainerCredentials container_;
};

}  // namespace

std::unique_ptr<Backend> s3_backend(const S3Place& place, const StoreOptions& options) {
  return std::make_unique<S3Backend>(place, options);
}

}  // namespace hearth::store
