// A source pays only for what it uses. A header's reach is the share of the product's lines that
// are compiled again when it changes. The simulator does not count.

#include "tests/tidy/source_text.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::tidy {
namespace {

/// These may be included by over a third of the sources.
const std::regex vocabulary(
    "messages/(base/(check|error|fixed_bytes|ids|result|shared_vector|special_members|types)"
    "|envelope/(envelope|header|message_kind)|seal/(endpoint|identity|node_list)"
    "|home/(film_facts|film_streams|history_step|home_messages|item|item_details))\\.hpp");

/// A single source makes its whole unit pay, so messages, helpers and ports may reach over a third
/// of the units. Commands and the state of a machine may not.
const std::regex shared_by_units(
    "messages/(?!.*(_commands|_wire|library_question)).*|nodes/common/(http|sandbox|support)/.*"
    "|storage/(event_log|input/bounded_json)\\.hpp"
    "|actors/(chain/account_chain|client/(home_views|media_stream)|link/"
    "(data_pool_ports|data_preface|parking_wish)"
    "|library/(catalogue/scan_ports|entries/(music_tags|scan_scope|slot))"
    "|runtime/(clock|peer_clocks|source_table|step|telemetry_event))\\.hpp");

using Unit = std::vector<std::string>;

/// The text between the quotes that follow `key` at the start of `line`, or nothing.
std::string quoted_after(std::string_view key, const std::string& line) {
  const auto start = key.size() + 1;
  return line.starts_with(std::string(key) + '"')
             ? line.substr(start, line.find('"', start) - start)
             : "";
}

class IncludeGraph {
 public:
  explicit IncludeGraph(const std::vector<SourceFile>& files) {
    static const std::regex product("(actors|messages|nodes|storage)/.*\\.cpp");
    for (const auto& file : files) {
      for (const auto& line : file.lines) {
        if (const auto path = quoted_after("#include ", line); !path.empty()) {
          includes_[file.path].push_back(path);
        }
      }
      if (std::regex_match(file.path, product)) {
        lines_[file.path] = file.lines.size();
      }
    }
  }

  /// The headers that reach over a third of the product, each with its reach in percent. A source
  /// that is in none of `units` is one by itself.
  [[nodiscard]] std::map<std::string, std::size_t> wide_headers(std::vector<Unit> units) const {
    auto alone = lines_;
    for (auto& unit : units) {
      std::erase_if(unit, [&alone](const auto& source) { return alone.erase(source) == 0; });
    }
    for (const auto& [source, lines] : alone) {
      units.push_back({source});
    }
    std::map<std::string, std::size_t> reach;
    std::size_t all_lines = 0;
    for (const auto& unit : units) {
      std::set<std::string> headers;
      std::size_t lines = 0;
      for (const auto& source : unit) {
        add_includes(source, headers);
        lines += lines_.at(source);
      }
      for (const auto& header : headers) {
        reach[header] += lines;
      }
      all_lines += lines;
    }
    std::erase_if(reach, [all_lines](const auto& each) { return 3 * each.second <= all_lines; });
    for (auto& [header, lines] : reach) {
      lines = 100 * lines / std::max<std::size_t>(all_lines, 1);
    }
    return reach;
  }

 private:
  void add_includes(const std::string& path, std::set<std::string>& headers) const {
    const auto found = includes_.find(path);
    for (const auto& header : found != includes_.end() ? found->second : Unit{}) {
      if (headers.insert(header).second) {
        add_includes(header, headers);
      }
    }
  }

  std::map<std::string, std::vector<std::string>> includes_;
  std::map<std::string, std::size_t> lines_;  ///< Of each source of the product.
};

Unit read_unit(const std::string& path) {
  Unit unit;
  std::ifstream text(path);
  for (std::string line; std::getline(text, line);) {
    if (const auto source = quoted_after("#include ", line);
        source.starts_with(HEARTH_SOURCE_DIR "/")) {
      unit.push_back(source.substr(sizeof HEARTH_SOURCE_DIR));
    }
  }
  return unit;
}

/// The units of this very build.
std::vector<Unit> read_units() {
  std::vector<Unit> units;
  std::ifstream commands(HEARTH_PROGRAMS "/compile_commands.json");
  EXPECT_TRUE(commands.is_open());
  for (std::string entry; std::getline(commands, entry);) {
    if (const auto path = quoted_after("  \"file\": ", entry); path.ends_with(".cxx")) {
      units.push_back(read_unit(path));
    }
  }
  return units;
}

void expect_only(const std::regex& allowed, const std::vector<Unit>& units) {
  const auto wide = IncludeGraph(read_sources()).wide_headers(units);
  EXPECT_TRUE(wide.contains("messages/base/error.hpp"));
  for (const auto& [header, percent] : wide) {
    EXPECT_TRUE(std::regex_match(header, allowed))
        << header << " reaches " << percent << " % of the build: declare its types forward, split "
        << "it, or bring its users together in .ci/cmake/units.cmake";
  }
}

TEST(Reach, OnlyTheVocabularyIsIncludedByOverAThirdOfTheSources) {
  expect_only(vocabulary, {});
}

TEST(Reach, NoStateAndNoCommandRebuildsOverAThirdOfTheUnits) {
  expect_only(shared_by_units, read_units());
}

TEST(Reach, AHeaderReachesThroughOthersAndTakesItsWholeUnit) {
  const IncludeGraph graph({{"actors/a.cpp", {"#include \"actors/a.hpp\""}, {}},
                            {"actors/a.hpp", {"#include \"actors/state.hpp\""}, {}},
                            {"actors/b.cpp", {""}, {}},
                            {"actors/c.cpp", {"", ""}, {}}});
  EXPECT_TRUE(graph.wide_headers({}).empty());
  EXPECT_EQ(graph.wide_headers({{"actors/a.cpp", "actors/b.cpp"}}).at("actors/state.hpp"), 50U);
}

}  // namespace
}  // namespace hearth::tidy
