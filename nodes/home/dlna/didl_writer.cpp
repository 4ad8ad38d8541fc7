#include "nodes/home/dlna/didl_writer.hpp"

#include "actors/library/names/film_names.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_plan.hpp"
#include "nodes/home/media/film_versions.hpp"

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <fmt/chrono.h>
#include <fmt/compile.h>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::dlna {

namespace {

/// TVs sort by title, and lists such as "Continue playing" mix series.
std::string film_title(const ObjectId& id, const home::Item& item) {
  const auto& film = item.details.film;
  auto title = item.title;
  if (film.role == home::VideoRole::episode && film.episode != 0) {
    const auto series = id.section_name == "series" || film.series.empty() ? "" : film.series + ' ';
    title = fmt::format("{}S{:02}E{:02} - {}", series, film.season, film.episode, title);
  }
  if (!film.edition.empty()) {
    title += fmt::format(" ({})", film.edition);
  }
  title += media::colour_warning_in_title(item);
  const auto part = fmt::format(", part {}", film.part);
  return film.part == 0 || item.title.ends_with(part) ? title : title + part;
}

}  // namespace

/// Element writes one object. Its markup is escaped from the start, because a second pass over it
/// would be the largest cost of a Browse.
class DidlWriter::Element {
 public:
  Element(const DidlWriter& writer, const ObjectId& id, const home::Item& item)
      : writer_(writer), profile_(writer.profile_), id_(id), item_(item) {}

  std::string container() {
    open("container");
    if (wants("@childCount")) {
      write_attribute("childCount", std::to_string(item_.context.child_count));
    }
    attribute("@searchable", 1);
    properties();
    if (class_of(item_).bit == folder_class) {
      element("upnp:storageUsed", "-1");
    }
    close("container");
    return fmt::to_string(xml_);
  }

  std::string file(Variant variant) {
    const auto first = resource_of(item_, profile_, variant);
    subtitle_ = preferred_subtitle(item_, first);
    open("item");
    properties();
    if (wants("res")) {
      media_resources(first);
      picture_resources();
      subtitle_resources(first);
    }
    samsung_properties();
    close("item");
    return fmt::to_string(xml_);
  }

 private:
  template <class... Texts>
  [[gnu::always_inline]] void write(const Texts&... texts) {
    append_texts(xml_, texts...);
  }

  [[gnu::always_inline]] void close(std::string_view name) { write("&lt;/", name, "&gt;"); }

  [[gnu::always_inline]] void element(std::string_view name, std::string_view value) {
    write("&lt;", name, "&gt;");
    text(value);
    close(name);
  }

  void text(std::string_view value) {
    const auto is_plain = [](char c) {
      return c >= ' ' && c <= '~' && c != '&' && c != '<' && c != '>';
    };
    std::ranges::all_of(value, is_plain) ? write(value) : write(markup_escaped(xml_text(value)));
  }

  /// `value` must need no escaping.
  [[gnu::always_inline]] void write_attribute(std::string_view name, std::string_view value) {
    write(" ", name, "=\"", value, "\"");
  }

  [[nodiscard]] bool wants(std::string_view name) const {
    return writer_.wants_all_ || writer_.named_.contains(name);
  }
  [[nodiscard]] bool wants_extension(std::string_view name) const {
    return profile_.samsung_extensions || writer_.named_.contains(name);
  }
  [[nodiscard]] std::string url_of(const ItemId& item, Variant variant) const {
    return writer_.url(id_.home, item, resource_of(item_, profile_, variant));
  }

  void open(std::string_view name) {
    write("&lt;", name);
    write_attribute("id", id_.text());
    write_attribute("parentID", id_.parent_text(item_));
    write(R"( restricted="1")");
  }

  void attribute(std::string_view name, std::uint64_t value) {
    if (value != 0 && wants(name)) {
      write_attribute(name.substr(name.find('@') + 1), std::to_string(value));
    }
  }

