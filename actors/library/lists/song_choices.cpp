#include "actors/library/lists/song_choices.hpp"

#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/tag_names.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/marked_lists.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>
#include <range/v3/view/take.hpp>
#include <range/v3/view/transform.hpp>

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// A mix seldom picks a song that was played within this time before the caller's latest play.
constexpr std::int64_t just_played_ms = std::int64_t{3} * 60 * 60 * 1000;
/// A mix reduces each large set of candidate songs to a random sample of roughly this size.
constexpr double weighed_songs_max = 1500;
/// A sample is drawn from at least about this many albums, however long they are.
constexpr double sampled_albums_min = 100;

PersonalMarks marks_of_song(const LibraryItems& items, Slot song) {
  auto marks = items.marks({Ref::Table::entries, song});
  marks.rating = marks.is_rated ? marks.rating : items.store().at(song).rating;
  return marks;
}

bool is_song(const LibraryItems& items, Slot slot) {
  const auto& entry = items.store().at(slot);
  return entry.kind == ItemKind::audio && !entry.is_audiobook && !entry.is_unavailable &&
         items.groups().group_of(slot) != no_slot;
}

enum class DrawFor : std::uint8_t { order, sample };

/// Returns a pseudo-random number strictly between 0 and 1, computed with SplitMix64.
double chance_of(const ItemId& id, std::uint32_t seed, DrawFor purpose) {
  const auto stream = (static_cast<std::uint64_t>(purpose) << 32U) + seed + 1;
  std::uint64_t bits = id_hash(id.view()) + stream * 0x9E3779B97F4A7C15U;
  bits = (bits ^ (bits >> 30U)) * 0xBF58476D1CE4E5B9U;
  bits = (bits ^ (bits >> 27U)) * 0x94D049BB133111EBU;
  return (static_cast<double>((bits ^ (bits >> 31U)) >> 12U) + 0.5) * 0x1p-52;
}

struct SongSample {
  std::vector<Slot> songs;
  double share = 1;  ///< The probability with which each song was sampled.
};

/// Randomly shrinks a large sample. It hashes stable item ids, so a restart picks the same songs.
void thin_out(const CatalogueStore& store, std::uint32_t seed, SongSample& sample) {
  if (const auto count = static_cast<double>(sample.songs.size()); count > 2 * weighed_songs_max) {
    const auto share = weighed_songs_max / count;
    std::erase_if(sample.songs, [&](Slot song) {
      return chance_of(store.at(song).id, seed, DrawFor::sample) >= share;
    });
    sample.share *= share;
  }
}

/// Returns the songs on `albums` that pass `accepts`: a sample if there is a seed, and else all.
template <class Accepts>
SongSample songs_on(const LibraryItems& items, const std::vector<Slot>& albums,
                    std::optional<std::uint32_t> seed, Accepts accepts) {
  const auto& groups = items.groups();
  double tracks = 0;
  for (const auto album : albums) {
    tracks += static_cast<double>(groups.files(album).size());
  }
  SongSample sample;
  if (seed && tracks > weighed_songs_max) {
    sample.share = std::clamp(sampled_albums_min / static_cast<double>(albums.size()),
                              weighed_songs_max / tracks, 1.0);
  }
  for (const auto album : albums) {
    if (!seed || chance_of(groups.at(album).id, *seed, DrawFor::sample) < sample.share) {
      std::ranges::copy_if(groups.files(album), std::back_inserter(sample.songs),
                           [&](Slot song) { return is_song(items, song) && accepts(song); });
    }
  }
  if (seed) {
    thin_out(items.store(), *seed, sample);
  }
  return sample;
}

/// Returns the songs in the item `like`, or nothing if that is zero, unknown or too large. A genre
/// is never too large: its songs are found by their tags, and are sampled if there is a `seed`.
std::optional<std::vector<Slot>> songs_of(const LibraryItems& items, const ItemId& like,
                                          std::optional<std::uint32_t> seed) {
  if (const auto* genre = genre_with_id(items, like)) {
    TagNames name(items.store(), genres_in, genre->title);
    const auto albums = genre->albums | ranges::views::keys | ranges::to<std::vector>();
    const auto has_it = [&](Slot song) { return name.has(items.store().at(song).genre); };
    return songs_on(items, albums, seed, has_it).songs;
  }
  const auto files = like.is_zero() ? Error{} : expand_containers(items, {like});
  if (!files) {
    return std::nullopt;
  }
  std::vector<Slot> songs;
  for (const auto file : items.files_among(files.value())) {
    songs.push_back(file.slot());
  }
  std::ranges::sort(songs);
  songs.erase(std::unique(songs.begin(), songs.end()), songs.end());
  std::erase_if(songs, [&items](Slot slot) { return !is_song(items, slot); });
  return songs;
}

