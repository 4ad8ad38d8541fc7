#include "actors/library/personal/smart_rules.hpp"

#include "actors/library/music/tag_values.hpp"
#include "actors/library/music/text_tags.hpp"
#include "actors/library/views/text_folding.hpp"
#include "messages/base/text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <limits>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::home {

namespace {

using RuleJson = nlohmann::ordered_json;

constexpr std::uint32_t smart_conditions_max = 200;
constexpr std::size_t smart_sort_max = 8;
constexpr double smart_unbounded = std::numeric_limits<double>::infinity();

struct NamedSmartField {
  std::string_view name;
  SmartField field;
};

/// The fields beside `text_tags`, by Navidrome's names.
constexpr NamedSmartField smart_fields[] = {
    {"title", {SmartSource::title}},
    {"artist", {SmartSource::artist}},
    {"album", {SmartSource::album}},
    {"albumartist", {SmartSource::album_artist}},
    {"genre", {SmartSource::genre}},
    {"filepath", {SmartSource::path}},
    {"filetype", {SmartSource::extension}},
    {"codec", {SmartSource::codec}},
    {"year", {SmartSource::year, SmartType::number}},
    {"tracknumber", {SmartSource::track, SmartType::number}},
    {"discnumber", {SmartSource::disc, SmartType::number}},
    {"duration", {SmartSource::duration, SmartType::number}},
    {"size", {SmartSource::size, SmartType::number}},
    {"bitrate", {SmartSource::bitrate, SmartType::number}},
    {"bitdepth", {SmartSource::bit_depth, SmartType::number}},
    {"samplerate", {SmartSource::sample_rate, SmartType::number}},
    {"channels", {SmartSource::channels, SmartType::number}},
    {"compilation", {SmartSource::compilation, SmartType::number}},
    {"hascoverart", {SmartSource::has_cover, SmartType::number}},
    {"dateadded", {SmartSource::added, SmartType::date}},
    {"datemodified", {SmartSource::modified, SmartType::date}},
    {"random", {SmartSource::random, SmartType::number}},
    {"loved", {SmartSource::loved, SmartType::number}},
    {"dateloved", {SmartSource::loved_at, SmartType::date}},
    {"lastplayed", {SmartSource::played_at, SmartType::date}},
    {"playcount", {SmartSource::play_count, SmartType::number}},
    {"rating", {SmartSource::rating, SmartType::number}},
    {"albumrating", {SmartSource::album_rating, SmartType::number}},
    {"bpm", {SmartSource::tag, SmartType::number, "bpm"}},
    {"date", {SmartSource::tag, SmartType::date, "date"}},
    {"recordingdate", {SmartSource::tag, SmartType::date, "date"}},
    {"originaldate", {SmartSource::tag, SmartType::date, "originaldate"}},
    {"releasedate", {SmartSource::tag, SmartType::date, "releasedate"}},
    {"originalyear", {SmartSource::tag, SmartType::number, "originaldate"}},
    {"releaseyear", {SmartSource::tag, SmartType::number, "releasedate"}},
    {"sorttitle", {.tag = "titlesort"}},
    {"sortalbum", {.tag = "albumsort"}},
    {"sortartist", {.tag = "artistsort"}},
    {"sortalbumartist", {.tag = "albumartistsort"}},
    {"albumtype", {.tag = "releasetype"}},
    {"albumcomment", {.tag = "albumversion"}},
    {"recordlabel", {.tag = "label"}},
    {"mbz_album_id", {.tag = "musicbrainz_albumid"}},
    {"mbz_album_artist_id", {.tag = "musicbrainz_albumartistid"}},
    {"mbz_artist_id", {.tag = "musicbrainz_artistid"}},
    {"mbz_recording_id", {.tag = "musicbrainz_recording_id"}},
    {"mbz_release_track_id", {.tag = "musicbrainz_trackid"}},
    {"mbz_release_group_id", {.tag = "musicbrainz_releasegroupid"}},
};

/// Which end of a range an operator's value is.
enum class SmartBound : std::uint8_t { none, low, high, both };

struct SmartOperator {
  std::string_view name;
  SmartTest test;
  bool is_negated = false;
  SmartBound bound = SmartBound::none;
};

constexpr SmartOperator smart_operators[] = {
    {"all", SmartTest::all},
    {"any", SmartTest::any},
    {"is", SmartTest::equals},
    {"isnot", SmartTest::equals, true},
    {"contains", SmartTest::contains},
    {"notcontains", SmartTest::contains, true},
    {"startswith", SmartTest::starts_with},
    {"endswith", SmartTest::ends_with},
    {"gt", SmartTest::between, false, SmartBound::low},
    {"after", SmartTest::between, false, SmartBound::low},
    {"lt", SmartTest::between, false, SmartBound::high},
    {"before", SmartTest::between, false, SmartBound::high},
    {"intherange", SmartTest::between, false, SmartBound::both},
    {"inthelast", SmartTest::in_last},
    {"notinthelast", SmartTest::in_last, true},
    {"ispresent", SmartTest::is_present},
    {"ismissing", SmartTest::is_present, true},
    {"inplaylist", SmartTest::in_playlist},
    {"notinplaylist", SmartTest::in_playlist, true},
};

std::string smart_text_of(const RuleJson& value) {
  return value.is_string() ? value.get<std::string>() : value.is_number() ? value.dump() : "";
}

std::optional<double> smart_number_of(const RuleJson& value) {
  const auto text = value.is_boolean() ? value.dump() : ascii_lower(smart_text_of(value));
  if (text == "true" || text == "false") {
    return text == "true" ? 1 : 0;
  }
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_number = error == std::errc() && end == text.data() + text.size();
  return is_number && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

/// SmartRuleReader reads one document, and keeps its first mistake.
class SmartRuleReader {
 public:
  Result<SmartRules> read(const RuleJson& json) {
    bool is_reversed = false;
    for (const auto& member : json.items()) {
      const auto name = ascii_lower(member.key());
      if (name == "all" || name == "any") {
        rules_.root.parts.push_back(read_rule(name, member.value()));
      } else if (name == "sort") {
        read_sort(smart_text_of(member.value()));
      } else if (name == "order") {
        is_reversed = ascii_lower(smart_text_of(member.value())) == "desc";
      } else if (name == "name" || name == "comment") {
        (name == "name" ? rules_.name : rules_.comment) = smart_text_of(member.value());
      } else if (name == "limit" || name == "offset" || name == "limitpercent") {
        count_named(name) = read_count(name, member.value());
      }
    }
    expect(!rules_.root.parts.empty(), R"(give a list of conditions as "all" or "any")");
    for (auto& each : rules_.sort) {
      each.is_descending = each.is_descending != is_reversed;
    }
    if (!problem_.empty()) {
      return Error{ErrorCode::value_invalid, "the rules are wrong: " + problem_};
    }
    return std::move(rules_);
  }

 private:
  bool expect(bool holds, const std::string& problem) {
    if (!holds && problem_.empty()) {
      problem_ = problem;
    }
    return holds;
  }

  std::uint32_t& count_named(std::string_view name) {
    return name == "limit" ? rules_.limit : name == "offset" ? rules_.offset : rules_.limit_percent;
  }

  std::uint32_t read_count(const std::string& name, const RuleJson& value) {
    const auto number = value.is_null() ? 0 : smart_number_of(value).value_or(-1);
    expect(number >= 0, name + " must be a number that is not negative");
    return static_cast<std::uint32_t>(std::clamp<double>(number, 0, playlist_items_max));
  }

  SmartField read_field(std::string_view given) {
    const auto name = ascii_lower(given);
    SmartField field;
    if (const auto* named = std::ranges::find(smart_fields, name, &NamedSmartField::name);
        named != std::end(smart_fields)) {
      field = named->field;
    } else if (const auto* tag = text_tag_named(name)) {
      field.tag = tag->name;
    } else {
      expect(false, '"' + std::string(given) + R"(" is no field: use one such as "genre")");
    }
    rules_.is_personal = rules_.is_personal || field.source >= SmartSource::loved;
    rules_.is_timed = rules_.is_timed || field.source == SmartSource::random;
    return field;
  }

  void read_sort(std::string_view fields) {
    for (auto name : split_tag(fields, {","})) {
      const bool is_descending = name.starts_with('-');
      name.remove_prefix(is_descending || name.starts_with('+') ? 1 : 0);
      if (!name.empty()) {
        rules_.sort.push_back({read_field(name), is_descending});
      }
    }
    expect(rules_.sort.size() <= smart_sort_max, "sort by at most 8 fields");
  }

  /// Returns the first and the last number that `value` stands for. A date is a whole day.
  std::pair<double, double> read_span(const SmartField& field, const RuleJson& value) {
    const bool is_date = field.type == SmartType::date;
    const auto number = is_date ? smart_date_ms(smart_text_of(value)) : smart_number_of(value);
    expect(number.has_value(),
           value.dump() + (is_date ? " is no date such as 2026-01-31" : " is no number"));
    return {number.value_or(0), number.value_or(0) + (is_date ? smart_day_ms - 1 : 0)};
  }

  void read_range(SmartRule& rule, SmartBound bound, const RuleJson& value) {
    rule.test = SmartTest::between;
    if (bound == SmartBound::both) {
      if (expect(value.is_array() && value.size() == 2, "inTheRange takes a list of two values")) {
        rule.low = read_span(rule.field, value[0]).first;
        rule.high = read_span(rule.field, value[1]).second;
      }
      return;
    }
    const auto [first, last] = read_span(rule.field, value);
    rule.low = first;
    rule.high = last;
    if (bound == SmartBound::low) {
      rule.low = std::nextafter(last, smart_unbounded);
      rule.high = smart_unbounded;
    } else if (bound == SmartBound::high) {
      rule.low = -smart_unbounded;
      rule.high = std::nextafter(first, -smart_unbounded);
    }
  }

  void read_condition(SmartRule& rule, const SmartOperator& named, const std::string& field,
                      const RuleJson& value) {
    rule.field = read_field(field);
    const auto type = rule.field.type;
    const auto misfit = std::string(named.name) + " cannot be used with " + field;
    if (rule.test == SmartTest::is_present) {
      rule.is_negated = rule.is_negated != (smart_number_of(value) == 0);
    } else if (rule.test == SmartTest::in_last) {
      expect(type == SmartType::date, misfit);
      rule.low = read_span({.type = SmartType::number}, value).first * smart_day_ms;
      rules_.is_timed = true;
    } else if (type == SmartType::text) {
      expect(rule.test != SmartTest::between, misfit);
      expect(value.is_string() || value.is_number(), field + " takes a text");
      rule.text = fold_letters(smart_text_of(value));
    } else if (expect(rule.test == SmartTest::between || rule.test == SmartTest::equals, misfit)) {
      read_range(rule, named.bound, value);
    }
  }

  void read_parts(SmartRule& group, const RuleJson& list) {
    for (const auto& part : list) {
      if (expect(part.is_object() && part.size() == 1,
                 R"(a condition is an object such as {"is": {"genre": "Jazz"}})")) {
        group.parts.push_back(read_rule(part.begin().key(), part.begin().value()));
      }
    }
  }

  SmartRule read_rule(const std::string& name, const RuleJson& value) {
    const auto* named = std::ranges::find(smart_operators, ascii_lower(name), &SmartOperator::name);
    if (!expect(named != std::end(smart_operators),
                '"' + name + R"(" is no operator: use one such as "is" or "contains")") ||
        !expect(++rules_.conditions <= smart_conditions_max, "use at most 200 conditions")) {
      return {};
    }
    SmartRule rule{named->test, named->is_negated};
    if (rule.test == SmartTest::all || rule.test == SmartTest::any) {
      if (expect(value.is_array(), name + " takes a list of conditions")) {
        read_parts(rule, value);
      }
    } else if (!expect(value.is_object() && value.size() == 1, name + " takes one field")) {
      return {};
    } else if (rule.test == SmartTest::in_playlist) {
      const auto given = smart_text_of(value.begin().value());
      rule.text =
          fold_letters(value.contains("path") ? name_stem(split_path(given).second) : given);
      rules_.is_personal = true;
    } else {
      read_condition(rule, *named, value.begin().key(), value.begin().value());
    }
    return rule;
  }

  SmartRules rules_;
  std::string problem_;
};

std::string without_json_comments(std::string_view text) {
  std::string kept;
  bool is_quoted = false;
  while (!text.empty()) {
    if (!is_quoted && (text.starts_with("//") || text.starts_with("/*"))) {
      const std::string_view end = text[1] == '/' ? "\n" : "*/";
      const auto at = text.find(end, 2);
      text.remove_prefix(at == std::string_view::npos ? text.size() : at + end.size());
      continue;
    }
    const auto taken = text.substr(0, is_quoted && text.front() == '\\' ? 2 : 1);
    is_quoted = is_quoted != (taken == "\"");
    kept += taken;
    text.remove_prefix(taken.size());
  }
  return kept;
}

}  // namespace

Result<SmartRules> parse_smart_rules(std::string_view json) {
  if (json.size() > playlist_rules_bytes_max) {
    return Error{ErrorCode::value_invalid, "the rules take more than 16 KiB: use fewer"};
  }
  const auto parsed = input::json_or_null<RuleJson>(json);
  return SmartRuleReader().read(parsed.is_object() ? parsed : RuleJson::object());
}

std::optional<std::string> compact_smart_rules(std::string_view file) {
  std::string compact;
  for (const char c :
       input::json_or_null<RuleJson>(without_json_comments(file)).dump(-1, ' ', true)) {
    compact += c == ' ' ? std::string_view("\\u0020") : std::string_view(&c, 1);
  }
  return parse_smart_rules(compact) ? std::optional(compact) : std::nullopt;
}

std::optional<double> smart_date_ms(std::string_view text) {
  std::array<unsigned, 3> parts{0, 1, 1};
  const auto* at = text.data();
  const auto* end = at + text.size();
  for (auto& part : parts) {
    at = std::from_chars(at, end, part).ptr;
    if (at == end || *at++ != '-') {
      break;
    }
  }
  const auto [year, month, day] = parts;
  if (year < 1000 || year > 9999 || month > 12 || day > 31) {
    return std::nullopt;
  }
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)),
                                         std::chrono::month(month), std::chrono::day(day)};
  const auto days = std::chrono::sys_days(date).time_since_epoch().count();
  return date.ok() ? std::optional(static_cast<double>(days) * smart_day_ms) : std::nullopt;
}

}  // namespace hearth::home
