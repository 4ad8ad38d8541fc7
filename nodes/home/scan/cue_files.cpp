#include "nodes/home/scan/cue_files.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/cue_text.hpp"
#include "nodes/home/scan/media_file.hpp"

#include <algorithm>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace hearth::home {

namespace {

std::string folded_file_name(std::string_view name) {
  return fold_case(display_name(name)).value_or("");
}

template <class Value>
void fill_blank(Value& field, const Value& value) {
  if (field == Value{}) {
    field = value;
  }
}

}  // namespace

bool is_cue_name(std::string_view name) {
  return name.size() > 4 && ascii_lower(name.substr(name.size() - 4)) == ".cue";
}

std::string read_cue_text(const std::string& folder, const std::string& path, bool is_linked) {
  const auto opened = open_media_file(folder, path, is_linked);
  const auto* file = std::get_if<MediaFile>(&opened);
  if (file == nullptr) {
    return {};
  }
  std::string text(std::min<std::uint64_t>(file->identity.size, cue_text_bytes_max), ' ');
  return ::read(file->fd.get(), text.data(), text.size()) == std::ssize(text) ? text : "";
}

FolderCues::FolderCues(const std::string& folder, const FolderListing& listing,
                       const FileState& state, FileText text)
    : text_(std::move(text)) {
  std::uint64_t hash = 0;
  for (const auto& name : listing.files) {
    if (const auto own = is_cue_name(name) ? state(join_path(folder, name)) : 0; own != 0) {
      unread_.push_back(join_path(folder, name));
      hash = stable_hash(name, hash ^ own);
    }
  }
  if (unread_.empty()) {
    return;
  }
  stamp_ = static_cast<std::uint32_t>(hash >> 32U) | 1U;
  for (const auto& name : listing.files) {
    if (const auto* type = media_type_of(name); type != nullptr && type->prober == Prober::tags) {
      songs_.emplace(folded_file_name(name), name);
    }
  }
}

std::unique_ptr<CueSheet> FolderCues::sheet_for(const std::string& name) {
  for (const auto& path : std::exchange(unread_, {})) {
    read(path);
  }
  const auto found = choices_.find(name);
  return found == choices_.end() ? nullptr : std::make_unique<CueSheet>(found->second.sheet);
}

/// An image is often compressed after its sheet was written, so the extension need not agree.
std::pair<FolderCues::Match, std::string> FolderCues::song_named(const std::string& name) const {
  const auto folded = folded_file_name(name);
  if (const auto found = songs_.find(folded); found != songs_.end()) {
    return {Match::name, found->second};
  }
  for (const auto stem : {std::string_view(folded), stem_of(folded)}) {
    for (auto at = songs_.lower_bound(std::string(stem) + '.');
         at != songs_.end() && at->first.starts_with(stem); ++at) {
      if (stem_of(at->first) == stem) {
        return {Match::stem, at->second};
      }
    }
  }
  return {Match::none, {}};
}

void FolderCues::read(const std::string& path) {
  const auto text = text_(path);
  stamp_ = text.empty() ? 0 : stamp_;
  const bool is_unicode = is_utf8(text);
  auto files = parse_cue_sheet(text);
  for (auto& file : files) {
    auto found = song_named(file.name);
    // The image may have been renamed, or the sheet may name it in another code page.
    if (found.first == Match::none && files.size() == 1 && file.sheet.tracks.size() > 1) {
      found = song_named(std::string(stem_of(split_path(path).second)));
      found.first = std::min(found.first, Match::sheet_name);
      if (found.first == Match::none && songs_.size() == 1) {
        found = {Match::only_song, songs_.begin()->second};
      }
    }
    if (found.first == Match::none) {
      continue;
    }
    auto& best = choices_[found.second];
    if (std::tie(found.first, is_unicode) > std::tie(best.match, best.is_unicode)) {
      best = {found.first, is_unicode, std::move(file.sheet)};
    }
  }
}

void apply_cue_sheet(const CueSheet* beside, ProbeAnswer& answer) {
  if (answer.kind != ItemKind::audio) {
    return;
  }
  if (beside != nullptr && (beside->tracks.size() > 1 || answer.cue.tracks.empty())) {
    answer.cue = *beside;
  }
  auto& sheet = answer.cue;
  auto& details = answer.details;
  if (sheet.tracks.size() == 1) {
    auto& track = sheet.tracks.front();
    fill_blank(answer.title, track.title);
    fill_blank(answer.track, track.number);
    if (answer.artist.empty() && !track.artist.empty()) {
      answer.artist = track.artist;
      fill_blank(details.album_artist, sheet.artist);
    }
    details.tags.merge(track.tags);
  }
  fill_blank(answer.album, sheet.album);
  fill_blank(answer.artist, sheet.artist);
  fill_blank(details.genre, sheet.genre);
  fill_blank(details.year, sheet.year);
  fill_blank(details.disc, sheet.disc);
  details.tags.merge(sheet.tags);
}

}  // namespace hearth::home
