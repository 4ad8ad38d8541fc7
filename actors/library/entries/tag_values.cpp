#include "actors/library/entries/tag_values.hpp"

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <initializer_list>

namespace hearth::home {

namespace {

constexpr std::string_view disc_openers = " ([-_.,:";

std::string_view trim_end(std::string_view text, std::string_view unwanted) {
  return text.substr(0, text.find_last_not_of(unwanted) + 1);
}

/// The number from 1 to 99 that starts `text` after any separators. Zero if a letter follows it.
std::uint32_t leading_disc_number(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" ._-#"), text.size()));
  std::uint32_t number = 0;
  const auto* end = text.data() + text.size();
  const auto* after = std::from_chars(text.data(), end, number).ptr;
  return number < 100 && (after == end || *after < 'a' || *after > 'z') ? number : 0;
}

/// The disc in a file name like "2-01 Title". Zero if a disc tag exists or the track tag differs.
std::uint32_t disc_in_name(const StoredEntry& track) {
  const auto name = track.name();
  const auto digits = name.find_first_not_of("0123456789");
  if (track.disc != 0 || digits > 2 || (name[digits] != '-' && name[digits] != '.')) {
    return 0;
  }
  std::uint32_t disc = 0;
  std::uint32_t number = 0;
  std::from_chars(name.data(), name.data() + digits, disc);
  std::from_chars(name.data() + digits + 1, name.data() + name.size(), number);
  return number != 0 && number == track.track ? disc : 0;
}

/// The start and end offsets of the first separator from `at` on. Both are `tag.size()` if none.
std::pair<std::size_t, std::size_t> next_separator(
    std::string_view tag, std::size_t at, std::initializer_list<std::string_view> separators) {
  const auto is_same = [](char own, char other) { return ascii_lower(own) == other; };
  for (; at < tag.size(); ++at) {
    if (static_cast<unsigned char>(tag[at]) > ';') {
      continue;
    }
    for (const auto separator : separators) {
      if (tag[at] == separator.front() &&
          std::ranges::equal(tag.substr(at, separator.size()), separator, is_same)) {
        return {at, at + separator.size()};
      }
    }
  }
  return {at, at};
}

ItemId id_of_keys(Collection collection, std::string_view name, std::string_view artist) {
  std::string input;
  input.reserve(16 + name.size() + artist.size());
  input.append("hearth group 1")
      .append(1, static_cast<char>(collection))
      .append(name)
      .append(1, '\n')
      .append(artist);
  return seal::digest_as<ItemId>(
      {reinterpret_cast<const std::uint8_t*>(input.data()), input.size()});
}

}  // namespace

std::vector<std::string_view> split_tag(std::string_view tag,
                                        std::initializer_list<std::string_view> separators) {
  const auto bracket = tag.find('(');
  std::vector<std::string_view> values;
  for (std::size_t at = 0; at < tag.size();) {
    const auto [end, next] = next_separator(tag, at, separators);
    auto value = tag.substr(at, end - at);
    // "A (feat. B)" leaves a closing parenthesis after B.
    const bool is_bracketed = bracket < at && value.find('(') == std::string_view::npos;
    value = trim_end(value, is_bracketed ? " )" : " ");
    if (!value.empty()) {
      values.push_back(value.substr(value.find_first_not_of(' ')));
    }
    at = next;
  }
  return values;
}

std::vector<std::string_view> artists_in(std::string_view tag) {
  return split_tag(tag, {";", " / ", " feat. ", " ft. ", " featuring ", "(feat. ", "(ft. "});
}

std::string_view main_artist(std::string_view tag) {
  const auto artists = artists_in(tag);
  return artists.empty() ? std::string_view() : artists.front();
}

std::vector<std::string_view> genres_in(std::string_view tag) {
  return split_tag(tag, {";", "/", ","});
}

DiscName split_side(std::string_view name) {
  const auto bare = trim_end(name, " )]");
  const auto last = bare.empty() ? '\0' : ascii_lower(bare.substr(bare.size() - 1)).front();
  const auto side = last >= '1' && last <= '9' ? last - '0' : last - 'a' + 1;
  if (side < 1 || side > 12) {
    return {name, 0};
  }
  const auto before = ascii_lower(trim_end(bare.substr(0, bare.size() - 1), " ._-"));
  for (const std::string_view word : {"side", "seite", "face", "cara", "lado", "lato", "kant"}) {
    const auto at = before.size() - word.size();
    if (before.ends_with(word) &&
        (at == 0 || disc_openers.find(name[at - 1]) != std::string::npos)) {
      return {trim_end(name.substr(0, at), disc_openers), static_cast<std::uint32_t>(side)};
    }
  }
  return {name, 0};
}

