#pragma once
// Tells from a stored entry whether an earlier release has misread its file, so that an upgrade
// need not read all files again.

#include "actors/library/entries/catalogue_store.hpp"

namespace hearth::home {

[[nodiscard]] bool is_surely_misread(const CatalogueStore& store, Slot slot);
/// See `KnownFile::is_annotated`. Release 0.10 read no book's series, and no photo's places or
/// persons.
[[nodiscard]] bool is_annotated(const CatalogueStore& store, Slot slot);

}  // namespace hearth::home
