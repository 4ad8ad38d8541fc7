#include "actors/library/lists/film_context.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/kept_pictures.hpp"
#include "actors/library/entries/motion_photos.hpp"
#include "actors/library/entries/photo_shots.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/lists/film_filter.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/lists/whole_film.hpp"
#include "actors/library/names/packed_credits.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace hearth::home {

namespace {

/// Returns Kodi's file names for a season's poster in the folder of its series.
std::vector<std::string> season_poster_names(std::uint32_t season) {
  const auto number = (season < 10 ? "season0" : "season") + std::to_string(season);
  const auto name = season == 0 ? std::string("season-specials") : number;
  return {name + "-poster", name};
}

void fall_back_on_kept(ItemId& picture, const CatalogueStore& store, Slot video, KeptPicture kind) {
  picture = picture.is_zero() ? kept_picture_id(store, video, kind) : picture;
}

}  // namespace

void FilmDescriber::describe(Ref ref, Item& item) {
  const auto& store = items_.store();
  const auto role = item.details.film.role;
  if (ref.is_entry() && item.details.clock != ClockKind::unknown) {
    items_.index().zones(store).describe(store, ref.slot(), item);
  }
  if (ref.is_group() &&
      (item.collection == Collection::series || item.collection == Collection::season)) {
    describe_group(ref.slot(), item);
  } else if (takes_film_filter(ref)) {
    describe_film_filter(items_, open_list(items_, {ref}), item.context.film);
  } else if (!ref.is_entry()) {
    return;
  } else if (item.kind == ItemKind::image) {
    describe_photo(ref.slot(), item);
  } else if (role == VideoRole::film) {
    describe_film(ref.slot(), item);
    auto& context = item.context.film;
    if (store.at(ref.slot()).art_extension == TextId::empty) {
      context.poster = kept_picture_id(store, ref.slot(), KeptPicture::cover);
    }
    fall_back_on_kept(context.backdrop, store, ref.slot(), KeptPicture::backdrop);
  } else if (role == VideoRole::episode) {
    describe_episode(ref.slot(), item);
  } else if (role == VideoRole::clip && still_of(store, store.at(ref.slot())) != no_slot) {
    item.details.film.role = VideoRole::motion;
  }
}

void FilmDescriber::describe_film(Slot slot, Item& item) const {
  const auto& store = items_.store();
  const auto& film = store.at(slot);
  auto& context = item.context.film;
  context.poster = item.art_extension.empty() ? ItemId{} : item.id;
  context.next = seen_id(separate_next_part(items_, slot));
  const std::string stem(name_stem(film.name()));
  std::vector names{stem + "-fanart", stem + "-backdrop"};
  // A film that uses its folder's poster also uses the folder's fan art.
  if (!item.art_extension.empty() &&
      !split_path(store.text(film.art_path)).second.starts_with(stem)) {
    names.insert(names.end(), {"fanart", "backdrop", "background"});
  }
  context.backdrop = seen_id(find_image(store, film, store.text(film.directory), names));
}

void FilmDescriber::describe_photo(Slot slot, Item& item) const {
  const auto& store = items_.store();
  const auto& photo = store.at(slot);
  auto& context = item.context.film;
  const auto motion_id = [&](const StoredEntry& still) {
    const auto inside = embedded_motion_id(still);
    return inside.is_zero() ? seen_id(motion_of(store, still)) : inside;
  };
  context.motion = motion_id(photo);
  const auto others = others_of_shot(
      store, photo,
      items_.index().folders().shot_names(store, items_.view().scope(), photo.parent));
  context.shot = seen_id(shown_of_shot(store, photo, others));
  for (const auto other : others) {
    context.other_files.push_back(store.at(other).id);
    if (auto& heart = item.context.marks.favourite_at_ms; heart == 0 && context.shot.is_zero()) {
      heart = items_.marks({Ref::Table::entries, other}).favourite_at_ms;
    }
    if (context.motion.is_zero()) {  // An edited photo may use its original's motion video.
      context.motion = motion_id(store.at(other));
    }
  }
}

void FilmDescriber::describe_episode(Slot slot, Item& item) {
  const auto& groups = items_.groups();
  const auto card = items_.index().cards().lead_of(slot);
  const auto season = groups.group_of(card);
  const auto& series = groups.at(series_holding(groups, season));
  item.details.film.series = series.title;
  item.details.film.series_year = series.year;
  auto& context = item.context.film;
  context.series = series.id;
  context.season = groups.at(season).id;
  const auto part = separate_next_part(items_, slot);
  context.next = seen_id(part == no_slot ? episodes_.after(card) : part);
  context.poster = pictures_of(season).poster;
  context.backdrop = pictures_of(season).backdrop;
}

