#include "actors/library/catalogue/misread_files.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "messages/base/text.hpp"

#include <algorithm>

namespace hearth::home {

bool is_surely_misread(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  // Releases up to 0.9 took OverDrive's chapters for keywords.
  if (entry.kind == ItemKind::audio) {
    return entry.keywords().contains("<Markers>");
  }
  // Releases up to 0.10 took a HEIF or AVIF photo's proof from its bytes, and not from its picture.
  const auto& mime = store.text(entry.mime);
  return entry.proof != 0 && (mime.starts_with("image/hei") || mime == "image/avif") &&
         proof_of_picture(store, slot) == 0;
}

bool is_annotated(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  if (entry.kind != ItemKind::image) {
    return entry.is_audiobook;
  }
  // The only keywords that a camera leaves are its own name.
  const auto is_added = [camera = store.tag(slot, "camera")](const std::string& word) {
    return !camera.contains(word);
  };
  return entry.disk.sidecars != 0 ||
         std::ranges::any_of(split_at_any(entry.keywords(), " "), is_added);
}

}  // namespace hearth::home
