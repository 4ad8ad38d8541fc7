#include "nodes/cluster/roles/service_files.hpp"

#include "messages/envelope/codec.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/cluster/roles/repeating.hpp"
#include "nodes/cluster/roles/service_store.hpp"
#include "nodes/cluster/roles/store_settings.hpp"
#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <mutex>
#include <sstream>
#include <system_error>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* service_record_file = "service";
constexpr std::size_t service_record_bytes_max = 64U << 10U;

directory::ServiceView::Lock thread_lock() {
  return [mutex = std::make_shared<std::mutex>()] {
    return std::make_shared<const std::scoped_lock<std::mutex>>(*mutex);
  };
}

}  // namespace

/// A directory without a record gets the others', so a damaged file need not stop it.
directory::ServiceRecord stored_service_record(const std::filesystem::path& data) {
  const auto file = data / service_record_file;
  const auto bytes = read_file(file, service_record_bytes_max);
  const auto record = bytes ? decode<directory::ServiceRecord>(bytes.value()) : bytes.error();
  if (!record && is_there(file)) {
    logs::warning("service.unreadable", "the service's settings are learnt anew from the servers",
                  {{"cause", record.error().detail}});
  }
  return record ? record.value() : directory::ServiceRecord{};
}

Result<exports::ServerFiles> agreed_server_files(const std::filesystem::path& server) {
  auto files = exports::read_server_files(server);
  HEARTH_TRY(files);
  const auto overrule = [&]<class Value>(const char* name, const char* key, const Value& agreed) {
    auto table = read_toml_file(server / name, service_record_bytes_max);
    auto* own = table ? table.value().at_path(key).template as<Value>() : nullptr;
    if (own != nullptr && std::exchange(own->get(), agreed) != agreed) {
      files.value()[name] = (std::ostringstream() << table.value() << '\n').str();
    }
  };
  const directory::ServiceView service(stored_service_record(server / "directory"));
  if (const auto edges = service.record().edges; !edges.domain.empty()) {
    overrule(exports::saved_edge, "domain", edges.domain + ":" + std::to_string(edges.port));
  }
  if (const auto quota = service.quota_bytes()) {
    overrule("cluster.toml", "cluster.quota_bytes", static_cast<std::int64_t>(*quota));
  }
  if (is_there(server / "directory" / service_store_file)) {
    files.value()[exports::saved_store] = store_settings_text(service.record().settings.store.text);
  }
  return files;
}

ServiceFiles::ServiceFiles(const NodeId& self, std::filesystem::path data, std::string store)
    : self_(self),
      data_(std::move(data)),
      store_(std::move(store)),
      saved_(stored_service_record(data_)),
      view_(std::make_shared<directory::ServiceView>(saved_, thread_lock())) {
  const auto server = exports::server_above(data_);
  const auto edge_keys = server ? *server / "edge" / "identity" : std::filesystem::path();
  if (const auto edge = load_identity(edge_keys)) {
    view_->set_own_edge(edge.value().id);
  }
  saver_ = repeating_twice_a_second([this, edge_keys] {
    if (!is_there(edge_keys)) {  // `--domain off` removes them once the server runs.
      view_->set_own_edge({});
    }
    save_record();
    log_findings();
  });
  if (!store_.empty()) {
    store_watcher_ = repeating_twice_a_second([this] { follow_store(); });
    store_copier_ = std::jthread(
        [this](const std::stop_token& stop) { carry_over_own_store(store_, self_, data_, stop); });
  }
}

ServiceFiles::~ServiceFiles() {
  saver_ = {};
  save_record();
}

/// A write that fails, as on a full disk, is repeated.
void ServiceFiles::save_record() {
  auto record = view_->record();
  if (record != saved_ && write_file(data_ / service_record_file, encode(record), 0600)) {
    saved_ = std::move(record);
  }
}

/// Servers differ for a moment whenever they start, so a finding must last for 5 s.
void ServiceFiles::log_findings() {
  constexpr unsigned looks_before_log = 10;
  const auto before = std::exchange(looks_by_finding_, {});
  for (const auto& finding : service_findings(view_->state()).problems) {
    const auto looks = before.contains(finding) ? before.at(finding) + 1 : 1;
    looks_by_finding_.emplace(finding, looks);
    if (looks == looks_before_log) {
      logs::warning("service.disagrees", finding);
    }
  }
}

void ServiceFiles::follow_store() const {
  const auto own = store_setting_of(store_, self_, data_);
  view_->set_own(&directory::ServiceSettings::store, own);
  const auto state = view_->state();
  const auto& agreed = state.record.settings.store;
  const auto pointer = data_ / service_store_file;
  // If no other server has the agreed store any more, the operator is moving all of them.
  const bool is_in_use = std::ranges::any_of(state.directories, [&](const auto& each) {
    return each.first != self_ && each.second.own.store.value == agreed.value;
  });
  if (agreed.value.empty() || agreed.is_default || agreed.value == own.value ||
      store_identity(agreed.text) != agreed.value) {
    std::error_code ignored;
    std::filesystem::remove(pointer, ignored);
  } else if (const auto named = read_file(pointer, directory::setting_text_bytes_max);
             is_in_use &&
             !(named && named.value() == Bytes(agreed.text.begin(), agreed.text.end()))) {
    static_cast<void>(write_file(pointer, agreed.text, 0644));  // The next look tries again.
  }
}

}  // namespace hearth::cli
