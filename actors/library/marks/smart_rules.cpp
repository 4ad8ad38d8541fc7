#include "actors/library/marks/smart_rules.hpp"

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

using RuleJson = nlohmann::ordered_json;

constexpr std::uint32_t smart_conditions_max = 5000;
constexpr std::size_t smart_references_max = 200;
constexpr std::size_t smart_sort_max = 16;
constexpr double smart_unbounded = std::numeric_limits<double>::infinity();

/// Which bound of a range the operand sets: `low` for "gt", `high` for "lt", or `both`.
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
  return value.is_string()   ? value.get<std::string>()
         : value.is_number() ? input::dump_json(value)
                             : "";
}

std::optional<double> smart_number_of(const RuleJson& value) {
  const auto text =
      value.is_boolean() ? input::dump_json(value) : ascii_lower(smart_text_of(value));
  if (text == "true" || text == "t" || text == "false" || text == "f") {
    return text.front() == 't' ? 1 : 0;
  }
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_number = error == std::errc() && end == text.data() + text.size();
  return is_number && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

/// Formats `value` as JSON for an error message. A long text is cut at a character boundary.
std::string smart_quoted(const RuleJson& value) {
  const auto text = input::dump_json(value);
  std::size_t end = 120;
  while (end < text.size() && is_utf8_tail(text[end])) {
    ++end;
  }
  return end < text.size() ? text.substr(0, end) + "..." : text;
}

/// SmartRuleReader parses one JSON document of rules, and reports the first error in it.
class SmartRuleReader {
 public:
  Result<SmartRules> read(const RuleJson& json, SmartDefaults defaults) {
    const bool asks = json.contains("defaults") && json.at("defaults") == "navidrome";
    rules_.defaults = asks ? SmartDefaults::navidrome : defaults;
    bool is_reversed = false;
    for (const auto& member : json.items()) {
      const auto name = ascii_lower(member.key());
      if (name == "all" || name == "any") {
        rules_.root.parts.push_back(read_rule(name, member.value()));
      } else if (name == "sort") {
        read_sort(smart_text_of(member.value()));
      } else if (name == "order") {
        is_reversed = read_order(member.value());
      } else if (name == "comment") {
        rules_.comment = smart_text_of(member.value());
      } else if (name == "limit" || name == "offset" || name == "limitpercent") {
        count_named(name) = read_count(name, member.value());
      } else if (name != "name" && name != "public" && name != "defaults" &&
                 name != "refreshdelay" && name != "description") {
        rules_.warning = smart_quoted(member.key()) + " is ignored: correct or remove it";
      }
    }
    expect(!rules_.root.parts.empty(), R"(give a list of conditions as "all" or "any")");
    if (is_navidromes()) {
      rules_.offset = rules_.limit == 0 && rules_.limit_percent == 0 ? 0 : rules_.offset;
      if (rules_.sort.empty()) {
        rules_.sort.push_back({{SmartSource::title}});
        is_reversed = is_reversed && !has_skipped_sort_;
      }
    }
    for (auto& each : rules_.sort) {
      each.is_descending = each.is_descending != is_reversed;
    }
    if (!problem_.empty()) {
      return Error{ErrorCode::value_invalid, "the rules are wrong: " + problem_};
    }
    return std::move(rules_);
  }

 private:
  [[nodiscard]] bool is_navidromes() const { return rules_.defaults == SmartDefaults::navidrome; }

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
    const auto number = value.is_null() ? 0 : smart_number_of(value);
    expect(number && (*number >= 0 || is_navidromes()),
           name + " must be a number that is not negative");
    return static_cast<std::uint32_t>(
        std::clamp<double>(number.value_or(0), 0, name == "limitpercent" ? 100 : INT32_MAX));
  }

  bool read_order(const RuleJson& value) {
    auto order = ascii_lower(smart_text_of(value));
    std::erase(order, ' ');
    if (!order.empty() && order != "asc" && order != "desc") {
      rules_.warning = "the order " + smart_quoted(value) + R"( is ignored: use "asc" or "desc")";
    }
    return order == "desc";
  }

  static std::string no_field(std::string_view given) {
    return smart_quoted(std::string(given)) + R"( is no field: use one such as "genre")";
  }

  std::optional<SmartField> read_field(std::string_view given) {
    const auto name = ascii_lower(given);
    const auto field = smart_field_named(name, rules_.defaults);
    if (field) {
      rules_.is_personal = rules_.is_personal || field->basis == SmartBasis::marks;
      rules_.is_timed = rules_.is_timed || field->source == SmartSource::random;
      rules_.reads_groups = rules_.reads_groups || field->subject != SmartSubject::song;
    }
    if (field && name.ends_with("averagerating")) {
      rules_.warning = R"(ratings are private, so "averageRating" is one person's: use "rating")";
    }
    return field;
  }

  void read_sort(std::string_view fields) {
    for (auto name : split_tag(fields, {","})) {
      const bool is_descending = name.starts_with('-');
      name.remove_prefix(std::min(name.find_first_not_of("+- "), name.size()));
      if (const auto field = read_field(name)) {
        rules_.sort.push_back({*field, is_descending});
      } else if (!name.empty() && expect(is_navidromes(), no_field(name))) {
        rules_.warning = "a part of the sort is ignored, because " + no_field(name);
        has_skipped_sort_ = true;
      }
    }
    expect(rules_.sort.size() <= smart_sort_max, "sort by at most 16 fields");
  }

  /// Returns the inclusive range that a rule's operand stands for. A date covers its whole day. In
  /// Navidrome mode it is a single point for tags and range tests, to mimic comparing strings.
  std::pair<double, double> read_span(const SmartField& field, SmartBound bound,
                                      const RuleJson& value) {
    const bool is_date = field.type == SmartType::date;
    const auto date = is_date ? SmartDate::parse(smart_text_of(value)) : std::nullopt;
    const auto read = is_date ? std::nullopt : smart_number_of(value);
    expect(date || read,
           smart_quoted(value) + (is_date ? " is no date such as 2026-01-31" : " is no number"));
    const auto number = date ? date->rank() : read.value_or(0);
    if (!date ||
        (is_navidromes() && (field.source == SmartSource::tag || bound != SmartBound::none))) {
      return {number, number};
    }
    return {date->start_ms, date->start_ms + smart_day_ms - 1};
  }

  void read_range(SmartRule& rule, const SmartField& field, SmartBound bound,
                  const RuleJson& value) {
    rule.test = SmartTest::between;
    if (bound == SmartBound::both) {
      if (expect(value.is_array() && value.size() == 2, "inTheRange takes a list of two values")) {
        rule.low = read_span(field, bound, value[0]).first;
        rule.high = read_span(field, bound, value[1]).second;
      }
      return;
    }
    const auto [first, last] = read_span(field, bound, value);
    rule.low = first;
    rule.high = last;
    if (bound == SmartBound::low) {
      rule.low = std::nextafter(last, smart_unbounded);
      rule.high = smart_unbounded;
    } else if (bound == SmartBound::high) {
      // An unrated song has the rating 0, but no low rating. "Less than 1" can only mean those.
      const bool needs_stars = field.source == SmartSource::rating && first > 1 && !is_navidromes();
      rule.low = needs_stars ? 1 : -smart_unbounded;
      rule.high = std::nextafter(first, -smart_unbounded);
    } else if (field.source == SmartSource::media_folder && !rule.is_negated) {
      rules_.media_folder_max = std::max(rules_.media_folder_max, first);
    }
  }

  void read_text(SmartRule& rule, const SmartField& field, const RuleJson& value) {
    expect(value.is_string() || value.is_number(), smart_quoted(value) + " is no text");
    rule.text = fold_letters(smart_text_of(value));
    if (field.source == SmartSource::lyrics) {
      // Navidrome stores "[]" for no lyrics, so comparing with that or "" asks if they are missing.
      expect(rule.text == "[]" || (rule.text.empty() && rule.test == SmartTest::equals),
             "the words of lyrics cannot be searched: use isPresent or isMissing");
      rule.test = SmartTest::is_present;
      rule.is_negated = !rule.is_negated;
    } else if (is_navidromes() && rule.test != SmartTest::equals) {
      if (rule.text.find_first_not_of('%') == std::string::npos) {
        rule.test = SmartTest::is_present;
      } else if (rule.text.find_first_of("%_") != std::string::npos) {
        rule.text = (rule.test == SmartTest::starts_with ? "" : "%") + rule.text +
                    (rule.test == SmartTest::ends_with ? "" : "%");
        rule.test = SmartTest::like;
      }
    }
  }

  void read_condition(SmartRule& rule, const SmartOperator& named, const std::string& name,
                      const RuleJson& value) {
    const auto found = read_field(name);
    if (!found) {
      expect(false, no_field(name));
      return;
    }
    const auto& field = *found;
    rule.index =
        static_cast<std::size_t>(std::ranges::find(rules_.fields, field) - rules_.fields.begin());
    if (rule.index == rules_.fields.size()) {
      rules_.fields.push_back(field);
    }
    const auto misfit = std::string(named.name) + " cannot be used with " + name;
    const bool is_text = field.type == SmartType::text;
    if (rule.test == SmartTest::is_present) {
      rule.is_negated = rule.is_negated != (smart_number_of(value) == 0);
    } else if (rule.test == SmartTest::in_last) {
      expect(field.type == SmartType::date, misfit);
      rule.low = read_span({}, SmartBound::none, value).first * smart_day_ms;
      rules_.is_timed = true;
    } else if (rule.test == SmartTest::between || (rule.test == SmartTest::equals && !is_text)) {
      expect(!is_text, misfit);
      read_range(rule, field, named.bound, value);
    } else {
      expect(field.type != SmartType::date || field.source == SmartSource::tag, misfit);
      read_text(rule, field, value);
    }
  }

  void read_reference(SmartRule& rule, const std::string& key, const RuleJson& value) {
    const auto text = smart_text_of(value);
    rule.index = rules_.references.size();
    // Navidrome's manual also gives a path as an "id". No id has a dot.
    const bool is_path = key == "path" || (key == "id" && text.find('.') != std::string::npos);
    rules_.references.push_back({text, smart_quoted(value), is_path});
    expect(rules_.references.size() <= smart_references_max, "name at most 200 playlists");
  }

  void read_parts(SmartRule& group, const RuleJson& list) {
    for (const auto& part : list) {
      if (expect(part.is_object() && (!part.empty() || is_navidromes()),
                 R"(a condition is an object such as {"is": {"genre": "Jazz"}})")) {
        for (const auto& member : part.items()) {
          group.parts.push_back(read_rule(member.key(), member.value()));
        }
      }
    }
  }

  SmartRule read_rule(const std::string& name, const RuleJson& value) {
    const auto* named = std::ranges::find(smart_operators, ascii_lower(name), &SmartOperator::name);
    if (!expect(named != std::end(smart_operators),
                smart_quoted(name) + R"( is no operator: use one such as "is" or "contains")") ||
        !expect(++rules_.conditions <= smart_conditions_max, "use at most 5000 conditions")) {
      return {};
    }
    SmartRule rule{named->test, named->is_negated};
    if (rule.test == SmartTest::all || rule.test == SmartTest::any) {
      if (expect(value.is_array(), name + " takes a list of conditions")) {
        read_parts(rule, value);
      }
      return rule;
    }
    if (!expect(value.is_object() && value.size() == 1, name + " takes one field")) {
      return {};
    }
    const auto& field = value.begin().key();
    const auto& operand = value.begin().value();
    if (rule.test == SmartTest::in_playlist) {
      read_reference(rule, field, operand);
    } else if (rule.test == SmartTest::equals && operand.is_array()) {
      rule.test = named->is_negated ? SmartTest::all : SmartTest::any;
      rule.is_negated = false;
      for (const auto& each : operand) {
        rule.parts.push_back(read_rule(name, RuleJson::object({{field, each}})));
      }
    } else {
      read_condition(rule, *named, field, operand);
    }
    return rule;
  }

  SmartRules rules_;
  std::string problem_;
  bool has_skipped_sort_ = false;
};

