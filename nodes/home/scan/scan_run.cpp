#include "nodes/home/scan/scan_run.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/scan/cue_files.hpp"
#include "nodes/home/scan/hidden_media.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <unistd.h>
#include <utility>

namespace hearth::home {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t batch_files = 64;  ///< Given at once when no other batch is out.
/// Gathered while one is; then probing waits. A seek waits while the machine takes a batch.
constexpr std::size_t batch_files_max = 128;
constexpr auto batch_delay = 200ms;  ///< After which a smaller one is given too.
constexpr std::size_t steps_at_once = 4096;
/// Of a playlist's entries with their encoding overhead. A log record holds at most 1 MiB.
constexpr std::size_t stored_playlist_bytes_max = std::size_t{960} << 10U;

std::string title_of_name(std::string_view name) {
  return clean_text(display_name(name), limits::title_bytes_max);
}

std::vector<std::string> storable_playlist(std::vector<std::string> entries) {
  constexpr std::size_t overhead_bytes = 16;
  std::size_t bytes = 0;
  std::erase_if(entries, [&](const std::string& entry) {
    bytes += entry.size() + overhead_bytes;
    return bytes > stored_playlist_bytes_max;
  });
  return entries;
}

Item item_of(const FoundFile& file, const ProbeAnswer& answer) {
  Item item;
  item.kind = answer.kind;
  item.title = answer.title.empty() ? title_of_name(stem_of(file.name)) : answer.title;
  item.artist = answer.artist;
  item.album = answer.album;
  item.track = answer.track;
  item.duration_ms = answer.duration_ms;
  item.width = answer.width;
  item.height = answer.height;
  item.taken_at_s = answer.taken_at_s;
  item.mime = mime_of(*file.type, answer);
  item.extension = file.type->extension;
  item.art_extension = answer.art_extension;
  item.details = answer.details;
  if (file.type->prober == Prober::playlist) {
    item.kind = ItemKind::container;
    item.collection = Collection::playlist_file;
  }
  if (file.sidecars) {
    auto& subtitles = item.details.subtitles;
    const auto& external = file.sidecars->subtitles;
    subtitles.resize(std::min(subtitles.size(), subtitles_max - external.size()));
    subtitles.insert(subtitles.end(), external.begin(), external.end());
  }
  return item;
}

/// Whether it was the disk, and not the content, that the prober could not read.
bool disk_fails(const ProbeLane::Task& task) {
  char byte = 0;
  const auto last = static_cast<off_t>(task.seen.size) - 1;
  return ::pread(task.fd.get(), &byte, 1, 0) < 0 || ::pread(task.fd.get(), &byte, 1, last) < 0;
}

}  // namespace

ScanRun::ScanRun(const ScannerOptions& options, const StartScan& order, const WalkContext& context,
                 Findings findings, Scanner::Output output)
    : order_(order), context_(context), output_(std::move(output)), findings_(std::move(findings)) {
  for (std::size_t i = 0; i < options.workers; ++i) {
    lanes_.emplace_back(options.probe);
  }
  batch_.run = order_.run;
  batch_.progress = {ScanState::scanning, findings_.seen.size(),
                     findings_.seen.size() + findings_.files.size()};
}

bool ScanRun::advance() {
  collect();
  for (std::size_t i = 0; i < steps_at_once && may_probe(); ++i) {
    take_next();
  }
  give_batch();
  return is_idle() && !batch_out_ && batched() == 0;
}

void ScanRun::take_next() {
  if (next_folder_ < findings_.folders.size()) {
    // A folder on the way to the scope is reported too, because its key may have changed.
    auto& folder = findings_.folders[next_folder_++];
    if (folder.has_known_media) {
      show_folders(&folder);
    } else if (folder.is_known && !order_.scope.contains(folder.path)) {
      report_folder(folder);
    }
  } else if (!findings_.covers.empty()) {
    batch_.covers.push_back(std::move(findings_.covers.front()));
    findings_.covers.pop_front();
  } else if (!again_.empty()) {
    send(std::move(again_.front()));
    again_.pop_front();
  } else if (findings_.files.front().moved) {
    report_moved(std::move(findings_.files.front()));
    findings_.files.pop_front();
  } else {
    begin_probe(std::move(findings_.files.front()));
    findings_.files.pop_front();
  }
}

bool ScanRun::has_work() const {
  return next_folder_ < findings_.folders.size() || !findings_.covers.empty() ||
         !findings_.files.empty() || !again_.empty();
}

Instant ScanRun::next_step_at() const {
  const bool is_file_next = next_folder_ == findings_.folders.size() && findings_.covers.empty() &&
                            again_.empty() && !findings_.files.empty();
  return is_file_next && findings_.files.front().fresh ? findings_.files.front().fresh->settles_at
                                                       : Instant::min();
}

bool ScanRun::may_probe() const {
  return has_work() && !context_.stopped() && batched() < batch_files_max &&
         next_step_at() <= steady_now() && std::ranges::any_of(lanes_, &ProbeLane::has_room);
}

