#include "nodes/home/scan/folder_walk.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "nodes/home/scan/cue_files.hpp"
#include "nodes/home/scan/disc_playlist.hpp"
#include "nodes/home/scan/disk_status.hpp"
#include "nodes/home/scan/folder_listing.hpp"
#include "nodes/home/scan/hidden_media.hpp"
#include "nodes/home/scan/move_origins.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "nodes/home/scan/skip_rules.hpp"
#include "nodes/home/scan/song_files.hpp"
#include "nodes/home/scan/used_sidecars.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>
#include <utility>

namespace hearth::home {

namespace {

using Status = struct statx;

constexpr std::size_t walk_depth_max = 256;

class Walk {
 public:
  Walk(const StartScan& order, const WalkContext& context)
      : order_(order),
        root_(order.scope.folder),
        context_(context),
        is_present_(order.known.size()),
        origins_(order, context.watcher) {}

  Findings run() {
    auto& walked = found_.walked;
    if (context_.hung.contains("")) {
      walked.unreadable.emplace_back();
    } else if (context_.leads_outside && context_.leads_outside(root_)) {
      walked.leads_outside = true;
      unreadable({});
    } else {
      visit(nullptr, {}, Exclusions::above(root_));
    }
    confirm_moves(found_, is_present_);
    for (std::size_t i = 0; i < is_present_.size(); ++i) {
      if (!is_present_[i] && !order_.known[i].second.rejected) {
        walked.absent.push_back(order_.known[i].second.id);
      }
    }
    walked.run = order_.run;
    walked.is_emptied = !has_content_ && walked.unreadable.empty();
    std::sort(walked.arrived.begin(), walked.arrived.end());
    std::sort(walked.layout.begin(), walked.layout.end());
    return std::move(found_);
  }

 private:
  void visit(FoundFolder* parent, const std::string& path, const Exclusions& outer) {
    bool is_link = false;
    auto fd = open_folder(parent, path, is_link);
    if (!fd) {
      return;
    }
    context_.watcher.watch(path);
    auto listing = read_listing(fd.get(), context_.stopped);
    // A link to an empty folder may lead to the mount point of a missing drive.
    if (!listing || (is_link && listing->files.empty() && listing->folders.empty())) {
      unreadable(path);
      return;
    }
    if (parent != nullptr && is_wastebasket(path, listing->folders)) {
      context_.ledger.passed_over[path].system = 1;
      has_content_ = true;
      return;
    }
    auto& folder = add_folder(parent, path, fd.get(), *listing, is_link);
    auto exclusions = exclusions_in(path, *listing, outer);
    if (!exclusions) {
      unreadable(path);  // Listing it might show what the owner wants hidden.
      return;
    }
    if (const auto reason = exclusions->reason_for_folder(); !reason.empty()) {
      hide(path, {reason, true});
      return;
    }
    const auto apple = context_.apple.enter(order_, path, *listing, parent == nullptr || is_link);
    if (!apple) {  // Unlike an unreadable folder, it must not keep the items that it had.
      problem(path, apple_database);
      context_.ledger.details[path] = apple.error().detail;
      found_.walked.ignored.push_back(path);
      has_content_ = true;
      return;
    }
    if (const auto missing = apple.value().missing_originals; missing != 0) {
      problem(path, apple_originals);
      context_.ledger.details[path] = missing_originals_text(missing);
    }
    exclusions->enter_library(apple.value());
    take_files(folder, fd.get(), *listing, *exclusions);
    fd.reset();
    for (const auto& name : listing->folders) {
      if (const auto below = join_path(path, name); !order_.scope.reaches(below)) {
        has_content_ = true;
      } else if (context_.hung.contains(below)) {
        found_.walked.unreadable.push_back(below);
      } else if (!context_.stopped()) {
        visit(&folder, below, *exclusions);
      }
    }
  }

  UniqueFd open_folder(const FoundFolder* parent, const std::string& path, bool& is_link) {
    if (!fits(path) || static_cast<std::size_t>(std::ranges::count(path, '/')) >= walk_depth_max) {
      problem(path, "unreadable");
      return {};
    }
    std::error_code error;
    is_link = parent != nullptr && context_.follow_symlinks &&
              std::filesystem::is_symlink(join_path(root_, path), error);
    if (is_link && !may_follow(path)) {
      problem(path, "symlink");
      return {};
    }
    auto opened =
        open_media_folder(root_, path, is_link || (parent != nullptr && parent->disk.is_linked));
    if (auto* fd = std::get_if<UniqueFd>(&opened)) {
      return std::move(*fd);
    }
    const auto failure = std::get<OpenFailure>(opened);
    if (parent != nullptr && failure == OpenFailure::symlink) {
      problem(path, "symlink");
    } else if (parent == nullptr || failure != OpenFailure::vanished) {
      unreadable(path);
    }
    return {};
  }

