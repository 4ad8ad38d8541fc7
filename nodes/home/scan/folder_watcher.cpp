#include "nodes/home/scan/folder_watcher.hpp"

#include "actors/library/names/text_folding.hpp"
#include "nodes/home/scan/cue_files.hpp"
#include "nodes/home/scan/descriptions.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/sidecars.hpp"
#include "nodes/home/scan/skip_rules.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth::home {

namespace {

constexpr Millis settle_quiet{250};
constexpr Millis settle_longest{750};      ///< Even if other changes keep coming.
constexpr Millis writer_patience{10'000};  ///< For a file that stays open without being written.
constexpr Millis deletion_memory{60'000};
constexpr std::size_t renames_max = 50'000;
constexpr std::size_t tracked_writes_max = 10'000;
constexpr int event_reads_max = 64;
constexpr std::uint32_t watched_events = IN_CREATE | IN_DELETE | IN_MOVE | IN_MODIFY | IN_ATTRIB |
                                         IN_CLOSE_WRITE | IN_DELETE_SELF | IN_MOVE_SELF |
                                         IN_ONLYDIR | IN_EXCL_UNLINK;

/// Setting only the mtime, as copying tools do last, raises IN_MODIFY with no close to follow.
bool is_backdated(const std::string& path) {
  constexpr int fat_resolution_s = 2;
  struct stat status {};
  return ::lstat(path.c_str(), &status) == 0 &&
         status.st_mtime < status.st_ctime - fat_resolution_s;
}

}  // namespace

FolderWatcher::FolderWatcher(std::string folder) : changed_{std::move(folder), {}} {}

void FolderWatcher::begin_walk(const ScanScope& scope) {
  ++walks_;
  if (!inotify_) {
    inotify_ = UniqueFd(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC));
  }
  is_complete_ = is_complete_ || scope.is_whole();
}

void FolderWatcher::watch(const std::string& path) {
  const int added =
      ::inotify_add_watch(inotify_.get(), join_path(changed_.folder, path).c_str(), watched_events);
  if (added >= 0) {
    watches_[added] = {path, walks_};
  } else if (errno != ENOENT) {
    is_complete_ = false;
  }
}

void FolderWatcher::watch_database(const std::string& folder, const std::string& path) {
  const int added = ::inotify_add_watch(inotify_.get(), folder.c_str(), watched_events);
  if (added >= 0) {
    watches_[added] = {path, walks_, true};
  } else if (errno == ENOSPC) {
    is_complete_ = false;
  }
}

void FolderWatcher::end_walk(const ScanScope& scope) {
  std::erase_if(watches_, [&](const auto& entry) {
    const bool is_stale = entry.second.walk != walks_ && scope.contains(entry.second.path);
    if (is_stale) {
      ::inotify_rm_watch(inotify_.get(), entry.first);
    }
    return is_stale;
  });
}

void FolderWatcher::read_events(Instant now) {
  alignas(inotify_event) std::array<char, 32768> buffer;
  for (int reads = 0; reads < event_reads_max; ++reads) {
    const auto got = ::read(inotify_.get(), buffer.data(), buffer.size());
    if (got <= 0) {
      return;
    }
    for (std::size_t at = 0; at < static_cast<std::size_t>(got);) {
      const auto* event = reinterpret_cast<const inotify_event*>(buffer.data() + at);
      on_event(event->wd, event->mask, event->len == 0 ? "" : event->name, now);
      at += sizeof(inotify_event) + event->len;
    }
  }
}

void FolderWatcher::on_event(int watch, std::uint32_t mask, std::string_view name, Instant now) {
  if ((mask & IN_Q_OVERFLOW) != 0) {
    writing_.clear();
    renamed_.clear();  // A write may have been lost.
    mark_changed({}, now);
  }
  const auto found = watches_.find(watch);
  if (found == watches_.end()) {
    return;
  }
  const auto& folder = found->second.path;
  if ((mask & IN_IGNORED) != 0) {
    watches_.erase(found);
  } else if (!name.empty() && found->second.is_of_database) {
    if (!name.ends_with("-shm")) {  // SQLite's readers write to it too.
      changed_by_database_.insert(folder);
    }
  } else if (!name.empty()) {
    on_entry(join_path(folder, name), mask, now);
  } else if ((mask & (IN_DELETE_SELF | IN_MOVE_SELF | IN_UNMOUNT)) != 0) {
    if (folder.empty()) {
      forget_deletion();
    }
    mark_changed(folder, now);
  }
}

void FolderWatcher::on_entry(const std::string& path, std::uint32_t mask, Instant now) {
  const auto name = split_path(path).second;
  const bool is_folder = (mask & IN_ISDIR) != 0;
  if (std::exchange(is_renaming_, false) && (mask & IN_MOVED_TO) != 0) {
    if (renamed_.size() >= renames_max) {
      renamed_.clear();
    }
    renamed_.insert(path);
  }
  is_renaming_ = (mask & IN_MOVED_FROM) != 0 && !is_folder && media_type_of(name) != nullptr &&
                 !written_.contains(path);
  if (!is_folder && media_type_of(name) == nullptr && !is_ignore_file(name) &&
      !is_lyrics_name(name) && !is_cue_name(name) && description_extension(name).empty()) {
    if ((mask & (IN_CREATE | IN_DELETE | IN_MOVE)) != 0) {  // It is counted, and may be a symlink.
      mark_changed(path, now);
    }
    return;
  }
  if ((mask & IN_DELETE) != 0) {
    last_deleted_ = path;
    deletion_counts_until_ = now + deletion_memory;
  } else if ((mask & IN_MOVED_FROM) != 0) {
    forget_deletion();
  }
  if (!is_folder && (mask & IN_MODIFY) != 0 && writing_.size() < tracked_writes_max) {
    if (written_.size() >= tracked_writes_max) {
      written_.clear();
    }
    written_.insert(path);
    writing_[path] = now;
    return;
  }
  if ((mask & IN_ATTRIB) == 0) {
    writing_.erase(path);
  }
  mark_changed(path, now);
}

void FolderWatcher::mark_changed(const std::string& path, Instant now) {
  first_change_ = changed_.paths.empty() ? now : first_change_;
  last_change_ = now;
  changed_.add(path);
}

std::optional<Instant> FolderWatcher::settles_at() const {
  if (changed_.paths.empty()) {
    return std::nullopt;
  }
  return std::min(last_change_ + settle_quiet, first_change_ + settle_longest);
}

std::optional<ScanScope> FolderWatcher::take_settled(Instant now) {
  std::erase_if(writing_, [&](const auto& file) {
    const auto quiet = now - file.second;
    const bool has_paused =
        quiet >= writer_patience ||
        (quiet >= settle_quiet && is_backdated(join_path(changed_.folder, file.first)));
    if (has_paused) {
      mark_changed(file.first, now);
    }
    return has_paused;
  });
  if (now >= databases_due_at_) {
    for (const auto& path : std::exchange(changed_by_database_, {})) {
      mark_changed(path, now);
    }
  }
  if (now < settles_at().value_or(Instant::max())) {
    return std::nullopt;
  }
  auto scope = changed_;
  add_dependents(scope);
  changed_.paths.clear();
  return scope;
}

/// Adds the media whose cover, subtitles, descriptions or ignore rules may have changed.
void FolderWatcher::add_dependents(ScanScope& scope) const {
  PathSet film_folders;
  PathSet song_folders;
  PathSet photo_folders;
  for (const auto& path : changed_.paths) {
    const auto [folder, name] = split_path(path);
    const auto [above, folder_name] = split_path(folder);
    if (is_ignore_file(name) || is_artwork_folder(name) || is_cover_path(path)) {
      scope.add(std::string(is_artwork_folder(folder_name) ? above : folder));
    }
    if (is_lyrics_name(name)) {
      film_folders.emplace(folder);
      song_folders.emplace(folder);
    }
    if (folder_name == "PLAYLIST" || name == "PLAYLIST") {  // It orders the clips of a Blu-ray.
      scope.add(std::string(name == "PLAYLIST" ? folder : above));
    }
    if (is_series_nfo(name) || is_cue_name(name)) {
      scope.add(std::string(folder));
    } else if (!description_extension(name).empty()) {
      film_folders.emplace(folder);
      photo_folders.emplace(folder);
    }
    const auto* type = media_type_of(name);
    if (is_subtitle_folder(name) || (type != nullptr && type->prober != Prober::tags)) {
      film_folders.emplace(folder);
    }
    for (const auto place : {folder, above}) {
      if (is_subtitle_folder(split_path(place).second)) {
        film_folders.emplace(split_path(place).first);
      }
    }
  }
  for (const auto& folder : film_folders) {
    std::error_code error;
    for (std::filesystem::directory_iterator at(join_path(scope.folder, folder), error), end;
         !error && at != end; at.increment(error)) {
      if (const auto name = split_path(at->path().native()).second;
          is_film_name(name) || (song_folders.contains(folder) && is_song_name(name)) ||
          (photo_folders.contains(folder) && is_photo_name(name))) {
        scope.add(join_path(folder, name));
      }
    }
  }
}

}  // namespace hearth::home
