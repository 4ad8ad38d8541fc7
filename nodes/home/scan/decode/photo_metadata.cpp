#include "nodes/home/scan/decode/photo_metadata.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/capture_time.hpp"
#include "nodes/home/scan/decode/media_tags.hpp"

#include <algorithm>
#include <array>
#include <libxml/parser.h>
#include <libxml/tree.h>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

using namespace std::string_view_literals;

enum ExifTag : std::uint16_t {
  exif_description = 0x010E,
  exif_make = 0x010F,
  exif_model = 0x0110,
  exif_orientation = 0x0112,
  exif_modified = 0x0132,
  exif_artist = 0x013B,
  exif_directory = 0x8769,
  exif_gps_directory = 0x8825,
  exif_original = 0x9003,
  exif_digitized = 0x9004,
  exif_modified_offset = 0x9010,
  exif_original_offset = 0x9011,
  exif_digitized_offset = 0x9012,
  exif_windows_title = 0x9C9B,
  exif_windows_subject = 0x9C9F,
};

std::optional<std::uint64_t> find_tiff_header(const ByteSource& source) {
  constexpr std::uint64_t reach = 64U << 10U;
  if (is_one_of(source.read(0, 2), "II MM")) {
    return 0;
  }
  for (const auto from : {std::uint64_t{0}, source.size() - reach}) {
    const auto part = source.read(from, reach);
    // As in JPEG, JPEG XL, PNG and Canon's CR3.
    for (const auto marker : {"Exif\0\0"sv, "Exif\0\0\0\0"sv, "eXIf"sv, "CMT2"sv}) {
      const auto at = part.find(marker);
      if (at != std::string::npos && is_one_of(part.substr(at + marker.size(), 2), "II MM")) {
        return from + at + marker.size();
      }
    }
  }
  return std::nullopt;
}

/// The texts and single numbers in a TIFF structure's first directory and EXIF directory.
class ExifFields {
 public:
  explicit ExifFields(const ByteSource& source) {
    if (const auto base = find_tiff_header(source)) {
      const auto header = source.read(*base, 8);
      big_endian_ = header.starts_with("MM");
      read_directory(source, *base, number_at(header, 4, 4, big_endian_));
      read_directory(source, *base, number(exif_directory));
    }
  }

  std::uint64_t number(std::uint64_t tag) { return numbers_[tag]; }
  const std::string& text(std::uint64_t tag) { return texts_[tag]; }

 private:
  void read_directory(const ByteSource& source, std::uint64_t base, std::uint64_t offset) {
    constexpr std::uint64_t entries_max = 512;
    constexpr std::uint64_t ascii_type = 2;
    constexpr std::uint64_t short_type = 3;
    const auto count =
        offset == 0 ? 0 : number_at(source.read(base + offset, 2), 0, 2, big_endian_);
    const auto entries = source.read(base + offset + 2, 12 * std::min(count, entries_max));
    for (std::size_t at = 0; at + 12 <= entries.size(); at += 12) {
      const auto tag = number_at(entries, at, 2, big_endian_);
      const auto type = number_at(entries, at + 2, 2, big_endian_);
      const auto length =
          std::min<std::uint64_t>(number_at(entries, at + 4, 4, big_endian_), keywords_bytes_max);
      const auto value = number_at(entries, at + 8, type == short_type ? 2 : 4, big_endian_);
      const bool is_wide = tag >= exif_windows_title && tag <= exif_windows_subject;
      if (type != ascii_type && !is_wide) {
        numbers_.emplace(tag, value);
        continue;
      }
      const auto bytes =
          length <= 4 ? entries.substr(at + 8, length) : source.read(base + value, length);
      texts_[tag] =
          is_wide ? convert_to_utf8(bytes, "UTF-16LE") : bytes.substr(0, bytes.find('\0'));
    }
  }

  bool big_endian_ = false;
  std::map<std::uint64_t, std::uint64_t> numbers_;
  std::map<std::uint64_t, std::string> texts_;
};

/// The text of an XMP property, which is an attribute or an element. It serves dates and search
/// words only, so markup and entities simply become spaces.
std::string xmp_text(std::string_view xmp, const std::string& name) {
  const auto at = xmp.find(name);
  if (at == std::string_view::npos) {
    return {};
  }
  xmp.remove_prefix(at + name.size());
  if (xmp.starts_with('=')) {
    take_field(xmp, "\"'");
    return std::string(take_field(xmp, "\"'"));
  }
  xmp = xmp.substr(0, xmp.find("</" + name) + 1);
  std::string text;
  while (!xmp.empty()) {
    take_field(xmp, ">;");
    if (const auto words = ascii_trim(take_field(xmp, "<&")); !words.empty()) {
      text.append(words).push_back(' ');
    }
  }
  return text;
}

/// Adds each value of a property that may occur many times, as the name of a face does.
void add_xmp_keywords(std::string_view xmp, const std::string& name, MediaTags& tags) {
  constexpr int occurrences_max = 64;
  constexpr std::size_t value_bytes_max = 8192;
  auto at = xmp.find(name);
  for (int count = 0; count < occurrences_max && at != std::string_view::npos; ++count) {
    const auto end = at + name.size();
    const bool is_end_tag = at != 0 && xmp[at - 1] == '/';
    if (!is_end_tag && xmp.substr(end, 1).find_first_of("=> \r\n") == 0) {
      tags.add("keywords", xmp_text(xmp.substr(at, value_bytes_max), name));
    }
    at = xmp.find(name, end);
  }
}