  /// Refuses links to files, loops, and links to what is listed already.
  bool may_follow(const std::string& path) {
    context_.before_link(path);
    std::error_code error;
    const auto target = (std::filesystem::canonical(join_path(root_, path), error) / "").string();
    if (error) {
      found_.walked.unreadable.push_back(path);
      return false;
    }
    const auto overlaps = [&](const std::string& other) {
      return target.starts_with(other) || other.starts_with(target);
    };
    auto& followed = context_.ledger.link_targets;
    if (!std::filesystem::is_directory(target, error) ||
        overlaps((std::filesystem::canonical(root_, error) / "").string()) ||
        std::ranges::any_of(followed, [&](const auto& link) { return overlaps(link.second); })) {
      return false;
    }
    followed[path] = target;
    return true;
  }

  FoundFolder& add_folder(FoundFolder* parent, const std::string& path, int fd,
                          const FolderListing& listing, bool is_link) {
    Status status{};
    read_status(fd, "", status);
    auto& folder = found_.folders.emplace_back();
    folder.path = path;
    folder.parent = parent;
    folder.device = makedev(status.stx_dev_major, status.stx_dev_minor);
    folder.disk = parent == nullptr ? DiskState{} : parent->disk;
    folder.disk.is_linked = folder.disk.is_linked || is_link;
    if (parent != nullptr && parent->device == folder.device) {
      folder.has_stable_inodes = parent->has_stable_inodes;
      folder.is_remote = parent->is_remote;
    } else {
      folder.has_stable_inodes = has_stable_inodes(fd);
      folder.is_remote = !is_local_disk(fd);
      found_.is_remote = found_.is_remote || folder.is_remote;
    }
    if (!folder.disk.is_linked && is_mount_point(fd)) {
      folder.disk.mount_bytes = static_cast<std::uint16_t>(join_path(root_, path).size());
      found_.walked.mounts.push_back(path);
      if (parent != nullptr && listing.files.empty() && listing.folders.empty()) {
        found_.empty_mounts.insert(path);
      }
    }
    std::uint64_t content =
        paths_hash(listing.files) | (std::uint64_t{paths_hash(listing.folders)} << 32U);
    if (Status first{};
        !listing.files.empty() && read_status(fd, listing.files.front().c_str(), first)) {
      content += first.stx_size;
    }
    folder.disk.key = disk_key(status, folder, content);
    const auto* known = look_up(item_id_of(root_, path));
    note_key(known, folder.disk.key);
    folder.is_known = known != nullptr;
    folder.is_replaced = (parent != nullptr && parent->is_replaced) ||
                         (known != nullptr && known->disk.key != folder.disk.key);
    folder.is_unchanged = known != nullptr && known->disk == folder.disk;
    has_content_ = has_content_ || (parent != nullptr && folder.is_unchanged);
    return folder;
  }

  [[nodiscard]] std::optional<Exclusions> exclusions_in(const std::string& path,
                                                        const FolderListing& listing,
                                                        const Exclusions& outer) const {
    return outer.enter(path, listing, [&](const std::string& file) {
      auto text = read_exclusion_file(root_, file, context_.follow_symlinks);
      if (path.empty() && text == ExclusionText(OpenFailure::unreadable)) {
        problem(file, "unreadable");
      }
      return text;
    });
  }

  /// Lists a folder of subtitles or artwork.
  FolderListing list_aside(const std::string& path, bool is_linked, const Exclusions& outer) const {
    if (context_.hung.contains(path)) {
      return {};
    }
    const auto opened = open_media_folder(root_, path, is_linked);
    const auto* fd = std::get_if<UniqueFd>(&opened);
    auto listing = fd == nullptr ? std::nullopt : read_listing(fd->get(), context_.stopped);
    const auto own = listing ? exclusions_in(path, *listing, outer) : std::nullopt;
    if (!listing || !own || !own->reason_for_folder().empty()) {
      return {};
    }
    HiddenPlaces unused;
    drop_skipped(path, *listing, *own, unused);
    return std::move(*listing);
  }

  /// A hash of the size and the times of a file. Zero: it is empty or cannot be read.
  [[nodiscard]] std::uint64_t sidecar_state(const std::string& path) const {
    const auto whole = join_path(root_, path);
    Status status{};
    const bool is_usable = !context_.stopped() && read_status(AT_FDCWD, whole.c_str(), status) &&
                           S_ISREG(status.stx_mode) && status.stx_size != 0 &&
                           ::faccessat(AT_FDCWD, whole.c_str(), R_OK, AT_EACCESS) == 0;
    const auto written = stable_hash(status.stx_size, time_ns(status.stx_mtime));
    return is_usable ? stable_hash(written, time_ns(status.stx_ctime)) | 1U : 0;
  }