bool ScanRun::is_idle() const {
  return !has_work() && std::ranges::all_of(lanes_, &ProbeLane::is_idle);
}

Instant ScanRun::wake_at() const {
  const auto now = steady_now();
  if (may_probe()) {
    return now;
  }
  auto at = next_step_at() > now ? std::min(now + 1s, next_step_at()) : now + 1s;
  if (!batch_out_ && batched() > 0) {
    at = std::min(at, batch_given_at_ + batch_delay);
  }
  return at;
}

// ---- one file ----

void ScanRun::begin_probe(FoundFile file) {
  const auto& root = order_.scope.folder;
  const auto path = file.path();
  auto opened = open_media_file(root, path, file.folder->disk.is_linked);
  if (const auto* failure = std::get_if<OpenFailure>(&opened)) {
    // It has changed since the walk, or is leased. A later run decides.
    const bool is_exhausted = *failure == OpenFailure::exhausted;
    keep(file, *failure == OpenFailure::vanished || is_exhausted ? "" : "unreadable");
    if (*failure == OpenFailure::busy || is_exhausted) {
      context_.watcher.mark_changed(path, steady_now());
    }
    return;
  }
  auto& media = std::get<MediaFile>(opened);
  const auto [size, mtime_ns, inode] = media.identity;
  if (const auto& fresh = file.fresh;
      fresh &&
      (fresh->size != size || fresh->mtime_ns != mtime_ns || fresh->ctime_ns != media.ctime_ns)) {
    keep(file, "");  // It still grows.
    context_.watcher.mark_changed(path, steady_now());
    return;
  }
  FileSeen seen{root,
                path,
                false,
                size,
                mtime_ns,
                inode,
                disk_state_of(media.fd.get(), *file.folder),
                fingerprint_of(media)};
  if (seen.fingerprint == 0) {
    keep(file, "unreadable");
    return;
  }
  seen.disk.sidecars = file.sidecars_stamp();
  seen.was_written = context_.watcher.take_written(path) && size > fingerprint_bytes &&
                     file.known != nullptr && file.known->disk.ctime_ns != seen.disk.ctime_ns;
  send({std::move(file), std::move(seen), item_id_of(root, path), std::move(media.fd)});
}

void ScanRun::report_moved(FoundFile file) {
  keep(file, "");
  if (file.type->prober != Prober::playlist) {
    show_folders(file.folder);
  }
  const auto& known = *file.moved->known;
  auto& probed = batch_.probed.emplace_back();
  probed.moved_from = known.id;
  probed.file = {order_.scope.folder, file.path(),      false,
                 known.size,          known.mtime_ns,   known.inode,
                 file.moved->disk,    known.fingerprint};
  probed.item.title = title_of_name(stem_of(file.name));
  probed.art_path = file.cover(false);
  probed.item.art_extension = extension_of_cover(probed.art_path);
  if (file.sidecars) {
    probed.subtitle_paths = std::move(file.sidecars->subtitle_paths);
  }
}

void ScanRun::send(ProbeLane::Task task) {
  auto& lane = *std::ranges::find_if(lanes_, &ProbeLane::has_room);
  if (!lane.send(task, steady_now())) {  // Our own trouble.
    keep(task.file, ::access(prober_program().c_str(), X_OK) == 0 ? "unreadable" : "no_prober");
  }
}

/// An item that there is stays, and so do the folders above it.
void ScanRun::keep(const FoundFile& file, std::string_view problem) {
  ++batch_.progress.done;
  findings_.seen.push_back(item_id_of(order_.scope.folder, file.path()));
  if (!problem.empty()) {
    context_.ledger.problems[file.path()] = problem;
  }
}

void ScanRun::collect() {
  for (auto& lane : lanes_) {
    auto outcome = lane.collect(steady_now());
    for (auto& [task, answer] : outcome.answered) {
      finish_probe(std::move(task), std::move(answer));
    }
    if (const auto& task = outcome.culprit) {
      // The prober crashed or hung. That may be the machine's bad day, so nothing is stored.
      keep(task->file, context_.ledger.note_lost_prober(task->seen.path, task->seen.disk.ctime_ns,
                                                        outcome.has_stalled));
    }
    std::ranges::move(outcome.again, std::back_inserter(again_));
  }
}

/// Sends the task back to the prober with the next of its descriptions. Returns false when all
/// have been read, and then `answer` is that for the file itself.
bool ScanRun::read_description(ProbeLane::Task& task, ProbeAnswer& answer) {
  auto* descriptions = task.file.descriptions.get();
  if (descriptions == nullptr || (descriptions->answers.empty() && !answer.readable)) {
    return false;
  }
  auto& answers = descriptions->answers;
  for (answers.push_back(std::move(answer)); answers.size() <= descriptions->paths.size();) {
    const auto& path = descriptions->paths[answers.size() - 1];
    const auto [kept_folder, name] = split_path(path);
    auto opened =
        path.starts_with('/')
            ? open_media_file(std::string(kept_folder), std::string(name), false)
            : open_media_file(order_.scope.folder, path, task.file.folder->disk.is_linked);
    if (auto* file = std::get_if<MediaFile>(&opened)) {
      task.fd = std::move(file->fd);
      task.description_extension = description_extension(path);
      again_.push_back(std::move(task));
      return true;
    }
    answers.emplace_back();
    task.seen.disk.sidecars = 0;  // The next walk tries again.
  }
  answer = std::move(answers.front());
  return false;
}

