#pragma once
// A library whose files are added and deleted one by one, with the personal data that follows them.

#include "actors/library/names/video_roles.hpp"
#include "messages/home/personal_commands.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

class HeirsTest : public ::testing::Test {
 public:
  static constexpr std::uint64_t minute_ms = 60'000;

  static CatalogueEntry video(const std::string& path, std::uint64_t minutes = 60) {
    auto entry = testing::entry_at(path, ItemKind::video);
    entry.item.duration_ms = minutes * minute_ms;
    entry.item.title.clear();
    entry.series = identify_video({entry.folder, entry.path, true}, entry.item);
    return entry;
  }
  static CatalogueEntry chapter(const std::string& path, std::uint32_t track,
                                std::uint64_t minutes) {
    auto entry = testing::track_at(path, {"Ann", "Tale", track});
    entry.item.details.is_audiobook = true;
    entry.item.duration_ms = minutes * minute_ms;
    return entry;
  }

  void add(const CatalogueEntry& entry) {
    personal->note(ItemAdded{entry}, library.machine.store());
    library.put({entry});
    follow({library.machine.store().find(entry.item.id)});
  }
  void add(const std::string& path, std::uint64_t minutes = 60) { add(video(path, minutes)); }
  void remove(const std::string& path) {
    const auto slot = library.machine.store().find(testing::id_at(path));
    personal->note(ItemRemoved{testing::id_at(path)}, library.machine.store());
    library.apply({ItemRemoved{testing::id_at(path)}});
    follow({slot});
  }
  /// One scan finds `entry`, and that `path` is gone.
  void exchange(const std::string& path, const CatalogueEntry& entry) {
    personal->note(ItemAdded{entry}, library.machine.store());
    library.put({entry});
    personal->touch({library.machine.store().find(entry.item.id)});
    remove(path);
  }
  void restart() {
    std::ranges::for_each(std::exchange(appends_, {}), [this](auto& each) { log_.write(each); });
    ASSERT_TRUE(personal.emplace().recover(log_.log, library.machine.store()));
    follow({});
  }

  ItemId change(PersonalChange wanted) {
    wanted.id = {{1, ++changes_}};
    caller.now += Millis(1);
    static_cast<void>(view());
    return personal->change(wanted, caller, step()).value().items.at(0).id;
  }
  template <class Command>
  void mark(const std::string& path) {
    change({Command{testing::id_at(path)}});
  }
  void leave_at(const std::string& path, std::uint64_t minutes) {
    change({SetPosition{testing::id_at(path), minutes * minute_ms}});
  }
  void make_playlist(const std::vector<std::string>& paths) {
    CreatePlaylist wanted{"List"};
    std::ranges::transform(paths, std::back_inserter(wanted.items), testing::id_at);
    wanted.edit.sets_sharing = wanted.edit.is_shared = true;
    playlist = change({wanted});
  }

  /// The names of the playlist's files, with a question mark after a missing one.
  std::string entries() {
    const auto page = library.index.browse({playlist, "", 99, {.with_missing = true}}, view());
    std::string text;
    for (const auto& item : page.value().items) {
      text += (text.empty() ? "" : "|") + item.context.file_name;
      text += item.context.is_missing ? "?" : "";
    }
    return text;
  }
  /// The plays and the position in minutes, and a star for a favourite.
  std::string marks(const std::string& path) {
    const auto page = library.index.show({testing::id_at(path)}, view());
    const auto& own = page.value().items.at(0).context.marks;
    return std::to_string(own.play_count) + '@' + std::to_string(own.position_ms / minute_ms) +
           (own.favourite_at_ms == 0 ? "" : "*");
  }
  std::size_t count_of(View which) {
    return library.index.browse({view_id(which), "", 99}, view()).value().items.size();
  }
  /// Adds a watched file and another one, and deletes the first. Returns how many cards the two
  /// were, and the marks of the second.
  std::string replace(const CatalogueEntry& first, const CatalogueEntry& second) {
    add(first);
    mark<SetWatched>(first.path);
    add(second);
    const auto cards = count_of(View::films) + count_of(View::episodes);
    remove(first.path);
    return std::to_string(cards) + ' ' + marks(second.path);
  }
  std::vector<Item> listed(const ItemId& parent) {
    return library.index.browse({parent, "", 99}, view()).value().items;
  }
  Item shown(const std::string& path) {
    return library.index.show({testing::id_at(path)}, view()).value().items.at(0);
  }
  /// How many entries a link to the playlist gives, if it was made before any file changed.
  std::size_t linked_entries() {
    auto linked = view();
    linked.set_approved({0, 0});
    return library.index.browse({playlist, "", 99}, linked).value().items.size();
  }
  void become_child() {
    caller.scope = LibraryScope({{testing::media_root, "Kids"}});
    caller.account = {{7}};
  }

  testing::StoredLibrary library;
  std::optional<PersonalLibrary> personal{std::in_place};
  LibraryCaller caller{.scope = LibraryScope::all(),
                       .family = [](const AccountId&) { return std::optional<std::string>(""); }};
  ItemId playlist;

 private:
  PersonalStep step() { return {library.machine, library.index, appends_}; }
  LibraryView view() {
    auto budget = WorkBudget::unlimited();
    EXPECT_TRUE(personal->meet(caller, step(), budget));
    return personal->view_for(caller, library.machine);
  }
  void follow(const std::vector<Slot>& slots) {
    auto budget = WorkBudget::unlimited();
    personal->touch(slots);
    personal->settle(step());
    EXPECT_TRUE(personal->advance(step(), budget));
  }

  std::vector<storage::Append> appends_;
  test::Disk log_;
  std::uint8_t changes_ = 0;
};

}  // namespace hearth::home
