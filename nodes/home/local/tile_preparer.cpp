#include "nodes/home/local/tile_preparer.hpp"

#include "actors/library/entries/artwork.hpp"
#include "messages/envelope/codec.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/home/local/disks.hpp"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <memory>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

/// A shorter clip may belong to a Live Photo, and then has no tile of its own.
constexpr std::uint64_t prepared_clip_ms_min = 6000;
constexpr std::size_t tile_list_bytes_max = 16U << 20U;

bool is_for_timeline(const FileProbed& probed) {
  const auto& item = probed.item;
  if (item.kind == ItemKind::image) {
    const auto name = std::filesystem::path(probed.file.path).filename().string();
    return item.taken_at_s || artwork_name(name) == ArtworkName::none;
  }
  return item.details.film.role == VideoRole::clip && item.duration_ms > prepared_clip_ms_min &&
         item.art_extension.empty();
}

bool is_on_battery(const std::filesystem::path& power_supplies) {
  std::error_code error;
  for (std::filesystem::directory_iterator supply(power_supplies, error), end;
       !error && supply != end; supply.increment(error)) {
    const auto says = [&supply](const char* attribute, std::string_view wanted) {
      std::string word;
      std::ifstream(supply->path() / attribute) >> word;
      return word == wanted;
    };
    // The scope "Device" marks the battery of a mouse or a headset.
    if (!says("scope", "Device") && says("status", "Discharging")) {
      return true;
    }
  }
  return false;
}

}  // namespace

TilePreparer::TilePreparer(ContentOpener& content, PreparingOptions options)
    : content_(content),
      options_(std::move(options)),
      list_file_(content.cache_folder().empty() ? "" : content.cache_folder() / "pending_tiles"),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void TilePreparer::take(const ScanInput& report) {
  const std::lock_guard lock(mutex_);
  if (const auto* batch = std::get_if<ScanBatch>(&report)) {
    for (const auto& probed : batch->probed) {
      note(probed, batch->run);
    }
  } else if (const auto* finished = std::get_if<ScanFinished>(&report)) {
    for (auto& [root, backlog] : disks_) {
      backlog.is_scanned = backlog.is_scanned || backlog.run == finished->run;
    }
    has_scanned_ = true;
    changed_.notify_all();
  }
}

bool TilePreparer::wait_until_done(std::chrono::seconds timeout) {
  std::unique_lock lock(mutex_);
  return changed_.wait_for(lock, timeout, [this] {
    return (is_list_loaded_ || !has_scanned_) &&
           std::ranges::none_of(disks_, [](const auto& each) { return each.second.is_scanned; });
  });
}

void TilePreparer::note(const FileProbed& probed, std::uint64_t run) {
  const auto& file = probed.file;
  // A moved file was not read, and a linked folder may be on any disk.
  if (!probed.moved_from.is_zero() || file.disk.is_linked) {
    return;
  }
  auto& backlog = disks_[disk_root(file.folder, file.path, file.disk)];
  backlog.run = run;
  backlog.is_scanned = false;
  backlog.read_at = std::chrono::steady_clock::now();
  if (!is_for_timeline(probed)) {
    return;
  }
  is_list_outdated_ = true;
  add({.folder = file.folder,
       .path = file.path,
       .size = file.size,
       .mtime_ns = file.mtime_ns,
       .inode = file.inode,
       .item = probed.item,
       .disk = file.disk,
       .fingerprint = file.fingerprint},
      backlog);
}

