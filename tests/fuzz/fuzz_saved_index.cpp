// Damage to a saved index, which a start must survive with the answers that the log gives.
//
// The reader trusts what has the right checksum, as it trusts its own memory. So the input is not
// the file, but says how a true one is cut short and put into blocks, and what then happens to it:
//
//   2 bytes  how much is missing at the end of the content
//   1 byte   the size of the blocks, in eights
//   then     edits of 4 bytes each: a kind, a place in the file, and a value

#include "actors/library/entries/item_id.hpp"
#include "actors/library/lists/index_file.hpp"
#include "messages/base/check.hpp"
#include "messages/home/views.hpp"
#include "storage/crc32c.hpp"
#include "storage/memory_event_log.hpp"
#include "tests/support/stepped_engine.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>
#include <vector>

namespace fuzz_saved_index {

using namespace hearth;
using namespace hearth::home;

namespace {

constexpr auto media_folder = "/media";
constexpr std::size_t block_header_bytes = 8;
constexpr std::size_t edits_max = 16;

/// SavedLibrary is a log with a few files of each kind, and the index that a start saves for it.
class SavedLibrary {
 public:
  SavedLibrary() {
    CatalogueMachine catalogue({media_folder});
    std::vector<CatalogueEvent> events;
    for (const auto* name : {"a.flac", "b.flac", "c.flac", "d.mkv", "e.jpg", "gone.flac"}) {
      events.emplace_back(ItemAdded{entry_named(name)});
    }
    events.emplace_back(ItemRemoved{item_id_of(media_folder, "gone.flac")});
    for (const auto& event : events) {
      catalogue.apply(event);
    }
    const auto changes = catalogue.take_changes();
    disk_.commit({1, {CatalogueLog(100).record(events, catalogue.store(), changes)}},
                 [](const Result<void>& outcome) { HEARTH_CHECK(outcome.ok()); });
    engine_.commit();
    answers_ = start_with({});
    content_ = written_.str().substr(block_header_bytes);
  }

  [[nodiscard]] const std::string& content() const { return content_; }

  /// Returns whether the file was of use.
  bool check_start_with(const std::string& file) {
    HEARTH_CHECK(start_with(file) == answers_);
    return written_.str().empty();
  }

 private:
  static CatalogueEntry entry_named(const std::string& name) {
    CatalogueEntry entry;
    entry.folder = media_folder;
    entry.path = entry.item.title = name;
    entry.item.id = item_id_of(media_folder, name);
    entry.item.kind = name.ends_with(".jpg") ? ItemKind::image : ItemKind::video;
    if (name.ends_with(".flac")) {
      entry.item.kind = ItemKind::audio;
      entry.item.artist = "Ann";
      entry.item.album = name < "c" ? "First" : "Second";
      entry.item.details.genre = "Folk";
      entry.item.details.tags = {{"composer", "Ben"}, {"artistsort", "Ann, The"}};
    }
    entry.item.details.chapters.resize(name.ends_with(".mkv") ? 2 : 0);
    return entry;
  }

  std::vector<ItemsPage> start_with(const std::string& file) {
    written_.str({});
    IndexFile saved({"one build", [&file] { return std::make_unique<std::istringstream>(file); },
                     [this] { return std::make_unique<std::ostream>(&written_); }});
    CatalogueLog log(100);
    CatalogueMachine catalogue({media_folder});
    CatalogueIndex index;
    HEARTH_CHECK(saved.recover(disk_, log, catalogue, index).ok());
    const LibraryView view(catalogue);
    std::vector pages{index.search({"ann", "", 100}, view).value()};
    for (const auto list : {View::artists, View::albums, View::tracks, View::films, View::photos}) {
      pages.push_back(index.browse({view_id(list), "", 100}, view).value());
    }
    return pages;
  }

  test::SteppedEngine engine_;
  storage::MemoryEventLog disk_{engine_};
  std::stringbuf written_;
  std::string content_;
  std::vector<ItemsPage> answers_;
};

std::string in_blocks(std::string_view content, std::size_t block_bytes) {
  std::string file;
  std::uint32_t checksum = 0;
  for (std::size_t at = 0; at < content.size(); at += block_bytes) {
    const auto block = content.substr(at, block_bytes);
    checksum = storage::crc32c(Bytes(block.begin(), block.end()), checksum);
    const std::array header{static_cast<std::uint32_t>(block.size()), checksum};
    file.append(reinterpret_cast<const char*>(header.data()), sizeof header).append(block);
  }
  return file;
}

void edit_file(std::string& file, BytesView edit) {
  const auto at = file.size() * (edit[1] * 256U + edit[2]) / 65'536;
  const std::size_t length = edit[3];
  switch (edit[0] % 4) {
    case 0: file.replace(at, 1, 1, static_cast<char>(edit[3])); break;
    case 1: file.replace(at, length, length, '\0'); break;
    case 2: file.erase(at, length); break;
    default: file.insert(at, file.substr(at, length));
  }
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  static SavedLibrary library;
  if (size < 3) {
    return 0;
  }
  const std::string_view content = library.content();
  const auto missing = (data[0] * 256U + data[1]) % content.size();
  const auto whole_blocks =
      in_blocks(content.substr(0, content.size() - missing), (data[2] + std::size_t{1}) * 8);
  auto file = whole_blocks;
  for (std::size_t at = 3; at + 4 <= std::min(size, 3 + 4 * edits_max); at += 4) {
    edit_file(file, {data + at, 4});
  }
  const bool was_used = library.check_start_with(file);
  HEARTH_CHECK(was_used == (missing == 0 && file.starts_with(whole_blocks)));
  return 0;
}

}  // namespace fuzz_saved_index
