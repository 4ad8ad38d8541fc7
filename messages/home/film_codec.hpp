#pragma once

#include "messages/envelope/field_reader.hpp"
#include "messages/home/film_facts.hpp"
#include "messages/schema/library.capnp.h"

namespace hearth {

template <>
struct Codec<home::FilmFacts> {
  using Wire = wire::FilmFacts;
  static void write(Wire::Builder to, const home::FilmFacts& from);
  static home::FilmFacts read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::SeriesFolder> {
  using Wire = wire::SeriesFolder;
  static void write(Wire::Builder to, const home::SeriesFolder& from);
  static home::SeriesFolder read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::FilmContext> {
  using Wire = wire::FilmContext;
  static void write(Wire::Builder to, const home::FilmContext& from);
  static home::FilmContext read(Wire::Reader from, FieldReader& in);
};

}  // namespace hearth
