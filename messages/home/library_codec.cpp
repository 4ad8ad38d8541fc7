#include "messages/base/limits.hpp"
#include "messages/envelope/field_writer.hpp"
#include "messages/home/home_codec.hpp"

namespace hearth {

using namespace home;  // NOLINT(google-build-using-namespace): specialisations live here.

namespace {

constexpr std::string_view composer_tag = "composer";

void write_tags(wire::ItemDetails::Builder to, const TextTags& tags) {
  // Even an empty list takes a word, and most items have no tags.
  const auto count = static_cast<unsigned>(tags.size() - tags.count(composer_tag));
  auto list = count == 0 ? to.getTags() : to.initTags(count);
  unsigned next = 0;
  for (const auto& [name, value] : tags) {
    if (name == composer_tag) {
      to.setComposer(text_of(value));
    } else {
      list[next].setName(text_of(name));
      list[next++].setValue(text_of(value));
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
  const auto list = from.getTags();
  if (tags.size() + list.size() > tags_max) {
    in.refuse("tags", "has too many elements");
    return {};
  }
  for (const auto tag : list) {
    add(in.text(tag.getName(), limits::name_bytes_max, "tag name"), tag.getValue());
  }
  return tags;
}

}  // namespace

void Codec<Subtitle>::write(Wire::Builder to, const Subtitle& from) {
  to.setLanguage(text_of(from.language));
  to.setTitle(text_of(from.title));
  to.setIsExternal(from.is_external);
  to.setStream(from.stream);
}

Subtitle Codec<Subtitle>::read(Wire::Reader from, FieldReader& in) {
  return {
      .language = in.text(from.getLanguage(), limits::name_bytes_max, "language"),
      .title = in.text(from.getTitle(), limits::name_bytes_max, "title"),
      .is_external = from.getIsExternal(),
      .stream = from.getStream(),
  };
}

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
}

ItemDetails Codec<ItemDetails>::read(Wire::Reader from, FieldReader& in) {
  return {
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
  };
}

void Codec<PersonalMarks>::write(Wire::Builder to, const PersonalMarks& from) {
  to.setFavouriteAtMs(from.favourite_at_ms);
  to.setPlayCount(from.play_count);
  to.setPlayedAtMs(from.played_at_ms);
  to.setPositionMs(from.position_ms);
}

PersonalMarks Codec<PersonalMarks>::read(Wire::Reader from, FieldReader& /*in*/) {
  return {
      .favourite_at_ms = from.getFavouriteAtMs(),
      .play_count = from.getPlayCount(),
      .played_at_ms = from.getPlayedAtMs(),
      .position_ms = from.getPositionMs(),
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
}

Rendition Codec<Rendition>::read(Wire::Reader from, FieldReader& in) {
  return {
      .format = in.enumeration(from.getFormat(), RenditionFormat::hls_segment, "format"),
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
  };
}

template <>
struct Codec<SortKey> {
  using Wire = wire::SortKey;
  static void write(Wire::Builder to, const SortKey& from) {
    to.setField(static_cast<wire::SortField>(from.field));
    to.setIsDescending(from.is_descending);
  }
  static SortKey read(Wire::Reader from, FieldReader& in) {
    return {
        .field = in.enumeration(from.getField(), SortField::kind, "field"),
        .is_descending = from.getIsDescending(),
    };
  }
};

void Codec<ListOptions>::write(Wire::Builder to, const ListOptions& from) {
  to.setOffset(from.offset);
  write_list(to.initSort(count_of(from.sort)), from.sort);
  to.setCounts(from.counts);
  to.setWithMissing(from.with_missing);
  to.setForExport(from.for_export);
}

ListOptions Codec<ListOptions>::read(Wire::Reader from, FieldReader& in) {
  return {
      .offset = from.getOffset(),
      .sort = in.list<SortKey>(from.getSort(), sort_keys_max, "sort"),
      .counts = from.getCounts(),
      .with_missing = from.getWithMissing(),
      .for_export = from.getForExport(),
  };
}

void Codec<SkipCount>::write(Wire::Builder to, const SkipCount& from) {
  to.setReason(text_of(from.reason));
  to.setCount(from.count);
}

SkipCount Codec<SkipCount>::read(Wire::Reader from, FieldReader& in) {
  return {
      .reason = in.text(from.getReason(), limits::name_bytes_max, "reason"),
      .count = from.getCount(),
  };
}

void Codec<MissingFolder>::write(Wire::Builder to, const MissingFolder& from) {
  to.setPath(text_of(from.path));
  to.setReason(text_of(from.reason));
  to.setItems(from.items);
}

MissingFolder Codec<MissingFolder>::read(Wire::Reader from, FieldReader& in) {
  return {
      .path = in.text(from.getPath(), limits::path_bytes_max, "path"),
      .reason = in.text(from.getReason(), limits::name_bytes_max, "reason"),
      .items = from.getItems(),
  };
}

}  // namespace hearth
