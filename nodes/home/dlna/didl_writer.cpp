#include "nodes/home/dlna/didl_writer.hpp"

#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <fmt/compile.h>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::dlna {

/// Element writes one object.
class DidlWriter::Element {
 public:
  Element(const DidlWriter& writer, const ObjectId& id, const home::Item& item)
      : writer_(writer),
        profile_(writer.profile_),
        id_(id),
        item_(item),
        subtitle_(preferred_subtitle(item)) {}

  std::string container() {
    open("container");
    if (wants("@childCount")) {
      write_attribute("childCount", std::to_string(item_.context.child_count));
    }
    attribute("@searchable", 1);
    properties();
    if (class_of(item_).bit == folder_class) {
      write("<upnp:storageUsed>-1</upnp:storageUsed>");
    }
    write("</container>");
    return fmt::to_string(xml_);
  }

  std::string file(std::uint64_t start_ms) {
    open("item");
    properties();
    if (wants("res")) {
      media_resources(start_ms);
      further_resources();
    }
    samsung_properties();
    write("</item>");
    return fmt::to_string(xml_);
  }

 private:
  template <class... Texts>
  [[gnu::always_inline]] void write(const Texts&... texts) {
    append_texts(xml_, texts...);
  }

  /// `value` must need no escaping.
  void write_attribute(std::string_view name, std::string_view value) {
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

  void open(std::string_view element) {
    write("<", element);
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
      write("<", name, ">", xml_text(value), "</", name, ">");
    }
  }

  void properties() {
    write("><dc:title>", xml_text(item_.title), subtitle_ && profile_.dotted_titles ? "." : "",
          "</dc:title><upnp:class>", class_of(item_).name, "</upnp:class>");
    property("dc:creator", item_.artist);
    property("upnp:artist", item_.artist);
    if (const auto& artist = item_.details.album_artist;
        !artist.empty() && artist != item_.artist && wants("upnp:artist@role")) {
      write(R"(<upnp:artist role="AlbumArtist">)", xml_text(artist), "</upnp:artist>");
    }
    property("upnp:album", item_.album);
    property("upnp:genre", item_.details.genre);
    const auto date = date_of(item_);
    property("dc:date", profile_.simple_dates ? date.substr(0, date.find('T')) : date);
    if (item_.kind == home::ItemKind::audio && item_.track != 0 && item_.track <= INT32_MAX) {
      property("upnp:originalTrackNumber", std::to_string(item_.track));
    }
    if (!item_.context.picture.is_zero() && wants("upnp:albumArtURI")) {
      write("<upnp:albumArtURI");
      if (wants_extension("upnp:albumArtURI@dlna:profileID")) {
        write_attribute("dlna:profileID", profile_.large_covers ? "JPEG_SM" : "JPEG_TN");
      }
      write(
          ">",
          url_of(item_.context.picture, profile_.large_covers ? small_picture : thumbnail_picture),
          "</upnp:albumArtURI>");
    }
  }

  void media_resources(std::uint64_t start_ms) {
    const auto first = resource_of(item_, profile_, {Form::main, start_ms});
    resource(item_.id, first);
    if (profile_.offers_fallback && first.rendition.format == home::RenditionFormat::original) {
      const auto second = resource_of(item_, profile_, {Form::fallback});
      if (second.rendition != first.rendition) {
        resource(item_.id, second);
      }
    }
  }

  void further_resources() {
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
    const auto tracks = item_.details.subtitles.size();
    for (std::size_t i = 0; i < tracks; ++i) {
      resource(item_.id,
               resource_of(item_, profile_, {Form::subtitle, (subtitle_->number + i) % tracks}));
    }
  }

  void resource(const ItemId& owner, const Resource& offered) {
    write(R"(<res protocolInfo="http-get:*:)", offered.mime, ":", offered.features, "\"");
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
    write(">", writer_.url(id_.home, owner, offered), "</res>");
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
      write(R"(<sec:CaptionInfoEx sec:type="srt">)", address, "</sec:CaptionInfoEx>");
      write(R"(<sec:CaptionInfo sec:type="srt">)", address, "</sec:CaptionInfo>");
    }
    if (const auto position_ms = item_.context.marks.position_ms;
        position_ms != 0 && wants_extension("sec:dcmInfo")) {
      write("<sec:dcmInfo>CREATIONDATE=0,BM=",
            std::to_string(profile_.bookmarks_in_ms ? position_ms : position_ms / 1000),
            "</sec:dcmInfo>");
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
    std::tm at{};
    ::gmtime_r(&local, &at);
    return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}", at.tm_year + 1900, at.tm_mon + 1,
                       at.tm_mday, at.tm_hour, at.tm_min, at.tm_sec);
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

std::string DidlWriter::object(const ObjectId& id, const home::Item& item,
                               std::uint64_t start_ms) const {
  Element element(*this, id, item);
  return item.kind == home::ItemKind::container ? element.container() : element.file(start_ms);
}

std::string DidlWriter::url(const NodeId& home, const ItemId& item,
                            const Resource& resource) const {
  return base_url_ +
         signer_.path({home_tag(home), item, profile_.name, resource.variant}, resource.extension);
}

}  // namespace hearth::dlna
