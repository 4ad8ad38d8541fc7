#include "nodes/home/backup/revocation_record.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/spare_room.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/folder_mark.hpp"
#include "storage/crc32c.hpp"
#include "storage/event_log.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

std::uint32_t checksum_of(const nlohmann::json& json) {
  const auto text = input::dump_json(json);
  return storage::crc32c(Bytes(text.begin(), text.end()));
}

/// The home's folder below the XDG state folder. Empty if there is none.
fs::path record_folder(const NodeId& home) {
  fs::path state = process_variable("XDG_STATE_HOME");
  if (!state.is_absolute()) {
    state = fs::path(process_variable("HOME")) / ".local/state";
  }
  return state.is_absolute() ? state / "hearth" / to_text(home) : fs::path();
}

fs::path record_folder(const fs::path& data) {
  const auto identity = load_identity(data / "identity");
  return identity ? record_folder(identity.value().id) : fs::path();
}

enum class CopyState : std::uint8_t {
  complete,    ///< It is no copy, or the record outside has every revocation since it was made.
  paused,      ///< No record can tell what was revoked since.
  unrecorded,  ///< Likewise, but it comes from a release that kept no record, and paused nothing.
};

CopyState copy_state(const fs::path& data, const fs::path& outside) {
  if (!is_copied_folder(data)) {
    return CopyState::complete;
  }
  const auto own = read_revocations(data);
  const auto record = read_revocations(outside);
  if (own ? own->is_paused : is_there(data / revocations_file)) {
    return CopyState::paused;
  }
  if (!is_new_copy(data) || (!record && !own)) {
    return CopyState::unrecorded;
  }
  // The record must be the one that the folder has run with, and no older copy of that.
  const bool vouches = own && record && own->record != 0 && !is_copied_folder(outside) &&
                       own->record == folder_since(outside).time_since_epoch().count();
  return vouches ? CopyState::complete : CopyState::paused;
}

Result<void> write_revocations(const fs::path& folder, const std::string& text) {
  return write_with_spare_room(folder / revocations_file, text, "revocations.spare.new");
}

/// DLNA needs no login, so its choices alone decide who gets what. An empty entry stands for a
/// missing file.
constexpr std::array recorded_choices{"dlna", "dlna.overridden", "dlna_folders.json",
                                      "dlna_networks.json"};

std::string subject_of_choice(const char* name) {
  return std::string("choice/") + name;
}

/// Gives `data`, whose own record is `own`, the later choices that `all` has.
void repeat_choices(const fs::path& data, const home::Revocations& own,
                    const home::Revocations& all) {
  for (const auto* name : recorded_choices) {
    const auto latest = all.find(subject_of_choice(name));
    const auto known = own.find(subject_of_choice(name));
    if (latest == all.end() ||
        (known != own.end() && known->second.at_ms >= latest->second.at_ms)) {
      continue;
    }
    if (const auto& bytes = latest->second.grant; bytes.empty()) {
      ::unlink((data / name).c_str());
    } else {
      static_cast<void>(write_with_spare_room(data / name, std::string(bytes.begin(), bytes.end()),
                                              choices_spare));
    }
  }
}

}  // namespace

void RevocationFile::merge(const std::optional<RevocationFile>& other) {
  for (const auto& [subject, revocation] : other ? other->entries : home::Revocations()) {
    if (auto& known = entries[subject]; known.at_ms < revocation.at_ms) {
      known = revocation;
    }
  }
}

void RevocationFile::put_choices_into(HomeFiles& files) const {
  for (const auto* name : recorded_choices) {
    const auto entry = entries.find(subject_of_choice(name));
    if (entry != entries.end() && !entry->second.grant.empty()) {
      files[name] = entry->second.grant;
    }
  }
}

std::string RevocationFile::text() const {
  nlohmann::json json{{"version", 1}, {"record", record}, {"paused", is_paused}};
  json["entries"] = nlohmann::json::object();
  for (const auto& [subject, revocation] : entries) {
    json["entries"][subject] = {revocation.at_ms, to_hex(revocation.grant)};
  }
  const auto checksum = checksum_of(json);
  json["crc"] = checksum;
  return input::dump_json(json) + "\n";
}

std::optional<RevocationFile> parse_revocations(BytesView bytes) {
  auto json = input::json_or_null<nlohmann::json>(std::string(bytes.begin(), bytes.end()));
  if (!json.is_object()) {
    return std::nullopt;
  }
  const auto checksum = json["crc"];
  json.erase("crc");
  if (checksum != checksum_of(json) || json["version"] != 1 ||
      !json["record"].is_number_integer() || !json["entries"].is_object()) {
    return std::nullopt;
  }
  RevocationFile file{{}, json["record"].get<std::int64_t>(), json["paused"] != false};
  for (const auto& [subject, entry] : json["entries"].items()) {
    const bool fits = subject.size() <= storage::row_key_bytes_max / 2 && entry.is_array() &&
                      entry.size() == 2 && entry.front().is_number_integer() &&
                      entry.back().is_string();
    auto grant = fits ? from_hex(entry.back().get<std::string>()) : std::nullopt;
    if (!grant) {
      return std::nullopt;
    }
    file.entries[subject] = {entry.front().get<std::int64_t>(), std::move(*grant)};
  }
  return file;
}

std::optional<RevocationFile> read_revocations(const fs::path& folder) {
  constexpr std::size_t file_bytes_max = std::size_t{16} << 20U;
  if (folder.empty()) {
    return std::nullopt;
  }
  const auto bytes = read_file(folder / revocations_file, file_bytes_max);
  return bytes ? parse_revocations(bytes.value()) : std::nullopt;
}