  PassedOver drop_unwanted(const std::string& path, FolderListing& listing,
                           const Exclusions& exclusions) {
    HiddenPlaces hidden;
    const auto passed = drop_skipped(path, listing, exclusions, hidden);
    for (const auto& [dropped, place] : hidden) {
      hide(dropped, place);
    }
    return passed;
  }

  void take_files(FoundFolder& folder, int fd, FolderListing& listing, const Exclusions& rules) {
    auto passed = drop_unwanted(folder.path, listing, rules);
    const SidecarDisk disk{
        [&](const std::string& path) { return list_aside(path, folder.disk.is_linked, rules); },
        [this](const std::string& path) { return sidecar_state(path) != 0; }};
    folder.cover = find_cover(folder.path, listing, disk);
    if (folder.cover.empty() && folder.parent != nullptr &&
        is_disc_folder(split_path(folder.path).second)) {
      folder.cover = folder.parent->cover;
    }
    const auto films = find_film_sidecars(folder.path, listing, disk);
    FolderDescriptions descriptions(
        folder.path, listing, folder.parent == nullptr ? std::string() : folder.parent->series_nfo,
        [this](const std::string& path) { return sidecar_state(path); });
    folder.series_nfo = descriptions.series_nfo();
    const auto read = [&](auto& path) { return read_cue_text(root_, path, folder.disk.is_linked); };
    descriptions.set_disc_playlist(main_playlist(folder.path, listing, disk, read));
    FolderCues cues(
        folder.path, listing, [this](auto& path) { return sidecar_state(path); }, read);
    const LyricsFiles lyrics(folder.path, listing, disk);
    const bool is_in_scope = order_.scope.contains(folder.path);
    const auto others = take_other_files(listing);
    HiddenMedia hidden(root_, rules, listing);
    for (const auto& name : listing.files) {
      has_content_ = true;
      const auto* type = media_type_of(name);
      FoundFile file{&folder, name, type, nullptr, nullptr};
      const bool is_wanted = is_in_scope || order_.scope.paths.contains(file.path());
      // A file outside the scope still decides which of the others count as skipped.
      if (context_.stopped() || (!is_wanted && others.empty() && type->prober != Prober::streams)) {
        continue;
      }
      if (type->prober == Prober::streams) {
        file.sidecars = std::make_unique<FilmSidecars>(films.at(film_key(file.name)));
      } else if (auto path = type->prober == Prober::tags ? lyrics.of(file.name) : "";
                 !path.empty()) {
        file.sidecars = std::make_unique<FilmSidecars>();
        file.sidecars->subtitle_paths.push_back(std::move(path));
      }
      file.descriptions = descriptions.of(file.name, *type, file.sidecars.get());
      used_.note(file);
      if (is_wanted && hidden.mark(file)) {
        hide(file.path(), {reason_for_hiding(file)});
      } else if (is_wanted) {
        take_file(std::move(file), fd, cues);
      }
    }
    listing.files = {};
    used_.count_unused(folder.path, others, passed, context_.ledger);
    if (passed != PassedOver{}) {
      context_.ledger.passed_over[folder.path] = passed;
    }
  }

  void take_file(FoundFile file, int fd, FolderCues& cues) {
    const bool is_song = file.type->prober == Prober::tags;
    file.cue_stamp = is_song ? cues.stamp() : 0;
    const auto path = file.path();
    Status status{};
    if (!read_status(fd, file.name.c_str(), status)) {
      if (errno != ENOENT) {
        unreadable(path);
      }
      return;
    }
    const auto place = item_id_of(root_, path);
    auto disk = file_state(status, *file.folder);
    file.known = look_up(place);
    if (context_.lookup != nullptr && file.type->prober == Prober::streams) {
      add_kept_files(*context_.lookup, {root_, path}, file.known, *file.descriptions);
    }
    disk.sidecars = file.sidecars_stamp();
    if (order_.known.empty()) {
      found_.walked.layout.push_back(stable_hash(path, status.stx_size));
    }
    note_key(file.known, disk.key);
    if (file.folder->is_replaced && is_rewritten(file, status)) {
      found_.walked.rewritten.push_back(file.known->id);
    }
    const auto fatal = context_.ledger.fatal.find(path);
    if (!S_ISREG(status.stx_mode)) {
      problem(path, "special");
    } else if (is_unchanged(file, status, disk)) {
      take_unchanged(file, place, disk);
    } else if (context_.watcher.is_being_written(path) &&
               (!order_.is_requested || file.known == nullptr)) {
      keep(file, place);  // The watcher will name it again.
    } else if (fatal != context_.ledger.fatal.end() && fatal->second == disk.ctime_ns) {
      problem(path, "broken");
      keep(file, place);
    } else if (status.stx_size == 0) {
      problem(path, "empty");
    } else if (!fits(path) ||
               (::faccessat(fd, file.name.c_str(), R_OK, AT_EACCESS) != 0 && errno == EACCES)) {
      problem(path, "unreadable");
    } else {
      if (is_song) {
        file.cue = cues.sheet_for(file.name);
        file.cue_stamp = cues.stamp();
      }
      file.moved = origins_.find(file, {status.stx_size, time_ns(status.stx_mtime)}, disk);
      const bool is_watched = context_.watcher.was_written(path) ||
                              (!file.folder->is_remote && context_.watcher.is_complete());
      file.fresh = file.moved ? nullptr : fresh_file(status, is_watched);
      found_.files.push_back(std::move(file));
    }
  }

