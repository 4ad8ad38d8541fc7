#pragma once
// A real library machine over a model of two disks.

#include "actors/home/home_machine.hpp"
#include "messages/home/library_question.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace hearth::home {

/// A file. The genre, which no rule looks at, says which recording it truly is.
struct ModelFile {
  Item item;
  std::uint64_t key = 0;
  std::uint64_t bytes = 0;
  std::uint32_t sound = 0;
};

class ChangingHome {
 public:
  ChangingHome() { restart(); }

  ModelFile song(unsigned recording, const std::string& title, const std::string& artist,
                 const std::string& album) {
    ModelFile file{{}, new_key(), new_key(), static_cast<std::uint32_t>(new_key())};
    file.item.kind = ItemKind::audio;
    file.item.title = title;
    file.item.artist = artist;
    file.item.album = album;
    file.item.duration_ms = 200'000;
    file.item.details.genre = std::to_string(recording);
    return file;
  }
  std::uint64_t new_key() { return last_key_ += 2; }

  /// Without a clean stop, the saved index is that of an earlier life.
  void restart(bool stops_cleanly = false) {
    if (stops_cleanly) {
      library_->save_index();
    }
    const IndexPort port{
        "one build", [this] { return std::make_unique<std::istringstream>(saved_.str()); },
        [this] { return std::make_unique<std::ostream>(&(saved_ = std::stringbuf())); }};
    library_.emplace("attic", std::vector<std::string>(), seal::SecretKey(),
                     LibraryLimits{.index = port});
    ASSERT_TRUE(library_->recover(log_.log));
  }

  void expect_replay_to_give_memory() {
    PersonalLog replayed;
    ASSERT_TRUE(replayed.recover(log_.log));
    EXPECT_EQ(replayed.of({}).snapshot({}), library_->personal().log().of({}).snapshot({}));
  }

  void lose_the_catalogue() {
    log_.write({CatalogueLog::stream, 0, {}, {}, {}, 0, true});
    restart();
  }

  std::vector<HomeCommand> take(const ScanInput& input) {
    HomeEffects effects;
    static_cast<void>(library_->take(input, caller.now += Millis(1), effects));
    write(effects);
    return std::move(effects.commands);
  }

  void scan(const std::vector<std::string>& folders = {"/a", "/b"}) {
    for (auto commands = take(SetMediaFolders{folders}); !commands.empty();) {
      const auto command = std::move(commands.back());
      commands.pop_back();
      if (const auto* order = std::get_if<StartScan>(&command)) {
        for (const auto& finding : findings(*order)) {
          std::ranges::move(take(finding), std::back_inserter(commands));
        }
      }
    }
  }

  Result<ItemsPage> ask(const LibraryQuestion& question) {
    HomeEffects effects;
    caller.now += Millis(1);
    const auto answer = library_->answer(question, caller, effects);
    write(effects);
    return answer ? Result<ItemsPage>(std::get<ItemsPage>(answer.value())) : answer.error();
  }
  Result<ItemsPage> change(PersonalChange wanted) {
    wanted.id = {
        {1, static_cast<std::uint8_t>(++changes_), static_cast<std::uint8_t>(changes_ >> 8U)}};
    return ask(wanted);
  }
  std::vector<Item> list(const ItemId& parent,
                         const ListOptions& options = {.with_missing = true}) {
    return ask(BrowseItems{parent, "", 500, options}).value().items;
  }
  /// The recordings of a list, with a question mark after each that is missing.
  std::string recordings(const ItemId& parent,
                         const ListOptions& options = {.with_missing = true}) {
    std::string text;
    for (const auto& item : list(parent, options)) {
      text += item.details.genre + (item.context.is_missing ? "? " : " ");
    }
    return text;
  }
  ItemId playlist_of_all() {
    return change({CreatePlaylist{"All", {view_id(View::tracks)}}}).value().items.at(0).id;
  }

  std::map<std::string, ModelFile> disk;  ///< By "/a/name" or "/b/name".
  LibraryCaller caller{LibraryScope::all()};
  std::size_t appends = 0;

 private:
  void write(const HomeEffects& effects) {
    for (const auto& append : effects.appends) {
      log_.write(append);
      ++appends;
    }
  }

  std::vector<ScanInput> findings(const StartScan& order) const {
    const auto& folder = order.scope.folder;
    std::map<ItemId, KnownFile> known(order.known.begin(), order.known.end());
    ScanWalked walked;
    ScanBatch batch;
    ScanFinished finished;
    walked.run = batch.run = finished.run = order.run;
    finished.seen = {item_id_of(folder, "")};
    known.erase(finished.seen.front());
    batch.probed.emplace_back().file = {folder, "", true, 0, 0, 0, {0, folder == "/a" ? 1U : 3U}};
    for (const auto& [path, file] : disk) {
      if (!path.starts_with(folder)) {
        continue;
      }
      finished.seen.push_back(item_id_of(folder, path.substr(3)));
      const auto before = known.extract(finished.seen.back());
      if (!before || before.mapped().disk.key != file.key) {
        walked.arrived.push_back(file.key);
      }
      if (before && before.mapped().disk.key != file.key) {
        walked.replaced.push_back(before.mapped().id);
      }
      auto& probed = batch.probed.emplace_back();
      probed.file = {folder, path.substr(3), false, file.bytes, 9, 9, {0, file.key}, file.bytes};
      probed.item = file.item;
      probed.sound = file.sound;
    }
    for (const auto& [place, file] : known) {
      walked.absent.push_back(file.id);
    }
    std::ranges::sort(walked.arrived);
    std::ranges::sort(finished.seen);
    return {walked, batch, finished};
  }

  test::Disk log_;
  std::stringbuf saved_;
  std::optional<LibraryMachine> library_;
  std::uint64_t last_key_ = 3;
  unsigned changes_ = 0;
};

}  // namespace hearth::home
