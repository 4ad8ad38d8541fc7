#pragma once
// The tables of the catalogue and its index, written as they are in memory. Only the program that
// wrote an image can read it, so the layout needs no version.

#include "actors/library/indexes/sorted_list.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace hearth::home {

class CatalogueStore;
class LibraryGroups;
class RecordingIndex;
class SearchIndex;

/// ImageStream reads or writes an image in blocks with checksums, so that one function does both
/// for each type. No byte of a bad block is given out: from there on, everything reads as zero.
class ImageStream {
 public:
  ImageStream(std::istream& from, std::string_view program);
  ImageStream(std::ostream& to, std::string_view program);

  void bytes(void* data, std::size_t size);
  /// Must follow the last write.
  void flush();

  [[nodiscard]] bool is_reading() const { return from_ != nullptr; }
  [[nodiscard]] bool is_good() const { return is_good_; }

 private:
  void read_block();

  std::istream* from_ = nullptr;
  std::ostream* to_ = nullptr;
  Bytes block_;
  std::size_t used_ = 0;
  std::uint32_t checksum_ = 0;  ///< Of all blocks so far.
  bool is_good_ = true;
};

/// Each writes the table, or fills an empty one.
void transfer(ImageStream& image, CatalogueStore& store);
void transfer(ImageStream& image, LibraryGroups& groups);
void transfer(ImageStream& image, SearchIndex& texts);
void transfer(ImageStream& image, Refs& refs);
void transfer(ImageStream& image, ListCache& lists);
void transfer(ImageStream& image, RecordingIndex& recordings);
void transfer(ImageStream& image,
              std::unordered_map<Slot, std::pair<std::string, std::string>>& texts);

}  // namespace hearth::home