  /// Whether a known file has other content now. It is read only if size and mtime leave a doubt.
  [[nodiscard]] bool is_rewritten(const FoundFile& file, const Status& status) const {
    const auto* known = file.known;
    if (known == nullptr || known->rejected) {
      return false;
    }
    if (known->size != status.stx_size || known->mtime_ns == time_ns(status.stx_mtime)) {
      return known->size != status.stx_size;
    }
    const auto opened = open_media_file(root_, file.path(), file.folder->disk.is_linked);
    const auto* media = std::get_if<MediaFile>(&opened);
    return media != nullptr && fingerprint_of(*media) != known->fingerprint;
  }

  void take_unchanged(const FoundFile& file, const ItemId& place, const DiskState& disk) {
    keep(file, place);
    if (!file.known->rejected && file.known->disk.links != disk.links) {
      found_.walked.link_counts.emplace_back(file.known->id, disk.links);
    }
    context_.watcher.take_written(file.path());
    const auto cover = file.cover(file.known->is_video);
    if (file.known->rejected && file.known->disk.sidecars != 0) {
      hide(file.path(), {reason_for_hiding(file)});
    } else if (file.known->rejected) {
      problem(file.path(), "broken");
    } else if (!file.known->embedded_art && paths_hash({&cover, 1}) != file.known->art_hash) {
      found_.covers.push_back({file.known->id, cover, extension_of_cover(cover)});
    }
  }

  void keep(const FoundFile& file, const ItemId& place) {
    found_.seen.push_back(place);
    if (file.known != nullptr && !file.known->rejected && file.type->prober != Prober::playlist) {
      file.folder->has_known_media = true;
    }
  }

  /// Also notes that something is at `place`.
  const KnownFile* look_up(const ItemId& place) {
    const auto at =
        std::ranges::lower_bound(order_.known, place, {}, &std::pair<ItemId, KnownFile>::first);
    if (at == order_.known.end() || at->first != place) {
      return nullptr;
    }
    is_present_[static_cast<std::size_t>(at - order_.known.begin())] = true;
    return &at->second;
  }

  void note_key(const KnownFile* known, std::uint64_t key) {
    if (known == nullptr || known->rejected) {
      found_.walked.arrived.push_back(key);
    } else if (known->disk.key != key && known->disk.key != 0) {
      found_.walked.arrived.push_back(key);
      found_.walked.replaced.push_back(known->id);
    }
  }

  [[nodiscard]] bool fits(const std::string& path) const {
    return root_.size() + 1 + path.size() <= limits::path_bytes_max;
  }

  /// What is at `path` and below it is not known to be gone.
  void unreadable(const std::string& path) {
    problem(path, "unreadable");
    found_.walked.unreadable.push_back(path);
  }

  void hide(const std::string& path, HiddenPlace place) {
    context_.ledger.hidden[path] = place;
    has_content_ = true;
    if (place.is_folder) {
      found_.walked.ignored.push_back(path);
    }
  }

  void problem(const std::string& path, std::string_view reason) const {
    context_.ledger.problems[path] = reason;
  }

  const StartScan& order_;
  const std::string& root_;
  const WalkContext& context_;
  std::vector<bool> is_present_;  ///< For each of `order_.known`.
  MoveOrigins origins_;
  bool has_content_ = false;  ///< The media folder does not look like an unused mount point.
  UsedSidecars used_;
  Findings found_;
};

}  // namespace

DiskState disk_state_of(int fd, const FoundFolder& folder) {
  Status status{};
  read_status(fd, "", status);
  return file_state(status, folder);
}

Findings walk(const StartScan& order, const WalkContext& context) {
  context.ledger.forget(order);
  context.watcher.begin_walk(order.scope);
  context.apple.begin_walk(order.scope);
  auto findings = Walk(order, context).run();
  context.watcher.end_walk(order.scope);
  return findings;
}

}  // namespace hearth::home
