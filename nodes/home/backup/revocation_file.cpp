#include "nodes/home/backup/revocation_file.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "storage/crc32c.hpp"
#include "storage/event_log.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

std::uint32_t checksum_of(const nlohmann::json& json) {
  const auto text = input::dump_json(json);
  return storage::crc32c(Bytes(text.begin(), text.end()));
}

/// Throws if a member is missing or of another type.
std::optional<RevocationFile> revocations_in(const nlohmann::json& json) {
  RevocationFile file{.home = NodeId::parse(json.value("home", "")).value_or(NodeId{}),
                      .record = json.at("record").get<std::int64_t>(),
                      .is_paused = json.at("paused").get<bool>()};
  for (const auto& [subject, entry] : json.at("entries").items()) {
    const auto at_ms = entry.at(0).get<std::int64_t>();
    auto bytes = from_hex(entry.at(1).get<std::string>());
    if (!bytes || subject.size() > storage::row_key_bytes_max / 2) {
      return std::nullopt;
    }
    // Release 0.10 recorded the content of DLNA's choices, which counts as their limit.
    if (constexpr std::string_view prefix = "choice/"; !subject.starts_with(prefix)) {
      file.entries[subject] = {at_ms, std::move(*bytes)};
    } else if (const auto name = subject.substr(prefix.size());
               std::ranges::contains(giving_choices(), name)) {
      file.choices[name].at_ms = at_ms;
      file.admit(name, {bytes->begin(), bytes->end()}, at_ms);
    }
  }
  const auto choices = json.value("choices", nlohmann::json::object());
  for (const auto& [name, limit] : choices.items()) {
    limit.at(0).get_to(file.choices[name].at_ms);
    limit.at(1).get_to(file.choices[name].given);
  }
  return file;
}

}  // namespace

bool RevocationFile::is_of(const NodeId& id, const fs::path& folder) const {
  return home.is_zero() ? folder.filename() == folder_name_of(id) : home == id;
}

void RevocationFile::admit(const std::string& file, const std::string& text,
                           std::int64_t since_ms) {
  auto& limit = choices[file];
  for (const auto& name : given_by(file, text)) {
    limit.given.try_emplace(name, std::max(limit.at_ms, since_ms));
  }
}

home::MergedRevocations RevocationFile::merge(const RevocationFile& other) {
  for (const auto& [file, limit] : other.choices) {
    choices[file].merge(limit);
  }
  return home::merge_revocations(entries, other.entries);
}

void RevocationFile::narrow(HomeFiles& files) const {
  for (const auto& [name, limit] : choices) {
    if (const auto file = files.find(name); file != files.end()) {
      const auto text = limit.narrowed(name, {file->second.begin(), file->second.end()});
      file->second.assign(text.begin(), text.end());
    }
  }
}

std::string RevocationFile::text() const {
  nlohmann::json json{
      {"version", 1}, {"home", to_text(home)}, {"record", record}, {"paused", is_paused}};
  json["entries"] = json["choices"] = nlohmann::json::object();
  for (const auto& [subject, revocation] : entries) {
    json["entries"][subject] = {revocation.at_ms, to_hex(revocation.limits)};
  }
  for (const auto& [file, limit] : choices) {
    json["choices"][file] = nlohmann::json::array({limit.at_ms, limit.given});
  }
  const auto checksum = checksum_of(json);
  json["crc"] = checksum;
  return input::dump_json(json) + "\n";
}

std::optional<RevocationFile> parse_revocations(BytesView bytes) {
  auto json = input::json_or_null<nlohmann::json>(std::string(bytes.begin(), bytes.end()));
  try {
    const auto checksum = json.at("crc");
    json.erase("crc");
    return checksum == checksum_of(json) && json.at("version") == 1 ? revocations_in(json)
                                                                    : std::nullopt;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

std::optional<RevocationFile> read_revocations(const fs::path& folder) {
  if (folder.empty()) {
    return std::nullopt;
  }
  const auto bytes = read_file(folder / revocations_file, revocations_bytes_max);
  return bytes ? parse_revocations(bytes.value()) : std::nullopt;
}

fs::path record_folder(const NodeId& home) {
  fs::path state = process_variable("XDG_STATE_HOME");
  if (!state.is_absolute()) {
    state = fs::path(process_variable("HOME")) / ".local/state";
  }
  return state.is_absolute() ? state / "hearth" / to_text(home) : fs::path();
}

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

std::string copy_warning(const fs::path& data) {
  const auto identity = load_identity(data / "identity");
  const auto state = copy_state(data, identity ? record_folder(identity.value().id) : fs::path());
  if (state == CopyState::complete) {
    return {};
  }
  return fmt::format(
      "the data folder was moved or copied, and this computer cannot tell what was revoked since, "
      "so {}: look through `hearth login ls`, `hearth link ls`, `hearth app-password ls` and "
      "`hearth person ls`, check the media folders, revoke again what is too much, then run "
      "`hearth backup confirm --data '{}'` or remove the file `copied` there",
      state == CopyState::paused ? "logins, links and app passwords are paused"
                                 : "revoked logins, links and app passwords may work again",
      data.string());
}

}  // namespace hearth::backup
