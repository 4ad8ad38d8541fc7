#pragma once
// An image is a snapshot of the catalogue's and the index's tables, as they are in memory. Only the
// program that wrote an image can read it, so the layout needs no version.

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

/// ImageStream reads or writes an index snapshot in checksummed blocks. `bytes` copies in either
/// direction, so saving and loading share their code. After a bad block, every read yields zeros.
class ImageStream {
 public:
  ImageStream(std::istream& from, std::string_view program);
  ImageStream(std::ostream& to, std::string_view program);

  void bytes(void* data, std::size_t size);
  /// Writes the buffered block. It must be called after the last write.
  void flush();

  [[nodiscard]] bool is_reading() const { return from_ != nullptr; }
  [[nodiscard]] bool is_good() const { return is_good_; }

 private:
  void read_block();

  std::istream* from_ = nullptr;
  std::ostream* to_ = nullptr;
  Bytes block_;
  std::size_t used_ = 0;
  std::uint32_t checksum_ = 0;  ///< The CRC-32C of all blocks so far.
  bool is_good_ = true;
};

/// Each overload writes its table to the snapshot `image`, or reads it back into an empty table.
void transfer(ImageStream& image, CatalogueStore& store);
void transfer(ImageStream& image, LibraryGroups& groups);
void transfer(ImageStream& image, SearchIndex& texts);
void transfer(ImageStream& image, Refs& refs);
void transfer(ImageStream& image, ListCache& lists);
void transfer(ImageStream& image, RecordingIndex& recordings);
void transfer(ImageStream& image,
              std::unordered_map<Slot, std::pair<std::string, std::string>>& texts);

}  // namespace hearth::home
