#include "nodes/home/outside/tmdb_settings.hpp"

#include "actors/library/names/name_pattern.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

namespace hearth::outside {

namespace {

constexpr const char* tmdb_picks_file = "tmdb_picks.json";

}  // namespace

TmdbAccess load_access(const std::filesystem::path& data) {
  const auto saved = load_versioned(data / tmdb_access_file);
  const auto key = read_credential(text_in(saved, "key"), "key");
  const auto language = read_tmdb_language(text_in(saved, "language"));
  return {key ? key.value() : "", language ? language.value() : tmdb_fallback_language};
}

Result<void> save_access(const std::filesystem::path& data, const TmdbAccess& access) {
  return save_versioned(data / tmdb_access_file,
                        {{"key", access.key}, {"language", access.language}});
}

TmdbPicks load_picks(const std::filesystem::path& data) {
  const auto saved = load_versioned(data / tmdb_picks_file);
  const auto& all = member_of(saved, "picks");
  TmdbPicks picks;
  for (const auto& each : all.items()) {
    picks[each.key()] = number_in(all, each.key());
  }
  return picks;
}

Result<void> save_picks(const std::filesystem::path& data, const TmdbPicks& picks) {
  return save_versioned(data / tmdb_picks_file, {{"picks", picks}});
}

Result<std::string> read_tmdb_language(std::string_view typed) {
  static const home::NamePattern code(R"(^([a-z]{2})(?:[-_]([a-z]{2}))?(?:\.utf-?8)?$)");
  const auto text = ascii_lower(normalize_typed(typed));
  const auto found = code.find(text);
  if (!found || found->groups[1].size() != 2 || found->groups[2].size() > 2) {
    return Error{ErrorCode::value_invalid,
                 "this is no language: give two letters such as de, or a pair such as pt-BR"};
  }
  std::string language(found->groups[1]);
  language += found->groups[2].empty() ? "" : "-";
  for (const auto letter : found->groups[2]) {
    language += static_cast<char>(letter - 'a' + 'A');
  }
  return language;
}

}  // namespace hearth::outside
