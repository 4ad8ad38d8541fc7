#include "messages/home/film_streams_codec.hpp"
#include "messages/schema/library.codec.h"

#include <algorithm>

namespace hearth {

using namespace home;  // NOLINT(google-build-using-namespace): specialisations live here.

namespace {

constexpr std::string_view composer_tag = "composer";
/// Older readers refuse a longer list `tags`.
constexpr std::size_t first_tags_max = 31;

void write_tags(wire::ItemDetails::Builder to, const TextTags& tags) {
  // Even an empty list takes a word, and most items have no tags.
  const auto count = static_cast<unsigned>(tags.size() - tags.count(composer_tag));
  const auto first = std::min<unsigned>(count, first_tags_max);
  auto list = first == 0 ? to.getTags() : to.initTags(first);
  auto more = count == first ? to.getMoreTags() : to.initMoreTags(count - first);
  unsigned next = 0;
  for (const auto& [name, value] : tags) {
    if (name == composer_tag) {
      to.setComposer(text_of(value));
    } else {
      auto tag = next < first ? list[next] : more[next - first];
      tag.setName(text_of(name));
      tag.setValue(text_of(value));
      ++next;
    }
  }
}

TextTags read_tags(wire::ItemDetails::Reader from, FieldReader& in) {
  TextTags tags;
  const auto add = [&](std::string_view name, capnp::Text::Reader value) {
    if (!name.empty() && value.size() != 0) {
      tags.emplace(name, in.text(value, limits::title_bytes_max, "tag"));
    }
  };
  add(composer_tag, from.getComposer());
  for (const auto list : {from.getTags(), from.getMoreTags()}) {
    if (tags.size() + list.size() > tags_max) {
      in.refuse("tags", "has too many elements");
      return {};
    }
    for (const auto tag : list) {
      add(in.text(tag.getName(), limits::name_bytes_max, "tag name"), tag.getValue());
    }
  }
  return tags;
}

}  // namespace

void Codec<ItemDetails>::write(Wire::Builder to, const ItemDetails& from) {
  to.setAlbumArtist(text_of(from.album_artist));
  to.setGenre(text_of(from.genre));
  write_tags(to, from.tags);
  to.setDisc(from.disc);
  to.setYear(from.year);
  to.setIsCompilation(from.is_compilation);
  to.setUtcOffsetMin(from.utc_offset_min);
  to.setContainer(text_of(from.container));
  to.setAudioCodec(text_of(from.audio_codec));
  to.setVideoCodec(text_of(from.video_codec));
  to.setVideoLevel(from.video_level);
  to.setBitrateKbps(from.bitrate_kbps);
  to.setSampleRateHz(from.sample_rate_hz);
  to.setChannels(from.channels);
  to.setBitDepth(from.bit_depth);
  write_list(to.initSubtitles(count_of(from.subtitles)), from.subtitles);
  write_film_streams(to, from);
  if (from.film != FilmFacts{}) {
    Codec<FilmFacts>::write(to.initFilm(), from.film);
  }
  if (!from.chapters.empty()) {
    write_list(to.initChapters(count_of(from.chapters)), from.chapters);
  }
  to.setIsAudiobook(from.is_audiobook);
  to.setHasLyrics(from.has_lyrics);
  to.setRating(from.rating);
  to.setClock(static_cast<std::uint8_t>(from.clock));
}

ItemDetails Codec<ItemDetails>::read(Wire::Reader from, FieldReader& in) {
  ItemDetails details{
      .album_artist = in.text(from.getAlbumArtist(), limits::title_bytes_max, "album_artist"),
      .genre = in.text(from.getGenre(), limits::title_bytes_max, "genre"),
      .tags = read_tags(from, in),
      .disc = from.getDisc(),
      .year = from.getYear(),
      .is_compilation = from.getIsCompilation(),
      .utc_offset_min = from.getUtcOffsetMin(),
      .container = in.text(from.getContainer(), limits::name_bytes_max, "container"),
      .audio_codec = in.text(from.getAudioCodec(), limits::name_bytes_max, "audio_codec"),
      .video_codec = in.text(from.getVideoCodec(), limits::name_bytes_max, "video_codec"),
      .video_level = from.getVideoLevel(),
      .bitrate_kbps = from.getBitrateKbps(),
      .sample_rate_hz = from.getSampleRateHz(),
      .channels = from.getChannels(),
      .bit_depth = from.getBitDepth(),
      .subtitles = in.list<Subtitle>(from.getSubtitles(), subtitles_max, "subtitles"),
      .film = Codec<FilmFacts>::read(from.getFilm(), in),
      .chapters = in.list<Chapter>(from.getChapters(), chapters_max, "chapters"),
      .is_audiobook = from.getIsAudiobook(),
      .has_lyrics = from.getHasLyrics(),
      .rating = std::min(from.getRating(), rating_max),
      .clock = std::min(static_cast<ClockKind>(from.getClock()), ClockKind::zoned),
  };
  read_film_streams(from, in, details);
  return details;
}

void Codec<PersonalMarks>::write(Wire::Builder to, const PersonalMarks& from) {
  to.setFavouriteAtMs(from.favourite_at_ms);
  to.setPlayCount(from.play_count);
  to.setPlayedAtMs(from.played_at_ms);
  to.setPositionMs(from.position_ms);
  to.setRating(from.rating);
  to.setIsRated(from.is_rated);
  to.setIsHidden(from.is_hidden);
}

PersonalMarks Codec<PersonalMarks>::read(Wire::Reader from, FieldReader& /*in*/) {
  return {
      .favourite_at_ms = from.getFavouriteAtMs(),
      .play_count = from.getPlayCount(),
      .played_at_ms = from.getPlayedAtMs(),
      .position_ms = from.getPositionMs(),
      .rating = std::min(from.getRating(), rating_max),
      .is_rated = from.getIsRated(),
      .is_hidden = from.getIsHidden(),
  };
}

void Codec<ItemContext>::write(Wire::Builder to, const ItemContext& from) {
  to.setIsUnavailable(from.is_unavailable);
  to.setFileName(text_of(from.file_name));
  to.setAlbum(data_or_none(from.album));
  to.setArtist(data_or_none(from.artist));
  to.setPicture(data_or_none(from.picture));
  to.setChildCount(from.child_count);
  to.setQueueIndex(from.queue_index);
  Codec<PersonalMarks>::write(to.initMarks(), from.marks);
  to.setIsMissing(from.is_missing);
  if (from.languages != Languages{}) {
    Codec<Languages>::write(to.initLanguages(), from.languages);
  }
  if (from.film != FilmContext{}) {
    Codec<FilmContext>::write(to.initFilm(), from.film);
  }
  if (from.playlist != PlaylistFacts{}) {
    Codec<PlaylistFacts>::write(to.initPlaylist(), from.playlist);
  }
  to.setIsMediaFolder(from.is_media_folder);
  if (!from.album_title.empty() || !from.album_artist.empty()) {
    to.setAlbumTitle(text_of(from.album_title));
    to.setAlbumArtist(text_of(from.album_artist));
  }
  if (!from.discs.empty()) {
    write_list(to.initDiscs(count_of(from.discs)), from.discs);
  }
  to.setRoles(from.roles);
  to.setPictureStamp(from.picture_stamp);
  if (!from.namesakes.empty()) {
    write_ids(to.initNamesakes(count_of(from.namesakes)), from.namesakes);
  }
}

ItemContext Codec<ItemContext>::read(Wire::Reader from, FieldReader& in) {
  return {
      .is_unavailable = from.getIsUnavailable(),
      .file_name = in.text(from.getFileName(), limits::path_bytes_max, "file_name"),
      .album = in.id_or_zero<ItemId>(from.getAlbum(), "album"),
      .artist = in.id_or_zero<ItemId>(from.getArtist(), "artist"),
      .picture = in.id_or_zero<ItemId>(from.getPicture(), "picture"),
      .child_count = from.getChildCount(),
      .queue_index = from.getQueueIndex(),
      .marks = Codec<PersonalMarks>::read(from.getMarks(), in),
      .is_missing = from.getIsMissing(),
      .languages = Codec<Languages>::read(from.getLanguages(), in),
      .film = Codec<FilmContext>::read(from.getFilm(), in),
      .is_media_folder = from.getIsMediaFolder(),
      .album_title = in.text(from.getAlbumTitle(), limits::title_bytes_max, "album_title"),
      .album_artist = in.text(from.getAlbumArtist(), limits::title_bytes_max, "album_artist"),
      .discs = in.list<AlbumDisc>(from.getDiscs(), discs_max, "discs"),
      .roles = from.getRoles(),
      .namesakes = in.ids<ItemId>(from.getNamesakes(), namesakes_max, "namesakes"),
      .playlist = Codec<PlaylistFacts>::read(from.getPlaylist(), in),
      .picture_stamp = from.getPictureStamp(),
  };
}

void Codec<Rendition>::write(Wire::Builder to, const Rendition& from) {
  to.setFormat(static_cast<wire::RenditionFormat>(from.format));
  to.setWidthMax(from.width_max);
  to.setHeightMax(from.height_max);
  to.setSubtitle(from.subtitle);
  to.setBitrateMaxKbps(from.bitrate_max_kbps);
  to.setSampleRateHz(from.sample_rate_hz);
  to.setChannels(from.channels);
  to.setStartMs(from.start_ms);
  to.setLengthMs(from.length_ms);
  to.setCopiesVideo(from.copies_video);
  to.setCopiesAudio(from.copies_audio);
  to.setSound(from.sound ? *from.sound + 1 : 0);
  to.setBurntSubtitle(from.burnt_subtitle ? *from.burnt_subtitle + 1 : 0);
  to.setFrameRateMax(from.frame_rate_max);
  to.setSurround(static_cast<std::uint8_t>(from.surround));
  to.setStartsAtKeyFrame(from.starts_at_key_frame);
  to.setHasOtherLanguages(from.has_other_languages);
  to.setNeedsLength(from.needs_length);
  to.setHasExactRate(from.has_exact_rate);
  to.setIsBackground(from.is_background);
}

Rendition Codec<Rendition>::read(Wire::Reader from, FieldReader& in) {
  const auto index = [](std::uint32_t plus_one) {
    return plus_one == 0 ? std::nullopt : std::optional(plus_one - 1);
  };
  return {
      .format = in.enumeration(from.getFormat(), RenditionFormat::hls_header, "format"),
      .width_max = from.getWidthMax(),
      .height_max = from.getHeightMax(),
      .subtitle = from.getSubtitle(),
      .bitrate_max_kbps = from.getBitrateMaxKbps(),
      .sample_rate_hz = from.getSampleRateHz(),
      .channels = from.getChannels(),
      .start_ms = from.getStartMs(),
      .length_ms = from.getLengthMs(),
      .copies_video = from.getCopiesVideo(),
      .copies_audio = from.getCopiesAudio(),
      .needs_length = from.getNeedsLength(),
      .sound = index(from.getSound()),
      .burnt_subtitle = index(from.getBurntSubtitle()),
      .frame_rate_max = from.getFrameRateMax(),
      .surround = in.enumeration(from.getSurround(), Surround::ac3, "surround"),
      .starts_at_key_frame = from.getStartsAtKeyFrame(),
      .has_other_languages = from.getHasOtherLanguages(),
      .has_exact_rate = from.getHasExactRate(),
      .is_background = from.getIsBackground(),
  };
}

void Codec<ListOptions>::write(Wire::Builder to, const ListOptions& from) {
  to.setOffset(from.offset);
  write_list(to.initSort(count_of(from.sort)), from.sort);
  to.setCounts(from.counts);
  to.setWithMissing(from.with_missing);
  to.setForExport(from.for_export);
  to.setRanks(from.ranks);
  const auto like = like_of(from);
  to.setLike(data_or_none(like));
  to.setSeed(from.seed);
  to.setOnlyFilters(from.only_filters);
  if (from.filter != FilmFilter{}) {
    Codec<FilmFilter>::write(to.initFilter(), from.filter);
  }
  to.setShuffles(from.shuffles);
  to.setContinues(from.continues);
  to.setListsHistory(from.lists_history);
  if (!from.history_of.is_zero()) {
    to.setHistoryOf(data_of(from.history_of));
  }
  to.setWithoutKinds(static_cast<std::uint8_t>(all_kinds & ~from.form.kinds));
  to.setIsFlat(from.form.is_flat);
  to.setIsBrief(from.form.is_brief);
  if (!from.form.near.is_zero()) {
    to.setNear(data_of(from.form.near));
  }
  to.setLead(from.form.lead);
}

ListOptions Codec<ListOptions>::read(Wire::Reader from, FieldReader& in) {
  ListOptions options{
      .offset = from.getOffset(),
      .sort = in.list<SortKey>(from.getSort(), sort_keys_max, "sort"),
      .counts = from.getCounts(),
      .with_missing = from.getWithMissing(),
      .for_export = from.getForExport(),
      .ranks = from.getRanks(),
      .seed = from.getSeed(),
      .only_filters = from.getOnlyFilters(),
      .filter = Codec<FilmFilter>::read(from.getFilter(), in),
      .shuffles = from.getShuffles(),
      .continues = from.getContinues(),
      .lists_history = from.getListsHistory(),
      .history_of = in.id_or_zero<ItemId>(from.getHistoryOf(), "history_of"),
      .form = {.kinds = all_kinds & ~unsigned{from.getWithoutKinds()},
               .is_flat = from.getIsFlat(),
               .is_brief = from.getIsBrief(),
               .near = in.id_or_zero<ItemId>(from.getNear(), "near"),
               .lead = from.getLead()},
  };
  set_like(options, in.id_or_zero<ItemId>(from.getLike(), "like"));
  return options;
}

}  // namespace hearth
