#include "actors/library/works/recording.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/import_limits.hpp"
#include "actors/library/works/likeness.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

namespace hearth::home {

namespace {

/// Why two files count as one recording, weakest first: similar metadata, same path but for the
/// extension, equal tags, equal audio or picture, same MusicBrainz id, same inode, equal content.
enum class Evidence : std::uint8_t { none, likeness, place, tags, sound, id, file, bytes };

std::string letters_of(std::string_view text) {
  auto letters = first_letters(text, SIZE_MAX);
  return letters.empty() ? fold_letters(text) : letters;
}

std::uint64_t gap_between(std::uint64_t one, std::uint64_t other) {
  return std::max(one, other) - std::min(one, other);
}

bool agree_if_known(std::uint64_t one, std::uint64_t other) {
  return one == other || one == 0 || other == 0;
}

/// Videos may differ in length by about 5 % (PAL is 4 % faster), songs by 10 % up to 5 s (silence).
bool have_like_lengths(const Recording& one, const Recording& other) {
  const auto longer = std::max(one.duration_ms, other.duration_ms);
  const auto slack =
      one.kind == ItemKind::video ? longer / 20 : std::min<std::uint64_t>(longer / 10, 5000);
  return agree_if_known(one.duration_ms, other.duration_ms) ||
         gap_between(one.duration_ms, other.duration_ms) <= slack + 100;
}

/// One artist's name may contain the other's, because taggers add and drop articles and guests.
bool have_like_artists(const Recording& one, const Recording& other) {
  return one.artist.find(other.artist) != std::string::npos ||
         other.artist.find(one.artist) != std::string::npos;
}

bool have_same_bytes(const Recording& one, const Recording& other) {
  if (one.fingerprint != 0 && other.fingerprint != 0) {
    return one.fingerprint == other.fingerprint;
  }
  return std::tie(one.size, one.duration_ms, one.taken_at_s, one.title, one.artist) ==
             std::tie(other.size, other.duration_ms, other.taken_at_s, other.title, other.artist) &&
         one.size != 0;
}

/// Equal audio hashes also need two of artist, title and album to agree, as silent tracks collide.
bool have_same_sound(const Recording& lost, const Recording& found) {
  const std::array agreements{
      have_like_artists(lost, found), lost.title == found.title || !lost.is_tagged(),
      lost.album == found.album && lost.track == found.track && lost.track != 0};
  return lost.sound != 0 && lost.sound == found.sound && std::ranges::count(agreements, true) >= 2;
}

bool have_same_picture(const Recording& one, const Recording& other) {
  return one.proof != 0 && one.proof == other.proof && one.pixels == other.pixels;
}

/// A file that the first scan finds has its mtime as the date added.
std::int64_t arrival_of(const StoredEntry& file) {
  return file.added_at_ms > file.mtime_ns / 1'000'000 ? file.added_at_ms : 0;
}

/// Whether a photo may only have gained metadata, where no hash of the picture can tell.
bool may_have_gained_metadata(const Recording& before, const Recording& after) {
  constexpr std::uint64_t growth_bytes_max = 65'536;  // The most that an XMP packet usually holds.
  return (before.proof == 0 || after.proof == 0) && before.pixels != 0 &&
         before.pixels == after.pixels && before.size <= after.size &&
         after.size - before.size <= growth_bytes_max;
}

/// The weakest match: a moved photo with edited metadata, or a song reissued in the same folder.
bool are_alike(const Recording& lost, const Recording& found) {
  constexpr std::uint64_t metadata_bytes_max = 8192;  // Size change by an edit; XMP adds ~3 KiB.
  if (lost.kind != found.kind || lost.folder.empty()) {
    return false;
  }
  if (lost.kind == ItemKind::image) {
    return lost.stem == found.stem && lost.taken_at_s && lost.taken_at_s == found.taken_at_s &&
           gap_between(lost.size, found.size) <= metadata_bytes_max;
  }
  const auto place = [](const Recording& song) {
    return std::tie(song.folder, song.directory, song.title, song.artist, song.album, song.track);
  };
  return lost.kind == ItemKind::audio && lost.is_tagged() && lost.track != 0 &&
         place(lost) == place(found) && agree_if_known(lost.disc, found.disc) &&
         have_like_lengths(lost, found) && (lost.id.empty() || found.id.empty());
}

Evidence evidence_for(const Recording& lost, const Recording& found) {
  if (lost.kind != found.kind) {
    return Evidence::none;
  }
  if (have_same_bytes(lost, found)) {
    return Evidence::bytes;
  }
  if (is_inode_key(lost.disk_key) && lost.disk_key == found.disk_key && !is_replaced(lost, found)) {
    return Evidence::file;
  }
  // One of another date and name that was there all along is a photo of its own, and no edit.
  if (have_same_picture(lost, found) &&
      (lost.taken_at_s == found.taken_at_s || lost.stem == found.stem ||
       found.arrived_at_ms > lost.arrived_at_ms)) {
    return Evidence::sound;
  }
  // Two films or episodes are matched elsewhere, by `weigh` in film_work.hpp, not by tags or path.
  if (lost.has_card && found.has_card) {
    return Evidence::none;
  }
  const bool have_ids = !lost.id.empty() && !found.id.empty();
  if (have_ids && lost.id == found.id) {
    return Evidence::id;
  }
  // Equal audio counts even if the recording ids differ, as a tagger may have corrected one.
  if (have_same_sound(lost, found)) {
    return Evidence::sound;
  }
  if (have_ids) {
    return Evidence::none;
  }
  if (!have_like_lengths(lost, found) ||
      (lost.kind == ItemKind::image && (!lost.taken_at_s || lost.taken_at_s != found.taken_at_s))) {
    return Evidence::none;
  }
  if (lost.is_tagged() && found.is_tagged()) {
    const bool agree = lost.title == found.title && lost.artist == found.artist &&
                       lost.album == found.album && agree_if_known(lost.disc, found.disc) &&
                       agree_if_known(lost.track, found.track) &&
                       agree_if_known(lost.year, found.year);
    return agree ? Evidence::tags : Evidence::none;
  }
  return lost.stem == found.stem && lost.directory == found.directory && !lost.folder.empty()
             ? Evidence::place
             : Evidence::none;
}

using Rank = std::tuple<bool, bool, Evidence, bool, std::ptrdiff_t, std::uint64_t, ItemId>;

/// Ranks `found` as a replacement for `lost`, or returns nothing if it is none. The greatest wins:
/// an available file, then the same album, stronger evidence, the nearer folder, the larger file.
std::optional<Rank> rank_of(const Recording& lost, const Recording& found,
                            const StoredEntry& entry) {
  const auto evidence = std::max(evidence_for(lost, found),
                                 are_alike(lost, found) ? Evidence::likeness : Evidence::none);
  if (evidence == Evidence::none) {
    return std::nullopt;
  }
  const auto common =
      std::ranges::mismatch(lost.directory, found.directory).in1 - lost.directory.begin();
  return Rank{!entry.is_unavailable,
              lost.album == found.album,
              evidence,
              lost.folder == found.folder,
              common,
              found.size,
              entry.id};
}

}  // namespace

std::array<std::uint64_t, 7> lookup_keys(const Recording& file) {
  const bool is_dated_photo = file.kind == ItemKind::image && file.taken_at_s;
  return {file.fingerprint,
          file.disk_key,
          is_dated_photo ? stable_hash(file.stem, static_cast<std::uint64_t>(*file.taken_at_s))
                         : file.sound,
          file.size == 0 ? 0 : stable_hash(file.title, file.size),
          file.id.empty() ? file.proof : stable_hash(file.id),
          file.is_tagged()
              ? stable_hash(file.title, stable_hash(file.album, stable_hash(file.artist)))
              : 0,
          file.folder.empty() ? 0 : stable_hash(file.stem, stable_hash(file.directory))};
}

Recording::Recording(const CatalogueStore& store, Slot slot)
    : kind(store.at(slot).kind),
      has_card(film_facts(store.at(slot)).keys.film != 0),
      fingerprint(store.at(slot).fingerprint),
      disk_key(store.at(slot).disk.key),
      sound(store.at(slot).sound),
      proof(proof_of_picture(store, slot)),
      pixels(std::uint64_t{store.at(slot).width} * store.at(slot).height),
      arrived_at_ms(arrival_of(store.at(slot))),
      size(store.at(slot).size),
      duration_ms(store.at(slot).duration_ms),
      disc(store.at(slot).disc),
      track(store.at(slot).track),
      year(store.at(slot).year),
      id(letters_of(store.tag(slot, recording_id_tag))),
      title(letters_of(store.at(slot).title())),
      artist(letters_of(main_artist(store.text(store.at(slot).artist)))),
      album(letters_of(album_title(store.text(store.at(slot).album)))),
      stem(letters_of(name_stem(store.at(slot).name()))),
      folder(store.text(store.at(slot).folder)),
      directory(store.text(store.at(slot).directory)) {
  if (store.at(slot).has_taken_at) {
    taken_at_s = store.at(slot).taken_at_s;
  }
}

bool is_replaced(const Recording& before, const Recording& after) {
  if (before.kind != after.kind) {
    return true;
  }
  // A photo with a new date counts as replaced only if its size changed too, by over 4 KiB.
  if (before.kind == ItemKind::image) {
    return !have_same_picture(before, after) && !may_have_gained_metadata(before, after) &&
           before.taken_at_s && after.taken_at_s && before.taken_at_s != after.taken_at_s &&
           gap_between(before.size, after.size) > 4096;
  }
  if (have_same_bytes(before, after) || (before.sound != 0 && before.sound == after.sound)) {
    return false;
  }
  if (!before.id.empty() && !after.id.empty()) {
    return before.id != after.id;
  }
  if (!before.is_tagged() || !after.is_tagged()) {
    return !have_like_lengths(before, after);
  }
  if (before.title == after.title && have_like_artists(before, after)) {
    return before.album != after.album && !have_like_lengths(before, after);
  }
  return (before.sound != 0 && after.sound != 0) || before.duration_ms != after.duration_ms;
}

bool have_same_content(const Recording& one, const Recording& other) {
  return have_same_bytes(one, other) || have_same_sound(one, other);
}

bool is_mere_likeness(const Recording& lost, const Recording& found) {
  return are_alike(lost, found) && evidence_for(lost, found) == Evidence::none;
}

bool is_upgrade(const CatalogueEntry& former, const CatalogueEntry& heir) {
  const bool is_neighbour =
      former.folder == heir.folder && split_path(former.path).first == split_path(heir.path).first;
  const bool has_bytes = former.fingerprint != 0 && former.fingerprint == heir.fingerprint;
  if (former.item.kind != ItemKind::video) {
    return is_neighbour || has_bytes ||
           (former.sound != 0 && former.sound == heir.sound &&
            former.item.title == heir.item.title && former.item.track == heir.item.track);
  }
  // Equal bytes suffice for a video only in the same folder, or if it is the same file on disk. A
  // copy elsewhere would expose that folder's subtitles and audio through the share link.
  if (has_bytes && (is_neighbour || former.disk.key == heir.disk.key)) {
    return true;
  }
  const auto work = [](const CatalogueEntry& video) {
    CatalogueStore store;
    return work_of(store, LibraryScope::all(), store.at(store.put(with_complete_keys(video))));
  };
  const auto before = work(former);
  return before.name == 0 ? is_neighbour && name_stem(former.path) == name_stem(heir.path)
                          : is_upgrade(before, work(heir));
}

Work linked_work(const CatalogueStore& store, Slot file) {
  const auto& entry = store.at(file);
  auto work = work_of(store, LibraryScope::all(), entry);
  if (const Recording song(store, file); song.kind == ItemKind::audio && !song.artist.empty() &&
                                         (song.track != 0 || song.title != song.stem)) {
    work.name = stable_hash(song.title + '\n' + song.artist + '\n' + song.album, song.track);
    return work;
  }
  const bool is_named = work.season != 0 || entry.year != 0 || work.ids != WorkIds{};
  return is_named && film_facts(entry).keys.is_complete ? work : Work{};
}

std::vector<Slot> find_recordings(const std::vector<Recording>& wanted, const CatalogueStore& store,
                                  const LibraryScope& scope, const std::vector<Slot>& candidates) {
  std::multimap<std::uint64_t, std::size_t> by_key;
  std::map<std::uint64_t, std::size_t> imports_by_key;
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    for (const auto key : lookup_keys(wanted[i])) {
      if (key != 0 && (!wanted[i].folder.empty() || ++imports_by_key[key] <= alike_imports_max)) {
        by_key.emplace(key, i);
      }
    }
  }
  std::vector<std::optional<Rank>> ranks(wanted.size());
  std::vector<Slot> best(wanted.size(), no_slot);
  for (const auto slot : candidates) {
    if (by_key.empty() || !store.is_used(slot) || store.at(slot).is_folder() ||
        !store.is_in(scope, slot)) {
      continue;
    }
    const Recording found(store, slot);
    for (const auto key : lookup_keys(found)) {
      for (auto [at, end] = by_key.equal_range(key); at != end; ++at) {
        const auto rank = rank_of(wanted[at->second], found, store.at(slot));
        best[at->second] = rank > ranks[at->second] ? slot : best[at->second];
        ranks[at->second] = std::max(ranks[at->second], rank);
      }
    }
  }
  return best;
}

}  // namespace hearth::home
