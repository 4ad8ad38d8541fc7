#include "nodes/home/setup/backup_routes.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/daily_backup.hpp"
#include "nodes/home/backup/restore.hpp"
#include "nodes/home/media/serve_archive.hpp"
#include "nodes/home/setup/folder_answers.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <fcntl.h>
#include <nlohmann/json.hpp>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace hearth::setup {
namespace {

namespace fs = std::filesystem;

nlohmann::ordered_json backups_json(const fs::path& data) {
  const auto folder = backup::backup_folder(data);
  auto backups = nlohmann::ordered_json::array();
  // While the disk is away, those from before it was chosen can still be restored by name.
  for (const auto& [path, header] :
       is_there(folder) ? backup::backups_of(data) : backup::list_backups({data / "backups"})) {
    std::error_code unknown;
    const auto size = fs::file_size(path, unknown);
    backups.push_back({{"path", folder_text(path)}, {"bytes", unknown ? 0 : size}});
    if (header) {
      backups.back()["madeAt"] = time_text(header->made_at);
    }
  }
  const bool is_default = folder == data / "backups";
  return {{"folder", folder_text(folder)},
          {"isInDataFolder", is_default},
          {"isFolderMissing", !is_default && !is_there(folder)},
          {"backups", std::move(backups)}};
}

Result<std::string> path_in_body(const http::Request& request) {
  HEARTH_TRY_VALUE(body,
                   gateway::json_body(request, {{"path", gateway::JsonMember::Type::text, true}}));
  return body.value("path", "");
}

/// The setup link has the rights of the local token, but crosses a network without encryption.
bool refuses_setup_link(const http::ExchangePtr& exchange) {
  if (exchange->request().is_lan) {
    exchange->respond(
        http::problem_of({ErrorCode::not_allowed,
                          "a backup holds the home's keys: do this on the home's computer"}));
  }
  return exchange->request().is_lan;
}

/// Only such a home may become another one. The restore also checks that it has nothing personal.
bool may_be_replaced(const SetupStatus& status) {
  return status.is_first_run && status.state != JoinState::done;
}

Result<fs::path> backup_to_restore(const std::string& typed, const SetupStatus& status,
                                   const NodeId& home) {
  HEARTH_TRY_VALUE(file, typed_path(typed, user_places().home));
  std::error_code ignored;
  if (status.is_first_run && fs::is_directory(file, ignored)) {
    HEARTH_TRY_VALUE(newest, backup::newest_backup_below(file));
    file = newest;
  }
  if (!fs::is_regular_file(file, ignored)) {
    return Error{ErrorCode::value_invalid,
                 folder_text(file) + " is no file: give the path of a backup"};
  }
  HEARTH_TRY_VALUE(read, backup::read_backup(file));
  if (read.header.home != home && !may_be_replaced(status)) {
    return Error{ErrorCode::value_invalid,
                 "this is a backup of another home: to put that home in the place of this one, "
                 "stop Hearth, move " +
                     folder_text(status.data) + " aside, and run `" +
                     restore_command(status.data, file) + "`"};
  }
  return file;
}

}  // namespace

BackupRoutes::BackupRoutes(const RunningHome& home, HomeSetup& setup)
    : home_(home),
      setup_(setup),
      disk_(home.loop, folder_patience),
      verifier_(home.loop, std::chrono::minutes(5)),
      changes_(home.loop) {}

void BackupRoutes::show(const http::ExchangePtr& exchange) {
  // Asked before the folder is read, so that a backup which has ended is in the list.
  const bool is_running = home_.backups.is_running();
  const auto problems = home_.backups.checks().front().problems;
  const auto status = setup_.status();
  read_disk<nlohmann::ordered_json>(
      disk_, exchange, [data = status.data] { return backups_json(data); },
      [exchange, is_running, problems,
       fixed_by = status.backup_folder_fixed_by](const nlohmann::ordered_json& listed) {
        auto json = listed;
        json["running"] = is_running;
        if (!problems.empty()) {
          json["problem"] = problems.front();
        }
        if (!fixed_by.empty()) {
          json["folderFixedBy"] = fixed_by;
        }
        exchange->respond(fresh_json(json));
      });
}

void BackupRoutes::back_up(const http::ExchangePtr& exchange) const {
  home_.backups.back_up_now();
  exchange->respond(fresh_json({{"running", true}}, 202));
}

