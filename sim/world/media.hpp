#pragma once
// What lies on the disks of simulated households: files whose every byte follows from where it
// stands, so that whoever gets bytes can tell whether they are the right ones.

#include "actors/library/catalogue/scan_ports.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::sim {

/// Stands in every title and all through the bytes of every file. Whoever may not see either must
/// never hold it.
inline constexpr std::string_view plaintext_marker = "HearthPlaintextMarker";

struct MediaFile {
  std::string path;  ///< In the media folder.
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;  ///< Another one for other bytes.
  std::string artist = {};
  std::string album = {};
  std::string cover = {};  ///< The path of a picture in its folder or the one above. Empty: none.
  bool is_film = false;
  std::vector<std::string> playlist = {};  ///< The absolute paths that a playlist file lists.
  std::uint64_t duration_ms = 0;
  bool is_spare = false;  ///< A copy that its owner may delete.
};

/// One household's folder. Changes are seen by the next scan.
class Media final {
 public:
  static constexpr const char* folder = "/media";

  /// A second media folder, with copies of a few files under the same paths.
  static constexpr const char* backup_folder = "/media 2";

  /// How long `bytes_each` of a file play. A fetcher derives the needed rate from it.
  static constexpr std::uint64_t seconds_per_file = 40;

  /// `files` tracks of about `bytes_each`, in albums of ten. With a `tree` of folders they are
  /// spread over it, some are films, and there are covers, playlists and a backup folder.
  Media(std::uint64_t household, std::size_t files, std::uint64_t bytes_each,
        std::vector<std::string> tree = {});

  /// The media folders.
  [[nodiscard]] std::vector<std::string> roots() const;
  /// What a scan of that media folder finds, playlist files included.
  [[nodiscard]] std::vector<MediaFile> files_in(std::string_view root) const;

  [[nodiscard]] const std::map<std::string, MediaFile>& files() const { return files_; }
  [[nodiscard]] const MediaFile* find(const std::string& path) const;

  void add(std::int64_t now_ns);
  /// Other bytes under the same path.
  void change(const std::string& path, std::int64_t now_ns);
  void remove(const std::string& path) { files_.erase(path); }
  void remove_spare() { has_spare_ = false; }

 private:
  std::map<std::string, MediaFile> files_;
  std::vector<std::string> tree_;
  std::vector<MediaFile> playlists_;
  std::vector<std::string> backed_up_;  ///< Paths.
  bool has_spare_ = true;               ///< One more track has a copy in the backup folder.
  std::uint64_t bytes_each_;
  std::uint64_t number_last_ = 0;
  std::uint64_t inode_last_;
};

/// The bytes of `inode` from `offset` on.
void fill_media(std::uint64_t inode, std::uint64_t offset, std::span<std::uint8_t> to);
/// Where `bytes` differ from what `inode` has at `offset`; nothing: nowhere.
[[nodiscard]] std::optional<std::uint64_t> first_difference(std::uint64_t inode,
                                                            std::uint64_t offset, BytesView bytes);

/// The folders that `path` is in, from the outermost on. The media folder itself is not among them.
[[nodiscard]] std::vector<std::string> folders_above(const std::string& path);

[[nodiscard]] home::FileSeen seen(const MediaFile& file);
/// What a prober would find in it.
[[nodiscard]] home::FileProbed probed(const MediaFile& file);

}  // namespace hearth::sim
