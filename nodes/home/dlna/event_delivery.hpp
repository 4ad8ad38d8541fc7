#pragma once

#include "nodes/common/http/event_loop.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::dlna {

struct EventCallback {
  std::string address = {};
  std::uint16_t port = 0;
  std::string path = {};
};

/// The first URL of a CALLBACK header that names the subscriber's own address. Any other host is
/// refused, or the server could be made to send requests to third parties (CVE-2020-12695).
[[nodiscard]] std::optional<EventCallback> parse_callback(std::string_view header,
                                                          std::string_view subscriber);

/// Sends one HTTP request, and closes when the answer has come. Dropping the handle cancels it.
[[nodiscard]] std::shared_ptr<void> deliver_event(http::EventLoop& loop,
                                                  const EventCallback& callback,
                                                  std::string request);

}  // namespace hearth::dlna