/// Kinship finds the songs that are related to a mix's seed songs, and scores how closely.
class Kinship {
 public:
  Kinship(const LibraryItems& items, const std::vector<Slot>& songs)
      : items_(items),
        store_(items.store()),
        artists_(store_, artists_in),
        genres_(store_, genres_in) {
    std::set<std::pair<TextId, TextId>> tags;
    std::set<ItemId> ids;
    std::set<Slot> albums;
    for (const auto slot : songs) {
      const auto& song = store_.at(slot);
      if (tags.emplace(song.artist, song.genre).second) {
        artists_.add(store_.text(song.artist));
        genres_.add(store_.text(song.genre));
      }
      years_.insert(song.year);
      ids.insert(song.id);
      albums.insert(items.groups().group_of(slot));
    }
    years_.erase(0);
    for (const auto album : albums) {
      holders_.insert(items.groups().at(album).holders.begin(),
                      items.groups().at(album).holders.end());
    }
    for (const auto& [id, playlist] : items.view().personal().playlists()) {
      if (std::ranges::any_of(playlist.items, [&](const auto& one) { return ids.contains(one); })) {
        for (const auto file : items.files_among(playlist.items)) {
          neighbours_.push_back(file.slot());
        }
      }
    }
    std::ranges::sort(neighbours_);
    neighbours_.erase(std::unique(neighbours_.begin(), neighbours_.end()), neighbours_.end());
  }

  /// Samples the songs related by artist, by playlist and by genre, without overlap, in that order.
  [[nodiscard]] std::array<SongSample, 3> samples(std::uint32_t seed) {
    const auto by_artist = [this](Slot song) { return artists_.has(store_.at(song).artist); };
    const auto by_genre = [&](Slot song) {
      return genres_.has(store_.at(song).genre) && !by_artist(song) && !is_neighbour(song);
    };
    SongSample listed{neighbours_};
    thin_out(store_, seed, listed);
    std::erase_if(listed.songs,
                  [&](Slot song) { return !is_song(items_, song) || by_artist(song); });
    return {songs_on(items_, albums_of(Collection::artist, artists_), seed, by_artist),
            std::move(listed),
            songs_on(items_, albums_of(Collection::genre, genres_), seed, by_genre)};
  }

  /// Scores a song by shared artist, genre and playlist. A release within five years doubles it.
  [[nodiscard]] double of(Slot slot) {
    constexpr std::uint32_t period_years = 5;
    const auto& song = store_.at(slot);
    const double kinship = (artists_.has(song.artist) ? 4 : 0) + (genres_.has(song.genre) ? 2 : 0) +
                           (is_neighbour(slot) ? 3 : 0);
    const auto near = years_.lower_bound(song.year - std::min(song.year, period_years));
    return near != years_.end() && *near <= song.year + period_years ? 2 * kinship : kinship;
  }

 private:
  [[nodiscard]] bool is_neighbour(Slot song) const {
    return std::ranges::binary_search(neighbours_, song);
  }

  [[nodiscard]] std::vector<Slot> albums_of(Collection collection, const TagNames& names) const {
    std::vector<Slot> albums;
    for (const auto slot : holders_) {
      const auto& holder = items_.groups().at(slot);
      if (holder.collection == collection && names.has_name(holder.title)) {
        std::ranges::transform(holder.albums, std::back_inserter(albums),
                               [](const auto& each) { return each.first; });
      }
    }
    std::ranges::sort(albums);
    albums.erase(std::unique(albums.begin(), albums.end()), albums.end());
    return albums;
  }

  const LibraryItems& items_;
  const CatalogueStore& store_;
  TagNames artists_;
  TagNames genres_;
  std::set<std::uint32_t> years_;
  std::set<Slot> holders_;        ///< The artists and genres of the seed songs' albums.
  std::vector<Slot> neighbours_;  ///< Sorted files that share a playlist with a seed song.
};

/// Returns a song's weight in a mix from its rating, favourite flag and plays. One star gives zero.
double liking_of(const PersonalMarks& marks, std::int64_t last_played_ms) {
  constexpr std::array<double, rating_max + 1> by_stars{1, 0, 0.3, 1, 2, 3};
  const bool is_just_played =
      marks.played_at_ms != 0 && marks.played_at_ms > last_played_ms - just_played_ms;
  return by_stars.at(std::min(marks.rating, rating_max)) * (marks.favourite_at_ms != 0 ? 2 : 1) *
         (1 + static_cast<double>(std::bit_width(marks.play_count)) / 3) *
         (is_just_played ? 0.05 : 1);
}

