#pragma once

#include "messages/home/catalogue_events.hpp"
#include "messages/home/stream_messages.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// StreamViewer is what a home's owner may know of whoever asks for a song or a film.
struct StreamViewer {
  /// `local` has no credential of its own: it is the home's API token, or a device on DLNA.
  enum class Kind : std::uint8_t { local, owner, person, friend_share, link };
  Kind kind = Kind::local;
  std::string person = {};  ///< The name of a family member.
  std::string device = {};  ///< The name of a household's device, login or app password.
  std::string share = {};   ///< The name of a link, or of a friend's folder unless they have all.
  friend auto operator<=>(const StreamViewer&, const StreamViewer&) = default;
};

/// The file behind a stream, with its size, mtime and inode as last scanned to detect changes.
struct StreamSource {
  std::string folder;
  std::string path;
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  bool embedded_art = false;   ///< The stream is the cover embedded in the file.
  bool art_file = false;       ///< `path` is a cover file, and is not checked for changes.
  bool subtitle_file = false;  ///< `path` is a subtitle or lyrics file, not checked for changes.
  Item item = {};
  DiskState disk = {};
  std::uint64_t fingerprint = 0;
  CueCut cut = {};  ///< Set if `item` is a track of the disc image at `path`.
  /// Other files that the stream needs: external audio tracks, then later parts or their subtitles,
  /// and then the IDX and the SUB file of a VobSub that is drawn into the picture.
  std::vector<StreamSource> more = {};
  /// Stands for the person or link that asks. Those who wait for pictures take turns by it.
  std::uint64_t asker = 0;
  /// Only the household may get a tile from a preview, which can show what an edit has covered.
  bool may_use_preview = false;
  bool may_name_drive = false;  ///< The caller is of the household, and sees every folder.
  StreamViewer viewer = {};
};

struct FoundStream {
  StreamHeader header;  ///< Its `error` is set if the request cannot be served.
  StreamSource source;
};

}  // namespace hearth::home
