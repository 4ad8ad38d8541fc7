#include "nodes/home/scan/cue_text.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_tags.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::uint32_t cue_number_max = 9999;
constexpr std::uint32_t cue_minutes_max = 100'000;

/// A quoted value lasts to the last quotation mark, because writers do not escape inner ones.
std::string_view cue_value(std::string_view rest) {
  if (rest.starts_with('"')) {
    rest.remove_prefix(1);
    rest = rest.substr(0, rest.rfind('"'));
  }
  return ascii_trim(rest);
}

std::string take_cue_word(std::string_view& rest) {
  auto word = ascii_lower(take_field(rest, " \t"));
  rest = ascii_trim(rest);
  return word;
}

std::string cue_file_name(std::string_view rest) {
  const auto space = rest.find_last_of(" \t");
  if (space != std::string_view::npos &&
      is_one_of(ascii_lower(rest.substr(space + 1)), "wave mp3 aiff binary motorola flac ape")) {
    rest = rest.substr(0, space);
  }
  const auto path = cue_value(rest);
  return std::string(path.substr(path.find_last_of("/\\") + 1));
}

/// Minutes, seconds and frames. Some writers exceed 99 minutes, or leave the frames out.
std::optional<std::uint32_t> cue_frame(std::string_view time) {
  if (time.find(':') == std::string_view::npos || time.front() < '0' || time.front() > '9') {
    return std::nullopt;
  }
  const auto minutes = std::min(leading_number(take_field(time, ":")), cue_minutes_max);
  const auto seconds = std::min(leading_number(take_field(time, ":.")), 60U);
  return (minutes * 60 + seconds) * cue_frames_per_s +
         std::min(leading_number(time), cue_frames_per_s - 1);
}

void set_once(std::string& field, std::string_view value) {
  if (field.empty()) {
    field = value;
  }
}

class CueReader {
 public:
  void read_line(std::string_view rest) {
    auto command = take_cue_word(rest);
    if (command == "file") {
      names_.push_back(cue_file_name(rest));
    } else if (command == "track") {
      const auto number = leading_number(take_cue_word(rest));
      // Some rippers repeat a track after the FILE that follows its pregap.
      if (tracks_.empty() || tracks_.back().has_start || tracks_.back().track.number != number) {
        tracks_.push_back({{number}, rest.empty() || take_cue_word(rest) == "audio"});
      }
    } else if (command == "index") {
      const auto number = leading_number(take_cue_word(rest));
      read_index(number, cue_frame(rest));
    } else {
      command = command == "rem" ? take_cue_word(rest) : command;
      read_field(command, cue_value(rest));
    }
  }

  std::vector<CueFile> finish() {
    std::vector<CueFile> files;
    std::size_t last_file = 0;
    for (auto& [track, is_audio, has_start, file] : tracks_) {
      if (!is_audio || file == 0 || (file != last_file && files.size() == cue_tracks_max)) {
        continue;
      }
      if (std::exchange(last_file, file) != file) {
        if (!files.empty() && track.number <= files.back().sheet.tracks.back().number) {
          count_disc(files);
        }
        files.push_back({names_[file - 1], album_});
      }
      files.back().sheet.tracks.push_back(std::move(track));
    }
    for (auto& file : files) {
      tidy_cue_sheet(file.sheet);
    }
    return files;
  }

 private:
  struct Track {
    CueTrack track;
    bool is_audio = true;
    bool has_start = false;  ///< It has an INDEX 01. Until then its INDEX 00 stands in.
    std::size_t file = 0;    ///< Counted from one. Zero: it has no index.
  };

  void read_index(std::uint32_t number, std::optional<std::uint32_t> frame) {
    if (frame && number <= 1 && !tracks_.empty() && !tracks_.back().has_start) {
      names_.resize(std::max<std::size_t>(names_.size(), 1));
      tracks_.back().track.first_frame = *frame;
      tracks_.back().has_start = number == 1;
      tracks_.back().file = names_.size();
    }
  }

