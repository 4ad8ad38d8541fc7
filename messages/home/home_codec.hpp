#pragma once
// Values that the home's messages and its events share.

#include "messages/envelope/field_reader.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/schema/home.capnp.h"

namespace hearth {

template <>
struct Codec<home::Item> {
  using Wire = wire::Item;
  static void write(Wire::Builder to, const home::Item& from);
  static home::Item read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::Subtitle> {
  using Wire = wire::Subtitle;
  static void write(Wire::Builder to, const home::Subtitle& from);
  static home::Subtitle read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::ItemDetails> {
  using Wire = wire::ItemDetails;
  static void write(Wire::Builder to, const home::ItemDetails& from);
  static home::ItemDetails read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::Languages> {
  using Wire = wire::Languages;
  static void write(Wire::Builder to, const home::Languages& from);
  static home::Languages read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::PersonalMarks> {
  using Wire = wire::PersonalMarks;
  static void write(Wire::Builder to, const home::PersonalMarks& from);
  static home::PersonalMarks read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::ItemContext> {
  using Wire = wire::ItemContext;
  static void write(Wire::Builder to, const home::ItemContext& from);
  static home::ItemContext read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::Rendition> {
  using Wire = wire::Rendition;
  static void write(Wire::Builder to, const home::Rendition& from);
  static home::Rendition read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::ListOptions> {
  using Wire = wire::ListOptions;
  static void write(Wire::Builder to, const home::ListOptions& from);
  static home::ListOptions read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::SkipCount> {
  using Wire = wire::SkipCount;
  static void write(Wire::Builder to, const home::SkipCount& from);
  static home::SkipCount read(Wire::Reader from, FieldReader& in);
};

template <>
struct Codec<home::MissingFolder> {
  using Wire = wire::MissingFolder;
  static void write(Wire::Builder to, const home::MissingFolder& from);
  static home::MissingFolder read(Wire::Reader from, FieldReader& in);
};

}  // namespace hearth
