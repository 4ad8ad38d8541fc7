#include "nodes/common/process/node_options.hpp"

#include "nodes/common/process/log_options.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "storage/rocks_event_log.hpp"

namespace hearth::cli {

Result<seal::Identity> init_node_folder(const std::filesystem::path& data, std::string_view role) {
  HEARTH_TRY_VALUE(folder, DataFolder::open(data, role));
  if (auto known = folder->identity(); known || known.error().code != ErrorCode::not_found) {
    return known;
  }
  const auto created = storage::RocksEventLog::create(log_options(data, role));
  if (!created && created.error().code != ErrorCode::already_exists) {
    return created.error();
  }
  return folder->create_identity();
}

Result<seal::Identity> begin_home_anew(const std::filesystem::path& data) {
  HEARTH_TRY_VALUE(folder, DataFolder::open_existing(data, "home"));
  HEARTH_TRY_VALUE(identity, folder->identity());
  HEARTH_TRY(storage::RocksEventLog::create(log_options(data, "home")));
  return std::move(identity);
}

}  // namespace hearth::cli
