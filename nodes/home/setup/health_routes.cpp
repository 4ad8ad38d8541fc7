#include "nodes/home/setup/health_routes.hpp"

#include "nodes/common/http/serve.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/dlna/permanent_server.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/setup/folder_answers.hpp"
#include "nodes/home/setup/upkeep.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

namespace hearth::setup {
namespace {

constexpr Millis backup_disk_patience{2000};
constexpr Millis doctor_patience{90'000};
constexpr std::size_t doctor_requests_max = 64;

struct HouseholdWords {
  std::string_view check;  ///< The name of a health check, or of a step of `hearth doctor`.
  std::string_view summary;
};

constexpr std::string_view server_is_away =
    "The home cannot reach its server, so playing from elsewhere may fail. Check its internet "
    "connection.";

constexpr auto household_words = std::to_array<HouseholdWords>({
    {"backup", "Backups are failing. Check that the backup disk is connected and has room."},
    {"backup-disk", "The disk for backups is missing. Connect it before the next backup is due."},
    {"disk", "The home's computer has run out of space, so nothing new is saved. Make room on it."},
    {"folders", "A disk with your media is missing. Connect it, and its files play again."},
    {"original",
     "The home runs from a copy of its data, which may lack revocations. Check its phones and "
     "links, and confirm the copy on its computer."},
    {"address", "The home's address on the wifi has changed, so some phones may not find it."},
    {"network",
     "The home is in a network that you have not approved, so TVs do not find it there."},
    {"dlna-folders", "DLNA shows nothing until you choose which folders the family sees there."},
    {"dlna", "TVs and radios cannot find the home. Check its network connection."},
    {"conversion", "The home's computer was too slow to convert a film while it played."},
    {"setup", "The first run is not finished. Finish it on the home's computer."},
    {"kernel", "The system of the home's computer is too old to open media safely. Update it."},
    {"node-list", "The server's list of its machines is expiring. Tell the server's operator."},
    {"dns", server_is_away},
    {"ports", server_is_away},
    {"directory", server_is_away},
    {"reachable", server_is_away},
    {"super_peers", server_is_away},
    {"account", "The home's computer cannot use its account."},
    {"data", "The home's own data is damaged. Restore a backup on its computer."},
    {"choices", "The home could not read one of its saved settings. Check that setting."},
    {"clock", "The clock of the home's computer, or that of its server, is wrong. Set it."},
    {"device", "The home's computer cannot use its account."},
    {"home", "A home cannot be reached from everywhere. Check its network connection."},
    {"listing", "The library is empty. Add a folder with music, films or photos."},
    {"first-byte", "The home cannot read its media. Check that its disks are connected."},
    {"access", "A link, share or person has lost what it showed. Look through them under Family."},
    {"browsers", "The home's public address does not answer. Tell the server's operator."},
    {"converter", "The home cannot convert media, so some files may not play on some devices."},
    {"sleep", "The home's computer may go to sleep while something plays."},
    {"replaced", "A new version of Hearth is installed. It runs after the home has restarted."},
    {"upgrade",
     "The new version of Hearth cannot start, so the old one goes on. Install it again."},
    {"removed", "Hearth was removed from the home's computer, or moved. Install it again."},
});

nlohmann::ordered_json finding_json(const std::string& check, const std::string& detail) {
  const auto words = std::ranges::find(household_words, check, &HouseholdWords::check);
  const auto summary =
      words == household_words.end() ? "Something needs attention at the home." : words->summary;
  return {{"check", check}, {"summary", summary}, {"detail", detail}};
}

http::Response health_response(nlohmann::ordered_json findings, const UpkeepStatus& upkeep = {}) {
  nlohmann::ordered_json json{
      {"version", cli::version}, {"commit", cli::commit}, {"findings", std::move(findings)}};
  if (upkeep.newer) {
    json["newer"] = {{"version", upkeep.newer->version}, {"site", upkeep.newer->site}};
  }
  if (upkeep.can_restart) {
    json["canRestart"] = true;
  }
  return fresh_json(json);
}

/// The doctor tests the home from outside, and some of its steps block, so it is a child process.
http::Response doctor_response(const std::filesystem::path& data) {
  constexpr std::size_t report_bytes_max = 1U << 20U;
  const auto run =
      sandbox::run_program({companion_program("hearth"), "doctor", "--json", "--data", data},
                           sandbox::own_environment());
  if (!run) {
    return http::problem_of(run.error());
  }
  static_cast<void>(run.value().wait(doctor_patience));
  const auto report = input::json_or_null<nlohmann::json>(
      sandbox::last_bytes(run.value().output, report_bytes_max));
  if (!report.contains("steps")) {
    return http::problem_of({ErrorCode::timed_out,
                             "the check did not finish: try again, or run `hearth doctor` on the "
                             "home's computer"});
  }
  auto findings = nlohmann::ordered_json::array();
  for (const auto& step : report.at("steps")) {
    if (const auto status = step.value("status", ""); status == "warning" || status == "broken") {
      const auto has_remedy = step.contains("remedy") && step.at("remedy").is_string();
      findings.push_back(finding_json(
          step.value("step", ""),
          step.value("detail", "") + (has_remedy ? ": " + step.value("remedy", "") : "")));
    }
  }
  return health_response(std::move(findings));
}

}  // namespace

HealthRoutes::HealthRoutes(const RunningHome& home, std::filesystem::path data, Upkeep& upkeep)
    : home_(home),
      data_(std::move(data)),
      upkeep_(upkeep),
      backup_disk_(home.loop, backup_disk_patience),
      doctor_(home.loop, doctor_patience + folder_patience) {}

void HealthRoutes::show(const http::ExchangePtr& exchange) {
  http::serve(exchange, report());
}

/// A disk that does not answer gives no findings.
Task<HealthRoutes::OnDisk> HealthRoutes::read_on_disk() {
  const auto look = [data = data_] {
    const auto folder = backup::backup_folder(data);
    const bool is_found = folder == data / "backups" || is_there(folder);
    return OnDisk{is_found ? std::string() : folder_text(folder), choice_problems(data)};
  };
  return Task<OnDisk>::of_reply([&](const media::Reply<OnDisk>& reply) {
    backup_disk_.read<OnDisk>(
        look, [reply](const OnDisk* disk) { reply(disk != nullptr ? *disk : OnDisk()); });
  });
}

Task<http::Response> HealthRoutes::report() {
  upkeep_.refresh_release(Upkeep::release_age_shown);
  const auto disk = co_await read_on_disk();
  const bool lacks_dlna_folders = co_await home_.dlna.lacks_folders();
  auto known = nlohmann::ordered_json::array();
  bool has_backup_failed = false;
  const auto upkeep = upkeep_.status();
  auto checks = home_.health.checks();
  checks.insert(checks.end(), upkeep.problems.begin(), upkeep.problems.end());
  for (const auto& check : checks) {
    for (const auto& problem : check.problems) {
      known.push_back(finding_json(check.name, problem));
      has_backup_failed = has_backup_failed || check.name == "backup";
    }
  }
  if (!disk.missing_backups.empty() && !has_backup_failed) {
    known.push_back(
        finding_json("backup-disk", "the backup folder " + disk.missing_backups +
                                        " is missing: connect its disk, or choose another folder"));
  }
  for (const auto& problem : disk.choices) {
    known.push_back(finding_json("choices", problem));
  }
  if (const auto problem = home_.dlna.problem(); !problem.empty()) {
    known.push_back(finding_json(home_.dlna.needs_approval() ? "network" : "dlna", problem));
  }
  if (lacks_dlna_folders) {
    known.push_back(finding_json("dlna-folders", dlna::no_folders_problem));
  }
  const auto scan = co_await media::Library(home_.library, home_.id).show_scan();
  for (const auto& folder : scan.missing) {
    known.push_back(finding_json(
        "folders", "the media folder " + folder.path +
                       " is missing: connect its disk, or remove the folder in the settings"));
  }
  co_return health_response(std::move(known), upkeep);
}

void HealthRoutes::restart(const http::ExchangePtr& exchange) {
  if (!upkeep_.status().can_restart) {
    exchange->respond(http::problem(409, "no_new_program", "no new version waits for a restart"));
    return;
  }
  exchange->respond({204, {}, {}});
  upkeep_.request_restart();
}

void HealthRoutes::run_doctor(const http::ExchangePtr& exchange) {
  upkeep_.refresh_release(Upkeep::release_age_checked);
  if (waiting_.size() >= doctor_requests_max) {
    exchange->respond(http::problem_of({ErrorCode::overloaded, {}}));
    return;
  }
  waiting_.push_back(exchange);
  if (waiting_.size() == 1) {
    doctor_.read<http::Response>([data = data_] { return doctor_response(data); },
                                 [this](const http::Response* response) {
                                   for (const auto& each : std::exchange(waiting_, {})) {
                                     each->respond(response != nullptr ? *response : slow_disk());
                                   }
                                 });
  }
}

}  // namespace hearth::setup
