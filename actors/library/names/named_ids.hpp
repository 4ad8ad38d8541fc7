#pragma once
// Ids for people, film genres and years, which have no item in the library. They are not stored.

#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/ids.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <optional>

namespace hearth::home {

/// NamedId makes item ids for things like actors or years: an 8-byte `kind` prefix, then a number.
struct NamedId {
  std::array<std::uint8_t, 8> kind;

  [[nodiscard]] ItemId with(std::uint64_t number) const {
    ItemId id;
    std::ranges::copy(kind, id.bytes.begin());
    std::memcpy(&id.bytes.at(kind.size()), &number, sizeof number);
    return id;
  }
  [[nodiscard]] std::optional<std::uint64_t> number_in(const ItemId& id) const {
    std::uint64_t number = 0;
    std::memcpy(&number, &id.bytes.at(kind.size()), sizeof number);
    return with(number) == id ? std::optional(number) : std::nullopt;
  }
};

inline constexpr NamedId person_ids{{'p', 'e', 'r', 's', 'o', 'n'}};
inline constexpr NamedId film_genre_ids{{'g', 'e', 'n', 'r', 'e'}};
inline constexpr NamedId year_ids{{'y', 'e', 'a', 'r'}};

[[nodiscard]] inline ItemId person_id(std::string_view name) {
  return person_ids.with(stable_hash(name));
}

[[nodiscard]] inline ItemId film_genre_id(std::string_view name) {
  return film_genre_ids.with(stable_hash(tag_key(name)));
}

}  // namespace hearth::home
