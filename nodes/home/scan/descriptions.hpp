#pragma once
// The NFO, XMP and JSON files that describe videos and photos: which belongs to which, and what
// they add up to. Only the prober reads their content.

#include "actors/library/catalogue/scan_ports.hpp"
#include "nodes/home/scan/film_lookup.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "nodes/home/scan/sidecars.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// "nfo", "xmp", "json" or "idx" if `name` ends so, in any case, or else empty. Lives for ever.
[[nodiscard]] std::string_view description_extension(std::string_view name);
[[nodiscard]] bool is_series_nfo(std::string_view path);

/// What the folder of a video or a photo says about it.
struct Descriptions {
  std::vector<std::string> paths;  ///< In the media folder. Those of `looked_up` are absolute.
  /// Of the file itself, and then of each of `paths`, as far as the prober has read them.
  std::vector<ProbeAnswer> answers;
  bool is_alone = false;  ///< A video that is the one film of its folder.
  bool is_among_photos = false;
  std::optional<std::uint32_t> place_in_playlist = {};  ///< As in `VideoEvidence`.
  bool is_poster = false;   ///< A picture with the name of a film beside it.
  std::uint32_t stamp = 0;  ///< For `DiskState::sidecars`. It is never zero.
  std::unique_ptr<LookedUp> looked_up = {};
  /// Its JSON file is that of a photo of which it may be an edit. That can hide it, and no more.
  bool has_borrowed_json = false;
  std::map<std::size_t, Subtitle> vobsubs = {};  ///< By the place of their IDX file in `paths`.
};

/// FolderDescriptions finds the descriptions of the files in one folder.
class FolderDescriptions {
 public:
  /// A hash of a file's size and times, or zero if it cannot be read.
  using FileState = std::function<std::uint64_t(const std::string& path)>;

  /// `nfo_above` is the `series_nfo` of the folder above.
  FolderDescriptions(std::string folder, const FolderListing& listing, const std::string& nfo_above,
                     FileState state);

  /// The path of the tvshow.nfo that describes the folders in this one, or empty.
  [[nodiscard]] std::string series_nfo() const;
  /// Takes the result of `main_playlist`.
  void set_disc_playlist(std::vector<std::string> clips);
  /// Null for a song, and for a photo that has none. `sidecars` may be null.
  [[nodiscard]] std::unique_ptr<Descriptions> of(std::string_view name, const MediaType& type,
                                                 const FilmSidecars* sidecars = nullptr) const;

 private:
  [[nodiscard]] std::string path_named(const std::string& lower_name) const;
  [[nodiscard]] std::string takeout_path(const std::string& lower_name) const;
  [[nodiscard]] std::string borrowed_takeout_path(const std::string& lower_name) const;
  [[nodiscard]] std::string nfo_path(std::string_view name, bool is_alone) const;

  std::string folder_;
  FileState state_;
  std::map<std::string, std::string> names_;  ///< By lower-case name. For JSON see `takeout_key`.
  std::string series_nfo_;                    ///< Its own, or else that of the folder above.
  std::set<std::string> film_keys_;  ///< Of the videos that are named like films or episodes.
  std::vector<std::string> playlist_;
  bool has_json_ = false;
  bool holds_one_film_ = false;
  bool has_camera_photos_ = false;
};

/// Adds to a probed video or photo what its name, its folders and its descriptions say.
/// `own_title` is that of its tags, and `descriptions` may be null.
void apply_descriptions(const Descriptions* descriptions, std::string_view own_title,
                        FileProbed& probed);

}  // namespace hearth::home
