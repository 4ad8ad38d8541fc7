#include "nodes/cli/drill/init_command.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/drills/live/drafts.hpp"
#include "sim/drill/report.hpp"
#include "sim/program/check_command.hpp"
#include "sim/program/places.hpp"

#include <filesystem>
#include <fmt/format.h>

namespace hearth::sim {

DrillExit init_drills(const InitSettings& settings) {
  const auto cluster = drill::ask_outline(settings.data);
  if (!cluster) {
    say(cluster.error().detail);
    return DrillExit::usage;
  }
  const auto path_of = [&settings](const drill::Draft& draft) {
    return (std::filesystem::path(settings.output) / draft.file).lexically_normal().string();
  };
  auto drafts = drill::draft_drills(cluster.value());
  CheckSettings written;
  for (const auto& draft : drafts) {
    written.drills.push_back(path_of(draft));
  }
  drafts.push_back(drill::draft_inventory(cluster.value()));
  for (const auto& draft : drafts) {
    if (is_there(path_of(draft))) {
      say(fmt::format("nothing was written, because {} exists: name another folder with --output",
                      path_of(draft)));
      return DrillExit::usage;
    }
  }
  for (const auto& draft : drafts) {
    if (!write_file(path_of(draft), draft.text)) {
      return DrillExit::usage;
    }
  }
  // A cluster may have more regions or servers than a drill can hold.
  const auto checked = check_drills(written);
  if (checked == DrillExit::held) {
    fmt::print(
        "To predict one:\n"
        "  hearth drill run {0}\n"
        "To measure it, copy the files to the machine of a test account's gateway, and enter that "
        "under [probe]:\n"
        "  hearth drill run {0} --on {1} --observe --report out\n",
        mask_controls(drill::quoted(written.drills.front())),
        mask_controls(drill::quoted(path_of(drafts.back()))));
  }
  return checked;
}

}  // namespace hearth::sim
