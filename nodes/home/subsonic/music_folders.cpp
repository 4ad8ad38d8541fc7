#include "nodes/home/subsonic/music_folders.hpp"

#include <algorithm>
#include <set>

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

Task<std::vector<MusicFolder>> list_music_folders(Call& call) {
  const auto root = co_await call.library().browse({{}, {}, music_folders_max});
  std::vector<MusicFolder> folders;
  for (const auto& item : root.items) {
    if (item.context.is_media_folder) {
      folders.push_back({music_folder_number(item.id), item.title, item.id});
    }
  }
  co_return folders.empty() ? std::vector{MusicFolder{}} : folders;
}

Task<std::vector<MusicFolder>> find_music_folders(Call& call,
                                                  const std::vector<std::string_view>& numbers) {
  std::set<std::string> wanted(numbers.begin(), numbers.end());
  wanted.erase("");
  if (wanted.empty() || wanted.contains("-1") || wanted.contains("0") || wanted.contains("1")) {
    co_return std::vector<MusicFolder>();
  }
  auto folders = co_await list_music_folders(call);
  std::erase_if(folders, [&wanted](const MusicFolder& each) {
    return !wanted.contains(std::to_string(each.number));
  });
  if (folders.size() < wanted.size()) {
    co_return call.refuse(FailureCode::not_found,
                          "No music folder has this id: choose another one in the app.");
  }
  if (folders.size() > home::within_max) {
    co_return call.refuse(FailureCode::generic, "Choose at most 16 music folders, or all.");
  }
  co_return folders;
}

}  // namespace hearth::subsonic
