#include "nodes/drills/stress/track_set.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/home/scan/media_file.hpp"

#include <algorithm>
#include <cerrno>

namespace hearth::stress {

TrackSet::~TrackSet() {
  std::error_code ignored;
  for (const auto& track : tracks_) {
    std::filesystem::remove(folder_ / track.scanned.file.path, ignored);
  }
  std::filesystem::remove(folder_, ignored);
}

Result<void> TrackSet::write(std::uint64_t bytes_each) {
  HEARTH_TRY(make_folder(folder_));
  for (const std::string title : {"North", "East", "South", "West"}) {
    auto& track = tracks_.emplace_back();
    const auto name = title + ".flac";
    const auto path = folder_ / name;
    track.scanned.file.path = name;
    track.content.resize(bytes_each);
    seal::random_bytes(track.content);
    HEARTH_TRY(write_file(path, track.content, 0600));
    struct stat status {};
    if (::stat(path.c_str(), &status) != 0) {
      return file_error(errno, path, "cannot read");
    }
    const auto identity = home::identity_of(status);
    track.scanned.file = {folder(), name, false, identity.size, identity.mtime_ns, identity.inode};
    auto& item = track.scanned.item;
    item.kind = home::ItemKind::audio;
    item.title = title;
    item.size = identity.size;
    item.mime = "audio/flac";
    item.extension = "flac";
  }
  return {};
}

home::ScanBatch TrackSet::batch(std::uint64_t run) const {
  home::ScanBatch batch;
  batch.run = run;
  batch.progress = {home::ScanState::scanning, tracks_.size(), tracks_.size()};
  for (const auto& track : tracks_) {
    batch.probed.push_back(track.scanned);
  }
  return batch;
}

home::ScanFinished TrackSet::finished(std::uint64_t run) const {
  home::ScanFinished finished;
  finished.run = run;
  finished.progress = {home::ScanState::idle, tracks_.size(), tracks_.size()};
  for (const auto& track : tracks_) {
    finished.seen.push_back(home::item_id_of(folder(), track.scanned.file.path));
  }
  std::sort(finished.seen.begin(), finished.seen.end());
  return finished;
}

}  // namespace hearth::stress
