#include "nodes/home/backup/restore.hpp"

#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/home/id_salt.hpp"
#include "actors/home/revocation_ledger.hpp"
#include "actors/home/unconfirmed_accounts.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/lost_access.hpp"
#include "nodes/home/backup/replacement.hpp"
#include "nodes/home/backup/restore_plan.hpp"
#include "storage/input/bounded_json.hpp"
#include "storage/key_codec.hpp"
#include "storage/rocks_log_builder.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <nlohmann/json.hpp>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;
using Sentences = std::vector<std::string>;

/// Writes a log below `staged`, with the streams `kept` of `folder` and the others of `backup`.
Result<void> build_log(const fs::path& staged, const FolderSurvey& folder,
                       const std::set<storage::StreamId>& kept,
                       const std::optional<Backup>& backup) {
  const auto builder =
      storage::LogBuilder::create(home_log_options(staged, storage::LogAccess::write));
  HEARTH_TRY(builder);
  const auto put = [&builder](std::string_view key, BytesView value) {
    return builder.value()->put(key, value);
  };
  const auto put_unless_kept = [&](std::string_view key, BytesView value) {
    const auto stream = storage::stream_of(key);
    return stream && kept.contains(*stream) ? Result<void>() : put(key, value);
  };
  if (backup) {
    HEARTH_TRY(read_backup(backup->path, put_unless_kept));
  }
  for (const auto stream : kept) {
    HEARTH_TRY(folder.log->log().visit_stored(stream, put));
  }
  // The new log differs from both, so that the next daily backup is not skipped.
  return builder.value()->finish(1 + std::max(folder.log ? folder.log->log().last_batch() : 0,
                                              backup ? backup->header.last_batch : 0));
}

Result<void> check_folder(const fs::path& data) {
  if (is_in_use(data)) {
    return Error{ErrorCode::in_use,
                 fmt::format("{0} is in use: stop the home, and then try again with --data '{0}'",
                             data.string())};
  }
  if (struct stat status{}; ::stat(data.c_str(), &status) == 0 && status.st_uid != ::geteuid()) {
    return Error{ErrorCode::not_readable,
                 data.string() + " belongs to another user: run the command as that user"};
  }
  const auto role = role_of_folder(data);
  if (is_home_folder(data) || (!role && role.error().code == ErrorCode::not_found)) {
    return {};
  }
  return role ? Error{ErrorCode::wrong_role,
                      fmt::format("{} holds the data of a {}: name the home's folder or a new one "
                                  "with --data",
                                  data.string(), role.value())}
              : role.error();
}

Result<Backup> find_backup(const RestoreWish& wish, const FolderSurvey& folder) {
  const auto home = folder.is_unused ? std::nullopt : folder.home;
  if (std::error_code ignored; !wish.source.empty() && !fs::is_directory(wish.source, ignored)) {
    return read_backup(wish.source);
  }
  HEARTH_TRY(wish.source.empty() ? check_backup_folder(wish.data) : Result<void>());
  auto folders = entries_of(wish.source);
  std::erase_if(folders,
                [](const auto& each) { return !each.filename().native().starts_with("home-"); });
  folders.insert(folders.end(), {wish.source, wish.source / "backups"});
  auto listed = wish.source.empty() ? backups_of(wish.data) : list_backups(folders);
  if (wish.source.empty() && folder.is_sound()) {  // Its owner wants to go back in time.
    std::stable_partition(listed.begin(), listed.end(),
                          std::not_fn(&ListedBackup::follows_revocation));
  }
  const auto place = (wish.source.empty() ? backup_folder(wish.data) : wish.source).string();
  auto backup = first_good_backup(listed, home);
  if (!backup && home && !wish.source.empty()) {
    backup = first_good_backup(listed, std::nullopt);  // The caller explains whose it is.
  }
  if (!backup) {
    return Error{
        ErrorCode::not_found,
        fmt::format("there is no good backup in {}: connect its disk or name a backup "
                    "file{}",
                    place, home ? ", or keep only what is intact with --without-backup" : "")};
  }
  const auto is_of_another = [&backup](const ListedBackup& each) {
    return each.header && each.header->home != backup->header.home;
  };
  if (!home && std::ranges::any_of(listed, is_of_another)) {
    return Error{ErrorCode::value_invalid, place + " has backups of several homes: name a file"};
  }
  return std::move(*backup);
}