/// Strips comments but keeps their newlines, so that syntax errors report the right line.
std::string without_json_comments(std::string_view text) {
  std::string kept;
  bool is_quoted = false;
  while (!text.empty()) {
    if (!is_quoted && (text.starts_with("//") || text.starts_with("/*"))) {
      const std::string_view end = text[1] == '/' ? "\n" : "*/";
      const auto at = text.find(end, 2);
      const auto comment = text.substr(0, at == std::string_view::npos ? at : at + end.size());
      kept.append(static_cast<std::size_t>(std::ranges::count(comment, '\n')), '\n');
      text.remove_prefix(comment.size());
      continue;
    }
    const auto taken = text.substr(0, is_quoted && text.front() == '\\' ? 2 : 1);
    is_quoted = is_quoted != (taken == "\"");
    kept += taken;
    text.remove_prefix(taken.size());
  }
  return kept;
}

void redirect_within(RuleJson& rules, const std::string& former, const RuleJson& reference) {
  for (const auto& member : rules.items()) {
    if (auto& value = member.value(); ascii_lower(member.key()).ends_with("inplaylist")) {
      value = value.size() == 1 && smart_text_of(value.front()) == former ? reference : value;
    } else if (value.is_structured()) {
      redirect_within(value, former, reference);
    }
  }
}

}  // namespace

std::string redirect_references(std::string_view json, const std::string& former,
                                const std::string& key, const std::string& text) {
  auto rules = input::json_or_null<RuleJson>(json);
  redirect_within(rules, former, RuleJson::object({{key, text}}));
  return input::dump_json(rules);
}

Result<SmartRules> parse_smart_rules(std::string_view json, SmartDefaults defaults) {
  const auto parsed = input::json_or_null<RuleJson>(json);
  return SmartRuleReader().read(parsed.is_object() ? parsed : RuleJson::object(), defaults);
}

Result<SmartFile> read_smart_file(std::string_view text) {
  HEARTH_TRY_VALUE(json, input::parse_json<RuleJson>(without_json_comments(text)));
  if (!json.is_object()) {
    return Error{ErrorCode::value_invalid, R"(is no JSON object such as {"all": []})"};
  }
  SmartFile file{{}, json.contains("name") ? smart_text_of(json.at("name")) : ""};
  for (const char c : input::dump_json(json, -1, true)) {
    file.json += c == ' ' ? std::string_view("\\u0020") : std::string_view(&c, 1);
  }
  return file;
}

}  // namespace hearth::home