RevocationFile known_revocations(const fs::path& data, const std::optional<Backup>& backup) {
  auto known = read_revocations(data).value_or(RevocationFile{});
  known.merge(read_revocations(backup ? record_folder(backup->header.home) : record_folder(data)));
  if (backup) {
    known.merge(read_revocations(backup->path.parent_path()));
    if (const auto file = backup->files.find(revocations_file); file != backup->files.end()) {
      known.merge(parse_revocations(file->second));
    }
  }
  return known;
}

std::string copy_warning(const fs::path& data) {
  const auto state = copy_state(data, record_folder(data));
  if (state == CopyState::complete) {
    return {};
  }
  return fmt::format(
      "the data folder was moved or copied, and this computer cannot tell what was revoked since, "
      "so {}: look through `hearth login ls`, `hearth link ls`, `hearth app-password ls` and "
      "`hearth person ls`, revoke again what is too much, then run `hearth backup confirm --data "
      "'{}'` or remove the file `copied` there",
      state == CopyState::paused ? "logins, links and app passwords are paused"
                                 : "revoked logins, links and app passwords may work again",
      data.string());
}

RevocationRecord::RevocationRecord(fs::path data, bool is_log_read_only)
    : data_(std::move(data)),
      outside_(record_folder(data_)),
      is_log_read_only_(is_log_read_only),
      warning_(copy_warning(data_)),
      is_unconfirmed_(!warning_.empty()),
      file_(read_revocations(data_).value_or(RevocationFile{})) {
  file_.is_paused = copy_state(data_, outside_) == CopyState::paused;
  const auto record = read_revocations(outside_);
  const auto own = file_.entries;
  file_.merge(record);
  repeat_choices(data_, own, file_.entries);
  for (const auto* name : recorded_choices) {
    choices_.insert(file_.entries.extract(subject_of_choice(name)));
  }
  if (file_.is_paused && is_new_copy(data_)) {  // Devices wait for a directory, not for the owner.
    auto& at_ms = file_.entries[home::devices_subject].at_ms;
    at_ms = std::max<std::int64_t>(at_ms + 1, wall_now().time_since_epoch().count());
  }
  if (!outside_.empty() && (!record || is_copied_folder(outside_))) {
    static_cast<void>(forget_mark(outside_));  // It vouches only for what happens from now on.
  }
  if (is_unconfirmed_) {
    logs::warning("home.copied", warning_);
  } else if (is_copied_folder(data_)) {
    static_cast<void>(forget_mark(data_));
  }
  static_cast<void>(save());
}

RevocationRecord::~RevocationRecord() {
  read_choices();
  static_cast<void>(save());
}

bool RevocationRecord::read_choices() {
  constexpr std::size_t choice_bytes_max = std::size_t{16} << 10U;
  bool has_changed = false;
  for (const auto* name : recorded_choices) {
    const auto read = read_file(data_ / name, choice_bytes_max);
    const auto subject = subject_of_choice(name);
    if (!read && (read.error().code != ErrorCode::not_found || !choices_.contains(subject))) {
      continue;
    }
    auto bytes = read ? read.value() : Bytes();
    if (auto& known = choices_[subject]; known.grant != bytes) {
      known = {std::max<std::int64_t>(known.at_ms + 1, wall_now().time_since_epoch().count()),
               std::move(bytes)};
      has_changed = true;
    }
  }
  return has_changed;
}

bool RevocationRecord::note_choices() {
  const std::lock_guard lock(mutex_);
  const bool has_changed = read_choices();
  if (has_changed) {
    static_cast<void>(save());  // The choice itself is durable already.
  }
  return has_changed;
}

home::RevocationPort RevocationRecord::port(std::function<void()> kept) {
  const auto keep = [this, kept = std::move(kept)](const home::Revocations& entries) {
    const std::lock_guard lock(mutex_);
    const auto is_kept = [&entries](const auto& each) { return entries.contains(each.first); };
    if (!outside_.empty() && !std::ranges::all_of(file_.entries, is_kept)) {
      static_cast<void>(forget_mark(outside_));
    }
    file_.entries = entries;
    const auto saved = save();
    kept();
    return is_log_read_only_ ? saved : Result<void>();
  };
  return {file_.entries, keep,
          [this, was_paused = file_.is_paused] { return was_paused && is_unconfirmed(); }};
}

Result<void> RevocationRecord::save() {
  file_.is_paused = file_.is_paused && is_unconfirmed();
  RevocationFile whole{choices_};
  whole.merge(file_);
  bool is_outside = false;
  if (!outside_.empty()) {
    renew_mark(outside_);
    is_outside = write_revocations(outside_, whole.text()).ok();
    if (!is_outside) {
      static_cast<void>(forget_mark(outside_));
    }
  }
  whole.record = is_outside ? folder_since(outside_).time_since_epoch().count() : 0;
  whole.is_paused = file_.is_paused;
  const auto written = write_revocations(data_, whole.text());
  // Until the pause is stored, only the old mark tells the next start of it.
  if (written || !file_.is_paused) {
    renew_mark(data_);
  }
  return is_outside ? Result<void>() : written;
}

bool RevocationRecord::is_unconfirmed() {
  if (is_unconfirmed_ && !is_copied_folder(data_)) {
    is_unconfirmed_ = false;
  }
  return is_unconfirmed_;
}

HealthChecks RevocationRecord::checks() const {
  HealthCheck check{"original"};
  if (is_unconfirmed_) {
    check.problems.push_back(warning_);
  }
  return {check};
}

void RevocationRecord::poll(Instant /*now*/) {
  is_unconfirmed();
}

}  // namespace hearth::backup