/// The description in its first language, with its entities resolved.
std::string xmp_description(std::string_view xmp) {
  constexpr std::string_view name = "dc:description";
  const auto at = xmp.find(name);
  if (at == std::string_view::npos) {
    return {};
  }
  xmp.remove_prefix(at + name.size());
  std::string_view ends = "<";
  if (xmp.starts_with('=')) {
    ends = xmp.substr(1, 1) == "'" ? "'<" : "\"<";
    take_field(xmp, ends);
  } else {
    xmp = xmp.substr(0, xmp.find("</dc:description") + 1);
    if (const auto first = xmp.find("<rdf:li"); first != std::string_view::npos) {
      xmp.remove_prefix(first);
    }
    take_field(xmp, ">");
  }
  const auto xml =
      "<a>" + std::string(take_field(xmp, ends).substr(0, 4 * limits::title_bytes_max)) + "</a>";
  const std::unique_ptr<xmlDoc, decltype(&xmlFreeDoc)> document(
      xmlReadMemory(xml.data(), static_cast<int>(xml.size()), nullptr, "UTF-8",
                    XML_PARSE_RECOVER | XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING),
      &xmlFreeDoc);
  const std::unique_ptr<xmlChar, xmlFreeFunc> text(
      document ? xmlNodeGetContent(xmlDocGetRootElement(document.get())) : nullptr, xmlFree);
  return text ? reinterpret_cast<const char*>(text.get()) : "";
}

/// Many cameras fill the description with their maker, their mode or the file's path.
bool is_written_caption(std::string_view description) {
  const auto text = ascii_lower(ascii_trim(description));
  const auto is_end = [&text](std::string_view end) { return text.ends_with(end); };
  constexpr std::array ends{"digital camera"sv, "digital still camera"sv, " dsc"sv, ">"sv};
  return !text.empty() && !text.starts_with("dcim") && std::ranges::none_of(ends, is_end) &&
         !is_one_of(text, "default untitled samsung exif_jpeg_picture dav hdr sdr cof mde oznor");
}

}  // namespace

int read_photo_metadata(const ByteSource& exif, std::string_view xmp, ProbeAnswer& answer) {
  ExifFields fields(exif);
  const auto offer = [&fields, &answer](ExifTag time, ExifTag offset) {
    // An editor's time zone says nothing about the camera's.
    const auto& modified = fields.text(exif_modified);
    if (fields.text(offset).empty() && (modified.empty() || modified == fields.text(time))) {
      offset = exif_modified_offset;
    }
    offer_capture_time(fields.text(time) + ' ' + fields.text(offset), answer);
  };
  offer(exif_original, exif_original_offset);
  if (answer.taken_at_s) {
    answer.details.film.role = VideoRole::clip;
  }
  offer(exif_digitized, exif_digitized_offset);
  for (const auto* name : {"exif:DateTimeOriginal", "photoshop:DateCreated", "xmp:CreateDate"}) {
    ProbeAnswer stated;
    offer_capture_time(xmp_text(xmp, name), stated);
    // EXIF had no UTC offsets before 2016, so editors repeat the time in XMP with its offset.
    const auto offset_min = stated.details.utc_offset_min;
    const bool adds_offset =
        stated.details.clock == ClockKind::zoned && answer.details.utc_offset_min == 0 &&
        answer.taken_at_s == *stated.taken_at_s + std::int64_t{60} * offset_min;
    if (!answer.taken_at_s || adds_offset) {
      answer.taken_at_s = stated.taken_at_s;
      answer.details.utc_offset_min = offset_min;
      answer.details.clock = stated.details.clock;
    }
  }
  offer(exif_modified, exif_modified_offset);

  MediaTags tags;
  tags.add("make", fields.text(exif_make));
  tags.add("model", fields.text(exif_model));
  for (const auto& description : {xmp_description(xmp), fields.text(exif_description)}) {
    if (is_written_caption(description)) {
      tags.add("caption", description);
      break;
    }
  }
  for (const auto tag : {exif_description, exif_artist}) {
    tags.add("keywords", fields.text(tag));
  }
  for (std::uint64_t tag = exif_windows_title; tag <= exif_windows_subject; ++tag) {
    tags.add("keywords", fields.text(tag));
  }
  for (const auto* name : {"dc:title", "dc:description", "dc:subject"}) {
    tags.add("keywords", xmp_text(xmp, name));
  }
  // Places and persons, as IPTC, the Metadata Working Group and Windows name them.
  for (const auto* name : {"photoshop:City", "photoshop:State", "photoshop:Country",
                           "Iptc4xmpCore:Location", "Iptc4xmpExt:City", "Iptc4xmpExt:ProvinceState",
                           "Iptc4xmpExt:CountryName", "Iptc4xmpExt:Sublocation",
                           "Iptc4xmpExt:PersonInImage", "mwg-rs:Name", "MPReg:PersonDisplayName"}) {
    add_xmp_keywords(xmp, name, tags);
  }
  std::move(tags).fill(answer);
  // Without a camera's name, only this tells a link that "cover.jpg" is no mere artwork.
  if (!answer.details.tags.contains("camera") &&
      (fields.number(exif_gps_directory) != 0 ||
       xmp.find("GPSLatitude") != std::string_view::npos)) {
    answer.details.tags["gps"] = "yes";
  }
  const auto orientation = fields.number(exif_orientation);
  return orientation >= 1 && orientation <= 8 ? static_cast<int>(orientation) : 1;
}

}  // namespace hearth::home
