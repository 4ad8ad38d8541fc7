#include "nodes/home/scan/song_files.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/media_type.hpp"

namespace hearth::home {

bool is_song_name(std::string_view name) {
  const auto* type = media_type_of(name);
  return type != nullptr && type->prober == Prober::tags;
}

bool is_lyrics_name(std::string_view name) {
  return name.size() > 4 && is_one_of(ascii_lower(name.substr(name.size() - 4)), ".lrc .txt");
}

LyricsFiles::LyricsFiles(const std::string& folder, const FolderListing& listing,
                         const SidecarDisk& disk)
    : folder_(folder), disk_(disk) {
  for (const auto& name : listing.files) {
    if (is_lyrics_name(name)) {
      names_.emplace(ascii_lower(name), name);
    }
  }
}

std::string LyricsFiles::of(std::string_view song_name) const {
  if (names_.empty()) {
    return {};
  }
  const auto stem = ascii_lower(name_stem(song_name));
  for (const auto& name : {stem + ".lrc", ascii_lower(song_name) + ".lrc", stem + ".txt"}) {
    const auto found = names_.find(name);
    if (found != names_.end() && disk_.is_usable(join_path(folder_, found->second))) {
      return join_path(folder_, found->second);
    }
  }
  return {};
}

void name_book_series(TextTags& tags) {
  for (const auto& [name, stand_in] :
       {std::pair{"series", "movement"}, {"seriespart", "movementnumber"}}) {
    if (const auto found = tags.find(stand_in); found != tags.end()) {
      tags.emplace(name, found->second);
    }
  }
}

}  // namespace hearth::home
