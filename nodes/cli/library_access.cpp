#include "nodes/cli/library_access.hpp"

#include "nodes/support/files.hpp"

#include <filesystem>
#include <utility>

namespace hearth::cli {

Result<LibraryAccess> open_library(const ConnectionOptions& options, account::Places places,
                                   const Environment& environment) {
  if (places.data.empty()) {
    auto found = find_connection(options, environment);
    if (found) {
      return LibraryAccess{std::move(found.value()), nullptr};
    }
    places.data = environment("HEARTH_CLIENT_DATA");
    const auto folder =
        places.data.empty() ? account::usual_folder() : std::filesystem::path(places.data);
    if (found.error().code != ErrorCode::unreachable || !is_there(folder / "identity")) {
      return found.error();
    }
  }
  auto started = DeviceGateway::start(places);
  if (!started) {
    return started.error();
  }
  Connection connection{started.value()->url(), started.value()->token()};
  return LibraryAccess{std::move(connection), std::move(started.value())};
}

}  // namespace hearth::cli