  void property(std::string_view name, std::string_view value) {
    if (!value.empty() && wants(name)) {
      element(name, value);
    }
  }

  void properties() {
    const bool is_video = item_.kind == home::ItemKind::video;
    write("&gt;&lt;dc:title&gt;");
    is_video ? text(film_title(id_, item_)) : text(item_.title);
    write(subtitle_ && profile_.dotted_titles ? "." : "");
    close("dc:title");
    element("upnp:class", class_name());
    property("dc:creator", item_.artist);
    property("upnp:artist", item_.artist);
    if (const auto& artist = item_.details.album_artist;
        !artist.empty() && artist != item_.artist && wants("upnp:artist@role")) {
      write(R"(&lt;upnp:artist role="AlbumArtist"&gt;)");
      text(artist);
      close("upnp:artist");
    }
    property("upnp:album", item_.album);
    property("upnp:genre", item_.details.genre);
    const auto date = date_of(item_);
    property("dc:date", profile_.simple_dates ? date.substr(0, date.find('T')) : date);
    if (item_.kind == home::ItemKind::audio && item_.track != 0 && item_.track <= INT32_MAX) {
      property("upnp:originalTrackNumber", std::to_string(item_.track));
    }
    if (is_video || is_series_or_season()) {
      film_properties();
    }
    const bool has_poster =
        !item_.context.film.poster.is_zero() && item_.details.film.role != home::VideoRole::episode;
    const auto& cover = has_poster ? item_.context.film.poster : item_.context.picture;
    if (!cover.is_zero() && wants("upnp:albumArtURI")) {
      write("&lt;upnp:albumArtURI");
      if (wants_extension("upnp:albumArtURI@dlna:profileID")) {
        write_attribute("dlna:profileID", profile_.large_covers ? "JPEG_SM" : "JPEG_TN");
      }
      write("&gt;", url_of(cover, profile_.large_covers ? small_picture : thumbnail_picture));
      close("upnp:albumArtURI");
    }
  }

  [[nodiscard]] bool is_series_or_season() const {
    return item_.collection == home::Collection::series ||
           item_.collection == home::Collection::season;
  }

  /// Kodi, which asks for upnp:episodeSeason, shows watched marks only on classes of its own.
  [[nodiscard]] std::string_view class_name() const {
    if (!is_series_or_season() || !writer_.named_.contains("upnp:episodeSeason")) {
      return class_of(item_).name;
    }
    return item_.collection == home::Collection::series
               ? "object.container.album.videoAlbum.videoBroadcastShow"
               : "object.container.album.videoAlbum.videoBroadcastSeason";
  }

  void film_properties() {
    const auto& film = item_.details.film;
    const auto& marks = item_.context.marks;
    const bool is_series = item_.collection == home::Collection::series;
    property("upnp:longDescription", film.plot);
    property("upnp:seriesTitle", is_series ? item_.title : film.series);
    if (!film.series.empty() && !is_series && writer_.named_.contains("upnp:episodeSeason")) {
      element("upnp:episodeSeason", std::to_string(film.season));
    }
    if (is_series_or_season()) {
      property("upnp:episodeCount", std::to_string(item_.context.film.episode_count));
      property("upnp:playbackCount", std::to_string(item_.context.film.progress.watched_count));
      return;
    }
    if (film.role == home::VideoRole::episode) {
      property("upnp:programTitle", item_.title);
      property("upnp:episodeNumber", std::to_string(film.episode));
    }
    property("upnp:playbackCount", std::to_string(marks.play_count));
    if (marks.position_ms != 0) {
      const auto position = duration_text(marks.position_ms);
      property("upnp:lastPlaybackPosition", position.substr(0, position.find('.')));
    }
  }

