#include "nodes/home/media/archive_files.hpp"
#include "nodes/home/media/zip_format.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <unistd.h>

namespace hearth::media {
namespace {

TEST(Archive, ANameCannotLeaveItsFolderOrBeTooLong) {
  EXPECT_EQ(portable_name(".."), "_");
  EXPECT_EQ(portable_name("../AC/DC: \"Live\"?.\\x. "), "_._AC_DC_ _Live__._x");
  std::string umlauts = "a";
  for (int i = 0; i < 200; ++i) {
    umlauts += "\u00E4";
  }
  EXPECT_EQ(portable_name(umlauts + ".mp3"), umlauts.substr(0, 225) + ".mp3");
}

TEST(Archive, AnotherProgramReadsTheFileBehindFiveGibibytes) {
  constexpr std::uint32_t crc_of_a_zero = 0xD202EF8D;
  const std::vector<ZipEntry> entries{{"film", std::uint64_t{5} << 30U},
                                      {"\u00E4", 1, 0, crc_of_a_zero}};
  const auto path = ::testing::TempDir() + "hearth-archive-" + std::to_string(::getpid());
  std::ofstream sparse(path, std::ios::binary);
  const auto write = [&sparse](const Bytes& bytes) {
    sparse.write(reinterpret_cast<const char*>(bytes.data()), std::ssize(bytes));
  };
  for (const auto& entry : entries) {
    write(zip_entry_head(entry));
    sparse.seekp(static_cast<std::streamoff>(entry.size), std::ios::cur);
    write(zip_entry_tail(entry));
  }
  write(zip_directory(entries));
  sparse.close();
  EXPECT_EQ(std::filesystem::file_size(path), zip_size(entries));
  const auto command =
      "python3 -c \"import sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); "
      "assert (z.getinfo('film').file_size, z.read(chr(0xE4))) == (5 << 30, bytes(1))\" " +
      path;
  EXPECT_EQ(std::system(command.c_str()), 0);
  std::filesystem::remove(path);
}

}  // namespace
}  // namespace hearth::media
