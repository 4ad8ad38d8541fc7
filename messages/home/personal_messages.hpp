#pragma once

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// That of the message in which every `PersonalChange` travels.
inline constexpr MessageKind personal_change_kind{315};

/// What the stated time of a play is. Without one, it is counted now.
enum class PlayTime : std::uint8_t { began = 0, counted = 1 };

enum class PlaylistOrigin : std::uint8_t {
  own = 0,        ///< It was made in Hearth.
  elsewhere = 1,  ///< It comes from another program.
  read_only = 2,  ///< That program filled it from a file or by rules.
};

inline constexpr std::size_t imported_items_max = 200;  ///< In one change.

/// Changes whose ids agree in so many first bytes come from one device, in the order it made them.
inline constexpr std::size_t change_device_bytes = 8;

/// What has no value stays as it is.
struct PlaylistEdit {
  std::optional<std::string> comment = {};
  std::optional<std::string> rules = {};  ///< A playlist is smart from its creation, or never.
  bool sets_sharing = false;
  bool is_shared = false;
  friend bool operator==(const PlaylistEdit&, const PlaylistEdit&) = default;
};

/// How often an edit of a playlist is made anew while other devices keep changing that.
inline constexpr int playlist_edit_attempts_max = 20;

/// A number other than zero that changes with every edit of a playlist, and with its entries.
[[nodiscard]] inline std::uint32_t revision_of(const PlaylistFacts& playlist) {
  const auto sum =
      playlist.digest + playlist.missing_count + static_cast<std::uint64_t>(playlist.changed_at_ms);
  return static_cast<std::uint32_t>(sum % UINT32_MAX) + 1;
}

}  // namespace hearth::home
