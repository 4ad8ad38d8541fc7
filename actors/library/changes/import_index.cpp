#include "actors/library/changes/import_index.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/recording.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <set>
#include <string>
#include <tuple>

namespace hearth::home {

namespace {

constexpr Slot import_key_count = 8;
/// `ImportClues::keys` from this index on (such as a bare title) are tried only if no other fits.
constexpr Slot first_broad_import_key = 5;
constexpr std::size_t import_indexing_units = 4;
/// A lookup by one key stops after comparing more files than this, as a name like "Track 01" may.
constexpr std::size_t import_candidates_max = 64;
/// This many equal trailing path components (artist, album and name) identify a file.
constexpr std::size_t import_telling_parts = 3;

std::string import_letters(std::string_view text) {
  auto letters = first_letters(text, SIZE_MAX);
  return letters.empty() ? fold_letters(text) : letters;
}

std::string artist_letters(std::string_view artist) {
  return import_letters(without_article(main_artist(artist)));
}

/// Returns "name (tag)", as Navidrome shows a subtitle or album version, or "" if `tag` is empty.
std::string with_suffix(std::string_view name, std::string_view tag) {
  return tag.empty() ? ""
                     : std::string(name) + " (" + std::string(tag.substr(0, tag.find("; "))) + ')';
}

/// The normalised title of a film or an episode, without a part number, and a film's year.
struct WholeTitle {
  std::string letters = {};
  std::uint32_t year = 0;
};

/// Splits off a year as in "Salt (2010)". Returns an empty title if `item` has an artist or album.
WholeTitle whole_title_of(const Item& item) {
  if (!item.artist.empty() || !item.album.empty()) {
    return {};
  }
  constexpr std::size_t digits = 4;
  const std::string_view title = item.title;
  const auto open = title.rfind('(');
  std::uint32_t year = 0;
  if (open != std::string_view::npos && open + digits + 2 == title.size() && title.back() == ')' &&
      std::from_chars(&title[open + 1], &title.back(), year).ptr == &title.back()) {
    return {import_letters(title.substr(0, open)), year};
  }
  return {import_letters(title), item.details.year};
}

/// The title and year by which imports match a video. Later parts of a split film get neither. An
/// episode gets no year, because an import may state the year of its series instead.
WholeTitle whole_title_of(const StoredEntry& entry) {
  const auto& facts = film_facts(entry);
  if (entry.kind != ItemKind::video || facts.part > 1) {
    return {};
  }
  const std::string_view title = entry.title();
  return {import_letters(facts.part == 0 ? title : title.substr(0, title.rfind(", part "))),
          facts.role == VideoRole::episode ? 0 : entry.year};
}

/// The fields by which an imported item is compared with a file. Titles and names are normalised.
struct ImportClues {
  explicit ImportClues(const Item& item)
      : kind(item.kind),
        title(import_letters(item.title)),
        artist(artist_letters(item.artist)),
        album(import_letters(album_title(item.album))),
        recording(import_letters(item.details.tag(recording_id_tag))),
        path(item.context.file_name),
        duration_ms(item.duration_ms),
        size(item.size),
        disc(item.details.disc),
        track(item.track),
        whole(whole_title_of(item)),
        full_title(title) {}

  ImportClues(const CatalogueStore& store, Slot slot)
      : kind(store.at(slot).kind),
        title(import_letters(store.at(slot).title())),
        artist(artist_letters(store.text(store.at(slot).artist))),
        album(import_letters(album_title(store.text(store.at(slot).album)))),
        recording(import_letters(store.tag(slot, recording_id_tag))),
        path(store.text(store.at(slot).folder) + '/' + store.path(slot)),
        duration_ms(store.at(slot).duration_ms),
        size(store.at(slot).size),
        disc(store.at(slot).disc),
        track(store.at(slot).track),
        whole(whole_title_of(store.at(slot))),
        part(film_facts(store.at(slot)).part),
        is_film(film_facts(store.at(slot)).role == VideoRole::film),
        full_title(
            import_letters(with_suffix(store.at(slot).title(), store.tag(slot, "subtitle")))) {}

