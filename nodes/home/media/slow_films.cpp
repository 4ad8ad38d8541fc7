#include "nodes/home/media/slow_films.hpp"

namespace hearth::media {

void SlowFilms::record(const ItemId& film, bool was_economical, std::uint32_t speed, Instant now) {
  const std::lock_guard lock(mutex_);
  std::erase_if(films_, [now](const auto& each) { return each.second.forgotten_at <= now; });
  if (speed < 100) {
    films_[film] = {now + memory,
                    was_economical || speed < hopeless_speed ? std::optional(speed) : std::nullopt};
  } else if (const auto known = films_.find(film); known != films_.end()) {
    known->second.speed.reset();
  }
}

bool SlowFilms::needs_economy(const ItemId& film, Instant now) const {
  const std::lock_guard lock(mutex_);
  const auto known = films_.find(film);
  return known != films_.end() && now < known->second.forgotten_at;
}

std::optional<std::uint32_t> SlowFilms::speed_if_too_slow(const ItemId& film, Instant now) const {
  const std::lock_guard lock(mutex_);
  std::optional<std::uint32_t> slowest;
  for (const auto& [id, entry] : films_) {
    if ((film.is_zero() || id == film) && now < entry.forgotten_at && entry.speed &&
        (!slowest || entry.speed < slowest)) {
      slowest = entry.speed;
    }
  }
  return slowest;
}

}  // namespace hearth::media
