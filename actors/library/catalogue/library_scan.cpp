#include "actors/library/catalogue/library_scan.hpp"

#include "actors/library/catalogue/better_copies.hpp"
#include "actors/library/catalogue/moved_files.hpp"
#include "actors/library/catalogue/outdated_names.hpp"
#include "actors/library/catalogue/relocation.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

/// Clients see a rescan of changed paths as "scanning" only with at least this many files to read.
constexpr std::uint64_t visible_backlog = 100;

MissingFolder stalled_folder(const std::string& path, std::uint64_t files) {
  return {shown_path(path), "not_responding", files};
}

/// Whether clients would notice a difference between two entries for the same path.
bool is_visible_change(const CatalogueEntry& before, const CatalogueEntry& after) {
  return before.item.version != after.item.version || before.art_path != after.art_path ||
         before.subtitle_paths != after.subtitle_paths ||
         (before.disk.sidecars != after.disk.sidecars && before.item != after.item);
}

/// Extends `scope` to each ancestor folder whose inode changed, because only a scan of all its
/// files shows whether it is still the same folder. Returns whether `scope` grew.
bool widen_to_replaced(const ScanWalked& walked, const CatalogueStore& store, ScanScope& scope) {
  bool is_wider = false;
  for (const auto& id : walked.replaced) {
    const auto slot = store.find(id);
    if (slot != no_slot && store.at(slot).is_folder() && is_inode_key(store.at(slot).disk.key) &&
        store.text(store.at(slot).folder) == scope.folder && !scope.contains(store.path(slot))) {
      scope.add(store.path(slot));
      is_wider = true;
    }
  }
  return is_wider;
}

}  // namespace

void fit_into_answer(ScanShown& shown) {
  auto& problems = shown.problems;
  std::ranges::stable_sort(problems, {}, &ScanProblem::path);
  problems.erase(std::unique(problems.begin(), problems.end(),
                             [](const auto& a, const auto& b) {
                               return a.path == b.path && a.detail == b.detail;
                             }),
                 problems.end());
  shown.missing.resize(std::min(shown.missing.size(), missing_folders_max));
  std::size_t bytes = 0;
  for (const auto& folder : shown.missing) {
    bytes += folder.path.size();
  }
  std::size_t kept = 0;
  for (; kept < std::min(problems.size(), scan_problems_max); ++kept) {
    bytes += encoded_bytes_max(problems[kept]);
    if (bytes > limits::list_bytes_max) {
      break;
    }
  }
  shown.problems_left_out += problems.size() - kept;
  problems.resize(kept);
}

void LibraryScan::request(ScanStep& step) {
  if (scans_begun_ > scans_finished_) {
    again_ = true;
    return;
  }
  begin_scan(step);
  advance(step);
}

void LibraryScan::begin_scan(ScanStep& step) {
  scans_begun_ = scans_finished_ + 1;
  for (const auto& path : step.catalogue.media_folders()) {
    auto& folder = folders_[path];
    folder.pending = {path};
    folder.is_wanted = true;
  }
  retired_.clear();
  const auto& store = step.catalogue.store();
  auto kept = TextId::empty;
  for (const auto slot : store.slots()) {
    if (const auto folder = store.at(slot).folder;
        folder == kept || folders_.contains(store.text(folder))) {
      kept = folder;
    } else {
      retired_.insert(store.text(folder));
      step.catalogue.set_unavailable(slot, true);
    }
  }
}

void LibraryScan::begin_run(Folder& folder, ScanStep& step) {
  auto scope = folder.pending;
  folder.pending.paths.clear();
  folder.missing.widen(scope);
  auto known = step.catalogue.known(scope);
  proofs_.flag(known);
  const bool is_requested = std::exchange(folder.is_wanted, false);
  folder.run = Run{++last_run_,
                   scope,
                   is_requested,
                   step.catalogue.store().size() == 0,
                   scope.is_whole() && known.empty(),
                   {}};
  if (scope.is_whole()) {
    folder.run->first_scan_ms =
        known.empty() ? not_scanned_yet : first_scan_of(scope.folder, step.catalogue.store());
  }
  auto all = scope.is_whole() ? step.catalogue.media_folders() : std::vector<std::string>();
  step.commands.emplace_back(
      StartScan{last_run_, std::move(known), std::move(scope), is_requested, std::move(all)});
}

void LibraryScan::end_run(Folder& folder) {
  if (folder.run) {
    moves_.end(folder.run->number);
    folder.run.reset();
  }
}