  /// Adopts `wanted`'s title or album if it only adds this file's subtitle or album version.
  void decorate_like(const ImportClues& wanted, const CatalogueStore& store, Slot slot) {
    if (!full_title.empty() && full_title == wanted.title) {
      title = full_title;
    }
    if (album == wanted.album) {
      return;
    }
    const auto full =
        with_suffix(store.text(store.at(slot).album), store.tag(slot, "albumversion"));
    if (!full.empty() && import_letters(album_title(full)) == wanted.album) {
      album = wanted.album;
    }
  }

  /// Returns the lookup keys, such as a hash of title and artist. Zero means a field is missing.
  [[nodiscard]] std::array<std::uint64_t, import_key_count> keys() const {
    const auto [directory, name] = split_path(path);
    auto folder = split_path(directory);
    if (split_disc(folder.second).disc != 0) {
      folder = split_path(folder.first);
    }
    const auto stem = import_letters(name_stem(name));
    const auto key = [](std::uint64_t sort, const std::string& one, const std::string& other) {
      return one.empty() || other.empty() ? 0 : stable_hash(one, stable_hash(other, sort));
    };
    return {key(1, recording, recording),
            key(2, title, artist),
            key(3, title, album),
            key(4, stem, import_letters(folder.second)),
            key(8, full_title, artist.empty() ? full_title : artist),
            key(5, title, title),
            key(6, stem, stem),
            key(7, whole.letters, whole.letters)};
  }

