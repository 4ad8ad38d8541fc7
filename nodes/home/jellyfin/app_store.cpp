#include "nodes/home/jellyfin/app_store.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/home/jellyfin/call.hpp"
#include "storage/input/bounded_json.hpp"

namespace hearth::jellyfin {

AppStore::AppStore(std::filesystem::path file) : file_(std::move(file)) {
  const auto bytes = read_file(file_, app_store_bytes_max);
  if (!bytes) {
    if (bytes.error().code != ErrorCode::not_found) {
      refusal_ = {ErrorCode::disk_failed, "the home cannot read this app's settings"};
    }
    return;
  }
  const auto json =
      input::json_or_null<Json>(std::string(bytes.value().begin(), bytes.value().end()));
  if (tolerant::number_in(json, "version") > 1) {
    refusal_ = {ErrorCode::format_newer, "a newer Hearth has saved this app's settings: upgrade"};
  } else if (const auto& values = member_of(json, "values"); values.is_object()) {
    values_ = values;
  }
}

const Json& AppStore::get(const std::string& key) const {
  return tolerant::member_of(values_, key);
}

Result<void> AppStore::put(const std::string& key, Json value) {
  if (refusal_ || get(key) == value) {
    return refusal_ ? Result<void>(*refusal_) : Result<void>();
  }
  auto values = values_;
  values[key] = std::move(value);
  const auto text = dumped({{"version", 1}, {"values", values}});
  if (text.size() > app_store_bytes_max) {
    return Error{ErrorCode::limit_reached,
                 "an app keeps at most 128 KiB of settings: sign it in again to start anew"};
  }
  auto written = make_folder(file_.parent_path());
  if (written) {
    written = write_file(file_, text, 0600);
  }
  if (!written) {
    // The detail of the cause names a path, which no app is told.
    return Error{written.error().code, "the home cannot save this app's settings"};
  }
  values_ = std::move(values);
  return {};
}

}  // namespace hearth::jellyfin
