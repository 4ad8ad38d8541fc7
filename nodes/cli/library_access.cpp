#include "nodes/cli/library_access.hpp"

#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"

#include <filesystem>
#include <optional>
#include <utility>

namespace hearth::cli {

Result<LibraryAccess> open_library(const ConnectionOptions& options, account::Places places,
                                   const Environment& environment) {
  std::optional<Connection> local_home;
  if (!options.data.empty()) {
    const auto role = role_of_folder(options.data);
    if (role ? role.value() == "home" : options.needs_running) {
      HEARTH_TRY_VALUE(home, find_connection(options, environment));
      return LibraryAccess{std::move(home), nullptr};
    }
    places.data = options.data;
  }
  if (places.data.empty()) {
    auto found = find_connection(options, environment);
    places.data = environment("HEARTH_CLIENT_DATA");
    const auto folder =
        places.data.empty() ? account::usual_folder() : std::filesystem::path(places.data);
    const bool has_device = !options.needs_running && is_there(folder / "identity");
    if (found && (options.prefers_home || !found.value().is_joined_home || !has_device)) {
      return LibraryAccess{std::move(found.value()), nullptr};
    }
    if (found) {
      local_home = std::move(found.value());
    } else if (found.error().code != ErrorCode::unreachable || !has_device) {
      return found.error();
    }
  }
  auto started = DeviceGateway::start(places);
  // A device whose account was made with --cluster does not know its cluster without that flag.
  const bool lacks_cluster =
      !started && started.error().code == ErrorCode::not_found && places.cluster.empty();
  if (!started && local_home &&
      (lacks_cluster || started.error().code == ErrorCode::account_suspended ||
       kind_of(started.error().code) == ErrorKind::transient)) {
    return LibraryAccess{std::move(*local_home), nullptr};
  }
  HEARTH_TRY(started);
  Connection connection{started.value()->url(), started.value()->token()};
  return LibraryAccess{std::move(connection), std::move(started.value())};
}

}  // namespace hearth::cli
