#include "sim/world/media.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

constexpr std::uint64_t files_per_album = 10;
constexpr std::uint64_t film_bytes = std::uint64_t{1} << 30U;
constexpr std::size_t files_backed_up = 5;
constexpr std::size_t playlist_files = 2;
/// A block is the marker and filler that follows from its number: a window of 64 bytes tells where
/// it is.
constexpr std::size_t block_bytes = 64;

std::uint64_t mixed(std::uint64_t value) {
  value += 0x9e3779b97f4a7c15;
  value = (value ^ (value >> 30U)) * 0xbf58476d1ce4e5b9;
  value = (value ^ (value >> 27U)) * 0x94d049bb133111eb;
  return value ^ (value >> 31U);
}

/// Every byte of every stream comes by here twice: a word is a sum, which the processor makes
/// several of at once.
void write_block(std::uint64_t inode, std::uint64_t number, std::uint8_t* to) {
  constexpr std::uint64_t factor = 0x9e3779b97f4a7c15;
  constexpr std::uint64_t words = block_bytes / sizeof(std::uint64_t);
  const auto first = (inode * 0x100000001b3 + number * words) * factor;
#pragma GCC unroll 8
  for (std::uint64_t i = plaintext_marker.size() / sizeof first; i < words; ++i) {
    const auto word = first + i * factor;
    const auto filler = word ^ (word >> 32U);
    std::memcpy(to + i * sizeof filler, &filler, sizeof filler);
  }
  std::memcpy(to, plaintext_marker.data(), plaintext_marker.size());
}

/// Calls `visit` with the right bytes for each few blocks of `bytes_count` from `offset` on, and
/// with where they begin; until that says to stop.
template <class Visit>
void visit_blocks(std::uint64_t inode, std::uint64_t offset, std::size_t bytes_count, Visit visit) {
  std::array<std::uint8_t, 64 * block_bytes> blocks;
  std::size_t done = 0;
  while (done < bytes_count) {
    const auto at = offset + done;
    const auto begin = static_cast<std::size_t>(at % block_bytes);
    const auto count = std::min(blocks.size() - begin, bytes_count - done);
    for (std::size_t i = 0; i < begin + count; i += block_bytes) {
      write_block(inode, (at + i) / block_bytes, &blocks[i]);
    }
    if (!visit(done, BytesView(blocks).subspan(begin, count))) {
      return;
    }
    done += count;
  }
}

/// Tags and covers cross the borders of folders, as they do in a real library.
void place_in_tree(const std::vector<std::string>& tree, std::uint64_t number, MediaFile& file) {
  const auto pick = [&file](std::uint64_t salt, std::uint64_t bound) {
    return mixed(file.inode * 8 + salt) % bound;
  };
  const auto at = number % (tree.size() + 1);
  const auto directory = at == tree.size() ? std::string() : tree[at] + '/';
  file.is_film = pick(0, 3) == 0;
  file.size = file.is_film ? film_bytes : file.size;
  file.path = fmt::format("{}{} {:05}.{}", directory, plaintext_marker, number,
                          file.is_film ? "mkv" : "flac");
  const auto album = pick(1, 6);
  file.album = fmt::format("Opus {}", album);
  file.artist = fmt::format("Band {}", album / 2);
  if (const auto above = folders_above(file.path); !above.empty() && pick(2, 2) == 0) {
    file.cover =
        above[above.size() - std::min<std::size_t>(above.size(), 1 + pick(3, 2))] + "/cover.jpg";
  }
}

}  // namespace

Media::Media(std::uint64_t household, std::size_t files, std::uint64_t bytes_each,
             std::vector<std::string> tree)
    : tree_(std::move(tree)), bytes_each_(bytes_each), inode_last_(household << 32U) {
  for (std::size_t i = 0; i < files; ++i) {
    add(0);
  }
  if (tree_.empty() || files_.empty()) {
    return;
  }
  std::vector<std::string> listed;
  for (const auto& [path, file] : files_) {
    listed.push_back(fmt::format("{}/{}", folder, path));
    if (file.inode - (household << 32U) <= files_backed_up) {
      backed_up_.push_back(path);
    }
  }
  for (std::size_t i = 0; i < std::min(playlist_files, tree_.size()); ++i) {
    playlists_.push_back(
        {.path = tree_[i] + "/mix.m3u", .size = 1, .inode = ++inode_last_, .playlist = listed});
  }
}

