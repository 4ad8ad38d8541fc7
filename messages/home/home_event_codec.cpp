#include "messages/schema/home.codec.h"

namespace hearth {

using namespace home;  // NOLINT(google-build-using-namespace): specialisations live here.

namespace {

template <class Builder>
void write_cue_tags(Builder to, const TextTags& tags) {
  auto list = to.initTags(static_cast<unsigned>(tags.size()));
  unsigned next = 0;
  for (const auto& [name, value] : tags) {
    list[next].setName(text_of(name));
    list[next++].setValue(text_of(value));
  }
}

TextTags read_cue_tags(capnp::List<wire::TextTag>::Reader list, FieldReader& in) {
  TextTags tags;
  if (list.size() > tags_max) {
    in.refuse("tags", "has too many elements");
    return tags;
  }
  for (const auto tag : list) {
    auto name = in.text(tag.getName(), limits::name_bytes_max, "tag name");
    tags.emplace(std::move(name), in.text(tag.getValue(), limits::title_bytes_max, "tag"));
  }
  return tags;
}

}  // namespace

void Codec<CueTrack>::write(Wire::Builder to, const CueTrack& from) {
  to.setNumber(from.number);
  to.setFirstFrame(from.first_frame);
  to.setTitle(text_of(from.title));
  to.setArtist(text_of(from.artist));
  write_cue_tags(to, from.tags);
}

CueTrack Codec<CueTrack>::read(Wire::Reader from, FieldReader& in) {
  return {
      .number = from.getNumber(),
      .first_frame = from.getFirstFrame(),
      .title = in.text(from.getTitle(), limits::title_bytes_max, "title"),
      .artist = in.text(from.getArtist(), limits::title_bytes_max, "artist"),
      .tags = read_cue_tags(from.getTags(), in),
  };
}

void Codec<CueSheet>::write(Wire::Builder to, const CueSheet& from) {
  to.setAlbum(text_of(from.album));
  to.setArtist(text_of(from.artist));
  to.setGenre(text_of(from.genre));
  to.setYear(from.year);
  to.setDisc(from.disc);
  write_cue_tags(to, from.tags);
  write_list(to.initTracks(count_of(from.tracks)), from.tracks);
}

CueSheet Codec<CueSheet>::read(Wire::Reader from, FieldReader& in) {
  return {
      .album = in.text(from.getAlbum(), limits::title_bytes_max, "album"),
      .artist = in.text(from.getArtist(), limits::title_bytes_max, "artist"),
      .genre = in.text(from.getGenre(), limits::title_bytes_max, "genre"),
      .year = from.getYear(),
      .disc = from.getDisc(),
      .tags = read_cue_tags(from.getTags(), in),
      .tracks = in.list<CueTrack>(from.getTracks(), cue_tracks_max, "tracks"),
  };
}

void Codec<CatalogueEntry>::write(Wire::Builder to, const CatalogueEntry& from) {
  Codec<Item>::write(to.initItem(), from.item);
  to.setFolder(data_of(from.folder));
  to.setPath(data_of(from.path));
  to.setMtimeNs(from.mtime_ns);
  to.setInode(from.inode);
  to.setArtPath(data_of(from.art_path));
  to.setKeywords(text_of(from.keywords));
  write_paths(to.initSubtitlePaths(count_of(from.subtitle_paths)), from.subtitle_paths);
  write_paths(to.initPlaylist(count_of(from.playlist)), from.playlist);
  to.setProbeVersion(from.probe_version);
  to.setFingerprint(from.fingerprint);
  to.setCtimeNs(from.disk.ctime_ns);
  to.setDiskKey(from.disk.key);
  to.setMountBytes(from.disk.mount_bytes);
  to.setIsLinked(from.disk.is_linked);
  to.setLinks(from.disk.links);
  to.setSound(from.sound);
  to.setProof(from.proof);
  to.setSidecars(from.disk.sidecars);
  if (!from.series.title.empty()) {
    Codec<SeriesFolder>::write(to.initSeries(), from.series);
  }
  if (!from.cue.tracks.empty()) {
    Codec<CueSheet>::write(to.initCue(), from.cue);
  }
}

CatalogueEntry Codec<CatalogueEntry>::read(Wire::Reader from, FieldReader& in) {
  return {
      .item = Codec<Item>::read(from.getItem(), in),
      .folder = in.path(from.getFolder(), "folder"),
      .path = in.path(from.getPath(), "path"),
      .mtime_ns = from.getMtimeNs(),
      .inode = from.getInode(),
      .art_path = in.path(from.getArtPath(), "art_path"),
      .keywords = in.text(from.getKeywords(), limits::title_bytes_max, "keywords"),
      .subtitle_paths = in.paths(from.getSubtitlePaths(), subtitles_max, "subtitle_paths"),
      .playlist = in.paths(from.getPlaylist(), playlist_items_max, "playlist"),
      .probe_version = from.getProbeVersion(),
      .fingerprint = from.getFingerprint(),
      .disk = {from.getCtimeNs(), from.getDiskKey(), from.getMountBytes(), from.getIsLinked(),
               from.getLinks(), from.getSidecars()},
      .sound = from.getSound(),
      .proof = from.getProof(),
      .series = Codec<SeriesFolder>::read(from.getSeries(), in),
      .cue = from.hasCue() ? Codec<CueSheet>::read(from.getCue(), in) : CueSheet{},
  };
}

}  // namespace hearth
