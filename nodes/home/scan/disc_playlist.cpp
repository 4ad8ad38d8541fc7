#include "nodes/home/scan/disc_playlist.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <set>

namespace hearth::home {

namespace {

constexpr std::size_t disc_playlists_max = 2000;
constexpr std::uint64_t mpls_ticks_per_ms = 45;

// Offsets in the file, in its PlayList, and in one PlayItem of that.
constexpr std::size_t mpls_playlist_address_at = 8;
constexpr std::size_t mpls_item_count_at = 6;
constexpr std::size_t mpls_items_at = 10;
constexpr std::size_t mpls_clip_name_at = 2;
constexpr std::size_t mpls_clip_name_bytes = 5;
constexpr std::size_t mpls_in_time_at = 14;
constexpr std::size_t mpls_out_time_at = 18;
constexpr std::size_t mpls_item_bytes_min = 22;

std::string_view mpls_from(std::string_view bytes, std::size_t at) {
  return bytes.substr(std::min(at, bytes.size()));
}

std::size_t mpls_number(std::string_view bytes, std::size_t at, std::size_t size) {
  std::size_t number = 0;
  for (const char byte : mpls_from(bytes, at).substr(0, size)) {
    number = number << 8U | static_cast<unsigned char>(byte);
  }
  return number;
}

}  // namespace

DiscPlaylist parse_disc_playlist(std::string_view bytes) {
  if (!bytes.starts_with("MPLS")) {
    return {};
  }
  const auto list = mpls_from(bytes, mpls_number(bytes, mpls_playlist_address_at, 4));
  auto rest = mpls_from(list, mpls_items_at);
  DiscPlaylist playlist;
  std::set<std::string_view> seen;
  for (auto left = mpls_number(list, mpls_item_count_at, 2); left > 0; --left) {
    const auto item = rest.substr(0, 2 + mpls_number(rest, 0, 2));
    rest.remove_prefix(item.size());
    const auto clip = mpls_from(item, mpls_clip_name_at).substr(0, mpls_clip_name_bytes);
    const auto in = mpls_number(item, mpls_in_time_at, 4);
    const auto out = mpls_number(item, mpls_out_time_at, 4);
    if (item.size() < mpls_item_bytes_min || out < in ||
        clip.find_first_not_of("0123456789") != std::string_view::npos) {
      return {};
    }
    if (!seen.insert(clip).second) {
      return {};
    }
    playlist.clips.emplace_back(clip);
    playlist.duration_ms += (out - in) / mpls_ticks_per_ms;
  }
  return playlist;
}

std::vector<std::string> main_playlist(
    const std::string& folder, const FolderListing& listing, const SidecarDisk& disk,
    const std::function<std::string(const std::string& path)>& read) {
  const auto [disc, name] = split_path(folder);
  if (name != "STREAM" && name != "stream") {
    return {};
  }
  std::set<std::string> clips;
  for (const auto& file : listing.files) {
    clips.insert(film_key(file));
  }
  const auto playlists = join_path(disc, name == "STREAM" ? "PLAYLIST" : "playlist");
  auto files = disk.list(playlists).files;
  files.resize(std::min(files.size(), disc_playlists_max));
  DiscPlaylist longest;
  for (const auto& file : files) {
    auto playlist = parse_disc_playlist(
        ascii_lower(file).ends_with(".mpls") ? read(join_path(playlists, file)) : std::string());
    if (playlist.duration_ms > longest.duration_ms &&
        std::ranges::all_of(playlist.clips,
                            [&](const auto& clip) { return clips.contains(clip); })) {
      longest = std::move(playlist);
    }
  }
  return std::move(longest.clips);
}

}  // namespace hearth::home