/// Restoration carries out one plan, below a staging folder until it commits.
class Restoration {
 public:
  Restoration(const RestoreWish& wish, FolderSurvey folder, std::optional<Backup> backup)
      : wish_(wish),
        folder_(std::move(folder)),
        backup_(std::move(backup)),
        plan_(plan_restore(folder_, backup_)),
        revoked_(known_revocations(folder_, backup_, plan_.is_move)) {}

  /// The caller holds the lock.
  Result<Sentences> run() {
    told_ = {fmt::format("The home in {} is restored {}: {}.", wish_.data.string(),
                         backup_ ? "with " + backup_->path.string() : "without a backup",
                         loss_text(plan_, backup_))};
    const auto aside = stage_and_commit();
    if (!aside) {
      folder_.log.reset();
      abandon_replacement(wish_.data);
      return aside.error();
    }
    if (!is_copied_folder(wish_.data)) {  // The next start decides about a copy.
      renew_mark(wish_.data);
    }
    tell_lost_access();
    if (!aside.value().empty()) {
      told_.push_back(fmt::format("What was replaced is in {}.", aside.value().string()));
    }
    return told_;
  }

 private:
  /// Returns the folder that holds what was replaced.
  Result<fs::path> stage_and_commit() {
    HEARTH_TRY_VALUE(staged, begin_replacement(wish_.data));
    HEARTH_TRY(build_log(staged, folder_, plan_.kept, backup_));
    HEARTH_TRY(guard_access(staged));
    if (!plan_.current.contains(catalogue_stream)) {
      HEARTH_TRY(draw_id_salt(staged));
    }
    HEARTH_TRY(stage_files(staged));
    folder_.log.reset();
    return commit_replacement(wish_.data, replaced_);
  }

  /// The restore is committed by now, so it cannot fail here.
  void tell_lost_access() {
    const auto lost = lost_access(wish_.data);
    if (!lost) {
      told_.push_back("Links, shares and persons could not be checked: " + lost.error().detail);
    } else if (!lost.value().empty()) {
      told_.emplace_back("The restored library lacks what these were given:");
      for (const auto& clause : lost.value()) {
        told_.push_back("  " + clause);
      }
      told_.emplace_back(
          "Share such folders anew. A link to a file or an album works again if the next scan "
          "finds "
          "it unchanged. `hearth doctor` names what is still lost then.");
    }
  }

