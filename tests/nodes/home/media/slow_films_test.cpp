#include "nodes/home/media/slow_films.hpp"

#include <gtest/gtest.h>

namespace hearth::media::slow_films_test {

const ItemId film{{1}};
const Instant now{};

TEST(SlowFilms, AFilmThatKeepsUpKeepsItsQuality) {
  SlowFilms films;
  films.record(film, false, 100, now);
  films.record(ItemId{{2}}, false, 99, now);
  EXPECT_FALSE(films.needs_economy(film, now));
}

TEST(SlowFilms, AFilmIsTooSlowOnlyWhileEconomyFails) {
  SlowFilms films;
  films.record(film, false, 60, now);
  EXPECT_EQ(films.speed_if_too_slow(film, now), std::nullopt);
  films.record(film, true, 90, now);
  EXPECT_EQ(films.speed_if_too_slow(film, now), 90U);
  films.record(film, true, 120, now);
  EXPECT_EQ(films.speed_if_too_slow(film, now), std::nullopt);
  EXPECT_TRUE(films.needs_economy(film, now));
}

TEST(SlowFilms, AFilmThatEconomyCannotSaveIsTooSlowAtOnce) {
  SlowFilms films;
  films.record(film, false, 40, now);
  EXPECT_EQ(films.speed_if_too_slow(film, now), 40U);
}

TEST(SlowFilms, AFilmGetsANewChanceLater) {
  SlowFilms films;
  films.record(film, true, 60, now);
  EXPECT_FALSE(films.needs_economy(film, now + SlowFilms::memory));
  EXPECT_EQ(films.speed_if_too_slow({}, now + SlowFilms::memory), std::nullopt);
}

}  // namespace hearth::media::slow_films_test