/// Starts a scanner run in each idle media folder with pending paths, and reports a finished scan.
void LibraryScan::advance(ScanStep& step) {
  bool may_relocate = false;
  bool is_awaited = false;
  for (auto& [path, folder] : folders_) {
    if (!folder.run && !folder.pending.paths.empty()) {
      begin_run(folder, step);
    }
    if (folder.run) {
      may_relocate = may_relocate || folder.run->may_relocate;
      is_awaited =
          is_awaited || (!folder.is_stalled && (folder.is_wanted || folder.run->is_requested));
    }
  }
  if (!may_relocate) {
    remove_retired(step);
  }
  if (!in_step_.is_empty()) {
    step.commands.emplace_back(std::exchange(in_step_, {}).notice(LibraryNotice::Kind::changed));
  }
  if (is_awaited || scans_finished_ == scans_begun_) {
    return;
  }
  scans_finished_ = scans_begun_;
  last_scan_ = since_scan_.notice(LibraryNotice::Kind::scan_finished);
  step.commands.emplace_back(last_scan_);
  if (std::exchange(again_, false)) {
    request(step);
  } else {
    since_scan_ = {};
  }
}

void LibraryScan::remove_retired(ScanStep& step) {
  const auto& store = step.catalogue.store();
  const auto write = counting_writer(step);
  for (const auto& path : std::exchange(retired_, {})) {
    for (const auto slot : moves_.hand_over(step.catalogue.slots_in({path}), step.now,
                                            !folders_.empty(), store, write)) {
      write(ItemRemoved{store.at(slot).id});
    }
    moves_.refresh_gone();
  }
}

LibraryScan::Folder* LibraryScan::folder_of(std::uint64_t run) {
  for (auto& [path, folder] : folders_) {
    if (folder.run && folder.run->number == run) {
      return &folder;
    }
  }
  return nullptr;
}

void LibraryScan::take(const ScanInput& input, ScanStep& step) {
  if (const auto* batch = std::get_if<ScanBatch>(&input)) {
    on(*batch, step);
  } else if (const auto* walked = std::get_if<ScanWalked>(&input)) {
    on(*walked, step);
  } else if (const auto* finished = std::get_if<ScanFinished>(&input)) {
    on(*finished, step);
  } else if (const auto* wanted = std::get_if<SetMediaFolders>(&input)) {
    on(*wanted, step);
  } else if (const auto* changed = std::get_if<FolderChanged>(&input);
             changed != nullptr && folders_.contains(changed->scope.folder)) {
    for (const auto& path : changed->scope.paths) {
      folders_[changed->scope.folder].pending.add(path);
    }
  } else if (const auto* stalled = std::get_if<FolderStalled>(&input);
             stalled != nullptr && folders_.contains(stalled->folder)) {
    on(*stalled, step);
  }
  advance(step);
}

void LibraryScan::on(const FolderStalled& stalled, ScanStep& step) {
  auto& folder = folders_[stalled.folder];
  if (std::exchange(folder.is_stalled, stalled.is_stalled) != stalled.is_stalled) {
    const auto kind =
        folder.is_stalled ? LibraryNotice::Kind::folder_missing : LibraryNotice::Kind::folder_back;
    step.commands.emplace_back(
        LibraryNotice{.kind = kind, .folder = stalled_folder(stalled.folder, folder.files)});
  }
  if (stalled.hung != folder.missing.hung()) {
    folder.missing.set_hung(stalled.folder, stalled.hung, step.catalogue);
    folder.missing.publish(stalled.folder, step.catalogue.store(), step.commands);
    folder.is_wanted = folder.is_wanted || (folder.run && folder.run->is_requested);
    folder.pending = {stalled.folder};
    end_run(folder);
  }
}

void LibraryScan::on(const SetMediaFolders& wanted, ScanStep& step) {
  step.catalogue.set_media_folders(wanted.folders);
  for (auto at = folders_.begin(); at != folders_.end();) {
    end_run(at->second);
    if (step.catalogue.is_ours(at->first)) {
      ++at;
    } else {
      step.commands.emplace_back(ForgetFolder{at->first});
      at = folders_.erase(at);
    }
  }
  begin_scan(step);
}