  /// Sees that nothing revoked comes back with a stream that may lack revocations.
  Result<void> guard_access(const fs::path& staged) {
    HEARTH_TRY_VALUE(opened, HomeLog::open(staged, storage::LogAccess::write));
    auto& log = *opened;
    home::GrantLog grants(access_stream);
    HEARTH_TRY(grants.recover(log.log()));
    // The next start repeats the rest. These come now, so that the report below is true.
    home::RevocationLedger ledger(home::RevocationPort{.known = revoked_.entries});
    home::RevocationLedger::Appends repeated;
    HEARTH_TRY(ledger.recover(log.log()));
    ledger.repeat_in(grants, nullptr, repeated);
    for (auto& append : repeated) {
      HEARTH_TRY(log.append(std::move(append)));
    }
    HEARTH_TRY_VALUE(trusted, log.log().last_sequence(trust_stream));
    const auto count = grants.credential_count();
    Result<void> done;
    if (plan_.current.contains(access_stream)) {
      told_.emplace_back("Logins, links and app passwords stay as they were.");
    } else if (count == 0) {
      told_.emplace_back("The restored home has no logins, links or app passwords.");
    } else if (wish_.keeps_access) {
      told_.push_back(fmt::format(
          "Logins, links and app passwords kept: {}. Any that you revoked after this backup "
          "works again, unless this computer or the backup folder knows of that: see `hearth login "
          "ls`, `hearth link ls` and `hearth app-password ls`.",
          count));
    } else {
      done = log.append(grants.end_credentials());
      told_.push_back(fmt::format(
          "Logins, links and app passwords ended: {}. Some may have been revoked since. Sign your "
          "phones in again, and make new links and app passwords{}.",
          count, wish_.is_from_app ? "" : ", or restore into an empty folder with --keep-access"));
    }
    const auto persons = grants.of({}, home::GrantKind::person);
    if (!plan_.current.contains(access_stream) && !persons.empty()) {
      told_.emplace_back("Persons and their folders may be as they were earlier:");
      for (const auto& person : persons) {
        told_.push_back(fmt::format(
            "  {} sees {}", person.name,
            home::folders_given(person).is_everything ? "the whole library" : "only some folders"));
      }
    }
    if (done && trusted > 0 && !plan_.current.contains(trust_stream)) {
      done = log.append(home::await_directory_after_restore());
      told_.emplace_back("Devices get in once the home has heard from its server.");
    }
    return done;
  }

  /// A home that stays in its folder keeps the small files that are intact, which are the newer.
  Result<void> stage_files(const fs::path& staged) {
    auto files = backup_ ? backup_->files : HomeFiles();
    if (plan_.is_move || (is_copied_folder(wish_.data) && !plan_.current.contains(access_stream))) {
      replaced_.insert(replaced_.end(), {"mark", "copied"});
    }
    if (plan_.is_move) {
      revoked_.narrow(files);
      adapt_to_new_folder(files);
      guard_renderers(files);
      tell_wide_choices(files);
      replaced_.insert(replaced_.end(), {"standalone", "first_run", cli::joined_file, "invitation",
                                         "node_list_followed", backup_folder_file});
      if (!folder_.is_unused) {  // The token of a first run is new, and its holder stays signed in.
        replaced_.emplace_back("token");
      }
    } else {
      std::erase_if(files, [this](const auto& file) { return !is_mended(file.first); });
      revoked_.narrow(files);
      HEARTH_TRY(note_damaged_files(files));
    }
    if (!revoked_.entries.empty() || !revoked_.choices.empty()) {
      const auto text = revoked_.text();
      files[revocations_file].assign(text.begin(), text.end());
    }
    for (const auto& [name, bytes] : files) {
      HEARTH_TRY(make_folder((staged / name).parent_path()));
      HEARTH_TRY(write_file(staged / name, bytes, 0600));
      replaced_.push_back(name);
    }
    return {};
  }

  [[nodiscard]] bool is_mended(const std::string& name) const {
    if (const auto* choice = find_choice(name)) {
      return choice->backup == HomeChoice::mends && is_choice_damaged(wish_.data / name);
    }
    return name != "token" && std::ranges::count(folder_.damaged_files, name) != 0;
  }

  Result<void> note_damaged_files(const HomeFiles& mended) {
    for (const auto& name : folder_.damaged_files) {
      if (name == "identity" && !mended.contains(name)) {
        return Error{ErrorCode::not_found,
                     "the home's keys are damaged, and only a backup has them: without one, move " +
                         wish_.data.string() + " aside and set up a new home"};
      }
      if (name == "node_list" && !mended.contains(name)) {
        told_.emplace_back("Start the home once with --join and a current invitation.");
      }
      if (name != "role") {  // Taking the lock has mended it.
        replaced_.push_back(name);
      }
    }
    return {};
  }

