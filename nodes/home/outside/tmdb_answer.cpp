#include "nodes/home/outside/tmdb_answer.hpp"

#include "actors/library/entries/kept_pictures.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/outside/tmdb_nfo.hpp"

#include <array>
#include <chrono>
#include <fmt/format.h>
#include <unicode/uloc.h>
#include <utility>

namespace hearth::outside {

namespace {

namespace fs = std::filesystem;

constexpr const char* answer_file = "answer.json";
constexpr std::chrono::days gaps_refresh_after{7};
constexpr std::chrono::days answer_refresh_after{90};
/// TMDB's terms allow six months.
constexpr std::chrono::days answer_kept_for{180};

std::string episode_stem(const home::EpisodeNumbers& episode) {
  return fmt::format("s{}e{}-{}", episode.season, episode.first, episode.last);
}

std::string season_poster_name(std::uint32_t season) {
  return fmt::format("s{}.jpg", season);
}

std::set<std::string> texts_in(const Json& object, const char* name) {
  std::set<std::string> texts;
  for (const auto& each : list_in(object, name)) {
    texts.insert(each.is_string() ? each.get<std::string>() : "");
  }
  return texts;
}

TmdbAnswer read_answer(const fs::path& folder) {
  const auto json = load_versioned(folder / answer_file);
  return {text_in(json, "key"),
          folder.filename().string(),
          {number_in(json, "id"), text_in(json, "title"), {}, number_in(json, "year")},
          number_in(json, "pickedId"),
          text_in(json, "language"),
          read_time(text_in(json, "fetchedAt")).value_or(WallTime{}),
          texts_in(json, "files"),
          texts_in(json, "episodes"),
          member_of(json, "hasGaps") == true};
}

/// AnswerWriter adds files to an answer. After the first error it does nothing.
class AnswerWriter {
 public:
  AnswerWriter(TmdbClient& tmdb, const fs::path& root, TmdbAnswer answer)
      : tmdb_(tmdb),
        folder_(root / answer.folder),
        answer_(std::move(answer)),
        outcome_(make_folder(folder_)) {}

  void add(const std::string& name, const std::string& content) {
    if (outcome_ && !content.empty()) {
      outcome_ = write_file(folder_ / name, content, 0600);
      answer_.files.insert(name);
    }
  }

  /// A picture that is there is one of an earlier attempt, which is not fetched again.
  void add_picture(const std::string& name, const Json& details, const std::string& kind) {
    if (is_there(folder_ / name)) {
      answer_.files.insert(name);
    } else if (outcome_) {
      const auto bytes = tmdb_.picture(text_in(details, kind + "_path"), kind);
      if (bytes) {
        add(name, bytes.value());
      } else if (tmdb_.may_skip_pictures && bytes.error().code != ErrorCode::stopping) {
        answer_.has_gaps = true;
      } else {
        outcome_ = bytes.error();
      }
    }
  }

  /// The answer counts from the moment that its list of files is written.
  Result<TmdbAnswer> finish() {
    const Json json{{"key", answer_.key},
                    {"id", answer_.match.id},
                    {"title", answer_.match.title},
                    {"year", answer_.match.year},
                    {"pickedId", answer_.picked_id},
                    {"language", answer_.language},
                    {"fetchedAt", time_text(answer_.fetched_at)},
                    {"files", answer_.files},
                    {"episodes", answer_.episodes},
                    {"hasGaps", answer_.has_gaps}};
    HEARTH_TRY(outcome_);
    HEARTH_TRY(save_versioned(folder_ / answer_file, json));
    return answer_;
  }

  TmdbAnswer& answer() { return answer_; }

