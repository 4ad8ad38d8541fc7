#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/library_scope.hpp"
#include "actors/library/lists/index_port.hpp"
#include "actors/library/names/home_zone.hpp"
#include "messages/base/ids.hpp"
#include "messages/home/item.hpp"

#include <cstdint>
#include <map>
#include <string>

namespace hearth::home {

struct LibraryLimits {
  /// The catalogue's log is trimmed each time that this many events have been appended.
  std::uint64_t snapshot_after = 20'000;
  IndexPort index = {};
  /// The configured folders that are not scanned, each with its place in a media folder that is.
  std::map<std::string, LibraryPlace> covered = {};
  HomeZone zone = {};
};

/// Reports a play, the current entry of a saved queue, or the erasure of a person's data, to
/// services such as scrobbling.
struct PersonalNotice {
  enum class Kind : std::uint8_t { played, erased, reached };
  Kind kind = Kind::played;
  AccountId account = {};  ///< Zero: the home's owner.
  Item item = {};          ///< The item that was played. Imported plays cause no notice.
  std::int64_t at_ms = 0;  ///< When the play was counted, or began if `is_beginning`.
  bool is_beginning = false;
  ItemId entry = {};  ///< The queue's entry that was `reached`.
};

}  // namespace hearth::home