  /// The owner may have taken the renderers away from phones since the backup.
  void guard_renderers(HomeFiles& files) {
    const auto file = files.find("screens.json");
    auto settings = input::json_or_null<nlohmann::json>(
        file == files.end() ? std::string()
                            : std::string(file->second.begin(), file->second.end()));
    if (!settings.contains("phonesUseRenderers") || settings["phonesUseRenderers"] != true) {
      return;
    }
    if (wish_.keeps_access) {
      told_.emplace_back(
          "Phones may play on the TVs and speakers of this network, as at the time of the backup. "
          "`hearth screen phones off` ends that.");
      return;
    }
    settings["phonesUseRenderers"] = false;
    const auto text = input::dump_json(settings) + "\n";
    file->second.assign(text.begin(), text.end());
    told_.emplace_back(
        "Phones may not play on the TVs and speakers of this network until you allow that again "
        "under Settings, Screens, or run `hearth screen phones on`.");
  }

  /// The owner may have taken these back since the backup.
  void tell_wide_choices(const HomeFiles& files) {
    const auto text_of = [&files](const char* name) {
      const auto file = files.find(name);
      return file == files.end() ? "" : std::string(file->second.begin(), file->second.end());
    };
    if (text_of("dlna").starts_with("on ")) {
      told_.emplace_back(
          "DLNA shows the library, or the folders that you chose, to every device in the approved "
          "networks. Its switch in Settings ends that.");
    }
    if (!text_of("media_roots").empty()) {
      told_.emplace_back(
          "Your phones may add folders in the places that were allowed at the time of the backup: "
          "see Settings, Folders and scan.");
    }
  }

  void adapt_to_new_folder(HomeFiles& files) {
    if (!wish_.keeps_access && files.erase("token") != 0) {
      told_.emplace_back("The API has a new token. `hearth open` signs a browser in.");
    }
    if (const auto media = files.find("media_folders");
        media != files.end() && !media->second.empty()) {
      files.erase("first_run");  // A home makes its first backup before its setup has ended.
    }
    if (const auto chosen = files.find(backup_folder_file);
        chosen != files.end() && !chosen->second.empty() &&
        !is_there(std::string(chosen->second.begin(), chosen->second.end()))) {
      files.erase(chosen);
      told_.emplace_back(
          "Its backup folder is not here, so backups go to its data folder until you choose "
          "another "
          "one under Settings, Backups.");
    }
    if (const auto joined = files.find(cli::joined_file); joined != files.end()) {
      const auto prefix_of = [](const fs::path& data) {
        const auto quoted = json_text((data / "").string());
        return quoted.substr(0, quoted.size() - 1);
      };
      const auto before = prefix_of(backup_->header.data);
      const auto after = prefix_of(wish_.data);
      std::string text(joined->second.begin(), joined->second.end());
      for (auto at = text.find(before); at != std::string::npos;
           at = text.find(before, at + after.size())) {
        text.replace(at, before.size(), after);
      }
      joined->second.assign(text.begin(), text.end());
    }
    if (files.contains(cli::joined_file)) {
      told_.emplace_back(
          "A backup has no manager of the account: see `hearth pair --help` and `hearth account "
          "recover --help`.");
    }
    told_.push_back(backup_->header.data == wish_.data
                        ? "If a copy of this home is left elsewhere, never run both."
                        : fmt::format("The home has moved here from {}. Never run both.",
                                      backup_->header.data));
  }

  const RestoreWish& wish_;
  FolderSurvey folder_;
  std::optional<Backup> backup_;
  RestorePlan plan_;
  RevocationFile revoked_;
  std::vector<std::string> replaced_{"log"};
  Sentences told_;
};

/// Takes the lock, and writes the file `role` anew if it is damaged.
Result<std::unique_ptr<DataFolder>> lock_for_restore(const fs::path& data) {
  if (const auto role = role_of_folder(data); !role || role.value() != "home") {
    std::error_code ignored;
    fs::rename(data / "role", data / "replaced-role", ignored);
  }
  return DataFolder::open(data, "home");
}