DiscName split_disc(std::string_view name) {
  // Only a whole name such as "Side B" is a disc, because an album title may end in those words.
  // The name must have a separator, so that "Faced" is not read as "Face D".
  if (name.size() <= 8 && name.find_first_of(" ._-") != std::string_view::npos) {
    if (const auto side = split_side(name); side.disc != 0 && side.rest.empty()) {
      return side;
    }
  }
  if (std::ranges::none_of(name, [](char c) { return c >= '1' && c <= '9'; })) {
    return {name, 0};
  }
  const auto lower = ascii_lower(name);
  for (const std::string_view word : {"cd", "disc", "disk", "disque"}) {
    for (auto at = lower.find(word); at != std::string::npos; at = lower.find(word, at + 1)) {
      const auto disc = leading_disc_number(std::string_view(lower).substr(at + word.size()));
      if (disc != 0 && (at == 0 || disc_openers.find(name[at - 1]) != std::string_view::npos)) {
        return {trim_end(name.substr(0, at), disc_openers), disc};
      }
    }
  }
  return {name, 0};
}

std::string_view album_title(std::string_view tag) {
  const auto title = split_disc(tag).rest;
  return title.empty() ? tag : title;
}

std::string album_folder(const CatalogueStore& store, const StoredEntry& track) {
  const auto [above, own] = split_path(store.text(track.directory));
  auto path = store.text(track.folder);
  for (const auto part : {above, split_disc(own).rest}) {
    path.append(part.empty() ? "" : "/").append(part);
  }
  return path;
}

std::string album_title(const CatalogueStore& store, const LibraryScope& scope,
                        const StoredEntry& track) {
  const bool has_artist = track.artist != TextId::empty || track.album_artist != TextId::empty;
  if (track.album != TextId::empty || (has_artist && !track.is_audiobook)) {
    return std::string(album_title(store.text(track.album)));
  }
  if (track.is_audiobook && track.track == 0 &&
      (store.text(track.extension) == "m4b" || track.directory == TextId::empty)) {
    return std::string(track.title());
  }
  const auto [above, own] = split_path(store.text(track.directory));
  const bool is_disc_of_above = split_disc(own).rest.empty() && !above.empty() &&
                                scope.contains(store.text(track.folder), above);
  return display_name(album_title(is_disc_of_above ? split_path(above).second : own));
}

std::uint32_t disc_of(const CatalogueStore& store, const StoredEntry& track) {
  // Discs that were ripped one by one are often all tagged as disc 1.
  if (track.disc > 1) {
    return track.disc;
  }
  return std::max({1U, disc_in_name(track), split_disc(store.text(track.album)).disc,
                   split_disc(split_path(store.text(track.directory)).second).disc});
}

std::int64_t date_of(const StoredEntry& entry) {
  return entry.has_taken_at ? entry.taken_at_s : entry.mtime_ns / 1'000'000'000;
}

std::string month_of(const StoredEntry& entry, std::int32_t utc_offset_min) {
  // These bounds keep the year at four digits.
  const auto seconds = std::clamp<std::int64_t>(date_of(entry), -30'000'000'000, 250'000'000'000);
  const auto local = std::chrono::sys_seconds(std::chrono::seconds(seconds)) +
                     std::chrono::minutes(std::clamp(utc_offset_min, -1440, 1440));
  const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(local));
  const auto month = static_cast<unsigned>(day.month());
  return std::to_string(static_cast<int>(day.year()))
      .append(month < 10 ? "-0" : "-")
      .append(std::to_string(month));
}

ItemId group_id(Collection collection, std::string_view name, std::string_view artist) {
  return id_of_keys(collection, tag_key(name), tag_key(artist));
}

ItemId exact_group_id(Collection collection, std::string_view name, std::string_view artist) {
  return id_of_keys(collection, caseless(name), caseless(artist));
}

}  // namespace hearth::home
