#include "nodes/home/subsonic/music_folders.hpp"

#include "messages/home/library_question.hpp"

#include <algorithm>
#include <utility>

namespace hearth::subsonic {

namespace {

constexpr std::uint32_t music_folders_max = 100;

/// Above 1 and below 2^31, because apps keep it in a signed integer.
std::uint32_t music_folder_number(const ItemId& id) {
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < sizeof number; ++i) {
    number = number << 8U | id.bytes.at(i);
  }
  return 2 + (number >> 2U);
}

}  // namespace

void list_music_folders(const CallPtr& call,
                        std::function<void(const std::vector<MusicFolder>&)> done) {
  const auto keep = [listed = std::move(done)](const home::ItemsPage& root) {
    std::vector<MusicFolder> folders;
    for (const auto& item : root.items) {
      if (item.context.is_media_folder) {
        folders.push_back({music_folder_number(item.id), item.title, item.id});
      }
    }
    listed(folders.empty() ? std::vector{MusicFolder{}} : folders);
  };
  call->ask(home::BrowseItems{{}, {}, music_folders_max}, keep);
}

void find_music_folder(const CallPtr& call, std::string_view number,
                       std::function<void(const MusicFolder&)> done) {
  if (number.empty() || number == "-1" || number == "0" || number == "1") {
    done({});
    return;
  }
  const auto choose = [call, wanted = std::string(number),
                       found = std::move(done)](const std::vector<MusicFolder>& folders) {
    const auto folder = std::ranges::find(
        folders, wanted, [](const MusicFolder& each) { return std::to_string(each.number); });
    if (folder != folders.end()) {
      found(*folder);
    } else {
      call->fail(Failure{FailureCode::not_found,
                         "No music folder has this id: choose another one in the app."});
    }
  };
  list_music_folders(call, choose);
}

}  // namespace hearth::subsonic
