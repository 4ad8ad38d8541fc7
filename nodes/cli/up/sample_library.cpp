#include "nodes/cli/up/sample_library.hpp"

#include "messages/base/result.hpp"
#include "nodes/cli/embedded_files.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

namespace hearth::cli::up {
namespace {

constexpr std::size_t sample_history_bytes_max = 1U << 20U;
constexpr int scan_look_pause_ms = 200;

}  // namespace

Result<void> make_sample_library(const std::filesystem::path& folder) {
  if (is_there(folder)) {
    return {};
  }
  const auto ffmpeg = sandbox::find_bundled_program("ffmpeg");
  const auto bash = sandbox::find_program("bash");
  if (ffmpeg.empty() || bash.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("the sample library is made with {}, which is missing: install it, or "
                             "name your own media with --media",
                             bash.empty() ? "bash" : "ffmpeg")};
  }
  write_stderr("Making the sample library of 200 MB. Only the first start does that.\n");
  // It gets its name when it is complete, so an interrupted start leaves no half library.
  const auto partial = folder.string() + ".part";
  std::error_code failed;
  std::filesystem::remove_all(partial, failed);
  auto environment = sandbox::own_environment();
  std::erase_if(environment, [](const std::string& each) { return each.starts_with("FFMPEG="); });
  environment.push_back("FFMPEG=" + ffmpeg);
  HEARTH_TRY_VALUE(script, sandbox::ChildProcess::spawn(
                               {bash, "-c", std::string(embedded_file("sample_library.sh")),
                                "sample_library.sh", partial},
                               {.errors = STDERR_FILENO}, std::move(environment),
                               sandbox::ChildSignals::shared));
  for (pollfd ended{script->descriptor(), POLLIN, 0}; !script->exit_status();) {
    ::poll(&ended, 1, -1);
  }
  if (script->exit_status() == 0) {
    std::filesystem::rename(partial, folder, failed);
  }
  if (!is_there(folder)) {
    std::filesystem::remove_all(partial, failed);
    return Error{ErrorCode::disk_failed,
                 fmt::format("the sample library could not be made in {}: it needs 250 MB, and an "
                             "FFmpeg with libx264 and libmp3lame; or name your media with --media",
                             folder.string())};
  }
  return {};
}

Result<void> import_sample_history(const ApiClient& api, const std::filesystem::path& folder) {
  const auto file = folder / ".history.json";
  if (!is_there(file)) {
    return {};
  }
  HEARTH_TRY_VALUE(history, read_text_file(file, sample_history_bytes_max));
  HEARTH_TRY_VALUE(home, choose_home(api, ""));
  const auto path = "/homes/" + home;
  auto answer = api.get(path + "/scan");
  while (answer && number_at(answer.value(), "finished") == 0) {
    ::poll(nullptr, 0, scan_look_pause_ms);
    answer = api.get(path + "/scan");
  }
  HEARTH_TRY(answer);
  HEARTH_TRY(api.send("POST", path + "/personal", input::json_or_null<Json>(history)));
  std::error_code ignored;  // Importing it again adds nothing twice.
  std::filesystem::remove(file, ignored);
  return {};
}

}  // namespace hearth::cli::up
