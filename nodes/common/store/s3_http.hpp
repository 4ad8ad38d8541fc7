#pragma once

#include "nodes/common/store/s3_settings.hpp"
#include "nodes/common/store/transfer.hpp"

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace hearth::store {

struct S3Request {
  std::string method;
  std::string key;  ///< With the prefix. Empty for the bucket itself.
  std::map<std::string, std::string> query = {};
  std::vector<std::string> headers = {};
  Source body = {};
  std::string body_hash = sha256_hex({});
  Sink* sink = nullptr;  ///< Takes the body of a successful answer, in place of the response.
  std::size_t first_bytes = 0;    ///< Asks only for so many, unless it is 0.
  std::string unsigned_url = {};  ///< If set, the request goes there, unsigned and by no proxy.
};

struct S3Response {
  long status = 0;
  std::string etag;
  std::string hash;  ///< From `x-amz-meta-sha256`.
  Bytes body;
};

/// S3Http sends one request, signed by libcurl, and keeps connections for the next. Any thread.
class S3Http {
 public:
  explicit S3Http(S3Place place) : place_(std::move(place)) {}

  /// Any HTTP status is a response. Errors: `unreachable` (worth a retry), `certificate_invalid`,
  /// and those of the deadline, the source and the sink.
  [[nodiscard]] Result<S3Response> send(const S3Request& request, const S3Credentials& credentials,
                                        const Deadline& deadline);

 private:
  /// A libcurl multi handle, which owns the connections that were made through it.
  using Connections = std::shared_ptr<void>;
  [[nodiscard]] Connections borrow();
  void give_back(Connections connections);

  S3Place place_;
  std::mutex mutex_;
  std::vector<Connections> idle_;
};

}  // namespace hearth::store
