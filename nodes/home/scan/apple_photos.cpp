#include "nodes/home/scan/apple_photos.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "nodes/common/import/database_export.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/media_file.hpp"

#include <algorithm>
#include <chrono>
#include <sys/stat.h>
#include <utility>

namespace hearth::home {

namespace {

namespace fs = std::filesystem;

/// A database that keeps changing is read for at most 5% of the time.
constexpr int pause_per_reading = 20;
/// Linux takes the times of files from a coarse clock, so two writes this close may share one.
constexpr Millis file_time_tick{20};

fs::file_type type_at(const fs::path& path) {
  std::error_code unknown;
  return fs::symlink_status(path, unknown).type();
}

bool has_library_name(std::string_view path) {
  return path.ends_with("library") && path.find('.') != std::string_view::npos &&
         is_one_of(path.substr(path.rfind('.') + 1),
                   "photoslibrary photolibrary migratedphotolibrary aplibrary");
}

/// The file may not exist. Since macOS 10.15 a library has `originals`, and a photos.db that lacks
/// the assets. The others are those of older versions of Photos, iPhoto and Aperture.
fs::path database_of(const fs::path& library) {
  auto newest = library / "database/Photos.sqlite";
  if (type_at(newest) != fs::file_type::not_found ||
      type_at(library / "originals") == fs::file_type::directory) {
    return newest;
  }
  for (const auto* older : {"database/photos.db", "database/apdb/Library.apdb",
                            "Database/apdb/Library.apdb", "Database/Library.apdb"}) {
    if (type_at(library / older) != fs::file_type::not_found) {
      return library / older;
    }
  }
  return newest;
}

/// A copy, or the mount point in a container, may lack the name of a library.
bool is_apple_library(const fs::path& folder) {
  return has_library_name(folder.native()) ||
         ((type_at(folder / "originals") == fs::file_type::directory ||
           type_at(folder / "Masters") == fs::file_type::directory) &&
          type_at(database_of(folder)) == fs::file_type::regular);
}

/// A hash of the sizes and times of a database and its log. Zero if one has only just changed.
std::uint64_t state_of_database(const fs::path& database) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  auto hash = stable_hash(database.native());
  for (const auto* suffix : {"", "-wal"}) {
    struct stat status {};
    static_cast<void>(::lstat((database.native() + suffix).c_str(), &status));
    const auto changed_ns = nanoseconds_of(status.st_ctim);
    if (const std::chrono::nanoseconds changed(changed_ns);
        changed <= now && changed > now - file_time_tick) {
      return 0;
    }
    for (const std::int64_t part : {status.st_size, nanoseconds_of(status.st_mtim), changed_ns}) {
      hash = stable_hash(hash, part);
    }
  }
  return hash | 1U;
}

/// Counts up to `wanted` of the originals that are not hidden. Their companions have a "_".
std::uint64_t count_originals(const fs::path& library, const ApplePlace& top,
                              std::uint64_t wanted) {
  std::uint64_t count = 0;
  std::error_code error;
  for (fs::recursive_directory_iterator each(library / "originals", error), end;
       !error && each != end && count < wanted; each.increment(error)) {
    const auto name = each->path().filename().string();
    count += each.depth() == 1 && !name.contains('_') && !top.hides(name, false) ? 1U : 0U;
  }
  return count;
}

}  // namespace

std::string missing_originals_text(std::uint64_t count) {
  return "the library lacks the originals of " + std::to_string(count) +
         " of its photos and videos: in the iCloud settings of Photos, choose "
         "Download Originals to this Mac";
}

ApplePlace ApplePlace::below(std::string_view path) const {
  return assets ? ApplePlace{assets, join_path(folder, caseless(path))} : ApplePlace{};
}

bool ApplePlace::hides(std::string_view name, bool is_folder) const {
  if (!assets || is_folder) {
    return assets && folder.empty() && !is_one_of(caseless(name), "originals masters");
  }
  const auto has = [this](std::string_view place, std::string_view stem) {
    const auto found = assets->find(place);
    return found != assets->end() && found->second.contains(stem);
  };
  // The video of a Live Photo is UUID_3.mov, and a RAW file is UUID_4.cr2.
  const auto stem = caseless(name_stem(name));
  const auto suffix = stem.find('_');
  return has(folder, stem) || has({}, std::string_view(stem).substr(0, suffix));
}

AppleLibraries::AppleLibraries(fs::path scratch, FolderWatcher& watcher,
                               std::function<bool()> stopped)
    : scratch_(std::move(scratch)), watcher_(watcher), stopped_(std::move(stopped)) {}

void AppleLibraries::begin_walk(const ScanScope& scope) {
  std::erase_if(readings_, [](const auto& each) { return !each.second.was_met; });
  for (auto& [path, reading] : readings_) {
    reading.was_met = !scope.reaches(path);
  }
}

Result<ApplePlace> AppleLibraries::enter(const StartScan& order, const std::string& path,
                                         const FolderListing& listing, bool may_lie_inside) {
  const auto has_folder = [&listing](std::string_view name) {
    return std::ranges::binary_search(listing.folders, name);
  };
  // An empty folder may be the mount point of a missing drive, whose items have to stay.
  if ((listing.files.empty() && listing.folders.empty()) ||
      !(may_lie_inside || has_library_name(path) || has_folder("originals") ||
        has_folder("Masters"))) {
    return ApplePlace{};
  }
  const fs::path named = join_path(order.scope.folder, path);
  std::error_code unknown;
  const auto resolved = fs::canonical(named, unknown);
  const auto& folder = unknown ? named : resolved;
  auto library = folder;
  for (; !is_apple_library(library); library = library.parent_path()) {
    if (!may_lie_inside || !library.has_relative_path()) {
      return ApplePlace{};
    }
  }
  const auto database = database_of(library);
  watcher_.watch_database(library, path);
  watcher_.watch_database(database.parent_path(), path);
  auto& reading = readings_[path];
  reading.was_met = true;
  const auto state = state_of_database(database);
  const bool may_succeed_now =
      !reading.assets &&
      (order.is_requested || reading.assets.error().code != ErrorCode::value_invalid);
  if (state == 0 || state != reading.database_state || may_succeed_now) {
    const auto begun = std::chrono::steady_clock::now();
    // Early versions of iPhoto have no such database.
    const bool has_none =
        library.extension() != ".photoslibrary" && type_at(database) == fs::file_type::not_found;
    reading = has_none ? Reading{std::make_shared<const HiddenAssets>()} : read(database);
    reading.database_state = state;
    const auto now = std::chrono::steady_clock::now();
    watcher_.defer_databases(now + (now - begun) * pause_per_reading);
    if (!order.scope.contains(path)) {
      watcher_.mark_changed(path, now);  // This walk applies it to only a part of the library.
    }
  }
  HEARTH_TRY(reading.assets);
  ApplePlace top{reading.assets.value()};
  if (folder != library) {
    return top.below(folder.lexically_relative(library).native());
  }
  top.missing_originals = reading.shown - count_originals(library, top, reading.shown);
  return top;
}

AppleLibraries::Reading AppleLibraries::read(const fs::path& database) const {
  const auto listed = moving::assets_of_apple_photos(database, scratch_, stopped_);
  if (!listed) {
    return {listed.error()};
  }
  HiddenAssets assets;
  for (const auto& each : listed.value().hidden) {
    const auto [folder, name] = split_path(each);
    assets[caseless(folder)].insert(caseless(name_stem(name)));
  }
  return {.assets = std::make_shared<const HiddenAssets>(std::move(assets)),
          .shown = listed.value().shown};
}

}  // namespace hearth::home
