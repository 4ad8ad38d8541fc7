#include "actors/library/catalogue/moved_files.hpp"

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/names/audiobook_names.hpp"
#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"

#include <utility>

namespace hearth::home {

namespace {

/// Whether the title seems to come from the file's name. A title tag that equals it counts too.
bool has_title_of_name(const CatalogueEntry& entry) {
  const auto stem = name_stem(split_path(entry.path).second);
  constexpr std::size_t compared_bytes = 64;  // A title may hold only the start of a long name.
  return first_letters(entry.item.title, compared_bytes) ==
         first_letters(display_name(stem), compared_bytes);
}

std::optional<CaptureTime> time_of_folder(std::string_view path) {
  const auto name = display_name(split_path(split_path(path).first).second);
  return best_capture_time({.folder = name});
}

/// Whether all metadata that a scan derives from a file's path is the same at the new path.
bool reads_alike(const CatalogueEntry& before, const FileProbed& probed) {
  const auto& file = probed.file;
  const auto old_name = split_path(before.path).second;
  const auto name = split_path(file.path).second;
  if (before.item.kind == ItemKind::image) {
    return name == old_name && time_of_folder(file.path) == time_of_folder(before.path);
  }
  const auto extension = [](std::string_view each) { return each.substr(name_stem(each).size()); };
  // A renamed file must be read again if its extension changed or its title came from its name, or
  // if it has sidecar files such as a cue sheet, which refers to its audio file by name.
  if (name != old_name && (extension(name) != extension(old_name) || has_title_of_name(before) ||
                           file.disk.sidecars != 0)) {
    return false;
  }
  const bool is_in_books = is_audiobook_path(join_path(file.folder, file.path));
  const bool was_in_books =
      before.item.details.is_audiobook && is_audiobook_path(join_path(before.folder, before.path));
  return before.item.kind != ItemKind::audio ||
         ((is_in_books ? before.item.details.is_audiobook : !was_in_books) &&
          (before.subtitle_paths.empty() || !probed.subtitle_paths.empty()));
}

}  // namespace

bool complete_moved_file(CatalogueEntry before, FileProbed& probed) {
  const bool is_certain = before.probe_version != 0 && reads_alike(before, probed);
  const bool takes_title = !is_certain && has_title_of_name(before);
  auto found = std::exchange(probed.item, std::move(before.item));
  auto& item = probed.item;
  if (takes_title) {
    item.title = std::move(found.title);
  }
  if (!item.art_extension.empty() && before.art_path.empty()) {
    probed.art_path.clear();
  } else {
    item.art_extension = std::move(found.art_extension);
  }
  item.details.has_lyrics = item.details.has_lyrics || !probed.subtitle_paths.empty();
  probed.keywords = std::move(before.keywords);
  probed.playlist = std::move(before.playlist);
  probed.sound = before.sound;
  probed.proof = before.proof;
  probed.series = std::move(before.series);
  probed.cue = std::move(before.cue);
  probed.probe_version = is_certain ? before.probe_version : 0;
  return is_certain;
}

}  // namespace hearth::home
