#include "nodes/home/subsonic/music_folders.hpp"

#include "messages/home/library_question.hpp"

#include <algorithm>
#include <set>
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

void find_music_folders(const CallPtr& call, const std::vector<std::string_view>& numbers,
                        std::function<void(const std::vector<MusicFolder>&)> done) {
  std::set<std::string> wanted(numbers.begin(), numbers.end());
  wanted.erase("");
  if (wanted.empty() || wanted.contains("-1") || wanted.contains("0") || wanted.contains("1")) {
    done({});
    return;
  }
  const auto choose = [call, wanted, found = std::move(done)](std::vector<MusicFolder> folders) {
    std::erase_if(folders, [&wanted](const MusicFolder& each) {
      return !wanted.contains(std::to_string(each.number));
    });
    if (folders.size() < wanted.size()) {
      call->fail(Failure{FailureCode::not_found,
                         "No music folder has this id: choose another one in the app."});
    } else if (folders.size() > home::within_max) {
      call->fail(Failure{FailureCode::generic, "Choose at most 16 music folders, or all."});
    } else {
      found(folders);
    }
  };
  list_music_folders(call, choose);
}

}  // namespace hearth::subsonic