/// Scores a song for the top songs. One play outweighs any rating and the favourite flag together.
std::uint64_t top_score(const LibraryItems& items, Slot song) {
  const auto marks = marks_of_song(items, song);
  const auto half_stars = marks.rating == 0 ? 5U : 2U * marks.rating;
  return std::uint64_t{marks.play_count} * 20 + half_stars + (marks.favourite_at_ms != 0 ? 4 : 0);
}

Refs first_songs(const CatalogueStore& store, std::vector<std::pair<double, Slot>> keyed) {
  const auto count = static_cast<std::ptrdiff_t>(std::min(keyed.size(), chosen_songs_max));
  std::ranges::partial_sort(keyed, keyed.begin() + count, [&store](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : store.at(a.second).id < store.at(b.second).id;
  });
  return keyed | ranges::views::take(count) | ranges::views::transform([](const auto& each) {
           return Ref(Ref::Table::entries, each.second);
         }) |
         ranges::to<Refs>();
}

OpenList all_songs_by_score(const LibraryItems& items) {
  auto source =
      items.index().entries(items.store(), [&items](Slot slot) { return is_song(items, slot); });
  source.key = [&items](Ref ref) {
    return ListKey().number(top_score(items, ref.slot())).descending().then(items.id(ref));
  };
  return kept_list(items, "songs by score", std::move(source));
}

OpenList open_view(const LibraryItems& items, View view) {
  return open_list(items, {Ref(Ref::Table::views, static_cast<Slot>(view))});
}

/// Picks a random mix of songs related to `like`, by weighted sampling (Efraimidis and Spirakis).
/// Candidates come from samples, so each weight is divided by its sampling rate to avoid bias.
Refs mixed_songs(const LibraryItems& items, const ItemId& like, std::uint32_t seed) {
  const auto& store = items.store();
  const auto history = open_view(items, View::history);
  const auto last_played_ms =
      history.sorted().empty() ? 0 : items.marks(history.sorted().front()).played_at_ms;
  Kinship kinship(items, songs_of(items, like, seed).value_or(std::vector<Slot>()));
  std::vector<std::pair<double, Slot>> keyed;
  const auto weigh = [&](const SongSample& sample) {
    for (const auto song : sample.songs) {
      const auto& id = store.at(song).id;
      const auto weight = liking_of(marks_of_song(items, song), last_played_ms) *
                          std::max(kinship.of(song), 1.0) / sample.share;
      if (weight > 0 && id != like) {
        keyed.emplace_back(-std::log(chance_of(id, seed, DrawFor::order)) / weight, song);
      }
    }
  };
  std::ranges::for_each(kinship.samples(seed), weigh);
  if (keyed.empty()) {
    const auto all = open_view(items, View::albums);
    std::vector<Slot> albums(all.members().size());
    std::ranges::transform(all.members(), albums.begin(), &Ref::slot);
    weigh(songs_on(items, albums, seed, [](Slot) { return true; }));
  }
  return first_songs(store, std::move(keyed));
}

}  // namespace

ListSource top_source(const LibraryItems& items, const ItemId& like) {
  auto whole = derived_source(all_songs_by_score(items), [](const Refs& songs) {
    return songs | ranges::views::take(chosen_songs_max) | ranges::to<Refs>();
  });
  if (like.is_zero()) {
    return whole;
  }
  const auto candidates = [&items, like, of_all = whole.candidates] {
    const auto songs = songs_of(items, like, std::nullopt);
    if (!songs) {
      return of_all();
    }
    std::vector<std::pair<double, Slot>> keyed;
    for (const auto song : *songs) {
      keyed.emplace_back(-static_cast<double>(top_score(items, song)), song);
    }
    return first_songs(items.store(), std::move(keyed));
  };
  return {candidates, {}, {}};
}

ListSource mix_source(const LibraryItems& items, const ItemId& like, std::uint32_t seed) {
  ListSource source;
  source.candidates = [&items, like, seed] { return mixed_songs(items, like, seed); };
  source.prepare = [&items](WorkBudget& budget) {
    return open_view(items, View::history).advance(budget) &&
           open_view(items, View::albums).advance(budget);
  };
  return source;
}

const LibraryGroup* genre_with_id(const LibraryItems& items, const ItemId& id) {
  const auto ref = id.is_zero() ? std::nullopt : items.find(id);
  const auto* group = ref && ref->is_group() ? &items.groups().at(ref->slot()) : nullptr;
  return group != nullptr && group->collection == Collection::genre ? group : nullptr;
}

std::uint8_t stars_of(const LibraryItems& items, Ref ref) {
  const auto marks = items.marks(ref);
  return marks.is_rated || !ref.is_entry() ? marks.rating : items.store().at(ref.slot()).rating;
}

}  // namespace hearth::home
