#pragma once

#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>

namespace hearth::http {

/// A completion condition for `async_write`. By default, Asio passes only 64 KiB to one system
/// call.
inline std::size_t all_at_once(const boost::system::error_code& error, std::size_t /*written*/) {
  return error ? 0 : SIZE_MAX;
}

}  // namespace hearth::http