  void media_resources(const Resource& first) {
    resource(item_.id, first);
    const bool is_common = item_.mime == "audio/mpeg";
    if (profile_.offers_fallback && !is_common &&
        first.rendition.format == home::RenditionFormat::original) {
      const auto second = resource_of(item_, profile_, {Form::fallback});
      if (second.rendition != first.rendition) {
        resource(item_.id, second);
      }
    }
  }

  void picture_resources() {
    for (const auto size : {medium_picture, small_picture}) {
      if (item_.kind == home::ItemKind::image &&
          std::max(item_.width, item_.height) > size.number) {
        resource(item_.id, resource_of(item_, profile_, size));
      }
    }
    if (!item_.context.picture.is_zero() &&
        (item_.kind != home::ItemKind::audio || profile_.cover_resource)) {
      resource(item_.context.picture, resource_of(item_, profile_, thumbnail_picture));
    }
  }

  /// The preferred track comes first, and a chosen one is alone.
  void subtitle_resources(const Resource& first) {
    if (subtitle_) {
      resource(item_.id, resource_of(item_, profile_, *subtitle_));
    }
    const auto& tracks = item_.details.subtitles;
    for (std::size_t i = 0; i < tracks.size() && !first.variant.chooses_subtitles(); ++i) {
      if (i != first.subtitle && (tracks[i].is_external || !profile_.reads_embedded_subtitles)) {
        resource(item_.id,
                 resource_of(item_, profile_, {Form::subtitle, i, first.rendition.start_ms}));
      }
    }
  }

  void resource(const ItemId& owner, const Resource& offered) {
    write(R"(&lt;res protocolInfo="http-get:*:)", offered.mime, ":", offered.features, "\"");
    if (offered.duration_ms != 0 && offered.is_streamed && wants("res@duration")) {
      write_attribute("duration", duration_text(offered.duration_ms));
    }
    if (offered.rendition.format == home::RenditionFormat::original) {
      original_attributes();
    } else if (offered.is_streamed) {
      transcode_attributes(offered.rendition);
    }
    if (subtitle_ && offered.is_streamed && wants_extension("res@pv:subtitleFileUri")) {
      write_attribute("pv:subtitleFileType", "SRT");
      write_attribute("pv:subtitleFileUri", url_of(item_.id, *subtitle_));
    }
    write("&gt;", writer_.url(id_.home, owner, offered), "&lt;/res&gt;");
  }

  /// The attribute counts bytes a second.
  void bitrate(std::uint64_t kbps) {
    attribute("res@bitrate", std::min<std::uint64_t>(kbps * 125, UINT32_MAX));
  }

  void original_attributes() {
    attribute("res@size", item_.size);
    bitrate(item_.details.bitrate_kbps);
    attribute("res@sampleFrequency", item_.details.sample_rate_hz);
    attribute("res@nrAudioChannels", item_.details.channels);
    if (item_.kind == home::ItemKind::audio) {
      attribute("res@bitsPerSample", item_.details.bit_depth);
    } else if (item_.width != 0 && wants("res@resolution")) {
      write_attribute("resolution", fmt::format("{}x{}", item_.width, item_.height));
    }
  }

  void transcode_attributes(const home::Rendition& rendition) {
    const auto encoding = media::encoding_of(item_, rendition);
    if (encoding.has_video || encoding.copies_audio) {
      return;
    }
    attribute("res@sampleFrequency", encoding.sample_rate_hz);
    attribute("res@nrAudioChannels", encoding.channels);
    if (rendition.format == home::RenditionFormat::lpcm) {
      attribute("res@bitsPerSample", 16);
      attribute("res@bitrate", std::uint64_t{2} * encoding.sample_rate_hz * encoding.channels);
    } else {
      bitrate(encoding.audio_kbps);
    }
  }

  void samsung_properties() {
    if (subtitle_ && (wants_extension("sec:CaptionInfoEx") || wants_extension("sec:CaptionInfo"))) {
      const auto address = url_of(item_.id, *subtitle_);
      for (const auto* name : {"sec:CaptionInfoEx", "sec:CaptionInfo"}) {
        write("&lt;", name, R"( sec:type="srt"&gt;)", address);
        close(name);
      }
    }
    if (const auto position_ms = item_.context.marks.position_ms;
        position_ms != 0 && wants_extension("sec:dcmInfo")) {
      element("sec:dcmInfo",
              fmt::format("CREATIONDATE=0,BM={}",
                          profile_.bookmarks_in_ms ? position_ms : position_ms / 1000));
    }
  }

  const DidlWriter& writer_;
  const DeviceProfile& profile_;
  const ObjectId& id_;
  const home::Item& item_;
  std::optional<Variant> subtitle_;
  fmt::basic_memory_buffer<char, 2048> xml_;
};

