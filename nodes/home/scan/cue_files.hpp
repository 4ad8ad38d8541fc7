#pragma once
// Which cue sheet of a folder describes which audio file, and what it adds to that file's tags.

#include "messages/home/cue_sheet.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "nodes/home/scan/sidecars.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

[[nodiscard]] bool is_cue_name(std::string_view name);

/// The start of a sheet in a media folder, or nothing if it cannot be read.
[[nodiscard]] std::string read_cue_text(const std::string& folder, const std::string& path,
                                        bool is_linked);

/// FolderCues reads a folder's sheets only when one of its songs has to be probed.
class FolderCues {
 public:
  /// A hash of a file's size and times, or zero if it is empty or cannot be read.
  using FileState = std::function<std::uint64_t(const std::string& path)>;
  /// As `read_cue_text`.
  using FileText = std::function<std::string(const std::string& path)>;

  FolderCues(const std::string& folder, const FolderListing& listing, const FileState& state,
             FileText text);

  /// For `DiskState::sidecars` of the folder's songs. Zero: there is no sheet, or reading one has
  /// failed, which the next walk then tries again.
  [[nodiscard]] std::uint32_t stamp() const { return stamp_; }
  /// Null if no sheet describes this song.
  [[nodiscard]] std::unique_ptr<CueSheet> sheet_for(const std::string& name);

 private:
  /// The weakest comes first.
  enum class Match : std::uint8_t { none, only_song, sheet_name, stem, name };
  struct Choice {
    Match match = Match::none;
    bool is_unicode = false;
    CueSheet sheet;
  };

  void read(const std::string& path);
  [[nodiscard]] std::pair<Match, std::string> song_named(const std::string& name) const;

  FileText text_;
  std::vector<std::string> unread_;           ///< The paths of sheets.
  std::map<std::string, std::string> songs_;  ///< Names by their folded form.
  std::map<std::string, Choice> choices_;     ///< By the song's name.
  std::uint32_t stamp_ = 0;
};

/// Puts `beside`, which may be null, in the place of an embedded sheet, and fills in the tags that
/// the file lacks. A sheet with one track for this file gives it that track's tags.
void apply_cue_sheet(const CueSheet* beside, ProbeAnswer& answer);

}  // namespace hearth::home
