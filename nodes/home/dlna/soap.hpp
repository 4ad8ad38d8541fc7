#pragma once
// Control messages. Source: UPnP Device Architecture 1.0, section 3.

#include "messages/base/result.hpp"
#include "nodes/common/http/message.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::dlna {

inline constexpr std::size_t soap_bytes_max = 32U << 10U;

enum class UpnpError : std::uint16_t {
  invalid_action = 401,
  invalid_arguments = 402,
  action_failed = 501,
  not_authorized = 606,
  no_such_object = 701,
  read_only_tag = 705,
  no_such_connection = 706,
  invalid_search = 708,
  invalid_sort = 709,
  no_such_container = 710,
  cannot_process = 720,
};

struct SoapCall {
  std::string action = {};
  std::map<std::string, std::string, std::less<>> arguments = {};

  /// Empty if the argument is missing.
  [[nodiscard]] std::string argument(std::string_view name) const;
};

/// The error for a request of more than `soap_bytes_max`.
[[nodiscard]] Error soap_too_large();

/// Refuses document types, and arguments that hold elements. Errors: `message_malformed`.
[[nodiscard]] Result<SoapCall> parse_soap(std::string_view body);

/// Wraps the output arguments, which are XML in any number of pieces, in an envelope.
[[nodiscard]] http::Response soap_response(std::string_view service_type, std::string_view action,
                                           const std::vector<std::string_view>& pieces);

[[nodiscard]] http::Response soap_fault(UpnpError error, std::string_view description);

/// The fault for an error of the library. `unknown` is used if the object does not exist.
[[nodiscard]] http::Response soap_fault(const Error& error,
                                        UpnpError unknown = UpnpError::no_such_object);

[[nodiscard]] http::Response xml_response(std::string body);

}  // namespace hearth::dlna
