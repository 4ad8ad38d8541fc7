// Any bytes as a cue sheet, and as the CUESHEET block of a FLAC file, up to the tracks that result.

#include "actors/library/entries/cue_tracks.hpp"
#include "messages/base/check.hpp"
#include "messages/envelope/codec.hpp"
#include "nodes/home/scan/cue_text.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_cue_sheet {

namespace {

namespace home = hearth::home;

/// The catalogue must be able to read back what it stores, and the tracks must tile the image.
void check_tracks_of(const home::CueSheet& sheet) {
  home::CatalogueEntry image;
  image.item.id.bytes.front() = 1;
  image.item.kind = home::ItemKind::audio;
  image.item.duration_ms = 36'000'000;
  home::take_cue_tracks(sheet, image);
  home::CatalogueStore store;
  home::put_with_cue_tracks(store, image);
  HEARTH_CHECK(store.size() == 1 + image.cue.tracks.size());
  home::CatalogueSnapshot stored{{image}, {}, {}};
  stored.entries.front().cue = sheet;
  std::uint64_t end = 0;
  for (const auto slot : home::cue_tracks_of(store, store.find(image.item.id))) {
    const auto& track = stored.entries.emplace_back(store.entry(slot));
    HEARTH_CHECK(track.cut.first_sample == end && track.cut.sample_count != 0);
    end += track.cut.sample_count;
  }
  HEARTH_CHECK(end == 0 || end == image.item.duration_ms * 44'100 / 1000);
  HEARTH_CHECK(hearth::decode<home::CatalogueSnapshot>(hearth::encode(stored)).ok());
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  for (const auto& file : home::parse_cue_sheet(text)) {
    check_tracks_of(file.sheet);
  }
  check_tracks_of(home::parse_flac_cue_block(text, 44'100));
  return 0;
}

}  // namespace fuzz_cue_sheet