std::string date_of(const home::Item& item) {
  constexpr std::int64_t year_1800_s = -5'364'662'400;
  constexpr std::int64_t year_3000_s = 32'503'680'000;
  const auto text_of = [](std::time_t local) {
    return fmt::format("{:%FT%T}", fmt::gmtime(local));
  };
  if (item.taken_at_s && *item.taken_at_s > year_1800_s && *item.taken_at_s < year_3000_s) {
    return text_of(*item.taken_at_s + std::int64_t{60} * item.details.utc_offset_min);
  }
  if (const auto year = item.details.year; year != 0 && year <= 9999) {
    return fmt::format(FMT_COMPILE("{:04}-01-01"), year);
  }
  const auto added_s = item.kind == home::ItemKind::container ? 0 : item.added_at_ms / 1000;
  return added_s > 0 && added_s < year_3000_s ? text_of(added_s) : "";
}

DidlWriter::DidlWriter(const UrlSigner& signer, const DeviceProfile& profile, std::string base_url,
                       std::string_view filter)
    : signer_(signer),
      profile_(profile),
      base_url_(std::move(base_url)),
      style_(hash_text(fmt::format("{} {} {}", base_url_, profile.name, filter))) {
  for (const auto name : http::list_elements(filter)) {
    // An attribute implies its element. "container@childCount" is the same as "@childCount".
    const auto element = name.substr(0, name.find('@'));
    named_.emplace(element);
    named_.emplace(element == "container" ? name.substr(element.size()) : name);
  }
  // By the standard an empty filter asks for no URLs, but the clients that send one expect them.
  wants_all_ = named_.empty() || named_.contains("*") || profile.ignores_filter;
}

std::string DidlWriter::object(const ObjectId& id, const home::Item& item, Variant main) const {
  // A folder lists each file by itself.
  if (!item.versions.empty() && item.card.is_zero() && !id.is_folder_tree()) {
    auto version = media::choose_version(item, profile_.abilities,
                                         {.bitrate_max_kbps = profile_.bitrate_max_kbps});
    if (home::cut_of(version.details.film.edition).empty()) {
      version.details.film.edition.clear();
    }
    return Element(*this, id, version).file(main);
  }
  Element element(*this, id, item);
  return item.kind == home::ItemKind::container ? element.container() : element.file(main);
}

std::string DidlWriter::document(const ObjectId& id, const home::Item& item, Variant main) const {
  const auto escaped = object(id, item, main);
  std::string xml(didl_start);
  for (std::size_t at = 0; at < escaped.size(); ++at) {
    if (escaped[at] == '&') {
      xml += escaped[at + 1] == 'l' ? '<' : escaped[at + 1] == 'g' ? '>' : '&';
      at = escaped.find(';', at);
    } else {
      xml += escaped[at];
    }
  }
  return xml.append(didl_end);
}

std::string DidlWriter::url(const NodeId& home, const ItemId& item,
                            const Resource& resource) const {
  return base_url_ + signer_.path({home_tag(home), item, profile_.name, resource.variant},
                                  resource.extension, resource.label);
}

}  // namespace hearth::dlna