void TilePreparer::add(StreamSource source, Backlog& backlog) const {
  const auto date = source.item.taken_at_s.value_or(source.mtime_ns / 1'000'000'000);
  source.may_use_preview = true;
  backlog.by_date.emplace(date, std::move(source));
  if (backlog.by_date.size() > options_.tiles_max) {
    backlog.by_date.erase(backlog.by_date.begin());
  }
}

/// Tiles that were made before the last stop are in the list too. The cache refuses them at once.
void TilePreparer::load_list() {
  const auto bytes = read_file(list_file_, tile_list_bytes_max);
  const auto list = bytes ? decode<CatalogueSnapshot>(bytes.value()) : bytes.error();
  const std::lock_guard lock(mutex_);
  for (const auto& file : list ? list.value().entries : std::vector<CatalogueEntry>()) {
    const auto [disk, is_new] = disks_.try_emplace(disk_root(file.folder, file.path, file.disk));
    auto& backlog = disk->second;
    backlog.is_scanned = backlog.is_scanned || is_new;
    backlog.read_at = std::chrono::steady_clock::now();
    add({.folder = file.folder,
         .path = file.path,
         .size = file.item.size,
         .mtime_ns = file.mtime_ns,
         .inode = file.inode,
         .item = file.item,
         .disk = file.disk,
         .fingerprint = file.fingerprint},
        backlog);
  }
  is_list_loaded_ = true;
  changed_.notify_all();
}

/// Without the list, tiles are only made when they are asked for, so errors are ignored.
void TilePreparer::save_list(std::unique_lock<std::mutex>& lock) {
  CatalogueSnapshot list;
  for (const auto& [root, backlog] : disks_) {
    for (const auto& [date, file] : backlog.by_date) {
      list.entries.push_back({.item = file.item,
                              .folder = file.folder,
                              .path = file.path,
                              .mtime_ns = file.mtime_ns,
                              .inode = file.inode,
                              .art_path = {},
                              .fingerprint = file.fingerprint,
                              .disk = file.disk});
      list.entries.back().item.size = file.size;
    }
  }
  is_list_outdated_ = false;
  lock.unlock();
  if (std::error_code ignored; list.entries.empty()) {
    std::filesystem::remove(list_file_, ignored);
  } else if (!list_file_.empty() && make_folder(content_.cache_folder())) {
    static_cast<void>(write_file(list_file_, encode(list), 0600));
  }
  lock.lock();
}

void TilePreparer::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  // The first scan has woken the disks.
  if (!changed_.wait(lock, stop, [this] { return has_scanned_; })) {
    return;
  }
  lock.unlock();
  load_list();
  lock.lock();
  auto disk = disks_.end();  // Only this thread erases, so it stays valid while the lock is open.
  const auto finds_work = [&] {
    disk = std::ranges::find_if(disks_, [](const auto& each) { return each.second.is_scanned; });
    return disk != disks_.end();
  };
  while (changed_.wait(lock, stop, finds_work) && !stop.stop_requested()) {
    auto& backlog = disk->second;
    if (is_list_outdated_) {
      save_list(lock);
    } else if (backlog.by_date.empty() ||
               std::chrono::steady_clock::now() - backlog.read_at >= options_.awake_for) {
      backlog.by_date.clear();
      save_list(lock);
      if (backlog.is_scanned && backlog.by_date.empty()) {  // No scan has read from it meanwhile.
        disks_.erase(disk);
        changed_.notify_all();
      }
    } else if (content_.has_served()) {
      changed_.wait_for(lock, stop, options_.quiet_for, [] { return false; });
    } else {
      auto newest = backlog.by_date.extract(std::prev(backlog.by_date.end()));
      lock.unlock();
      const bool is_made = prepare(std::move(newest.mapped()), stop);
      lock.lock();
      backlog.read_at = is_made ? std::chrono::steady_clock::now() : backlog.read_at;
    }
  }
}

/// Returns whether the tile was made, for which its disk was read.
bool TilePreparer::prepare(StreamSource source, const std::stop_token& stop) {
  struct Outcome {
    std::mutex mutex;
    std::condition_variable_any known;
    std::optional<bool> is_made;
  };
  if (is_on_battery(options_.power_supplies)) {
    return false;
  }
  const auto outcome = std::make_shared<Outcome>();
  ContentOrder order;
  order.request.rendition = {RenditionFormat::jpeg, tile_side, tile_side};
  order.source = std::move(source);
  order.is_unasked = true;
  order.done = [outcome](const Result<OpenedContent>& opened) {
    const std::lock_guard lock(outcome->mutex);
    outcome->is_made = opened.ok();
    outcome->known.notify_one();
  };
  const auto wanted = content_.open(std::move(order));
  std::unique_lock lock(outcome->mutex);
  // An order has no deadline of its own, and a hung disk must not hold up the others for ever.
  outcome->known.wait_for(lock, stop, options_.awake_for,
                          [&outcome] { return outcome->is_made.has_value(); });
  return outcome->is_made.value_or(false);
}

}  // namespace hearth::home
