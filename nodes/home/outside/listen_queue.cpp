#include "nodes/home/outside/listen_queue.hpp"

#include "actors/library/names/name_pattern.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/version.hpp"
#include "storage/input/bounded_json.hpp"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace hearth::outside {

namespace {

constexpr std::size_t listen_bytes_max = 10'240;

/// ListenBrainz refuses a listen with a malformed id, so only whole UUIDs are taken from a tag.
std::vector<std::string> musicbrainz_ids(const std::string& tag) {
  static const home::NamePattern uuid(R"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})");
  std::vector<std::string> ids;
  std::string_view rest = tag;
  while (const auto found = uuid.find(rest)) {
    ids.emplace_back(found->groups[0]);
    rest.remove_prefix(found->before.size() + found->groups[0].size());
  }
  return ids;
}

Json additional_info(const home::Item& song) {
  Json info{{"submission_client", "Hearth"}, {"submission_client_version", cli::version}};
  // Maloja does not read "duration_ms", and ListenBrainz refuses a listen that has both.
  if (const auto seconds = (song.duration_ms + 500) / 1000; seconds != 0) {
    info["duration"] = seconds;
  }
  if (song.track != 0) {
    info["tracknumber"] = song.track;
  }
  for (const auto& [field, tag] : {std::pair{"recording_mbid", "musicbrainz_recording_id"},
                                   {"track_mbid", "musicbrainz_trackid"},
                                   {"release_mbid", "musicbrainz_albumid"},
                                   {"release_group_mbid", "musicbrainz_releasegroupid"}}) {
    if (const auto ids = musicbrainz_ids(song.details.tag(tag)); !ids.empty()) {
      info[field] = ids.front();
    }
  }
  if (const auto ids = musicbrainz_ids(song.details.tag("musicbrainz_artistid")); !ids.empty()) {
    info["artist_mbids"] = ids;
  }
  return info;
}

}  // namespace

std::optional<Listen> listen_of(const home::Item& item, std::int64_t at_ms) {
  const auto& artist = item.artist.empty() ? item.details.album_artist : item.artist;
  if (item.kind != home::ItemKind::audio || item.details.is_audiobook || artist.empty()) {
    return std::nullopt;
  }
  Json track{{"artist_name", artist},
             {"track_name", item.title},
             {"additional_info", additional_info(item)}};
  if (!item.album.empty()) {
    track["release_name"] = item.album;
  }
  const Json listen{{"listened_at", at_ms / 1000}, {"track_metadata", std::move(track)}};
  return Listen{fmt::format("{:015}-{}.json", at_ms, to_text(item.id)), input::dump_json(listen)};
}

Result<void> add_listen(const std::filesystem::path& folder, const Listen& listen) {
  const auto path = folder / listen.name;
  const UniqueFd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  if (!file || !write_all_bytes(file.get(), Bytes(listen.json.begin(), listen.json.end()))) {
    return file_error(errno, folder, "write to");
  }
  return {};
}

std::set<std::string> listen_names(const std::filesystem::path& folder) {
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (at->path().extension() != ".damaged") {
      names.insert(at->path().filename().string());
    }
  }
  return names;
}

Json read_listens(const std::filesystem::path& folder, const std::vector<std::string>& names) {
  auto listens = Json::array();
  for (const auto& name : names) {
    const auto text = read_text_file(folder / name, listen_bytes_max);
    if (auto listen = input::json_or_null<Json>(text ? text.value() : ""); listen.is_object()) {
      listens.push_back(std::move(listen));
    } else if (std::rename((folder / name).c_str(), (folder / (name + ".damaged")).c_str()) == 0) {
      logs::warning("scrobble.damaged", "a waiting play cannot be read, and is kept as *.damaged");
    }
  }
  return listens;
}

void sync_listens(const std::filesystem::path& folder, const std::vector<std::string>& names) {
  for (const auto& name : names) {
    if (const UniqueFd file(::open((folder / name).c_str(), O_RDONLY | O_CLOEXEC)); file) {
      static_cast<void>(::fsync(file.get()));
    }
  }
  static_cast<void>(sync_folder_names(folder));
}

}  // namespace hearth::outside
