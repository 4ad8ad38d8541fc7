#include "nodes/home/dlna/search_criteria.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/didl_writer.hpp"
#include "nodes/home/dlna/glib_thread.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <compare>
#include <fmt/format.h>
#include <libgupnp-av/gupnp-av.h>
#include <set>
#include <utility>
#include <vector>

namespace hearth::dlna {

struct SearchCriteria::Node {
  enum class Type : std::uint8_t { all, any, comparison };
  Type type = Type::all;
  std::vector<Node> operands = {};
  std::string property = {};
  GUPnPSearchCriteriaOp operation = GUPNP_SEARCH_CRITERIA_OP_EQ;
  std::string value = {};  ///< Case-folded.
};

namespace {

using Node = SearchCriteria::Node;

/// TreeBuilder turns the signals of gupnp-av's parser into a tree. Every level of parentheses is
/// an "any" of "all"s, which gives `and` its precedence over `or`.
struct TreeBuilder {
  std::vector<Node> levels;
  std::size_t comparisons = 0;

  static void on_open(void*, TreeBuilder* self) {
    self->levels.push_back({Node::Type::any, {Node{}}});
  }
  static void on_or(void*, TreeBuilder* self) { self->levels.back().operands.emplace_back(); }
  static void on_close(void*, TreeBuilder* self) {
    auto closed = std::move(self->levels.back());
    self->levels.pop_back();
    self->add(std::move(closed));
  }
  /// The signal has six arguments. Connected as swapped, it passes the builder first.
  static gboolean on_comparison(TreeBuilder* self, const char* property,
                                GUPnPSearchCriteriaOp operation, const char* value) {
    self->add({Node::Type::comparison, {}, property, operation, fold_case(value).value_or(value)});
    return static_cast<gboolean>(++self->comparisons <= SearchCriteria::comparisons_max &&
                                 self->levels.size() <= SearchCriteria::depth_max + 1);
  }
  void add(Node node) { levels.back().operands.back().operands.push_back(std::move(node)); }
};

std::string property_of(const std::string& name, const ObjectId& container,
                        const home::Item& item) {
  if (name == "dc:title") {
    return item.title;
  }
  if (name == "dc:creator" || name == "upnp:artist") {
    return item.artist;
  }
  if (name == "upnp:album") {
    return item.album;
  }
  if (name == "upnp:genre") {
    return item.details.genre;
  }
  if (name == "upnp:class") {
    return std::string(class_of(item).name);
  }
  if (name == "dc:date") {
    return date_of(item);
  }
  if (name == "@id" || name == "@parentID") {
    const auto id = container.child(item);
    return name == "@id" ? id.text() : id.parent_text(item);
  }
  const auto number = name == "res@size"                   ? item.size
                      : name == "upnp:originalTrackNumber" ? item.track
                                                           : 0;
  return number == 0 ? "" : std::to_string(number);
}

bool compares(const Node& node, std::string_view actual) {
  if (node.operation == GUPNP_SEARCH_CRITERIA_OP_EXISTS) {
    return actual.empty() == (node.value == "false");
  }
  if (actual.empty()) {
    return false;
  }
  const auto text = fold_case(actual).value_or("");
  const auto left = parse_number(text);
  const auto right = parse_number(node.value);
  const auto order = left && right ? *left <=> *right : text <=> node.value;
  const bool is_derived = (text + '.').starts_with(node.value + '.');
  // Devices ask for = "object.item.videoItem" and mean its subclasses too.
  const bool is_equal = node.property == "upnp:class" ? is_derived : std::is_eq(order);
  switch (node.operation) {
    case GUPNP_SEARCH_CRITERIA_OP_EQ: return is_equal;
    case GUPNP_SEARCH_CRITERIA_OP_NEQ: return !is_equal;
    case GUPNP_SEARCH_CRITERIA_OP_LESS: return std::is_lt(order);
    case GUPNP_SEARCH_CRITERIA_OP_LEQ: return std::is_lteq(order);
    case GUPNP_SEARCH_CRITERIA_OP_GREATER: return std::is_gt(order);
    case GUPNP_SEARCH_CRITERIA_OP_GEQ: return std::is_gteq(order);
    case GUPNP_SEARCH_CRITERIA_OP_CONTAINS: return text.find(node.value) != std::string::npos;
    case GUPNP_SEARCH_CRITERIA_OP_DOES_NOT_CONTAIN:
      return text.find(node.value) == std::string::npos;
    default: return is_derived;
  }
}

Verdict certain(bool holds) {
  return holds ? Verdict::always : Verdict::never;
}

/// Evaluates in three-valued logic. `judge` gives the verdict of one comparison.
template <class Judge>
Verdict evaluate(const Node& node, const Judge& judge) {
  if (node.type == Node::Type::comparison) {
    return judge(node);
  }
  const bool needs_all = node.type == Node::Type::all;
  auto verdict = certain(needs_all);
  for (const auto& operand : node.operands) {
    const auto next = evaluate(operand, judge);
    if (next == certain(!needs_all)) {
      return next;
    }
    verdict = next == Verdict::maybe ? next : verdict;
  }
  return verdict;
}

Verdict class_verdict(const Node& root, const ClassInfo& type) {
  const auto known = split(search_capabilities, ',');
  return evaluate(root, [&type, &known](const Node& node) {
    if (node.property == "upnp:class") {
      return certain(compares(node, type.name));
    }
    const bool is_tag = node.property != "dc:title" && !node.property.starts_with('@');
    const bool is_absent = node.property == "@refID" ||
                           std::count(known.begin(), known.end(), node.property) == 0 ||
                           (is_tag && type.bit == folder_class);
    return is_absent ? certain(compares(node, "")) : Verdict::maybe;
  });
}

bool is_positive(const Node& node) {
  return node.operation == GUPNP_SEARCH_CRITERIA_OP_EQ ||
         node.operation == GUPNP_SEARCH_CRITERIA_OP_CONTAINS;
}

/// Whether the home's search for the value finds every object that satisfies the comparison.
bool is_indexed(const Node& node, const ClassInfo& type) {
  constexpr std::size_t words_bytes_max = 200;
  const auto& name = node.property;
  const bool has_index =
      name == "dc:title" || name == "dc:creator" || name == "upnp:artist" ||
      ((type.bit & file_classes) != 0 && (name == "upnp:album" || name == "upnp:genre"));
  const bool is_numeric =
      node.operation == GUPNP_SEARCH_CRITERIA_OP_EQ && node.value.starts_with('0');
  return has_index && is_positive(node) && !is_numeric && node.value.size() <= words_bytes_max &&
         is_utf8(node.value) && !http::trimmed(node.value).empty();
}

std::set<std::string> required_values(const Node& node, const ClassInfo& type) {
  if (node.type == Node::Type::comparison && is_indexed(node, type)) {
    return {node.value};
  }
  std::set<std::string> values;
  bool is_first = true;
  for (const auto& operand : node.operands) {
    if (class_verdict(operand, type) == Verdict::never) {
      continue;
    }
    auto more = required_values(operand, type);
    if (std::exchange(is_first, false) || node.type == Node::Type::all) {
      values.merge(more);
    } else {
      std::erase_if(values, [&more](const auto& value) { return !more.contains(value); });
    }
  }
  return values;
}

IdConditions id_conditions(const Node& node) {
  if (node.operation == GUPNP_SEARCH_CRITERIA_OP_EQ &&
      (node.property == "@id" || node.property == "@parentID")) {
    return {std::pair(node.property, node.value)};
  }
  IdConditions conditions;
  for (const auto& operand : node.operands) {
    auto more = id_conditions(operand);
    // One restricted operand restricts an "and". One unrestricted operand frees an "or".
    if (more.empty() == (node.type == Node::Type::any)) {
      return more;
    }
    conditions.merge(more);
  }
  return conditions;
}

/// The grammar wants spaces around operators, but people and some clients leave them out.
std::string with_spaces(std::string_view text) {
  const auto is_operator = [](char c) {
    return std::string_view("=!<>").find(c) != std::string::npos;
  };
  std::string spaced;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (!is_quoted && at != 0 &&
        (c == '"' || text[at - 1] == '"' || is_operator(c) != is_operator(text[at - 1]))) {
      spaced += ' ';
    }
    spaced += c;
    if (is_quoted && c == '\\' && at + 1 < text.size()) {
      spaced += text[++at];
    } else if (c == '"') {
      is_quoted = !is_quoted;
    }
  }
  return spaced;
}

}  // namespace

