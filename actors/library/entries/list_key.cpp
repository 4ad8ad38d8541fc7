#include "actors/library/entries/list_key.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/check.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <chrono>
#include <memory>
#include <unicode/ucol.h>
#include <unicode/ustring.h>

namespace hearth::home {

namespace {

constexpr std::size_t collated_bytes_max = 256;

using CollatorHandle = std::unique_ptr<UCollator, decltype(&ucol_close)>;

/// ICU allows concurrent use of a collator that is not modified.
const UCollator* root_collator() {
  static const auto collator = [] {
    auto status = U_ZERO_ERROR;
    CollatorHandle opened(ucol_open("", &status), &ucol_close);
    ucol_setAttribute(opened.get(), UCOL_NUMERIC_COLLATION, UCOL_ON, &status);
    ucol_setAttribute(opened.get(), UCOL_STRENGTH, UCOL_SECONDARY, &status);
    HEARTH_CHECK(U_SUCCESS(status) != 0);
    return opened;
  }();
  return collator.get();
}

std::int64_t start_of_year_s(std::uint32_t year) {
  const std::chrono::sys_days day =
      std::chrono::year(static_cast<int>(std::min(year, 9999U))) / 1 / 1;
  return std::chrono::sys_seconds(day).time_since_epoch().count();
}

}  // namespace

ListKey& ListKey::text(std::string_view value) {
  std::array<UChar, collated_bytes_max + 1> units{};
  std::int32_t count = 0;
  auto status = U_ZERO_ERROR;
  u_strFromUTF8WithSub(units.data(), units.size(), &count, value.data(),
                       static_cast<std::int32_t>(std::min(value.size(), collated_bytes_max)),
                       0xFFFD, nullptr, &status);
  const auto begin = bytes_.size();
  // ICU's length includes a NUL. A buffer that is too small holds garbage, so the call is repeated.
  auto length = count + 16;
  for (std::int32_t room = 0; room < length;) {
    room = length;
    bytes_.resize(begin + static_cast<std::size_t>(room));
    length = ucol_getSortKey(root_collator(), units.data(), count,
                             reinterpret_cast<std::uint8_t*>(bytes_.data() + begin), room);
  }
  bytes_.resize(begin +
                std::clamp<std::size_t>(static_cast<std::size_t>(length), 1, collated_bytes_max));
  bytes_.back() = '\0';
  return *this;
}

ListKey& ListKey::file_name(std::string_view name) {
  const auto stem = name_stem(name);
  text(display_name(stem));
  bytes_.append(ascii_lower(name.substr(stem.size(), 16))).push_back('\0');
  return *this;
}

ListKey& ListKey::number(std::uint64_t value) {
  auto length = (static_cast<unsigned>(std::bit_width(value)) + 7) / 8;
  bytes_ += static_cast<char>(length);
  while (length-- > 0) {
    bytes_ += static_cast<char>(value >> (8 * length));
  }
  return *this;
}

ListKey& ListKey::time(std::int64_t value) {
  return number(static_cast<std::uint64_t>(value) ^ (std::uint64_t{1} << 63U));
}

ListKey& ListKey::descending() {
  for (auto& c : bytes_) {
    c = static_cast<char>(~c);
  }
  return *this;
}

ListKey& ListKey::field(const Item& item, const SortKey& sort) {
  const bool has_sort_name =
      item.collection == Collection::album || item.collection == Collection::artist ||
      item.collection == Collection::series || item.details.film.role == VideoRole::film;
  const auto& tags = item.details.tags;
  const auto sorted_artist = tags.find("albumartistsort");
  ListKey own;
  switch (sort.field) {
    case SortField::title: own.text(has_sort_name ? sort_name_of(item) : item.title); break;
    case SortField::artist:
      own.text(sorted_artist == tags.end() ? without_article(item.artist) : sorted_artist->second);
      break;
    case SortField::album: own.text(item.album); break;
    case SortField::genre: own.text(item.details.genre); break;
    case SortField::track: own.number(std::max(item.details.disc, 1U)).number(item.track); break;
    case SortField::date:
      own.time(item.taken_at_s.value_or(start_of_year_s(item.details.year)));
      break;
    case SortField::added: own.time(item.added_at_ms); break;
    case SortField::duration: own.number(item.duration_ms); break;
    case SortField::size: own.number(item.size); break;
    case SortField::kind: own.number(static_cast<std::uint64_t>(item.kind)); break;
  }
  bytes_ += (sort.is_descending ? own.descending() : own).bytes_;
  return *this;
}

}  // namespace hearth::home
