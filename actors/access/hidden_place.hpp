#pragma once
// What a link or a share keeps back, so that it does not tell where photos and clips were taken.

#include "messages/home/access_messages.hpp"
#include "messages/home/item.hpp"

#include <cstdint>
#include <string_view>

namespace hearth::home {

/// The files that a guest gets only as the home renders them.
enum class Withheld : std::uint8_t {
  nothing,
  recordings,     ///< Those that `may_hold_place`.
  all_but_songs,  ///< Also films and covers, as in a link that release 0.9 has made.
};

/// The tag by which `describe_rendered` tells every interface, and every gateway, of such a file.
inline constexpr std::string_view withheld_tag = "place";

[[nodiscard]] Withheld withheld_by(const Grant& link);
/// Whether a picture has a date, a camera or coordinates, none of which artwork has.
[[nodiscard]] bool is_from_camera(const Item& picture);
/// Whether `item` is a photo or a clip, or any video with coordinates. Artwork is no photo.
[[nodiscard]] bool may_hold_place(const Item& item);
/// Whether a guest is refused the file of `item`.
[[nodiscard]] bool withholds(Withheld rule, const Item& item);
/// Describes `item` as a guest gets it under `rule`.
void describe_rendered(Item& item, Withheld rule);

/// Whether the caller who was given this description of an item can fetch only its renditions.
[[nodiscard]] inline bool is_withheld(const Item& item) {
  return item.details.tags.contains(withheld_tag);
}

}  // namespace hearth::home
