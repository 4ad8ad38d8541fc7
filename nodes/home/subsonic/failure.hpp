#pragma once

#include <cstdint>
#include <string>

namespace hearth::subsonic {

/// The specification's error codes that Hearth uses.
enum class FailureCode : std::uint8_t {
  generic = 0,
  parameter_missing = 10,
  client_too_old = 20,
  server_too_old = 30,
  wrong_credentials = 40,
  conflicting_credentials = 43,
  wrong_api_key = 44,
  not_authorized = 50,
  not_found = 70,
};

struct Failure {
  FailureCode code = FailureCode::generic;
  std::string message;
  unsigned http_status = 200;  ///< Apps read the error document only with 200.
};

}  // namespace hearth::subsonic