  ItemKind kind;
  std::string title;
  std::string artist;
  std::string album;
  std::string recording;
  std::string path;
  std::uint64_t duration_ms;
  std::uint64_t size;
  std::uint32_t disc;
  std::uint32_t track;
  WholeTitle whole;
  std::uint32_t part = 0;
  bool is_film = false;
  std::string full_title;  ///< The title with its subtitle tag. Empty for a file without that tag.
};

template <class Value>
bool contradict(const Value& one, const Value& other) {
  return one != Value() && other != Value() && one != other;
}

struct CommonTail {
  std::size_t parts = 0;       ///< How many trailing components two paths share, extension aside.
  bool is_whole = false;       ///< All of the imported path matches, or all of the file's.
  bool has_extension = false;  ///< The file names match including their extensions.
};

CommonTail common_tail(std::string_view wanted, std::string_view own) {
  CommonTail tail;
  const auto extension_of = [](std::string_view path) {
    const auto name = split_path(path).second;
    return caseless(name.substr(name_stem(name).size()));
  };
  const bool has_extension = extension_of(wanted) == extension_of(own);
  for (; !wanted.empty() && !own.empty(); ++tail.parts) {
    const auto [wanted_rest, wanted_part] = split_path(wanted);
    const auto [own_rest, own_part] = split_path(own);
    const auto part_of = [&tail](std::string_view part) {
      return caseless(tail.parts == 0 ? name_stem(part) : part);
    };
    if (part_of(wanted_part) != part_of(own_part)) {
      break;
    }
    wanted = wanted_rest;
    own = own_rest;
  }
  tail.is_whole = tail.parts != 0 && (wanted.empty() || wanted == "." || wanted.ends_with("..") ||
                                      (own.empty() && tail.parts > 1));
  tail.has_extension = tail.parts != 0 && has_extension;
  return tail;
}

/// Whether durations match, allowing for rounding, gaps in rips and a film's speed. Zero fits any.
bool have_like_durations(const ImportClues& one, const ImportClues& other) {
  const auto [shorter, longer] = std::minmax(one.duration_ms, other.duration_ms);
  const auto slack =
      other.kind == ItemKind::video ? longer / 20 : std::min<std::uint64_t>(longer / 10, 5000);
  return shorter == 0 || longer - shorter <= slack + 1100;
}

/// Compares tags. A file that lacks the wanted artist and album may have only its file name as a
/// title, so an equal file name or a stated duration must confirm the match.
bool tags_agree(const ImportClues& wanted, const ImportClues& file, const CommonTail& tail) {
  const bool is_unconfirmed = (!wanted.artist.empty() || !wanted.album.empty()) &&
                              (wanted.artist.empty() || file.artist.empty()) &&
                              (wanted.album.empty() || file.album.empty());
  return !wanted.title.empty() && wanted.title == file.title &&
         !contradict(wanted.artist, file.artist) && !contradict(wanted.album, file.album) &&
         !contradict(wanted.track, file.track) && !contradict(wanted.disc, file.disc) &&
         (!is_unconfirmed || tail.parts != 0 || wanted.duration_ms != 0);
}

/// Databases can differ by one year about a film, so only a larger difference means a remake.
bool is_remake(const ImportClues& wanted, const ImportClues& file) {
  const auto [earlier, later] = std::minmax(wanted.whole.year, file.whole.year);
  return earlier != 0 && later - earlier > 1;
}

/// Whether a video's title and duration fit the import. Part 1 of a split film may be shorter.
bool whole_title_agrees(const ImportClues& wanted, const ImportClues& file) {
  return !wanted.whole.letters.empty() && wanted.whole.letters == file.whole.letters &&
         !contradict(wanted.track, file.track) && !contradict(wanted.disc, file.disc) &&
         (have_like_durations(wanted, file) ||
          (file.part != 0 && wanted.duration_ms > file.duration_ms));
}

/// Whether one name is a prefix of the other. Servers append album versions and further artists.
bool may_be_extended(const std::string& one, const std::string& other) {
  return one.starts_with(other) || other.starts_with(one);
}

/// Whether equal file sizes prove a match. Files of equal duration often have equal sizes, so the
/// tags must fit too. A whole matching path will do instead, as gonic's tags are unreliable.
bool size_agrees(const ImportClues& wanted, const ImportClues& file, const CommonTail& tail) {
  const bool has_path = tail.is_whole && tail.has_extension && tail.parts > 1;
  return wanted.size != 0 && wanted.size == file.size &&
         (has_path || ((tail.parts != 0 || wanted.title == file.title) &&
                       may_be_extended(wanted.artist, file.artist) &&
                       may_be_extended(wanted.album, file.album)));
}

/// Whether the imported path may name an album other than the file's. For a song by Ann on "Debut",
/// "Ann/Live/01 Intro" may, but "Ann/01 Intro" names no album.
bool may_name_another_album(const ImportClues& wanted, const ImportClues& file) {
  const auto [directory, name] = split_path(wanted.path);
  return wanted.album.empty() &&
         import_letters(wanted.path).find(file.album) == std::string::npos &&
         artist_letters(split_path(directory).second) != file.artist &&
         import_letters(name).find(file.artist) == std::string::npos;
}

/// Whether the imported path identifies the file. Three equal trailing components or a whole path
/// normally do. With fewer, the imported path must contain a tagged file's artist, or else album.
bool path_agrees(const ImportClues& wanted, const ImportClues& file, const CommonTail& tail) {
  const auto is_in_path = [&wanted](const std::string& tag) {
    return !tag.empty() && import_letters(wanted.path).find(tag) != std::string::npos;
  };
  const bool is_retagged = contradict(wanted.title, file.title) ||
                           contradict(wanted.artist, file.artist) ||
                           contradict(wanted.album, file.album);
  if (is_retagged) {
    return tail.parts >= import_telling_parts &&
           (wanted.duration_ms != 0 || !contradict(wanted.title, file.title));
  }
  const bool is_tagged = !file.artist.empty() || !file.album.empty();
  return tail.parts >= import_telling_parts || tail.is_whole || (tail.parts == 2 && !is_tagged) ||
         (tail.parts != 0 && is_in_path(file.artist.empty() ? file.album : file.artist) &&
          (tail.parts > 1 || !may_name_another_album(wanted, file)));
}

/// Matches a film by file name, as another server may have a translated title and other folders.
/// The name must contain the film's title or year, so that "movie.mkv" does not match.
bool film_name_agrees(const ImportClues& wanted, const ImportClues& file, const CommonTail& tail) {
  if (!file.is_film || tail.parts == 0 || wanted.duration_ms == 0 || file.whole.letters.empty()) {
    return false;
  }
  const auto name = split_path(file.path).second;
  return import_letters(name).find(file.whole.letters) != std::string::npos ||
         (file.whole.year != 0 && name.find(std::to_string(file.whole.year)) != std::string::npos);
}

struct ImportRank {
  bool is_exact_path = false;
  bool has_kind = false;
  bool has_album = false;
  bool has_recording = false;
  bool has_telling_path = false;
  bool has_size = false;
  std::size_t path_parts = 0;
  bool has_extension = false;
  bool has_year = false;

