#include "nodes/cluster/roles/service_store.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/random.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <system_error>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* store_id_file = ".id";

/// The first server to come wins. A failure shows as a store that cannot be identified.
void give_store_id(const fs::path& folder) {
  const auto id = to_text(seal::random_id<NodeId>());
  const auto draft = folder / (".id-" + id);
  std::error_code error;
  if (write_file(draft, id + "\n", 0644)) {
    fs::create_hard_link(draft, folder / store_id_file, error);
    if (!is_there(folder / store_id_file)) {  // Some file systems have no links.
      fs::rename(draft, folder / store_id_file, error);
    }
    fs::remove(draft, error);
  }
}

/// A damaged object is left behind.
Result<void> copy_if_missing(const std::string& key, std::size_t size, store::ObjectStore& from,
                             store::ObjectStore& to, const store::Call& call) {
  const auto present = to.peek(key, 1, call);
  if (present) {
    return {};
  }
  if (present.error().code != ErrorCode::not_found) {
    return present.error();
  }
  const auto bytes = from.get(key, size, call);
  if (!bytes) {
    return bytes.error().code == ErrorCode::object_damaged ? Result<void>() : bytes.error();
  }
  HEARTH_TRY(to.put(key, bytes.value(), call));
  return {};
}

Result<void> copy_missing_objects(const fs::path& folder, const std::string& location,
                                  const std::stop_token& stop) {
  const store::Call call{Millis{600'000}, stop};  // A package may have 256 MiB.
  HEARTH_TRY_VALUE(from, store::open_store(folder.string()));
  HEARTH_TRY_VALUE(to, store::open_store(location));
  HEARTH_TRY_VALUE(objects, store::list_all(*from, "", call));
  // Backwards, the retention precedes the events, and the packages precede their signed index.
  std::ranges::reverse(objects);
  for (const auto& object : objects) {
    HEARTH_TRY(copy_if_missing(object.key, object.bytes, *from, *to, call));
  }
  return {};
}

class FollowingStore final : public store::ObjectStore {
 public:
  FollowingStore(std::shared_ptr<ObjectStore> own, fs::path pointer)
      : own_(std::move(own)), pointer_(std::move(pointer)) {}

  Result<void> put(const std::string& key, BytesView bytes, const store::Call& call) override {
    return in_use()->put(key, bytes, call);
  }
  Result<void> put_file(const std::string& key, const fs::path& file,
                        const store::Call& call) override {
    return in_use()->put_file(key, file, call);
  }
  Result<Bytes> get(const std::string& key, std::size_t bytes_max,
                    const store::Call& call) override {
    return in_use()->get(key, bytes_max, call);
  }
  Result<void> get_file(const std::string& key, const fs::path& file,
                        const store::Call& call) override {
    return in_use()->get_file(key, file, call);
  }
  Result<Bytes> peek(const std::string& key, std::size_t bytes, const store::Call& call) override {
    return in_use()->peek(key, bytes, call);
  }
  Result<store::ObjectPage> list(const store::ListQuery& query, const store::Call& call) override {
    return in_use()->list(query, call);
  }
  Result<void> remove(const std::string& key, const store::Call& call) override {
    return in_use()->remove(key, call);
  }
  /// What the flags say, so that the directory goes on reporting that.
  [[nodiscard]] std::string location() const override { return own_->location(); }
  [[nodiscard]] store::CallCounts counts() const override {
    const std::lock_guard lock(mutex_);
    const auto own = own_->counts();
    const auto other = service_ ? service_->counts() : store::CallCounts{};
    return {own.ok + other.ok, own.failed + other.failed, own.damaged + other.damaged};
  }

 private:
  std::shared_ptr<ObjectStore> in_use() {
    const auto named = read_file(pointer_, directory::setting_text_bytes_max);
    if (!named) {
      return own_;
    }
    const std::string location(named.value().begin(), named.value().end());
    const std::lock_guard lock(mutex_);
    if (!service_ || service_->location() != location) {
      const auto opened = store::open_store(location);
      service_ = opened ? opened.value() : nullptr;
    }
    return service_ ? service_ : own_;
  }

  std::shared_ptr<ObjectStore> own_;
  fs::path pointer_;
  mutable std::mutex mutex_;  ///< For `service_`.
  std::shared_ptr<ObjectStore> service_;
};

}  // namespace

Bytes store_identity(const std::string& location) {
  // A folder is made when the first object is stored.
  if (store::is_s3(location) || !is_there(location)) {
    return {location.begin(), location.end()};
  }
  const auto id = read_file(fs::path(location) / store_id_file, 128);
  return id ? id.value() : Bytes{};
}

directory::ServiceSetting store_setting_of(const std::string& location, const NodeId& self,
                                           const fs::path& data) {
  const auto usual = absolute_path(exports::server_above(data).value_or(data) / "store");
  if (usual && usual.value() == location) {
    return {Bytes(self.bytes.begin(), self.bytes.end()), "its own folder", true};
  }
  if (location.size() > directory::setting_text_bytes_max || !is_utf8(location)) {
    return {};
  }
  if (!store::is_s3(location) && is_there(location) &&
      !is_there(fs::path(location) / store_id_file)) {
    give_store_id(location);
  }
  return {store_identity(location), location};
}

void carry_over_own_store(const std::string& location, const NodeId& self, const fs::path& data,
                          const std::stop_token& stop) {
  const auto folder = exports::server_above(data).value_or(data) / "store";
  const auto marker = folder / ".copied";
  const auto target = store_setting_of(location, self, data);
  if (std::error_code ignored; target.is_default) {
    fs::remove(marker, ignored);  // The folder gets new objects again.
    return;
  }
  const auto copied_to = read_file(marker, directory::setting_text_bytes_max);
  if (!is_there(folder) || (copied_to && copied_to.value() == target.value)) {
    return;
  }
  std::mutex mutex;
  std::unique_lock lock(mutex);
  for (std::condition_variable_any stopped; !stop.stop_requested();) {
    const auto copied = copy_missing_objects(folder, location, stop);
    if (copied) {
      logs::info("store.copied", "the store has all that this server's own folder holds");
      // Without the marker, the next start only compares the two again.
      static_cast<void>(write_file(marker, store_setting_of(location, self, data).value, 0644));
      return;
    }
    logs::warning("store.not_copied", "the store still lacks objects of this server's own folder",
                  {{"why", copied.error().detail}});
    stopped.wait_for(lock, stop, Millis{60'000}, [] { return false; });
  }
}

std::shared_ptr<store::ObjectStore> following_service(std::shared_ptr<store::ObjectStore> own,
                                                      const fs::path& data) {
  const auto server = exports::server_above(data);
  return std::make_shared<FollowingStore>(
      std::move(own), (server ? *server / "directory" : data) / service_store_file);
}

}  // namespace hearth::cli
