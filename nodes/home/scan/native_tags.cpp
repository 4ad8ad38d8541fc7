#include "nodes/home/scan/native_tags.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/tag_forms.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <taglib/chapterframe.h>
#include <taglib/commentsframe.h>
#include <taglib/id3v1genres.h>
#include <taglib/id3v1tag.h>
#include <taglib/popularimeterframe.h>
#include <taglib/relativevolumeframe.h>
#include <taglib/synchronizedlyricsframe.h>
#include <taglib/textidentificationframe.h>
#include <taglib/uniquefileidentifierframe.h>
#include <taglib/unsynchronizedlyricsframe.h>

namespace hearth::home {

namespace {

namespace id3 = TagLib::ID3v2;

/// Text that claims to be Latin-1 is often in another code page. Its bytes pass through TagLib as
/// private-use characters, so that `MediaTags` can tell it from text that really is Unicode.
constexpr wchar_t raw_byte_base = 0xF700;

template <class Handler>
struct KeepBytes final : Handler {  // NOLINT(cppcoreguidelines-virtual-class-destructor)
  [[nodiscard]] TagLib::String parse(const TagLib::ByteVector& data) const override {
    std::wstring text;
    for (auto at = data.begin(); at != data.end() && *at != '\0'; ++at) {
      const auto byte = static_cast<std::uint8_t>(*at);
      text += static_cast<wchar_t>(byte < 0x80 ? byte : raw_byte_base + byte);
    }
    return text;
  }
};

/// Windows-1252 is also well-formed UTF-8 where a symbol follows "ß" or an accented capital, as in
/// "Gruß…" and "CAFÉ®". As UTF-8, those pairs would be foreign letters inside a Latin word.
bool is_utf8_by_accident(std::string_view bytes) {
  constexpr std::string_view capitals = "\xC9\xD3\xD6\xDA\xDC";
  bool found = false;
  char before = ' ';
  for (const char c : bytes) {
    if (static_cast<std::uint8_t>(c) >= 0xC0) {
      found = c == '\xDF' ||
              (before >= 'A' && before <= 'Z' && capitals.find(c) != std::string_view::npos);
      if (!found) {
        return false;
      }
    }
    before = c;
  }
  return found && is_utf8(bytes);
}

std::string tag_bytes(const TagLib::String& text) {
  std::string bytes;
  for (const wchar_t c : text) {
    if (c >= 0x80 && (c < raw_byte_base + 0x80 || c > raw_byte_base + 0xFF)) {
      return text.to8Bit(true);
    }
    bytes += static_cast<char>(c);
  }
  return is_utf8_by_accident(bytes) ? convert_to_utf8(bytes, "windows-1252") : bytes;
}

std::string_view view_of_bytes(const TagLib::ByteVector& bytes) {
  return {bytes.data(), bytes.size()};
}

/// The fields are pairs of a role or an instrument, and a name.
void read_involved_people(const TagLib::StringList& fields, MediaTags& tags) {
  for (unsigned i = 0; i + 1 < fields.size(); i += 2) {
    const auto role = tag_bytes(fields[i]);
    auto name = tag_bytes(fields[i + 1]);
    if (is_one_of(ascii_lower(role), "arranger engineer producer mix dj-mix")) {
      tags.add(role, name);
    } else if (!name.empty()) {
      const bool is_plain = role.empty() || ascii_lower(role) == "performer";
      tags.add("performer", is_plain ? name : name.append(" (").append(role).append(")"));
    }
  }
}

void read_text_frame(std::string_view id, const id3::TextIdentificationFrame& frame,
                     MediaTags& tags) {
  const auto fields = frame.fieldList();
  if (id == "TIPL" || id == "TMCL") {
    read_involved_people(fields, tags);
    return;
  }
  std::string name(id);
  bool is_description = id == "TXXX";
  for (const auto& field : fields) {
    bool is_number = false;
    const auto genre = id == "TCON" ? field.toInt(&is_number) : 0;
    if (std::exchange(is_description, false)) {
      name = tag_bytes(field);
    } else {
      tags.add(name, tag_bytes(is_number ? TagLib::ID3v1::genre(genre) : field));
    }
  }
}

/// LRC's header for the language of a frame, if it has one.
std::string lrc_language(const TagLib::ByteVector& code) {
  const auto language = ascii_lower(view_of_bytes(code));
  const bool is_known = language.size() == 3 && language != "xxx" && language != "und" &&
                        std::ranges::all_of(language, [](char c) { return c >= 'a' && c <= 'z'; });
  return is_known ? "[la:" + language + "]\n" : "";
}

/// If any piece starts with a line break, the others are syllables that continue a line.
std::string timed_lyrics_in(const id3::SynchronizedLyricsFrame& frame) {
  using Frame = id3::SynchronizedLyricsFrame;
  if (frame.timestampFormat() != Frame::AbsoluteMilliseconds ||
      frame.type() > Frame::TextTranscription) {
    return {};
  }
  const auto pieces = frame.synchedText();
  const auto starts_line = [](const Frame::SynchedText& piece) {
    return piece.text.startsWith("\n") || piece.text.startsWith("\r");
  };
  const bool has_syllables = std::any_of(pieces.begin(), pieces.end(), starts_line);
  std::string lyrics;
  for (const auto& piece : pieces) {
    if (lyrics.empty() || !has_syllables || starts_line(piece)) {
      lyrics.append(lyrics.empty() ? "" : "\n").append(lrc_time(piece.time));
    }
    auto text = tag_bytes(piece.text);
    std::erase_if(text, [](char c) { return c == '\n' || c == '\r'; });
    lyrics += text;
  }
  return lrc_language(frame.language()) + lyrics;
}

void read_volume_frame(const id3::RelativeVolumeFrame& frame, MediaTags& tags) {
  const auto level = ascii_lower(tag_bytes(frame.identification()));
  if (is_one_of(level, "track album") &&
      frame.channels().contains(id3::RelativeVolumeFrame::MasterVolume)) {
    tags.add("replaygain" + level + "gain", gain_text(frame.volumeAdjustment()));
  }
}

void read_other_frame(std::string_view id, const id3::Frame& frame, MediaTags& tags) {
  if (const auto* comment = dynamic_cast<const id3::CommentsFrame*>(&frame)) {
    const auto about = tag_bytes(comment->description());
    tags.add(about.empty() ? "comment" : "comment:" + about, tag_bytes(comment->text()));
  } else if (const auto* plain = dynamic_cast<const id3::UnsynchronizedLyricsFrame*>(&frame)) {
    tags.add("lyrics", lrc_language(plain->language()) + tag_bytes(plain->text()));
  } else if (const auto* timed = dynamic_cast<const id3::SynchronizedLyricsFrame*>(&frame)) {
    tags.add("lyrics", timed_lyrics_in(*timed));
  } else if (const auto* rating = dynamic_cast<const id3::PopularimeterFrame*>(&frame)) {
    tags.add(id, std::to_string(rating->rating()));
  } else if (const auto* unique = dynamic_cast<const id3::UniqueFileIdentifierFrame*>(&frame);
             unique != nullptr && unique->owner() == "http://musicbrainz.org") {
    tags.add("musicbrainz_trackid", view_of_bytes(unique->identifier()));
  } else if (const auto* chapter = dynamic_cast<const id3::ChapterFrame*>(&frame)) {
    const auto& titles = chapter->embeddedFrameList("TIT2");
    tags.add_chapter(
        {chapter->startTime(), titles.isEmpty() ? "" : tag_bytes(titles.front()->toString())});
  } else if (id.starts_with('W')) {
    tags.add(id, tag_bytes(frame.toString()));
  }
}

}  // namespace

void keep_legacy_id3_text() {
  static const KeepBytes<TagLib::ID3v1::StringHandler> for_id3v1;
  static const KeepBytes<id3::Latin1StringHandler> for_id3v2;
  TagLib::ID3v1::Tag::setStringHandler(&for_id3v1);
  id3::Tag::setLatin1StringHandler(&for_id3v2);
}

MediaTags read_native_tags(const TagLib::ID3v2::Tag& tag) {
  MediaTags tags;
  MediaTags volumes;
  for (const auto* frame : tag.frameList()) {
    const auto id = frame->frameID();
    if (const auto* text = dynamic_cast<const id3::TextIdentificationFrame*>(frame)) {
      read_text_frame(view_of_bytes(id), *text, tags);
    } else if (const auto* volume = dynamic_cast<const id3::RelativeVolumeFrame*>(frame)) {
      read_volume_frame(*volume, volumes);
    } else {
      read_other_frame(view_of_bytes(id), *frame, tags);
    }
  }
  tags.fall_back_on(std::move(volumes));
  return tags;
}

/// An item does not tell its type in TagLib 1, but its name does. The atoms that are left out
/// include the name and address of the buyer.
MediaTags read_native_tags(const TagLib::MP4::Tag& tag) {
  MediaTags tags;
  for (const auto& [key, item] : tag.itemMap()) {
    auto name = key.to8Bit(true);
    const auto texts = item.toStringList();
    if (is_one_of(name, "trkn disk")) {
      const auto [number, total] = item.toIntPair();
      tags.add(name, std::to_string(number) + "/" + std::to_string(total));
    } else if (is_one_of(name, "cpil shwm")) {
      tags.add(name, item.toBool() ? "1" : "0");
    } else if (is_one_of(name, "rtng stik")) {
      tags.add(name, std::to_string(item.toByte()));
    } else if (is_one_of(name, "tmpo ©mvi ©mvc") || (name == "rate" && texts.isEmpty())) {
      tags.add(name, std::to_string(item.toInt()));
    } else if (name.starts_with("----:") || name.starts_with("©") ||
               is_one_of(name, "aART soaa soal soar sonm soco rate cprt desc tvsh")) {
      name.erase(0, name.starts_with("----:") ? name.find(':', 5) + 1 : 0);
      for (const auto& text : texts) {
        tags.add(name, tag_bytes(text));
      }
    }
  }
  return tags;
}

MediaTags read_native_tags(TagLib::ASF::Tag& tag) {
  using Attribute = TagLib::ASF::Attribute;
  MediaTags tags;
  tags.add("title", tag_bytes(tag.title()));
  tags.add("artist", tag_bytes(tag.artist()));
  tags.add("comment", tag_bytes(tag.comment()));
  tags.add("copyright", tag_bytes(tag.copyright()));
  for (const auto& [key, attributes] : tag.attributeListMap()) {
    const auto name = tag_bytes(key);
    for (const auto& attribute : attributes) {
      if (name == "Author" && tag.artist().find(attribute.toString()) < 0) {
        tags.add("artist", tag_bytes(attribute.toString()));
      } else if (name != "Author" && attribute.type() == Attribute::UnicodeType) {
        tags.add(name, tag_bytes(attribute.toString()));
      } else if (is_one_of(name,
                           "WM/TrackNumber WM/PartOfSet WM/SharedUserRating WM/IsCompilation")) {
        tags.add(name, std::to_string(attribute.toUInt()));
      }
    }
  }
  return tags;
}

MediaTags read_native_tags(const TagLib::PropertyMap& properties) {
  MediaTags tags;
  for (const auto& [key, values] : properties) {
    const auto name = tag_bytes(key);
    for (const auto& value : values) {
      tags.add(name, tag_bytes(value));
    }
  }
  return tags;
}

}  // namespace hearth::home
