#pragma once
// The scanner's side of looking up films that have no NFO file. The scanner says which names it
// wants described, and later reads the answers as NFO files. It never waits for one.

#include "actors/library/entries/scan_scope.hpp"
#include "messages/base/types.hpp"
#include "messages/home/item_details.hpp"

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// What the path of a video says about its film or series. Nothing else of it leaves the home.
struct FilmQuery {
  bool is_series = false;
  std::string title = {};
  std::uint32_t year = 0;
  std::string id = {};  ///< "603" of "{tmdb-603}", or "tt0133093" of "[imdbid-tt0133093]".
};

struct EpisodeNumbers {
  std::uint32_t season = 0;
  std::uint32_t first = 0;  ///< Zero: a film, or an episode without a number.
  std::uint32_t last = 0;
  friend auto operator<=>(const EpisodeNumbers&, const EpisodeNumbers&) = default;
};

struct VideoPlace {
  std::string folder = {};  ///< The media folder.
  std::string path = {};
  friend auto operator<=>(const VideoPlace&, const VideoPlace&) = default;
};

struct NamedVideo {
  VideoPlace place = {};
  FilmQuery query = {};
  EpisodeNumbers episode = {};
};

/// The files in the data folder that describe one video. New answers come with new paths.
struct KeptFiles {
  std::vector<std::string> nfos = {};  ///< Absolute.
  TextTags pictures = {};              ///< By `kept_picture_tag`.
  friend bool operator==(const KeptFiles&, const KeptFiles&) = default;
};

/// The scanner's threads call FilmLookup. No call blocks.
class FilmLookup {
 public:
  FilmLookup() = default;
  FilmLookup(const FilmLookup&) = delete;
  FilmLookup& operator=(const FilmLookup&) = delete;
  virtual ~FilmLookup() = default;

  [[nodiscard]] virtual bool is_on() const = 0;
  /// Returns what is kept now. It starts no request, because the video may be a private one.
  [[nodiscard]] virtual KeptFiles find(const NamedVideo& video) = 0;
  /// The video is a film or an episode that lacks an NFO file, and the library has `taken` for it.
  /// Whenever something else is kept, the lookup has the video scanned again.
  virtual void want(const NamedVideo& video, const KeptFiles& taken) = 0;
  /// Stops wanting the videos in `scope` that were last given to `find` before `since`.
  virtual void forget(const ScanScope& scope, Instant since) = 0;
};

/// LookedUp is what a walk has found out for one video.
struct LookedUp {
  FilmLookup* lookup = nullptr;
  NamedVideo video = {};
  KeptFiles kept = {};
  std::uint32_t stamp = 0;  ///< For `DiskState::sidecars`, if the video turns out to want them.
};

struct Descriptions;
struct KnownFile;

/// Adds the kept NFO files of a video to its descriptions, and changes their stamp. `known` may be
/// null.
void add_kept_files(FilmLookup& lookup, const VideoPlace& place, const KnownFile* known,
                    Descriptions& descriptions);

}  // namespace hearth::home