 private:
  TmdbClient& tmdb_;
  fs::path folder_;
  TmdbAnswer answer_;
  Result<void> outcome_;
};

/// An empty object if TMDB has no such thing, or no longer.
Result<Json> details_or_none(TmdbClient& tmdb, const std::string& path,
                             const std::string& language = {}) {
  auto details = tmdb.get(path, language);
  if (!details && details.error().code == ErrorCode::not_found) {
    return Json::object();
  }
  return details;
}

/// The country of "pt-BR", or the one where most people speak a language such as "de".
std::string country_of(const std::string& language) {
  std::array<char, ULOC_FULLNAME_CAPACITY> locale{};
  std::array<char, ULOC_COUNTRY_CAPACITY> country{};
  auto status = U_ZERO_ERROR;
  uloc_addLikelySubtags(language.c_str(), locale.data(), ULOC_FULLNAME_CAPACITY, &status);
  uloc_getCountry(locale.data(), country.data(), ULOC_COUNTRY_CAPACITY, &status);
  return status == U_ZERO_ERROR && country[0] != '\0' ? country.data() : "US";
}

/// TMDB leaves a plot empty that nobody has translated.
Result<Json> title_details(TmdbClient& tmdb, bool is_series, std::uint32_t id) {
  const auto path = tmdb_path(is_series, id);
  // The "credits" of a series are those of its newest season. All guests of a series that has run
  // for decades may be too many for an answer.
  const auto with = path + "?append_to_response=";
  auto details = details_or_none(
      tmdb, with + (is_series ? "aggregate_credits,content_ratings" : "credits,release_dates"));
  if (is_series && !details && details.error().code == ErrorCode::limit_reached) {
    details = details_or_none(tmdb, with + "credits,content_ratings");
  }
  if (details && !details.value().empty() && text_in(details.value(), "overview").empty() &&
      !tmdb.speaks_english()) {
    HEARTH_TRY_VALUE(english, details_or_none(tmdb, path, tmdb_fallback_language));
    details.value()["overview"] = text_in(english, "overview");
  }
  return details;
}

/// The episodes of a season by their numbers.
std::map<std::uint32_t, Json> episodes_in(const Json& season) {
  std::map<std::uint32_t, Json> episodes;
  for (const auto& each : list_in(season, "episodes")) {
    if (const auto number = number_in(each, "episode_number"); number != 0) {
      episodes.emplace(number, each);
    }
  }
  return episodes;
}

Result<void> fill_in_english_plots(TmdbClient& tmdb, const std::string& season_path,
                                   std::map<std::uint32_t, Json>& episodes) {
  const auto lacks_plot = [](const auto& each) { return text_in(each.second, "overview").empty(); };
  if (tmdb.speaks_english() || std::ranges::none_of(episodes, lacks_plot)) {
    return {};
  }
  HEARTH_TRY_VALUE(season, details_or_none(tmdb, season_path, tmdb_fallback_language));
  auto english = episodes_in(season);
  for (auto& each : episodes) {
    if (lacks_plot(each)) {
      each.second["overview"] = text_in(english[each.first], "overview");
    }
  }
  return {};
}

}  // namespace

std::string key_of(const home::FilmQuery& query) {
  constexpr std::size_t letters_max = 200;
  const auto letters = home::first_letters(query.title, letters_max);
  // Cut bytes need not be UTF-8, and a title may be all punctuation.
  return fmt::format("{}/{}/{}/{}", query.is_series ? "series" : "film",
                     percent_encoded(letters.empty() ? query.title : letters), query.year,
                     query.id);
}

bool TmdbAnswer::is_stale(WallTime now) const {
  return now >=
         fetched_at + (match.id == 0 || has_gaps ? gaps_refresh_after : answer_refresh_after);
}

bool TmdbAnswer::is_expired(WallTime now) const {
  return now >= fetched_at + answer_kept_for;
}

bool TmdbAnswer::lacks(const home::EpisodeNumbers& episode) const {
  return match.id != 0 && episode.first != 0 && !episodes.contains(episode_stem(episode));
}

home::KeptFiles TmdbAnswer::files_for(const fs::path& root, bool is_series,
                                      const home::EpisodeNumbers& episode) const {
  using home::KeptPicture;
  home::KeptFiles kept;
  const auto stem = is_series ? episode_stem(episode) : "movie";
  for (const auto& name : {stem + ".nfo", std::string("tvshow.nfo")}) {
    if (files.contains(name)) {
      kept.nfos.push_back((root / folder / name).string());
    }
  }
  for (const auto& [kind, name] :
       {std::pair{KeptPicture::cover, stem + ".jpg"},
        {KeptPicture::backdrop, "fanart.jpg"},
        {KeptPicture::series_poster, "tvshow.jpg"},
        {KeptPicture::season_poster, season_poster_name(episode.season)}}) {
    if (files.contains(name)) {
      kept.pictures[home::kept_picture_tag(kind)] = home::join_path(folder, name);
    }
  }
  return kept;
}

std::map<std::string, TmdbAnswer> load_answers(const fs::path& root) {
  std::map<std::string, TmdbAnswer> answers;
  std::vector<std::string> unused;
  std::error_code error;
  for (fs::directory_iterator at(root, error), end; !error && at != end; at.increment(error)) {
    auto answer = read_answer(at->path());
    if (answer.key.empty() || answer.is_expired(wall_now())) {
      unused.push_back(answer.folder);
    } else if (const auto [other, is_new] = answers.try_emplace(answer.key, answer); !is_new) {
      if (other->second.fetched_at < answer.fetched_at) {
        std::swap(other->second, answer);
      }
      unused.push_back(answer.folder);
    }
  }
  for (const auto& folder : unused) {
    delete_answer(root, folder);
  }
  return answers;
}

void delete_answer(const fs::path& root, const std::string& folder) {
  std::error_code ignored;
  if (!folder.empty()) {
    fs::remove(root / folder / answer_file, ignored);  // First, so that a crash leaves no half.
    fs::remove_all(root / folder, ignored);
  }
}

Result<TmdbAnswer> fetch_answer(TmdbClient& tmdb, const fs::path& root,
                                const home::FilmQuery& query, std::uint32_t id, bool is_picked) {
  HEARTH_TRY_VALUE(found, id != 0 ? Result<std::uint32_t>(id) : find_match(tmdb, query));
  HEARTH_TRY_VALUE(details, found == 0 ? Result<Json>(Json::object())
                                       : title_details(tmdb, query.is_series, found));
  const auto folder = to_text(seal::random_id<ItemId>());
  const auto& language = tmdb.language();
  AnswerWriter writer(
      tmdb, root,
      {key_of(query), folder, tmdb_title_of(details), is_picked ? id : 0, language, wall_now()});
  writer.answer().match.plot.clear();
  if (writer.answer().match.id != 0) {
    const std::string stem = query.is_series ? "tvshow" : "movie";
    writer.add(stem + ".nfo", title_nfo(details, query.is_series, country_of(language)));
    writer.add_picture(stem + ".jpg", details, "poster");
    writer.add_picture("fanart.jpg", details, "backdrop");
  }
  auto answer = writer.finish();
  if (!answer) {
    delete_answer(root, folder);
  }
  return answer;
}

Result<TmdbAnswer> fetch_episodes(TmdbClient& tmdb, const fs::path& root, TmdbAnswer answer,
                                  const std::set<home::EpisodeNumbers>& episodes) {
  const auto number = episodes.begin()->season;
  const auto path = fmt::format("{}/season/{}", tmdb_path(true, answer.match.id), number);
  HEARTH_TRY_VALUE(season, details_or_none(tmdb, path));
  auto known = episodes_in(season);
  HEARTH_TRY(fill_in_english_plots(tmdb, path, known));
  AnswerWriter writer(tmdb, root, std::move(answer));
  writer.add_picture(season_poster_name(number), season, "poster");
  for (const auto& wanted : episodes) {
    const auto stem = episode_stem(wanted);
    writer.answer().episodes.insert(stem);
    const auto first = known.find(wanted.first);
    if (first == known.end()) {
      writer.answer().has_gaps = true;
      continue;
    }
    std::string nfo;
    for (auto each = first; each != known.upper_bound(wanted.last); ++each) {
      nfo += episode_nfo(each->second, number);
    }
    writer.add(stem + ".nfo", nfo);
    writer.add_picture(stem + ".jpg", first->second, "still");
  }
  return writer.finish();
}

}  // namespace hearth::outside
