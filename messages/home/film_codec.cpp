#include "messages/schema/library.codec.h"

namespace hearth {

void Codec<home::FilmFacts>::write(Wire::Builder to, const home::FilmFacts& from) {
  to.setRole(static_cast<std::uint8_t>(from.role));
  to.setPlot(text_of(from.plot));
  to.setEdition(text_of(from.edition));
  to.setSeries(text_of(from.series));
  if (from.keys != home::CardKeys{}) {
    Codec<home::CardKeys>::write(to.initKeys(), from.keys);
  }
  to.setSeriesYear(from.series_year);
  to.setSeason(from.season);
  to.setEpisode(from.episode);
  to.setLastEpisode(from.last_episode);
  to.setPart(from.part);
  to.setBeforeSeason(from.before_season);
  to.setBeforeEpisode(from.before_episode);
  if (from.credits != home::FilmCredits{}) {
    Codec<home::FilmCredits>::write(to.initCredits(), from.credits);
  }
  if (from.viewing != home::StatedViewing{}) {
    Codec<home::StatedViewing>::write(to.initViewing(), from.viewing);
  }
  if (from.motion != home::EmbeddedMotion{}) {
    Codec<home::EmbeddedMotion>::write(to.initMotion(), from.motion);
  }
}

home::FilmFacts Codec<home::FilmFacts>::read(Wire::Reader from, FieldReader& in) {
  // A role of a later version reads as none, so that its list can still be shown.
  const auto role = static_cast<home::VideoRole>(from.getRole());
  return {
      .role = role <= home::VideoRole::motion ? role : home::VideoRole::none,
      .plot = in.text(from.getPlot(), home::plot_bytes_max, "plot"),
      .edition = in.text(from.getEdition(), limits::title_bytes_max, "edition"),
      .series = in.text(from.getSeries(), limits::title_bytes_max, "series"),
      .keys = Codec<home::CardKeys>::read(from.getKeys(), in),
      .series_year = from.getSeriesYear(),
      .season = from.getSeason(),
      .episode = from.getEpisode(),
      .last_episode = from.getLastEpisode(),
      .part = from.getPart(),
      .before_season = from.getBeforeSeason(),
      .before_episode = from.getBeforeEpisode(),
      .credits = from.hasCredits() ? Codec<home::FilmCredits>::read(from.getCredits(), in)
                                   : home::FilmCredits{},
      .viewing = Codec<home::StatedViewing>::read(from.getViewing(), in),
      .motion = from.hasMotion() ? Codec<home::EmbeddedMotion>::read(from.getMotion(), in)
                                 : home::EmbeddedMotion{},
  };
}

void Codec<home::SeriesFolder>::write(Wire::Builder to, const home::SeriesFolder& from) {
  to.setPath(data_of(from.path));
  to.setTitle(text_of(from.title));
  to.setYear(from.year);
  to.setPlot(text_of(from.plot));
  to.setGenre(text_of(from.genre));
  if (from.credits != home::FilmCredits{}) {
    Codec<home::FilmCredits>::write(to.initCredits(), from.credits);
  }
}

home::SeriesFolder Codec<home::SeriesFolder>::read(Wire::Reader from, FieldReader& in) {
  return {
      .path = in.path(from.getPath(), "series path"),
      .title = in.text(from.getTitle(), limits::title_bytes_max, "series"),
      .year = from.getYear(),
      .plot = in.text(from.getPlot(), home::plot_bytes_max, "plot"),
      .genre = in.text(from.getGenre(), limits::title_bytes_max, "genre"),
      .credits = from.hasCredits() ? Codec<home::FilmCredits>::read(from.getCredits(), in)
                                   : home::FilmCredits{},
  };
}

}  // namespace hearth
