#pragma once

#include "nodes/common/http/request_reader.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace hearth::http {

[[nodiscard]] inline std::string_view view_of(const std::uint8_t* bytes, std::size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

/// Http2Request assembles a request from the fields and data of one stream. nghttp2 has checked
/// them against RFC 9113 section 8.
class Http2Request {
 public:
  Http2Request(std::size_t head_bytes_max, std::size_t body_bytes_max,
               std::string_view long_query_path)
      : head_bytes_left_(head_bytes_max),
        body_bytes_max_(body_bytes_max),
        long_query_path_(long_query_path) {}

  void add_field(std::string_view name, std::string_view value);
  void add_body(std::string_view bytes);

  /// It is over a limit, so there is no need to wait for the rest.
  [[nodiscard]] bool is_refused() const { return refusal_.has_value(); }
  /// They include a long query.
  [[nodiscard]] std::size_t body_bytes() const { return request_.body.size() + long_query_bytes_; }
  /// Returns a `Request` or a `Refusal`. Call it once.
  [[nodiscard]] ReadOutcome take();

 private:
  std::size_t head_bytes_left_;
  std::size_t body_bytes_max_;
  std::string_view long_query_path_;
  std::size_t long_query_bytes_ = 0;
  Request request_;
  std::string target_;
  std::string authority_;
  std::string cookies_;
  std::optional<Refusal> refusal_;
};

/// One stream of an HTTP/2 connection, shared by the session and the exchange.
struct Http2Stream {
  enum class Phase { receiving, answering, over };

  std::int32_t id = 0;
  Http2Request request;
  std::optional<Instant> deadline = {};  ///< None while the handler is at work.
  Phase phase = Phase::receiving;

  bool is_large = false;  ///< Its body takes turns with others, and obeys the delivery window.
  Bytes chunk = {};       ///< The part of the body that is being sent.
  std::size_t chunk_sent = 0;
  bool is_last_chunk = false;
  std::function<void()> taken = {};
  std::function<void()> gone = {};
};

}  // namespace hearth::http
