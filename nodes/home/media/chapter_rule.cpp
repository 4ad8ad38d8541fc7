#include "nodes/home/media/chapter_rule.hpp"

#include "actors/library/names/name_pattern.hpp"

#include <string>
#include <string_view>

namespace hearth::media {

namespace {

/// A pattern for a title that is one of `names`, as in "02. Intro", "OP2" or "Ending: Blue Bird".
/// "Opening Night" and "Post-credits scene" are scenes.
home::NamePattern chapter_pattern(std::string_view names) {
  return home::NamePattern(R"(^(?:(?:chapter|kapitel|chapitre)? ?\d+\s*[-–.:)]?\s*)?[\[(]?(?:)" +
                           std::string(names) +
                           R"()[\])]?(?: ?\d\d?)?(?: start)?(?:\s*$|\s*[:("“「]| [-–] ))");
}

SkipKind skip_kind_of(std::string_view title, std::uint64_t length_ms) {
  static const auto intro = chapter_pattern(
      "intro|(?:opening|main|intro) (?:credits|titles?|theme|song)|title sequence|theme song|"
      "vorspann|g[ée]n[ée]rique (?:de )?d[ée]but|sigla(?: iniziale)?|abertura|"
      "オープニング");
  static const auto credits = chapter_pattern(
      "(?:end |ending |closing |final )?credits|(?:end|ending|closing) (?:titles?|theme|song)|"
      "outro|abspann|g[ée]n[ée]rique (?:de )?fin|cr[ée]ditos(?: finales| finais)?|"
      "titoli di coda|sigla finale|aftiteling|エンディング|титры");
  // Discs also give these names to a film's first and last scenes, which are longer than a song.
  static const auto short_intro = chapter_pattern("opening|op|introduction|titles");
  static const auto short_credits = chapter_pattern("ending|ed|closing");
  constexpr std::uint64_t song_ms_max = 180'000;
  const bool is_short = length_ms <= song_ms_max;
  if (intro.find(title) || (is_short && short_intro.find(title))) {
    return SkipKind::intro;
  }
  return credits.find(title) || (is_short && short_credits.find(title)) ? SkipKind::credits
                                                                        : SkipKind::none;
}

}  // namespace

std::vector<ChapterSkip> chapter_skips(const home::Item& item) {
  const auto& chapters = item.details.chapters;
  std::vector<ChapterSkip> skips(chapters.size());
  auto end_ms = item.duration_ms;
  for (auto at = item.kind == home::ItemKind::video ? chapters.size() : 0; at-- > 0;) {
    const auto kind = skip_kind_of(chapters[at].title, end_ms - chapters[at].start_ms);
    // Credits in several chapters are skipped at once.
    const bool goes_on = at + 1 < skips.size() && skips[at + 1].kind == kind;
    skips[at] = {kind, goes_on ? skips[at + 1].to_ms : end_ms};
    end_ms = chapters[at].start_ms;
  }
  return skips;
}

std::optional<Millis> next_chapter_start(const home::Item& item, Millis position) {
  for (const auto& chapter : item.details.chapters) {
    if (Millis(chapter.start_ms) > position && chapter.start_ms < item.duration_ms) {
      return Millis(chapter.start_ms);
    }
  }
  return std::nullopt;
}

bool steps_by_chapter(const home::Item& item) {
  return item.kind == home::ItemKind::audio && !item.details.chapters.empty();
}

std::optional<Millis> next_place(const home::Item& item, Millis position) {
  constexpr Millis seek_error{50};  // A seek may land a little before its target.
  return steps_by_chapter(item) ? next_chapter_start(item, position + seek_error) : std::nullopt;
}

std::optional<Millis> previous_place(const home::Item& item, Millis position) {
  const auto before = position - Millis{3000};
  if (item.kind == home::ItemKind::image || before <= Millis{0}) {
    return std::nullopt;
  }
  Millis place{0};
  for (const auto& chapter : item.details.chapters) {
    if (steps_by_chapter(item) && Millis(chapter.start_ms) < before) {
      place = Millis(chapter.start_ms);
    }
  }
  return place;
}

}  // namespace hearth::media
