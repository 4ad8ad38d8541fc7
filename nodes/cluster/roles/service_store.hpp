#pragma once
// How servers tell whether they have the same store, and use the service's if they have not.

#include "messages/base/ids.hpp"
#include "messages/directory/service_messages.hpp"
#include "nodes/common/store/object_store.hpp"

#include <filesystem>
#include <memory>
#include <stop_token>
#include <string>

namespace hearth::cli {

/// A file in a directory's data folder. While it exists, the server uses the store that it names.
inline constexpr const char* service_store_file = "service_store";

/// What identifies the store at `location`, or nothing if that cannot be read. A folder is known by
/// its file `.id`, since one path may be several folders and one folder may have several paths. It
/// blocks as long as the folder does.
[[nodiscard]] Bytes store_identity(const std::string& location);

/// The store of the directory `self` in `data`. It gives a folder that the operator has named an
/// `.id`.
[[nodiscard]] directory::ServiceSetting store_setting_of(const std::string& location,
                                                         const NodeId& self,
                                                         const std::filesystem::path& data);

/// Copies what the default folder of the directory `self` holds into the store at `location`, once
/// for each store. It replaces and removes nothing, and tries again until it is done or stopped.
void carry_over_own_store(const std::string& location, const NodeId& self,
                          const std::filesystem::path& data, const std::stop_token& stop);

/// A store that passes each call to `own`, or to the one that `service_store_file` names. `data` is
/// the folder of the directory, or of another role of the same `hearth serve`.
[[nodiscard]] std::shared_ptr<store::ObjectStore> following_service(
    std::shared_ptr<store::ObjectStore> own, const std::filesystem::path& data);

}  // namespace hearth::cli
