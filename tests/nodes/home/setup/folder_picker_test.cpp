#include "nodes/home/setup/folder_picker.hpp"

#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <random>

namespace hearth::setup {
namespace {

namespace fs = std::filesystem;

class FolderPicker : public ::testing::Test {
 protected:
  [[nodiscard]] const fs::path& home() const { return folder_.path(); }
  fs::path make(const std::string& name) {
    fs::create_directories(home() / name);
    return home() / name;
  }

 private:
  test::TempFolder folder_;
};

TEST_F(FolderPicker, ReadsPathsAsPeopleTypeThem) {
  const auto music = make("My Music");
  for (const std::string& typed : std::vector<std::string>{
           music, music.string() + "/", "~/My Music", " \"~/My Music\"\n", "'My Music'",
           "“$HOME/My Music”", "~/My\\ Music", "~//x/../My Music/.",
           "file://" + home().string() + "/My%20Music"}) {
    const auto read = typed_folder(typed, home());
    ASSERT_TRUE(read) << typed;
    EXPECT_EQ(read.value().native(), music.native()) << typed;
  }
  EXPECT_EQ(typed_folder("~", home()).value().native(), home().native());
  EXPECT_EQ(typed_folder("/", home()).value().native(), "/");
}

TEST_F(FolderPicker, SaysWhyAPathIsNoFolder) {
  std::ofstream(home() / "song.mp3").put('x');
  const auto why = [this](const std::string& typed) {
    const auto read = typed_folder(typed, home());
    return read ? "accepted" : read.error().detail;
  };
  EXPECT_TRUE(why("'~/Musik'").starts_with((home() / "Musik does not exist").string()));
  EXPECT_TRUE(why("song.mp3").ends_with("is a file: choose a folder"));
  EXPECT_TRUE(why(" \"\" ").starts_with("give a folder's path"));
  EXPECT_TRUE(why(std::string(5000, 'a')).starts_with("give a folder's path"));
  EXPECT_NE(why(std::string("/\0x", 3)), "accepted");
}

TEST_F(FolderPicker, EveryListedFolderCanBeChosen) {
  constexpr std::string_view letters = " \"'\\~$%a/";
  std::mt19937 random(22);
  for (int count = 0; count < 200; ++count) {
    std::string name;
    for (auto length = 1 + random() % 4; length > 0; --length) {
      name += letters[random() % (letters.size() - 1)];
    }
    make(name);
  }
  const auto listed = list_folders("", home());
  ASSERT_GT(listed.value().names.size(), 100U);
  for (const auto& name : listed.value().names) {
    EXPECT_EQ(chosen_folders({folder_text(home() / name)}, {}, home()).value(),
              Folders{home() / name});
  }
}

TEST_F(FolderPicker, AServedFolderMayBeUnplugged) {
  const Folders served{"/gone/drive", "/gone/latin\xE9"};
  const auto music = make("Music");
  const auto chosen =
      chosen_folders({"/gone/drive", folder_text(served[1]), "~/Music", "Music/"}, served, home());
  EXPECT_EQ(chosen.value(), (Folders{served[0], served[1], music}));
  EXPECT_FALSE(chosen_folders({"/gone/other"}, served, home()));
  EXPECT_FALSE(chosen_folders({}, served, home()));
  EXPECT_FALSE(chosen_folders({chosen_folders_max + 1, music}, served, home()));
}

TEST_F(FolderPicker, ListsVisibleFoldersUpToTheLimit) {
  for (const auto* name : {"b", "C", "a", ".hidden", "latin\xE9"}) {
    make(name);
  }
  std::ofstream(home() / "file").put('x');
  EXPECT_EQ(list_folders("~", home()).value().names, (std::vector<std::string>{"a", "b", "C"}));
  for (std::size_t count = 0; count <= listed_folders_max; ++count) {
    make("a/" + std::to_string(count));
  }
  const auto many = list_folders("a", home());
  EXPECT_EQ(many.value().names.size(), listed_folders_max);
  EXPECT_TRUE(many.value().is_truncated);
}

TEST(UserMediaFolders, FollowUserDirs) {
  constexpr auto text = R"(# XDG_MUSIC_DIR="$HOME/Old"
XDG_MUSIC_DIR="$HOME/Meine \"Musik\""
XDG_VIDEOS_DIR="$HOME/"
XDG_PICTURES_DIR="/mnt/Fotos"
)";
  EXPECT_EQ(user_media_folders(text, "/home/a"),
            (Folders{"/home/a/Meine \"Musik\"", "/mnt/Fotos"}));
  EXPECT_EQ(user_media_folders("", "/h"), (Folders{"/h/Music", "/h/Videos", "/h/Pictures"}));
}

TEST(UserMediaFolders, AreAbsoluteWhateverTheFileHolds) {
  const std::vector<std::string> pieces{
      "XDG_MUSIC_DIR=", "\"", "'", "\\", "\n", "$HOME", "/", "..", "~", "\xE2\x80", " ", {'\0'}};
  std::mt19937 random(22);
  for (int count = 0; count < 3000; ++count) {
    std::string text;
    for (auto length = random() % 10; length > 0; --length) {
      text += pieces[random() % pieces.size()];
    }
    for (const auto& folder : user_media_folders(text, "/h")) {
      ASSERT_TRUE(folder.is_absolute()) << text;
    }
  }
}

}  // namespace
}  // namespace hearth::setup