void LibraryScan::on(ScanWalked walked, ScanStep& step) {
  auto* folder = folder_of(walked.run);
  if (folder == nullptr) {
    return;
  }
  auto& run = *folder->run;
  const auto path = run.scope.folder;
  const auto moves_here = [&](const std::string& former) {
    return relocate(former, path, walked.layout, step.catalogue, counting_writer(step));
  };
  if (std::exchange(run.may_relocate, false) && std::ranges::any_of(retired_, moves_here)) {
    // This is a known media folder at a new path. Restart the scan with its catalogue entries.
    folder->is_wanted = folder->is_wanted || run.is_requested;
    folder->pending = {path};
    end_run(*folder);
    return;
  }
  const auto& store = step.catalogue.store();
  if (widen_to_replaced(walked, store, run.scope)) {
    for (const auto& each : run.scope.paths) {
      folder->pending.add(each);
    }
    end_run(*folder);
    return;
  }
  for (const auto& [id, links] : walked.link_counts) {
    if (auto entry = step.catalogue.find(id)) {
      entry->disk.links = links;
      step.write(ItemChanged{std::move(*entry)});
    }
  }
  const bool had_absent = !walked.absent.empty();
  folder->missing.take(run.scope, walked, step.catalogue);
  moves_.begin(walked, store);
  if (had_absent && !folder->missing.is_empty() && store.find(path, "") == no_slot) {
    FileProbed root;  // Add the media folder itself to the catalogue: old releases could omit it.
    root.file = {path, {}, true};
    root.item.title = display_name(split_path(path).second);
    put(run, std::move(root), step);
  }
}

bool LibraryScan::put(const Run& run, FileProbed probed, ScanStep& step) {
  const auto& store = step.catalogue.store();
  const auto write = counting_writer(step);
  if (!probed.moved_from.is_zero()) {
    auto before = step.catalogue.find(probed.moved_from);
    const bool is_known = before && before->disk.key == probed.file.disk.key;
    if (!is_known || !complete_moved_file(std::move(*before), probed)) {
      auto& folder = *folder_of(run.number);
      folder.pending.add(probed.file.path);  // It moved, and must be read again by the next run.
      folder.is_wanted = folder.is_wanted || run.is_requested;
    }
    if (!is_known) {
      return false;
    }
  }
  const auto id = moves_.identify(run.number, probed, store, write);
  const bool is_new = store.find(id) == no_slot && !store.gone().contains(id);
  if (is_new && !run.is_initial) {
    moves_.note_new(id, run.number, step.now);
  }
  probed.item.id = id;
  const auto added = time_added(probed.file, run.first_scan_ms, step.now);
  ScanBatch one;
  one.probed.push_back(std::move(probed));
  for (auto& event : step.catalogue.decide(one, added).events) {
    write(std::move(event));
  }
  return is_new;
}

void LibraryScan::on(const ScanBatch& batch, ScanStep& step) {
  auto* folder = folder_of(batch.run);
  if (folder == nullptr) {
    return;
  }
  const auto& store = step.catalogue.store();
  std::vector<Slot> added;
  // Add the files one at a time, because the id that one gets can affect the id of the next.
  for (const auto& probed : batch.probed) {
    const bool is_new = put(*folder->run, probed, step);
    if (const auto slot = store.find(probed.file.folder, probed.file.path);
        is_new && slot != no_slot) {
      added.push_back(slot);
    }
  }
  const auto write = counting_writer(step);
  for (auto& copy : backdated_copies(store, added, moves_)) {
    write(ItemChanged{std::move(copy)});
  }
  const ScanBatch rest{batch.run, {}, batch.broken, batch.covers, {}};
  for (const auto& event : step.catalogue.decide(rest, step.now).events) {
    write(event);
  }
  // inotify reports a new hard link, or a write to one, only under the name that was used.
  for (const auto slot :
       folder->run->is_requested ? std::vector<Slot>() : outdated_names(batch, store)) {
    if (const auto other = folders_.find(store.text(store.at(slot).folder));
        other != folders_.end()) {
      other->second.pending.add(store.path(slot));
    }
  }
  folder->run->progress = batch.progress;
  step.commands.emplace_back(ContinueScan{batch.run});
}

