#include "nodes/home/transcode/turns.hpp"

#include <algorithm>

namespace hearth::transcode {

namespace {

constexpr Millis urgent_lead{10'000};
/// A lead counts only up to here, so that no download is silent for longer than apps wait.
constexpr Millis counted_lead_max{14'000};

}  // namespace

void TurnClaim::served(std::uint64_t bytes, Instant now) {
  const Millis sound(kbps == 0 ? 0 : static_cast<std::int64_t>(bytes * 8 / kbps));
  served_at = now;
  runs_dry_at = std::min(std::max(runs_dry_at, now) + sound, now + counted_lead_max);
}

std::vector<std::size_t> choose_turns(const std::vector<TurnClaim>& claims, std::size_t places,
                                      Instant now) {
  std::vector<std::size_t> chosen;
  std::vector<std::size_t> songs;
  const auto is_busy = [now](const TurnClaim& claim) {
    return claim.is_awaited || now < claim.served_at + turn_kept_for;
  };
  const bool is_playing = std::ranges::any_of(
      claims, [&](const TurnClaim& claim) { return !claim.is_background && is_busy(claim); });
  for (std::size_t i = 0; i < claims.size(); ++i) {
    if (is_busy(claims[i]) && !(is_playing && claims[i].is_background)) {
      (claims[i].is_film ? chosen : songs).push_back(i);
    }
  }
  std::ranges::stable_sort(
      songs, {}, [&](std::size_t i) { return std::min(claims[i].runs_dry_at, now + urgent_lead); });
  songs.resize(std::min(songs.size(), std::max(places, chosen.size() + 1) - chosen.size()));
  chosen.insert(chosen.end(), songs.begin(), songs.end());
  return chosen;
}

}  // namespace hearth::transcode
