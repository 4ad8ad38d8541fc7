#include "nodes/home/scan/folder_overlap.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "nodes/common/support/program/blocking_pool.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/scan/folder_listing.hpp"

#include <algorithm>
#include <future>
#include <utility>
#include <variant>

namespace hearth::home {
namespace {

namespace fs = std::filesystem;

/// A start waits at most twice this long for a share that hangs.
constexpr Millis overlap_timeout{1000};

struct ResolvedFolder {
  std::string name;
  std::string real;  ///< Without symlinks, and with a final slash.
};

/// Whether a scan of `root` lists its folder `below`. An owner gets back what other programs hide
/// by adding its folder, so this is false if a rule hides any kind of file there.
bool scan_reaches(const std::string& root, const fs::path& below) {
  auto rules = Exclusions::above(root);
  const auto read = [&root](const std::string& file) {
    return read_exclusion_file(root, file, false);
  };
  std::string path;
  for (auto next = below.begin();; path = join_path(path, (next++)->native())) {
    const auto opened = open_media_folder(root, path);
    const auto* fd = std::get_if<UniqueFd>(&opened);
    auto listing = fd == nullptr ? std::nullopt : read_listing(fd->get(), [] { return false; });
    const auto own = listing ? rules.enter(path, *listing, read) : std::nullopt;
    if (!listing || !own || !own->reason_for_folder().empty() || own->is_in_takeout_bin() ||
        is_wastebasket(path, listing->folders)) {
      return false;
    }
    rules = *own;
    if (next == below.end()) {
      return rules.reason_for("any", false, Hides::music).empty() &&
             rules.reason_for("any", false, Hides::photos).empty();
    }
    HiddenPlaces hidden;
    drop_skipped(path, *listing, rules, hidden);
    if (std::ranges::count(listing->folders, next->native()) == 0 ||
        join_path(root, path).contains(".photoslibrary")) {
      return false;
    }
  }
}

std::map<std::string, LibraryPlace> covered_among(std::vector<ResolvedFolder> folders) {
  std::ranges::stable_sort(folders, {}, &ResolvedFolder::real);  // Outer ones come first.
  std::map<std::string, LibraryPlace> covered;
  for (auto inner = folders.begin(); inner != folders.end(); ++inner) {
    for (auto outer = folders.begin(); outer != inner; ++outer) {
      if (outer->name == inner->name || covered.contains(outer->name) ||
          !inner->real.starts_with(outer->real)) {
        continue;
      }
      const auto below = fs::path(inner->real.substr(outer->real.size())).parent_path();
      if (below.empty() || scan_reaches(outer->name, below)) {
        covered.try_emplace(inner->name, outer->name, below.string());
      }
    }
  }
  return covered;
}

/// Leaves out the folders that are missing, or whose disk does not answer in time.
std::vector<ResolvedFolder> resolve_in_time(const std::vector<std::string>& media) {
  const BlockingPool pool(media.size(), Millis{0});
  std::vector<std::future<ResolvedFolder>> lookups;
  lookups.reserve(media.size());
  for (const auto& folder : media) {
    std::packaged_task lookup([folder](std::any& /*kept*/) {
      std::error_code missing;
      return ResolvedFolder{folder, fs::canonical(folder, missing) / ""};
    });
    lookups.push_back(lookup.get_future());
    pool.post(std::move(lookup));
  }
  std::vector<ResolvedFolder> resolved;
  for (const auto deadline = steady_now() + overlap_timeout; auto& lookup : lookups) {
    if (lookup.wait_until(deadline) == std::future_status::ready) {
      resolved.push_back(lookup.get());
    }
  }
  std::erase_if(resolved, [](const ResolvedFolder& each) { return each.real.empty(); });
  return resolved;
}

}  // namespace

ScannedFolders without_overlaps(const std::vector<fs::path>& media) {
  ScannedFolders folders{{media.begin(), media.end()}, {}};
  if (media.size() < 2) {
    return folders;
  }
  const auto resolved = resolve_in_time(folders.scanned);
  std::packaged_task search([resolved](std::any& /*kept*/) { return covered_among(resolved); });
  auto covered = search.get_future();
  const BlockingPool pool(1, Millis{0});
  pool.post(std::move(search));
  if (covered.wait_for(overlap_timeout) == std::future_status::ready) {
    folders.covered = covered.get();
  }
  std::erase_if(folders.scanned, [&](const auto& name) { return folders.covered.contains(name); });
  return folders;
}

std::optional<LibraryPlace> place_among(const std::string& folder,
                                        const std::vector<std::string>& media) {
  std::error_code missing;
  const auto real = (fs::canonical(folder, missing) / "").string();
  if (missing) {
    return std::nullopt;
  }
  // Only a folder on the way to `folder` can cover it, and those have just answered.
  auto around = resolve_in_time(media);
  std::erase_if(around, [&](const ResolvedFolder& each) { return !real.starts_with(each.real); });
  const auto covered = covered_among(std::move(around));
  return covered.contains(folder) ? covered.at(folder) : LibraryPlace{folder, {}};
}

}  // namespace hearth::home
