#include "nodes/home/roles/part_options.hpp"

#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/host_zone.hpp"
#include "nodes/home/roles/index_port.hpp"
#include "nodes/home/scan/folder_overlap.hpp"
#include "nodes/home/setup/folder_picker.hpp"

#include <algorithm>
#include <unistd.h>
#include <utility>

namespace hearth::cli {

HomeSettings settings_of(const HomeOptions& options, home::RevocationPort revocations) {
  auto folders = home::without_overlaps(options.media);
  HomeSettings settings{.name = options.name,
                        .media_folders = std::move(folders.scanned),
                        .revocations = std::move(revocations)};
  settings.offline_grace = options.offline_grace;
  settings.library.index = index_port(options.node.data / "cache");
  settings.library.covered = std::move(folders.covered);
  auto zone = host_zone();
  settings.library.zone = std::move(zone.offset);
  if (auto& program = settings.library.index.program; !program.empty()) {
    program += zone.name;  // The saved index has the months and the order of one zone.
  }
  return settings;
}

home::ScannerOptions scanner_options(const HomeOptions& options) {
  home::ScannerOptions scan;
  scan.progress_bar = !options.node.is_embedded && ::isatty(STDERR_FILENO) != 0;
  scan.follow_symlinks = options.follow_symlinks;
  scan.sweep_period = options.sweep_period;
  scan.scratch = options.node.data.string();
  scan.leads_outside = [data = options.node.data, given = options.media_roots,
                        are_fixed = !fixing_origin(options.media_roots_origin).empty()](
                           const std::filesystem::path& folder) {
    return std::ranges::count(added_folders(data), folder) != 0 &&
           setup::leads_out_of_roots(folder, are_fixed ? given : media_roots(data));
  };
  return scan;
}

home::StreamServerOptions stream_options(const HomeOptions& options,
                                         std::shared_ptr<media::SlowFilms> slow_films) {
  home::StreamServerOptions streams;
  streams.content.transcode.slow_films = std::move(slow_films);
  streams.content.cache_folder = options.node.data / "cache";
  streams.content.cache_bytes_max = options.cache_bytes;
  streams.content.transcode.ffmpeg = options.ffmpeg;
  streams.content.transcode.jobs_max = options.transcode_jobs;
  return streams;
}

}  // namespace hearth::cli
