#include "actors/home/share_places.hpp"

#include "actors/home/home_machine.hpp"

#include <charconv>
#include <string>
#include <string_view>

namespace hearth::home {

namespace {

constexpr std::string_view share_place_prefix = "originals/";

}  // namespace

Result<void> SharePlaces::recover(const storage::LogReader& log) {
  const auto take = [this](std::string_view key, BytesView value) -> Result<void> {
    std::uint64_t share = 0;
    std::from_chars(key.data() + share_place_prefix.size(), key.data() + key.size(), share);
    places_[share] = value.size() == 1 && value[0] == 1 ? PlaceRule::shown : PlaceRule::hidden;
    return {};
  };
  return log.rows(HomeMachine::trust_stream, share_place_prefix, take);
}

PlaceRule SharePlaces::of(std::uint64_t share) const {
  const auto found = places_.find(share);
  return found == places_.end() ? PlaceRule::unstated : found->second;
}

storage::Row SharePlaces::set(std::uint64_t share, PlaceRule place) {
  const bool is_shown = place == PlaceRule::shown;
  places_[share] = is_shown ? PlaceRule::shown : PlaceRule::hidden;
  return {std::string(share_place_prefix) + std::to_string(share),
          Bytes{static_cast<std::uint8_t>(is_shown)}};
}

}  // namespace hearth::home
