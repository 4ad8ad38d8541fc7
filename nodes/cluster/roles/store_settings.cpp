#include "nodes/cluster/roles/store_settings.hpp"

#include "messages/base/text.hpp"
#include "nodes/cluster/roles/service_store.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <memory>
#include <system_error>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* store_settings_file = "store.toml";

Result<std::shared_ptr<store::ObjectStore>> open_configured_store(
    const Settings& settings, const std::filesystem::path& data) {
  const auto location = settings.text("store.location");
  auto opened = store::open_store(location.empty() ? (data / "store").string() : location);
  return opened ? std::move(opened)
                : setting_error(settings, "store.location", opened.error().detail);
}

}  // namespace

Setting store_setting() {
  return {"store",
          "location",
          "store",
          false,
          {""},
          "Folder or s3://BUCKET/PREFIX for avatars, packages and events; default: `store` in its "
          "data folder"};
}

Result<NodeOptions> server_node_options(const Settings& settings) {
  HEARTH_TRY_VALUE(options, node_options(settings));
  HEARTH_TRY_VALUE(opened, open_configured_store(settings, options.data));
  options.store = following_service(std::move(opened), options.data);
  return std::move(options);
}

Result<std::string> shared_store_location(const std::filesystem::path& data,
                                          const std::string& flag) {
  ConfigSources sources{{data / store_settings_file}, {}, {}, {}};
  if (const auto variable = process_variable("HEARTH_STORE__LOCATION"); !variable.empty()) {
    sources.environment.push_back("HEARTH_STORE__LOCATION=" + variable);
  }
  if (!flag.empty()) {
    sources.flags["store.location"] = {flag};
  }
  if (!is_there(sources.files.front())) {
    sources.files.clear();
  }
  HEARTH_TRY_VALUE(settings, load_settings({store_setting()}, sources));
  HEARTH_TRY_VALUE(opened, open_configured_store(settings, data));
  return opened->location();
}

std::string store_settings_text(const std::string& location) {
  // A JSON string is also a TOML string.
  return "[store]\nlocation = " + json_text(location) + "\n";
}

Result<void> remember_store(const std::filesystem::path& data, const std::string& location) {
  const auto file = data / store_settings_file;
  std::error_code error;
  if (std::filesystem::weakly_canonical(location, error) ==
      std::filesystem::weakly_canonical(data / "store", error)) {
    std::filesystem::remove(file, error);
    return error ? file_error(error.value(), file, "cannot remove") : Result<void>();
  }
  if (!is_utf8(location)) {
    return Error{ErrorCode::value_invalid, "--store: the path is not UTF-8: choose another folder"};
  }
  return write_file(file, store_settings_text(location), 0644);
}

}  // namespace hearth::cli
