#include "nodes/home/dlna/object_tree.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <utility>

namespace hearth::dlna {

namespace {

using home::View;

/// DLNA allows ids of 256 bytes.
constexpr std::size_t object_path_max = 6;
constexpr unsigned music_classes = artist_class | album_class | genre_class | track_class;

constexpr std::array sections{
    Section{"home", "", "", {}, all_classes},
    Section{"music", "Music", "home", {}, music_classes},
    Section{"artists", "Artists", "music", View::artists, artist_class | album_class | track_class},
    Section{"albums", "Albums", "music", View::albums, album_class | track_class},
    Section{"genres", "Genres", "music", View::genres, genre_class | album_class | track_class},
    Section{"tracks", "Tracks", "music", View::tracks, track_class},
    Section{"new", "New albums", "music", View::recent_albums, album_class | track_class},
    Section{"top", "Most played", "music", View::most_played},
    Section{"films", "Films", "home", View::films, film_class},
    Section{"series", "Series", "home", View::series},
    Section{"episodes", "Episodes", "home", View::episodes, film_class, false},
    Section{"videos", "All videos", "home", View::films, film_class, false},
    Section{"pictures", "Photos", "home", {}, photo_class | film_class},
    Section{"months", "By month", "pictures", View::months, photo_class | film_class},
    Section{"photos", "All photos", "pictures", View::photos, photo_class},
    Section{"clips", "Clips", "pictures", View::clips, film_class},
    Section{"playlists", "Playlists", "home", View::playlists},
    Section{"folders", "Folders", "home", {}, folder_class | file_classes},
    Section{"recent", "Recently added", "home", View::recent, file_classes},
    Section{"favourites", "Favourites", "home", View::favourites},
    Section{"resume", "Continue playing", "home", View::resume},
    Section{"next", "Next up", "home", View::next_up}};

/// Windows Media Connect's container ids, and Samsung's A, V and I.
constexpr std::pair<std::string_view, std::string_view> fixed_ids[] = {
    {"1", "music"},     {"2", "videos"},   {"3", "pictures"}, {"4", "tracks"},    {"5", "genres"},
    {"6", "artists"},   {"7", "albums"},   {"8", "videos"},   {"B", "photos"},    {"C", "months"},
    {"F", "playlists"}, {"14", "folders"}, {"15", "videos"},  {"16", "pictures"}, {"D2", "photos"},
    {"107", "artists"}, {"A", "music"},    {"V", "videos"},   {"I", "pictures"}};

const Section* find_section(std::string_view name) {
  const auto* found = std::find_if(sections.begin(), sections.end(),
                                   [name](const auto& each) { return each.name == name; });
  return found == sections.end() ? nullptr : found;
}

ObjectClass class_bit(const home::Item& item) {
  switch (item.kind) {
    case home::ItemKind::audio: return track_class;
    case home::ItemKind::video: return film_class;
    case home::ItemKind::image: return photo_class;
    case home::ItemKind::container: break;
  }
  switch (item.collection) {
    case home::Collection::artist: return artist_class;
    case home::Collection::album: return album_class;
    case home::Collection::genre: return genre_class;
    case home::Collection::playlist:
    case home::Collection::playlist_file: return playlist_class;
    default: return folder_class;
  }
}

}  // namespace

const ClassInfo& class_of(const home::Item& item) {
  return object_classes.at(static_cast<std::size_t>(std::countr_zero(unsigned{class_bit(item)})));
}

std::string home_tag(const NodeId& home) {
  return to_hex(home.view().first(8));
}

Result<ObjectId> ObjectId::parse(std::string_view text, const Homes& homes) {
  const bool is_single = homes.size() == 1;
  if (text == "0") {
    return is_single ? ObjectId{homes.front().home, true} : ObjectId{};
  }
  for (const auto& [fixed, name] : fixed_ids) {
    if (text == fixed && !homes.empty()) {
      const auto online =
          std::find_if(homes.begin(), homes.end(), [](const auto& each) { return each.online; });
      return ObjectId{(online == homes.end() ? homes.front() : *online).home, is_single, name};
    }
  }
  const auto dash = text.find('-');
  const auto parts = split(text.substr(0, dash), '.');
  const auto owner = std::find_if(homes.begin(), homes.end(), [&parts](const auto& each) {
    return home_tag(each.home) == parts[0];
  });
  const auto* found = parts.size() < 2 ? nullptr : find_section(parts[1]);
  if (owner == homes.end() || found == nullptr || parts.size() > 2 + object_path_max) {
    return Error{ErrorCode::item_unknown, {}};
  }
  ObjectId id{owner->home, is_single, found->name};
  for (std::size_t i = 2; i < parts.size(); ++i) {
    const auto step = ItemId::parse(parts[i]);
    if (!step || step->is_zero() || home::view_with_id(*step) || id.is_menu()) {
      return Error{ErrorCode::item_unknown, {}};
    }
    id.path.push_back(*step);
  }
  if (dash != std::string_view::npos) {
    const auto count = parse_number(text.substr(dash + 1)).value_or(0);
    if (count == 0 || count > UINT16_MAX || id.path.size() < 2) {
      return Error{ErrorCode::item_unknown, {}};
    }
    id.repeat = static_cast<std::uint16_t>(count);
  }
  return id;
}

std::string ObjectId::text() const {
  if (home.is_zero() || (is_only_home && section_name == "home")) {
    return "0";
  }
  auto id = concatenate(home_tag(home), ".", section_name);
  for (const auto& step : path) {
    append_texts(id, ".", to_text(step));
  }
  if (repeat != 0) {
    append_texts(id, "-", std::to_string(repeat));
  }
  return id;
}

const Section& ObjectId::section() const {
  const auto* found = find_section(section_name);
  return found != nullptr ? *found : sections.front();
}

ItemId ObjectId::item() const {
  if (!path.empty()) {
    return path.back();
  }
  const auto view = section().view;
  return view ? home::view_id(*view) : ItemId{};
}

ObjectId ObjectId::child(const home::Item& item) const {
  // An item knows its folder, so an id in the folder tree need not grow with the depth.
  const bool is_in_its_folder = is_folder_tree() && (path.empty() || item.parent == path.back());
  auto id = is_in_its_folder || path.size() == object_path_max ? in_section("folders") : *this;
  id.path.push_back(item.id);
  return id;
}

std::vector<ObjectId> ObjectId::menu_entries(const Homes& homes, bool with_personal) const {
  std::vector<ObjectId> entries;
  if (home.is_zero()) {
    for (const auto& each : homes) {
      entries.push_back({each.home});
    }
    return entries;
  }
  for (const auto& each : sections) {
    const bool is_personal = each.view == View::most_played || each.view == View::favourites ||
                             each.view == View::resume || each.view == View::next_up;
    if (each.is_listed && each.parent == section_name && (with_personal || !is_personal)) {
      entries.push_back(in_section(each.name));
    }
  }
  return entries;
}

std::string ObjectId::parent_text(const home::Item& item) const {
  if (section_name == "home") {
    return text() == "0" ? "-1" : "0";
  }
  if (path.empty()) {
    return in_section(section().parent).text();
  }
  auto parent = *this;
  parent.path.pop_back();
  parent.repeat = 0;
  if (is_folder_tree() && parent.path.empty() && !item.parent.is_zero()) {
    parent.path.push_back(item.parent);
  }
  return parent.text();
}

}  // namespace hearth::dlna
