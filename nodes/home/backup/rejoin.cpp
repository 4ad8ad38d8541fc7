#include "nodes/home/backup/rejoin.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/home_files.hpp"
#include "nodes/home/backup/home_log.hpp"
#include "nodes/home/backup/replacement.hpp"
#include "nodes/home/backup/restore.hpp"
#include "storage/key_codec.hpp"
#include "storage/rocks_log_builder.hpp"

#include <string>
#include <system_error>
#include <vector>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

constexpr const char* revoked_file = "revoked";

Result<void> copy_log_without_trust(const fs::path& data, const fs::path& staged) {
  HEARTH_TRY_VALUE(old, HomeLog::open(data, storage::LogAccess::write));
  HEARTH_TRY_VALUE(
      builder, storage::LogBuilder::create(home_log_options(staged, storage::LogAccess::write)));
  HEARTH_TRY(old->log().visit_stored(std::nullopt, [&](std::string_view key, BytesView value) {
    return storage::stream_of(key) == trust_stream ? Result<void>() : builder->put(key, value);
  }));
  return builder->finish(old->log().last_batch() + 1);
}

/// A person's id derives from the home's keys too.
Result<void> keep_only_persons(const fs::path& staged, const seal::Identity& keys) {
  HEARTH_TRY_VALUE(log, HomeLog::open(staged, storage::LogAccess::write));
  home::GrantLog grants(access_stream);
  HEARTH_TRY(grants.recover(log->log()));
  home::AccessChanged change{.put = grants.of({}, home::GrantKind::person)};
  for (auto& person : change.put) {
    person.id = home::CredentialKey(keys).id_of_person(person.name);
  }
  for (const auto& [id, grant] : grants.all()) {
    change.removed.push_back(id);
  }
  return log->append(grants.record(change));
}

/// The old manager may be the only one of its account, so it is kept beside the new one.
Result<void> take_new_manager(const fs::path& data) {
  const auto made = data / rejoin_folder / "manager";
  if (is_there(made) && is_there(data / "manager")) {
    HEARTH_TRY(
        move_durably(data / "manager", data / ("replaced-manager-" + time_for_name(wall_now()))));
  }
  return is_there(made) ? move_durably(made, data / "manager") : Result<void>();
}

}  // namespace

Result<void> note_revoked(const fs::path& data, bool is_revoked) {
  std::error_code ignored;
  if (is_revoked) {
    return write_file(data / revoked_file, std::string_view(), 0600);
  }
  fs::remove(data / revoked_file, ignored);
  return {};
}

bool is_revoked(const fs::path& data) {
  return is_there(data / revoked_file) && is_there(data / cli::joined_file) &&
         !is_rejoin_pending(data);
}

Result<seal::Identity> begin_rejoin(const fs::path& data) {
  HEARTH_TRY(make_folder(data / rejoin_folder));
  return load_or_create_identity(data / rejoin_folder / "identity");
}

bool is_rejoin_pending(const fs::path& data) {
  return is_there(data / rejoin_folder / cli::joined_file);
}

Result<void> finish_rejoin(const fs::path& data) {
  const auto lock = DataFolder::open_existing(data, "home");
  HEARTH_TRY(lock);
  HEARTH_TRY(take_new_manager(data));
  HEARTH_TRY_VALUE(staged, begin_replacement(data));
  HEARTH_TRY_VALUE(keys, load_identity(data / rejoin_folder / "identity"));
  HEARTH_TRY(copy_log_without_trust(data, staged));
  HEARTH_TRY(draw_id_salt(staged));  // The old one was in the trust stream.
  HEARTH_TRY(keep_only_persons(staged, keys));
  std::vector<std::string> names{"log",  rejoin_folder,      revoked_file,
                                 "edge", "node_list_newest", "https/certificate.pem"};
  for (const auto& file : entries_of(data / rejoin_folder)) {
    if (std::error_code ignored; !fs::is_regular_file(file, ignored)) {
      continue;
    }
    HEARTH_TRY_VALUE(bytes, read_file(file, home_file_bytes_max));
    HEARTH_TRY(write_file(staged / file.filename(), bytes, 0600));
    names.push_back(file.filename());
  }
  HEARTH_TRY_VALUE(aside, commit_replacement(data, names));
  for (const auto* copied : {"log", rejoin_folder}) {  // What is erased later must not stay there.
    std::error_code ignored;
    fs::remove_all(aside / copied, ignored);
  }
  return {};
}

}  // namespace hearth::backup