  /// Compares the fields in declaration order, so an earlier field outweighs all later ones.
  friend auto operator<=>(const ImportRank&, const ImportRank&) = default;
};

/// Rates how well `file` fits the imported item (higher is better), or nullopt if it is no match.
std::optional<ImportRank> import_rank(const ImportClues& wanted, const ImportClues& file) {
  const auto tail = common_tail(wanted.path, file.path);
  const bool is_exact = wanted.path == file.path;
  const bool has_kind = wanted.kind == file.kind;
  // An import that states no kind has the default, audio, and so may mean another kind of file.
  const bool may_be_kind =
      has_kind || (wanted.kind == ItemKind::audio && wanted.artist.empty() &&
                   wanted.album.empty() && (file.kind == ItemKind::video || tail.has_extension));
  const bool has_recording = !wanted.recording.empty() && wanted.recording == file.recording;
  const bool has_size = wanted.size != 0 && wanted.size == file.size;
  const bool may_be_film = !is_remake(wanted, file);
  const bool has_tags = may_be_film && tags_agree(wanted, file, tail);
  const bool fits_file =
      have_like_durations(wanted, file) &&
      (has_tags || path_agrees(wanted, file, tail) || size_agrees(wanted, file, tail) ||
       (may_be_film && has_kind && film_name_agrees(wanted, file, tail)));
  const bool fits = may_be_kind && !contradict(wanted.recording, file.recording) &&
                    (fits_file || (may_be_film && whole_title_agrees(wanted, file)));
  if (!is_exact && !has_recording && !fits) {
    return std::nullopt;
  }
  return ImportRank{.is_exact_path = is_exact,
                    .has_kind = has_kind || tail.has_extension,
                    .has_album = has_tags && !wanted.album.empty() && wanted.album == file.album,
                    .has_recording = has_recording,
                    .has_telling_path = tail.parts >= import_telling_parts,
                    .has_size = has_size,
                    .path_parts = tail.parts,
                    .has_extension = tail.has_extension,
                    .has_year = wanted.whole.year != 0 && wanted.whole.year == file.whole.year};
}

/// Identifies a song, film or episode. A film's files share it, so they are not rival matches.
using ImportSubject = std::tuple<Slot, std::uint64_t, ItemId, std::uint32_t, std::uint32_t>;

ImportSubject import_subject(const LibraryView& view, Slot file) {
  const auto& entry = view.store().at(file);
  const auto& facts = film_facts(entry);
  const bool is_episode = facts.role == VideoRole::episode;
  if (facts.keys.film == 0 || (facts.role != VideoRole::film && !is_episode)) {
    return {file, 0, ItemId{}, 0, 0};
  }
  const auto season =
      is_episode ? series_of(view.store(), view.scope(), entry).season_id(facts.season) : ItemId{};
  return {no_slot, facts.keys.film, season, facts.episode, facts.last_episode};
}

struct ImportLeaders {
  void offer(const LibraryView& view, Slot slot, const ImportRank& rank) {
    if (best && rank < *best) {
      return;
    }
    const auto order = [&store = view.store()](Slot each) {
      return std::tuple(film_facts(store.at(each)).part, store.at(each).id);
    };
    if (best && *best < rank) {
      subjects.clear();
    }
    if (subjects.empty() || order(slot) < order(file)) {
      file = slot;
    }
    subjects.insert(import_subject(view, slot));
    best = rank;
  }

