#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/client/connection.hpp"

namespace hearth::cli {

struct OpenOptions {
  bool json = false;
  bool no_browser = false;
  bool is_quiet = false;      ///< The link is not printed.
  std::string fragment = {};  ///< With its "#". It chooses a page of the app.
};

/// Prints the login link of a gateway, and opens it in the desktop's browser if there is one.
/// Errors: those of `ApiClient::get`. A browser that cannot be started is no error.
[[nodiscard]] Result<void> open_page(const Connection& connection, const OpenOptions& options,
                                     const Environment& environment);

}  // namespace hearth::cli