  void read_field(const std::string& name, std::string_view value) {
    value = value.substr(0, 2 * limits::title_bytes_max);
    const bool is_of_album = tracks_.empty();
    auto& tags = is_of_album ? album_.tags : tracks_.back().track.tags;
    if (name == "title") {
      set_once(is_of_album ? album_.album : tracks_.back().track.title, value);
    } else if (name == "performer") {
      set_once(is_of_album ? album_.artist : tracks_.back().track.artist, value);
    } else if (name == "genre") {
      set_once(album_.genre, value);
    } else if (name == "date" && is_of_album) {
      album_.year = leading_number(value.substr(0, 4));
    } else if (is_one_of(name, "discnumber disc")) {
      album_.disc = leading_number(value);
    } else if (is_one_of(name, "songwriter composer")) {
      tags.emplace("composer", value);
    } else if (is_one_of(name, "isrc catalog") &&
               value.find_first_not_of('0') != std::string_view::npos) {
      tags.emplace(name == "isrc" ? "isrc" : "barcode", value);
    } else if (name.starts_with("replaygain_") && text_tag_named(name) != nullptr) {
      (name.starts_with("replaygain_album") ? album_.tags : tags).emplace(name, value);
    }
  }

  /// A sheet whose numbers start again in a new file describes several discs.
  void count_disc(std::vector<CueFile>& files) {
    for (auto& file : files) {
      file.sheet.disc = std::max(file.sheet.disc, 1U);
    }
    album_.disc = files.back().sheet.disc + 1;
  }

  CueSheet album_;
  std::vector<std::string> names_;
  std::vector<Track> tracks_;
};

void tidy_cue_text(std::string& text) {
  text = clean_text(std::string_view(text).substr(0, limits::title_bytes_max + 4),
                    limits::title_bytes_max);
}

void tidy_cue_tags(TextTags& tags) {
  for (auto& [name, value] : tags) {
    tidy_cue_text(value);
  }
  std::erase_if(tags, [](const auto& tag) {
    return tag.second.empty() || text_tag_named(tag.first) == nullptr;
  });
}

std::uint64_t big_endian_in(std::string_view bytes) {
  std::uint64_t number = 0;
  for (const char byte : bytes) {
    number = number << 8U | static_cast<std::uint8_t>(byte);
  }
  return number;
}

}  // namespace

std::vector<CueFile> parse_cue_sheet(std::string_view content) {
  const auto text = decode_name_list(content.substr(0, cue_text_bytes_max));
  CueReader reader;
  for (std::string_view rest = text; !rest.empty();) {
    reader.read_line(ascii_trim(take_field(rest, "\r\n")));
  }
  return reader.finish();
}

/// RFC 9639, section 8.7.
CueSheet parse_flac_cue_block(std::string_view block, std::uint32_t sample_rate_hz) {
  constexpr std::size_t head_bytes = 396;
  constexpr std::size_t track_bytes = 36;
  constexpr std::size_t index_bytes = 12;
  CueSheet sheet;
  for (auto at = head_bytes; at + track_bytes <= block.size() && sample_rate_hz != 0;) {
    const auto track = block.substr(at, track_bytes);
    const bool is_audio = big_endian_in(track.substr(21, 1)) < 0x80;
    at += track_bytes;
    for (auto left = big_endian_in(track.substr(35)); left > 0 && at + index_bytes <= block.size();
         --left, at += index_bytes) {
      const auto sample = big_endian_in(track.substr(0, 8)) + big_endian_in(block.substr(at, 8));
      if (is_audio && block[at + 8] == 1) {
        sheet.tracks.push_back(
            {static_cast<std::uint8_t>(track[8]),
             static_cast<std::uint32_t>(sample * cue_frames_per_s / sample_rate_hz)});
      }
    }
  }
  tidy_cue_sheet(sheet);
  return sheet;
}

void tidy_cue_sheet(CueSheet& sheet) {
  for (auto* text : {&sheet.album, &sheet.artist, &sheet.genre}) {
    tidy_cue_text(*text);
  }
  tidy_cue_tags(sheet.tags);
  sheet.year = sheet.year >= 1000 && sheet.year <= cue_number_max ? sheet.year : 0;
  sheet.disc = sheet.disc <= cue_number_max ? sheet.disc : 0;
  auto& kept = sheet.tracks;
  for (auto& track : std::exchange(kept, {})) {
    if (kept.size() == cue_tracks_max ||
        (!kept.empty() && track.first_frame <= kept.back().first_frame)) {
      continue;
    }
    const auto number_min = kept.empty() ? 1 : kept.back().number + 1;
    track.number = std::max(std::min(track.number, cue_number_max), number_min);
    tidy_cue_text(track.title);
    tidy_cue_text(track.artist);
    tidy_cue_tags(track.tags);
    kept.push_back(std::move(track));
  }
}

}  // namespace hearth::home