IdConditions SearchCriteria::required_ids() const {
  return id_conditions(*root_);
}

Result<SearchCriteria> SearchCriteria::parse(const std::string& text) {
  const Error too_large{
      ErrorCode::value_invalid,
      fmt::format("A search may have {} bytes, {} comparisons and {} levels of parentheses.",
                  bytes_max, comparisons_max, depth_max)};
  if (text.size() > bytes_max) {  // This also bounds the recursion of the parser.
    return too_large;
  }
  TreeBuilder builder;
  TreeBuilder::on_open(nullptr, &builder);
  const GObjectPtr<GUPnPSearchCriteriaParser> parser(gupnp_search_criteria_parser_new());
  g_signal_connect(parser.get(), "begin-parens", G_CALLBACK(TreeBuilder::on_open), &builder);
  g_signal_connect(parser.get(), "end-parens", G_CALLBACK(TreeBuilder::on_close), &builder);
  g_signal_connect(parser.get(), "disjunction", G_CALLBACK(TreeBuilder::on_or), &builder);
  g_signal_connect_swapped(parser.get(), "expression", G_CALLBACK(TreeBuilder::on_comparison),
                           &builder);
  GError* error = nullptr;
  const bool is_parsed =
      text.empty() || gupnp_search_criteria_parser_parse_text(
                          parser.get(), with_spaces(text).c_str(), &error) != FALSE;
  if (error != nullptr) {
    const std::unique_ptr<GError, void (*)(GError*)> owned(error, g_error_free);
    return Error{ErrorCode::value_invalid, owned->message};
  }
  if (!is_parsed) {
    return too_large;
  }
  SearchCriteria criteria;
  criteria.root_ = std::make_shared<Node>(std::move(builder.levels.front()));
  return criteria;
}

bool SearchCriteria::matches(const ObjectId& container, const home::Item& item) const {
  const auto judge = [&container, &item](const Node& node) {
    const auto value = property_of(node.property, container, item);
    if (!is_positive(node) || (node.property != "upnp:artist" && node.property != "upnp:genre")) {
      return certain(compares(node, value));
    }
    // These tags can have several values.
    auto values = split(value, ';');
    values.emplace_back(value);
    if (node.property == "upnp:artist") {
      values.emplace_back(item.details.album_artist);
    }
    return certain(std::any_of(values.begin(), values.end(),
                               [&node](auto each) { return compares(node, http::trimmed(each)); }));
  };
  return evaluate(*root_, judge) == Verdict::always;
}

Verdict SearchCriteria::verdict(const ClassInfo& type) const {
  return class_verdict(*root_, type);
}

std::string SearchCriteria::required_words(const ClassInfo& type) const {
  std::string longest;
  for (const auto& value : required_values(*root_, type)) {
    if (value.size() > longest.size()) {
      longest = value;
    }
  }
  return longest;
}

}  // namespace hearth::dlna