void LibraryScan::on(const ScanFinished& finished, ScanStep& step) {
  auto* folder = folder_of(finished.run);
  if (folder == nullptr) {
    return;
  }
  const auto& store = step.catalogue.store();
  const auto write = counting_writer(step);
  const bool scans_elsewhere = std::ranges::any_of(folders_, [folder](const auto& other) {
    return &other.second != folder && other.second.run.has_value();
  });
  const auto deleted = moves_.hand_over(moves_.unclaimed(finished.run, store), step.now,
                                        scans_elsewhere, store, write);
  const auto copies = later_copies(store, deleted);
  for (const auto slot : deleted) {
    if (!store.at(slot).is_folder()) {  // `decide` below removes folders that hold no kept item.
      write(ItemRemoved{store.at(slot).id});
    }
  }
  for (auto& copy : backdated_copies(store, copies, moves_)) {
    write(ItemChanged{std::move(copy)});
  }
  for (const auto& event : step.catalogue.decide(finished, folder->run->scope).events) {
    write(event);
  }
  folder->files = folder->run->scope.is_whole() ? finished.progress.total : folder->files;
  folder->problems = finished.problems;
  folder->problems_left_out = finished.problems_left_out;
  folder->skipped = finished.skipped;
  const bool is_requested = folder->run->is_requested;
  end_run(*folder);
  if (step.known != nullptr) {
    proofs_.add(photos_to_recognise(*step.known, store), store);
  }
  auto due = proofs_.take_due();
  for (auto& [path, each] : folders_) {  // Any folder's missing files may have moved here.
    each.missing.publish(path, store, step.commands);
    // A requested scan ends only when these photos are read, so that none seems lost meanwhile.
    if (const auto photos = due.extract(path)) {
      for (const auto& photo : photos.mapped().paths) {
        each.pending.add(photo);
      }
      each.is_wanted = each.is_wanted || is_requested;
    }
  }
}

WriteEvent LibraryScan::counting_writer(ScanStep& step) {
  return [this, &step](CatalogueEvent event) {
    const auto note = [this](const Item& item, bool was_listed, bool is_listed) {
      if (item.kind != ItemKind::container) {
        since_scan_.note(item.id, was_listed, is_listed);
        in_step_.note(item.id, was_listed, is_listed);
      }
    };
    if (const auto* added = std::get_if<ItemAdded>(&event)) {
      note(added->entry.item, false, true);
    } else if (const auto* changed = std::get_if<ItemChanged>(&event)) {
      const auto& entry = changed->entry;
      const auto& store = step.catalogue.store();
      const auto slot = store.find(entry.item.id);
      const bool has_moved =
          store.text(store.at(slot).folder) != entry.folder || store.path(slot) != entry.path;
      if (has_moved || is_visible_change(store.entry(slot), entry)) {
        note(entry.item, true, true);
      }
      if (has_moved) {
        moved_.push_back(entry.item.id);
      }
    } else if (const auto* removed = std::get_if<ItemRemoved>(&event)) {
      if (const auto before = step.catalogue.find(removed->item)) {
        note(before->item, true, false);
        moved_.push_back(removed->item);
      }
    }
    step.write(std::move(event));
  };
}

ScanProgress LibraryScan::progress() const {
  ScanProgress sum;
  bool is_scanning = scans_begun_ > scans_finished_;
  for (const auto& [path, folder] : folders_) {
    const auto& run = folder.run;
    const bool is_shown =
        run && !folder.is_stalled &&
        (run->is_requested || run->progress.total >= run->progress.done + visible_backlog);
    is_scanning = is_scanning || is_shown;
    sum.done += is_shown ? run->progress.done : folder.files;
    sum.total += is_shown ? run->progress.total : folder.files;
  }
  sum.state = is_scanning ? ScanState::scanning : ScanState::idle;
  return sum;
}

ScanShown LibraryScan::shown() const {
  ScanShown all{progress(),
                scans_begun_ + (again_ ? 1U : 0U),
                scans_finished_,
                last_scan_.added,
                last_scan_.changed,
                last_scan_.removed,
                {}};
  const auto add_missing = [&all](const std::string& path, const MissingFolder& place) {
    all.missing.push_back(place);
    all.problems.push_back({Bytes(path.begin(), path.end()), "unreadable"});
  };
  std::map<std::string, std::uint64_t> skipped;
  for (const auto& [path, folder] : folders_) {
    all.problems.insert(all.problems.end(), folder.problems.begin(), folder.problems.end());
    all.problems_left_out += folder.problems_left_out;
    for (const auto& [reason, count] : folder.skipped) {
      skipped[reason] += count;
    }
    if (folder.is_stalled) {
      add_missing(path, stalled_folder(path, folder.files));
    }
    for (const auto& [below, place] : folder.missing.shown()) {
      add_missing(join_path(path, below), place);
    }
  }
  for (const auto& [reason, count] : skipped) {
    all.skipped.push_back({reason, count});
  }
  fit_into_answer(all);
  return all;
}

}  // namespace hearth::home