void BackupRoutes::choose_folder(const http::ExchangePtr& exchange) {
  const auto status = setup_.status();
  if (!status.backup_folder_fixed_by.empty()) {
    exchange->respond(refuse_fixed("backup_folder_fixed", status.backup_folder_fixed_by));
    return;
  }
  const auto choose = [this](const fs::path& folder) {
    auto done = home_.backups.choose_folder(folder);
    if (!done && done.error().code != ErrorCode::disk_full) {
      done = Error{ErrorCode::value_invalid,
                   done.error().detail + ": choose a folder in which Hearth may write"};
    }
    return done ? http::Response{204, {}, {}} : http::problem_of(done.error());
  };
  read_disk<fs::path>(
      disk_, exchange,
      [typed = path_in_body(exchange->request()), status]() -> Result<fs::path> {
        HEARTH_TRY(typed);
        if (typed.value().empty()) {
          return status.data / "backups";
        }
        HEARTH_TRY_VALUE(folder,
                         folder_for_backups(typed.value(), user_places().home, status.data));
        HEARTH_TRY(check_backups_outside(status.folders, folder, own_folders(status.data)));
        return folder;
      },
      [this, exchange, choose](const fs::path& folder) {
        changes_.answer(exchange, [choose, folder] { return choose(folder); });
      });
}

void BackupRoutes::download(const http::ExchangePtr& exchange) {
  if (refuses_setup_link(exchange)) {
    return;
  }
  const auto open = [path = path_in_query(exchange->request()),
                     data = setup_.status().data]() -> Result<Download> {
    const auto backups = backup::backups_of(data);
    const auto listed = std::ranges::find_if(backups, [&path](const auto& each) {
      return path && folder_text(each.path) == path.value();
    });
    if (listed == backups.end()) {
      return Error{ErrorCode::not_found, "this is none of the home's backups: choose a listed one"};
    }
    auto file = std::make_shared<UniqueFd>(::open(listed->path.c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status {};
    if (!*file || ::fstat(file->get(), &status) != 0) {
      return file_error(errno, listed->path, "cannot read");
    }
    return Download{std::move(file), folder_text(listed->path.filename()),
                    static_cast<std::uint64_t>(status.st_size)};
  };
  read_disk<Download>(disk_, exchange, open, [this, exchange](const Download& download) {
    http::Response head;
    head.fields.set("content-type", "application/octet-stream");
    head.fields.set("content-disposition", media::attachment_field(download.name));
    head.fields.set("cache-control", "no-store");
    exchange->begin(std::move(head), download.bytes_left);
    if (exchange->request().method != "HEAD") {
      send_rest(exchange, download);
    }
  });
}

void BackupRoutes::send_rest(const http::ExchangePtr& exchange, Download download) {
  constexpr std::uint64_t chunk_bytes_max = 1U << 20U;
  const auto wanted = std::min(download.bytes_left, chunk_bytes_max);
  if (wanted == 0) {
    return;
  }
  const auto read = [file = download.file, wanted] {
    Bytes chunk(static_cast<std::size_t>(wanted));
    const auto count = ::read(file->get(), chunk.data(), chunk.size());
    chunk.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    return chunk;
  };
  disk_.read<Bytes>(read, [this, exchange, rest = std::move(download)](const Bytes* chunk) mutable {
    if (chunk == nullptr || chunk->empty()) {
      exchange->abort();
      return;
    }
    rest.bytes_left -= chunk->size();
    exchange->write(*chunk, [this, exchange, rest] { send_rest(exchange, rest); });
  });
}

void BackupRoutes::restore(const http::ExchangePtr& exchange) {
  if (refuses_setup_link(exchange)) {
    return;
  }
  read_disk<fs::path>(
      verifier_, exchange,
      [typed = path_in_body(exchange->request()), status = setup_.status(), id = home_.id] {
        auto file = typed ? backup_to_restore(typed.value(), status, id) : typed.error();
        return file || !typed ? file : Error{ErrorCode::value_invalid, file.error().detail};
      },
      [this, exchange](const fs::path& file) {
        nlohmann::ordered_json json{{"state", "working"}};
        if (may_be_replaced(setup_.status())) {  // A browser's cookie ends with the home's keys.
          json["loginUrl"] = "/login?token=" + percent_encoded(home_.token);
        }
        const auto begun = setup_.restore(file);
        exchange->respond(begun ? fresh_json(json, 202) : http::problem_of(begun.error()));
      });
}

void BackupRoutes::show_restore(const http::ExchangePtr& exchange) const {
  constexpr std::array state_names{"idle", "working", "done", "failed"};
  const auto status = setup_.status();
  exchange->respond(
      fresh_json({{"state", state_names.at(static_cast<std::size_t>(status.restore_state))},
                  {"report", status.restore_report}}));
}

}  // namespace hearth::setup