std::vector<std::string> Media::roots() const {
  std::vector<std::string> all{folder};
  if (!backed_up_.empty()) {
    all.emplace_back(backup_folder);
  }
  return all;
}

std::vector<MediaFile> Media::files_in(std::string_view root) const {
  auto found = root == folder ? playlists_ : std::vector<MediaFile>{};
  bool wants_spare = has_spare_;
  for (const auto& [path, file] : files_) {
    if (root == folder || std::ranges::count(backed_up_, path) != 0) {
      found.push_back(file);
    } else if (wants_spare && !file.is_film) {
      wants_spare = false;
      found.push_back(file);
      found.back().is_spare = true;
    }
  }
  return found;
}

const MediaFile* Media::find(const std::string& path) const {
  const auto found = files_.find(path);
  return found == files_.end() ? nullptr : &found->second;
}

void Media::add(std::int64_t now_ns) {
  const auto number = number_last_++;
  const auto path = fmt::format("{} Album {}/{} {:05}.flac", plaintext_marker,
                                number / files_per_album, plaintext_marker, number);
  const auto inode = ++inode_last_;
  MediaFile file{path, bytes_each_ + mixed(inode) % (bytes_each_ / 4 + 1), now_ns, inode};
  file.duration_ms = file.size * seconds_per_file * 1000 / bytes_each_;
  file.artist = fmt::format("{} Artist", plaintext_marker);
  if (!tree_.empty()) {
    place_in_tree(tree_, number, file);
  }
  files_[file.path] = file;
}

void Media::change(const std::string& path, std::int64_t now_ns) {
  auto& file = files_.at(path);
  file.inode = ++inode_last_;
  file.mtime_ns = now_ns;
}

void fill_media(std::uint64_t inode, std::uint64_t offset, std::span<std::uint8_t> to) {
  visit_blocks(inode, offset, to.size(), [&](std::size_t at, BytesView right) {
    std::memcpy(to.data() + at, right.data(), right.size());
    return true;
  });
}

std::optional<std::uint64_t> first_difference(std::uint64_t inode, std::uint64_t offset,
                                              BytesView bytes) {
  std::optional<std::uint64_t> found;
  visit_blocks(inode, offset, bytes.size(), [&](std::size_t at, BytesView right) {
    const auto there = bytes.subspan(at, right.size());
    if (std::memcmp(there.data(), right.data(), right.size()) == 0) {
      return true;
    }
    const auto differs = std::mismatch(there.begin(), there.end(), right.begin()).first;
    found = offset + at + static_cast<std::uint64_t>(differs - there.begin());
    return false;
  });
  return found;
}

std::vector<std::string> folders_above(const std::string& path) {
  std::vector<std::string> above;
  for (auto at = path.find('/'); at != std::string::npos; at = path.find('/', at + 1)) {
    above.push_back(path.substr(0, at));
  }
  return above;
}

home::FileSeen seen(const MediaFile& file) {
  home::FileSeen seen;
  seen.folder = Media::folder;
  seen.path = file.path;
  seen.size = file.size;
  seen.mtime_ns = file.mtime_ns;
  seen.inode = file.inode;
  return seen;
}

home::FileProbed probed(const MediaFile& file) {
  home::FileProbed probed;
  probed.file = seen(file);
  auto& item = probed.item;
  const auto name = file.path.substr(file.path.rfind('/') + 1);
  item.title = name.substr(0, name.rfind('.'));
  item.size = file.size;
  item.extension = name.substr(name.rfind('.') + 1);
  if (!file.playlist.empty()) {
    item.collection = home::Collection::playlist_file;
    probed.playlist = file.playlist;
    return probed;
  }
  item.kind = file.is_film ? home::ItemKind::video : home::ItemKind::audio;
  item.artist = file.artist;
  item.album = file.album;
  item.duration_ms = file.duration_ms;
  item.mime = file.is_film ? "video/x-matroska" : "audio/flac";
  item.art_extension = file.cover.empty() ? "" : "jpg";
  probed.art_path = file.cover;
  return probed;
}

}  // namespace hearth::sim