void ScanRun::finish_probe(ProbeLane::Task task, ProbeAnswer answer) {
  if (read_description(task, answer)) {
    return;
  }
  if (!answer.readable && disk_fails(task)) {
    keep(task.file, "unreadable");
    return;
  }
  context_.ledger.stalls.erase(task.seen.path);
  ++batch_.progress.done;
  findings_.seen.push_back(task.id);
  if (!answer.readable) {
    context_.ledger.problems[task.seen.path] = "broken";
    batch_.broken.push_back({std::move(task.seen), rejection_version_of(*task.file.type)});
    return;
  }
  if (is_hidden_by_takeout(task.file, order_.scope.folder)) {
    hide(task.file, std::move(task.seen));
    return;
  }
  apply_cue_sheet(task.file.cue.get(), answer);
  FileProbed probed{std::move(task.seen), item_of(task.file, answer), {}};
  if (probed.item.art_extension.empty()) {
    probed.art_path = task.file.cover(answer.kind == ItemKind::video);
    probed.item.art_extension = extension_of_cover(probed.art_path);
  }
  if (task.file.sidecars) {
    probed.subtitle_paths = std::move(task.file.sidecars->subtitle_paths);
  }
  if (auto& details = probed.item.details; answer.kind == ItemKind::audio) {
    details.has_lyrics = details.has_lyrics ||
                         (task.file.type->prober == Prober::tags && !probed.subtitle_paths.empty());
    details.is_audiobook =
        details.is_audiobook || is_audiobook_path(join_path(probed.file.folder, probed.file.path));
    if (details.is_audiobook) {
      name_book_series(details.tags);
    }
  }
  probed.keywords = std::move(answer.keywords);
  probed.playlist = storable_playlist(std::move(answer.playlist));
  probed.probe_version = probe_version_of(*task.file.type);
  probed.sound = answer.sound;
  probed.proof = answer.proof;
  if (answer.proof == 0 && (answer.sound != 0 || task.file.needs_proof())) {
    probed.proof = static_cast<std::uint32_t>(probed.file.fingerprint) | 1U;  // Only its bytes do.
  }
  probed.cue = std::move(answer.cue);
  apply_descriptions(task.file.descriptions.get(), answer.title, probed);
  if (is_excluded(task.file, probed)) {
    hide(task.file, std::move(probed.file));
    return;
  }
  if (task.file.type->prober != Prober::playlist) {
    show_folders(task.file.folder);
  }
  batch_.probed.push_back(std::move(probed));
}

void ScanRun::hide(const FoundFile& file, FileSeen seen) {
  context_.ledger.hidden[seen.path] = {reason_for_hiding(file)};
  const auto stamp = std::max(seen.disk.sidecars, 1U);  // Zero would call the file broken.
  batch_.broken.push_back({std::move(seen), probe_version_of(*file.type), stamp});
}

void ScanRun::show_folders(FoundFolder* folder) {
  if (folder == nullptr || std::exchange(folder->is_shown, true)) {
    return;
  }
  show_folders(folder->parent);
  findings_.seen.push_back(item_id_of(order_.scope.folder, folder->path));
  report_folder(*folder);
}

void ScanRun::report_folder(FoundFolder& folder) {
  if (std::exchange(folder.is_unchanged, true)) {
    return;
  }
  auto& probed = batch_.probed.emplace_back();
  probed.file = {order_.scope.folder, folder.path, true, 0, 0, 0, folder.disk};
  probed.item.title = title_of_name(split_path(join_path(order_.scope.folder, folder.path)).second);
}

// ---- batches ----

std::size_t ScanRun::batched() const {
  return batch_.probed.size() + batch_.broken.size() + batch_.covers.size();
}

void ScanRun::give_batch() {
  const auto now = steady_now();
  const bool due = batched() >= batch_files || now >= batch_given_at_ + batch_delay || is_idle();
  if (batch_out_ || batched() == 0 || !due || context_.stopped()) {
    return;
  }
  auto next = ScanBatch{};
  next.run = batch_.run;
  next.progress = batch_.progress;
  batch_out_ = true;
  batch_given_at_ = now;
  output_(std::exchange(batch_, std::move(next)));
}

ScanFinished ScanRun::finish() {
  std::sort(findings_.seen.begin(), findings_.seen.end());
  ScanFinished finished{order_.run, batch_.progress, std::move(findings_.seen), {}, {}};
  finished.progress.state = ScanState::idle;
  context_.ledger.report(order_.scope.folder, finished);
  return finished;
}

}  // namespace hearth::home