void FilmDescriber::describe_group(Slot slot, Item& item) {
  const auto& store = items_.store();
  const auto& groups = items_.groups();
  const auto& first = store.at(groups.at(slot).picture);
  auto& facts = item.details.film;
  auto& context = item.context.film;
  if (item.collection == Collection::season) {
    const auto& series = groups.at(series_holding(groups, slot));
    facts.series = series.title;
    facts.series_year = series.year;
    facts.season = film_facts(first).season;
    item.parent = context.series = series.id;
  } else if (const auto* folder = series_of(store, items_.view().scope(), first).folder) {
    facts.plot = store.text(folder->plot);
    facts.credits = unpack_credits(store.text(folder->credits));
  }
  item.details.year = groups.at(slot).year;
  item.details.genre = store.text(groups.at(slot).genre);
  const auto progress = progress_in(items_, slot);
  context.episode_count = progress.episode_count;
  context.progress = {progress.watched_count, seen_id(progress.up_next)};
  context.poster = pictures_of(slot).poster;
  context.backdrop = pictures_of(slot).backdrop;
  item.context.picture = context.poster.is_zero() ? first.id : context.poster;
}

const FilmDescriber::Pictures& FilmDescriber::pictures_of(Slot group) {
  if (const auto known = pictures_.find(group); known != pictures_.end()) {
    return known->second;
  }
  const auto& store = items_.store();
  const auto& groups = items_.groups();
  const auto& first = store.at(groups.at(group).picture);
  const auto* folder = series_of(store, items_.view().scope(), first).folder;
  const auto image = [&](TextId directory, const std::vector<std::string>& names) {
    return seen_id(find_image(store, first, store.text(directory), names));
  };
  const std::vector<std::string> posters{"poster", "folder", "cover", "show"};
  Pictures found;
  if (groups.at(group).collection == Collection::season) {
    found = pictures_of(series_holding(groups, group));
    auto own = folder == nullptr
                   ? ItemId{}
                   : image(folder->path, season_poster_names(film_facts(first).season));
    if (own.is_zero() && first.lists->film->series.title != TextId::empty) {
      own = image(first.directory, posters);
    }
    if (store.find(found.poster) == no_slot) {  // The series has no poster in the media folder.
      fall_back_on_kept(own, store, groups.at(group).picture, KeptPicture::season_poster);
    }
    found.poster = own.is_zero() ? found.poster : own;
  } else if (folder != nullptr) {
    found = {image(folder->path, posters),
             image(folder->path, {"fanart", "backdrop", "background"})};
  } else if (first.lists->film->series.title != TextId::empty) {
    // The series' folder is outside the scope, so the poster is sought in an episode's folder.
    found.poster = image(first.directory, posters);
  }
  fall_back_on_kept(found.poster, store, groups.at(group).picture, KeptPicture::series_poster);
  fall_back_on_kept(found.backdrop, store, groups.at(group).picture, KeptPicture::backdrop);
  return pictures_[group] = found;
}

bool FilmDescriber::belongs_to(const ItemId& root, const ItemId& item) {
  const auto& groups = items_.groups();
  const auto holder = items_.find(root);
  const auto slot = items_.store().find(item);
  if (!holder || !holder->is_group() || slot == no_slot) {
    return false;
  }
  const auto group = holder->slot();
  const auto& cards = items_.index().cards();
  // Another name of an episode may lie in a folder that was never shared.
  const auto file = cards.hard_links().is_alias(slot) ? slot : cards.lead_of(slot);
  const auto shows = [&](Slot each) {
    return groups.group_of(file) == each || pictures_of(each).poster == item ||
           pictures_of(each).backdrop == item;
  };
  const auto collection = groups.at(group).collection;
  return (collection == Collection::series || collection == Collection::season) &&
         (shows(group) || std::ranges::any_of(groups.at(group).albums, [&](const auto& season) {
            return shows(season.first);
          }));
}

ItemId FilmDescriber::seen_id(Slot file) const {
  return file != no_slot && items_.index().has({Ref::Table::entries, file})
             ? items_.store().at(file).id
             : ItemId{};
}

}  // namespace hearth::home
