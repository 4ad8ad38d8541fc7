#pragma once
// Serialises a series' cast and crew into one string, which its episodes share in the `TextPool`.

#include "messages/envelope/codec.hpp"
#include "messages/home/film_facts.hpp"

#include <string>
#include <string_view>

namespace hearth::home {

[[nodiscard]] inline std::string pack_credits(const FilmCredits& credits) {
  const auto bytes = credits == FilmCredits{} ? Bytes() : encode(credits);
  return {bytes.begin(), bytes.end()};
}

[[nodiscard]] inline FilmCredits unpack_credits(std::string_view packed) {
  if (packed.empty()) {
    return {};
  }
  const auto credits = decode<FilmCredits>(Bytes(packed.begin(), packed.end()));
  return credits ? credits.value() : FilmCredits{};
}

}  // namespace hearth::home