  std::optional<ImportRank> best = {};
  std::set<ImportSubject> subjects = {};
  Slot file = no_slot;  ///< The best match. Among equal ranks, the earliest part of a film.
};

}  // namespace

void ImportIndex::touch(const std::vector<Slot>& slots) {
  std::ranges::copy_if(slots, std::back_inserter(touched_),
                       [this](Slot slot) { return slot < next_; });
  if (touched_.size() > next_) {
    *this = {};
  }
}

bool ImportIndex::advance(const CatalogueStore& store, WorkBudget& budget) {
  by_key_.reserve(std::size_t{store.slot_count()} * import_key_count);
  for (; budget.has_room() && !touched_.empty(); budget.spend(import_indexing_units)) {
    index(store, touched_.back());
    touched_.pop_back();
  }
  for (; budget.has_room() && next_ < store.slot_count(); budget.spend(import_indexing_units)) {
    index(store, next_++);
  }
  return touched_.empty() && next_ >= store.slot_count();
}

void ImportIndex::index(const CatalogueStore& store, Slot slot) {
  const bool is_file = store.is_used(slot) && store.at(slot).is_media();
  const auto keys =
      is_file ? ImportClues(store, slot).keys() : std::array<std::uint64_t, import_key_count>{};
  const unsigned held = keys_held_.get(slot);
  unsigned holds = 0;
  for (Slot key = 0; key < import_key_count; ++key) {
    if ((held >> key & 1U) != 0) {
      by_key_.erase(slot * import_key_count + key);
    }
    if (keys[key] != 0) {
      by_key_.insert(keys[key], slot * import_key_count + key);
      holds |= 1U << key;
    }
  }
  keys_held_[slot] = static_cast<std::uint8_t>(holds);
}

ImportMatch ImportIndex::find(const Item& wanted, const LibraryItems& items) {
  const auto& view = items.view();
  const auto& store = view.store();
  auto budget = WorkBudget::unlimited();
  advance(store, budget);
  const ImportClues clues(wanted);
  const auto keys = clues.keys();
  std::set<Slot> compared;
  ImportLeaders leaders;
  const auto& best = leaders.best;
  bool is_crowded = false;
  for (Slot key = 0; key < import_key_count && !(best && key == first_broad_import_key); ++key) {
    std::size_t count = 0;
    const auto compare = [&](Slot held) {
      const auto file = held / import_key_count;
      if (!store.is_in(view.scope(), file) || !compared.insert(file).second) {
        return false;
      }
      ImportClues own(store, file);
      own.decorate_like(clues, store, file);
      if (!view.scope().is_all()) {
        own.path = path_in_scope(view, file);
      }
      if (const auto rank = import_rank(clues, own)) {
        leaders.offer(view, items.index().folders().splits().listed_as(file), *rank);
      }
      return ++count > import_candidates_max;
    };
    is_crowded = (keys[key] != 0 && by_key_.find(keys[key], compare) != no_slot) || is_crowded;
  }
  // If a key had too many files to compare them all, a weak match may have an unseen rival.
  const bool is_sure = best && (!is_crowded || best->is_exact_path || best->has_album ||
                                best->has_recording || best->has_telling_path);
  const auto rivals = static_cast<std::uint32_t>(leaders.subjects.size());
  if (rivals == 1 && is_sure) {
    return {leaders.file};
  }
  return {no_slot, best ? std::max(rivals, 2U) : 0};
}

}  // namespace hearth::home