Result<std::optional<Backup>> backup_for(const RestoreWish& wish, const FolderSurvey& folder) {
  if (wish.is_without_backup) {
    return is_home_folder(wish.data)
               ? Result(std::optional<Backup>())
               : Error{ErrorCode::not_found, wish.data.string() + " holds no home"};
  }
  if (wish.source.empty() && !is_home_folder(wish.data)) {
    return Error{ErrorCode::not_found,
                 wish.data.string() + " holds no home: name the backup to restore into it"};
  }
  HEARTH_TRY_VALUE(backup, find_backup(wish, folder));
  if (folder.home && !folder.is_unused && *folder.home != backup.header.home) {
    return Error{ErrorCode::already_exists,
                 fmt::format("{} holds another home than the backup: move that folder aside, or "
                             "name a new one with --data",
                             wish.data.string())};
  }
  return std::optional(std::move(backup));
}

}  // namespace

Result<void> draw_id_salt(const fs::path& data) {
  HEARTH_TRY_VALUE(opened, HomeLog::open(data, storage::LogAccess::write));
  return opened->append(home::store_id_salt(seal::random_id<ItemId>()));
}

Result<fs::path> newest_backup_below(const fs::path& folder) {
  HEARTH_TRY_VALUE(backup, find_backup({{}, folder}, {}));
  return backup.path;
}

Result<Sentences> restore_home(const RestoreWish& wish) {
  const auto& data = wish.data;
  HEARTH_TRY(check_folder(data));
  if (is_replacement_pending(data)) {
    const auto lock = DataFolder::open(data, "home");
    HEARTH_TRY(lock);
    HEARTH_TRY(finish_replacement(data));
    return Sentences{"The restore that was interrupted is finished now."};
  }
  // The lock comes first where it changes nothing, so that no home starts during the survey.
  const auto role = role_of_folder(data);
  const bool can_lock = role && role.value() == "home";
  auto lock = can_lock ? lock_for_restore(data) : Result(std::unique_ptr<DataFolder>());
  HEARTH_TRY(lock);
  HEARTH_TRY_VALUE(folder, survey_folder(data));
  HEARTH_TRY_VALUE(backup, backup_for(wish, folder));
  if (!can_lock) {
    lock = lock_for_restore(data);
    HEARTH_TRY(lock);
  }
  return Restoration(wish, std::move(folder), std::move(backup)).run();
}

Result<std::string> salvage_log(const fs::path& data) {
  const auto lock = DataFolder::open_existing(data, "home");
  HEARTH_TRY(lock);
  HEARTH_TRY_VALUE(folder, survey_folder(data));
  if (!folder.can_be_salvaged()) {
    return Error{ErrorCode::log_corrupt, "more than the catalogue is damaged"};
  }
  const bool has_catalogue = folder.intact.contains(catalogue_stream);
  const auto backup =
      has_catalogue ? std::nullopt : first_good_backup(backups_of(data), folder.home);
  const auto replace_log = [&]() -> Result<fs::path> {
    HEARTH_TRY_VALUE(staged, begin_replacement(data));
    HEARTH_TRY(build_log(staged, folder, folder.intact, backup));
    HEARTH_TRY(has_catalogue ? Result<void>() : draw_id_salt(staged));
    folder.log.reset();
    return commit_replacement(data, {"log"});
  };
  const auto aside = replace_log();
  if (!aside) {
    folder.log.reset();
    abandon_replacement(data);
    return aside.error();
  }
  // The sentence is logged, so it has no titles.
  const auto lost = lost_access(data);
  return fmt::format(
      "the log was damaged and has been repaired, with all playlists, favourites and logins{}{}; "
      "check the disk, and remove {} when all is well",
      has_catalogue ? ""
      : backup ? "; the catalogue is that of the backup of " + time_text(backup->header.made_at)
               : "; a scan rebuilds the catalogue",
      lost && lost.value().empty()
          ? ""
          : "; `hearth doctor` names the links, shares and persons that have lost their item",
      aside.value().string());
}

}  // namespace hearth::backup
