// Rules about the source text that neither the compiler nor clang-format can check.
// Each rule says why it exists, so that a failure teaches something.

#include "tests/tidy/source_text.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <regex.h>
#include <regex>
#include <set>
#include <string>
#include <vector>

namespace hearth::tidy {
namespace {

constexpr std::size_t file_lines_max = 500;
constexpr std::size_t function_lines_max = 70;
constexpr std::size_t line_columns_max = 100;
/// The header of a class and the sources that define its methods.
constexpr std::size_t class_files_max = 4;

/// Classes that are spread further. A count may only fall, and no class may be added.
const std::map<std::string, std::size_t> files_of_large_classes{
    {"hearth::client::ManagerMachine", 5},
    {"hearth::directory::AccountGroup", 8},
    {"hearth::directory::DirectoryMachine", 7},
    {"hearth::relay::RelayMachine", 7},
    {"hearth::replication::RaftMachine", 8},
    {"hearth::sim::SimDriver", 5},
    {"hearth::sim::Town", 5},
};

/// `pattern` may stand only in files whose path matches `allowed_in`.
struct Confinement {
  const char* pattern;
  const char* allowed_in;
  const char* reason;
};

// What a layer may know. Tests of a place may know what the place knows.
const Confinement places[] = {
    {R"(#include\s*[<"]rocksdb/)",
     R"(^storage/rocks_|^(tests/)?sim/disk/rocks_|^tests/storage/|^bench/)",
     "RocksDB is one implementation of EventLog, not a vocabulary; its simulated disk speaks it"},
    {R"(#include\s*[<"](capnp|kj)/|#include.*\.capnp\.h)",
     R"(^messages/[a-z_]+/[a-z_]*codec[a-z_]*\.|^messages/envelope/|^tests/(messages|fuzz)/)",
     "the wire format stops at the codecs"},
    {R"(\b(PersonalAction|AccessAction|ChangePersonal|ManageAccess)\b)",
     R"(^messages/home/|^tests/(messages|support)/|/personal_taste_test\.cpp$)",
     "their fields have several meanings: build a command, and let to_wire translate it"},
    {R"(#include\s*[<"]sodium)",
     R"(^messages/(seal/|base/fixed_bytes)|^sim/world/(entropy|light_seal)|^tests/messages/seal)",
     "one place for cryptography; the simulator swaps its random source and its arithmetic"},
    {R"((system|steady|high_resolution)_clock::now|clock_gettime|gettimeofday|\btime\(nullptr\))",
     R"(^nodes/|^bench/|^sim/program/|^tests/(nodes|system)/)",
     "time is passed in, or the simulator is not deterministic"},
    {R"(random_device|\brand\(|\bgetrandom\()", R"(^nodes/|^bench/)",
     "chance is passed in, or the simulator is not deterministic"},
    {R"(std::(jthread|thread|mutex|shared_mutex|async|condition_variable)\b)",
     R"(^nodes/|^bench/|^tests/(nodes|storage)/)", "concurrency belongs to CAF"},
    {R"(\bcatch\s*\()",
     R"(^nodes/|^messages/[a-z_]+/|^storage/(rocks_|input/toml_)|^tests/|^bench/)",
     "exceptions are foreign; the adapter of the library that throws them ends them"},
    {R"(\btoml::parse(_file)?\()", R"(^storage/input/toml_text|^tests/)",
     "input::parse_toml limits the depth, which toml++ does not"},
    {R"(sleep_for|sleep_until|\b(u|nano)?sleep\()",
     R"(^bench/|/probe_worker_helper\.cpp$)",  // It stands for a slow disk.
     "whoever sleeps does not know what to wait for; wait for that"},
};

// What nobody does.
const Confinement manners[] = {
    {R"(std::views|std::ranges::views|#include\s*<(ranges|format)>|std::format)", R"(^$)",
     "one way to do a thing: range-v3 for views, and fmt for text"},
    {R"(\bthrow\b)", R"(^$)", "errors are values; broken invariants abort"},
    {R"(#include\s*"\.\.?/)", R"(^$)", "relative includes go round the layers"},
    {R"(\[=[],])", R"(^$)", "a capture list names what it keeps alive"},
};

/// A POSIX extended expression, with glibc's \b and \s. It searches every line of the tree many
/// times faster than std::regex.
class LinePattern {
 public:
  explicit LinePattern(const char* text) {
    if (::regcomp(&compiled_, text, REG_EXTENDED | REG_NOSUB) != 0) {
      std::abort();
    }
  }
  LinePattern(const LinePattern&) = delete;
  LinePattern& operator=(const LinePattern&) = delete;
  ~LinePattern() { ::regfree(&compiled_); }

  [[nodiscard]] bool is_in(const std::string& line) const {
    return ::regexec(&compiled_, line.c_str(), 0, nullptr, 0) == 0;
  }

 private:
  regex_t compiled_{};
};

void expect_confined(const SourceFile& file, const LinePattern& pattern, const char* reason) {
  for (std::size_t i = 0; i < file.code.size(); ++i) {
    EXPECT_FALSE(pattern.is_in(file.code[i]))
        << file.path << ':' << i + 1 << ": " << file.lines[i] << "\n  " << reason;
  }
}

const std::vector<SourceFile>& sources() {
  static const auto files = read_sources();
  return files;
}

const SourceFile& source(const std::string& path) {
  const auto found = std::find_if(sources().begin(), sources().end(),
                                  [&path](const auto& file) { return file.path == path; });
  EXPECT_NE(found, sources().end()) << path;
  return *found;
}

TEST(Tidy, FilesAreShortEnoughToReadInOneSitting) {
  for (const auto& file : sources()) {
    EXPECT_LE(file.lines.size(), file_lines_max) << file.path;
  }
}

/// The classes whose methods `file` defines at the start of a line, with the file's namespace.
std::set<std::string> classes_with_methods_in(const SourceFile& file) {
  static const std::regex space(R"(^namespace ([\w:]+) \{)");
  static const std::regex method(R"(^(?:\S[^(=]* )?([A-Z][\w:]*)::~?\w+\()");
  std::set<std::string> classes;
  std::string prefix;
  for (const auto& line : file.code) {
    std::smatch match;
    if (line.starts_with(' ')) {
      continue;
    }
    if (prefix.empty() && std::regex_search(line, match, space)) {
      prefix = match.str(1) + "::";
    } else if (std::regex_search(line, match, method)) {
      classes.insert(prefix + match.str(1));
    }
  }
  return classes;
}

/// The limit for a file means nothing if a class can grow by one more file of its methods.
TEST(Tidy, ClassesDoNotGrowByAddingFiles) {
  std::map<std::string, std::size_t> files_by_class;
  for (const auto& file : sources()) {
    if (file.path.ends_with(".cpp")) {
      for (const auto& name : classes_with_methods_in(file)) {
        ++files_by_class.try_emplace(name, 1).first->second;  // The header is the first.
      }
    }
  }
  std::erase_if(files_by_class, [](const auto& each) { return each.second <= class_files_max; });
  for (const auto& [name, files] : files_by_class) {
    EXPECT_TRUE(files_of_large_classes.contains(name))
        << name << " has " << files << " files: take a type with its own state out of it";
  }
  for (const auto& [name, files] : files_of_large_classes) {
    EXPECT_EQ(files_by_class[name], files)
        << name << ": take a type out if it grew; lower or remove its entry if it shrank";
  }
}

TEST(Tidy, FunctionsFitOneScreen) {
  for (const auto& file : sources()) {
    for (const auto& function : functions_of(file)) {
      EXPECT_LE(function.last_line - function.first_line + 1, function_lines_max)
          << file.path << ':' << function.first_line;
    }
  }
}

TEST(Tidy, LinesFitTwoSideBySide) {
  for (const auto& file : sources()) {
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      EXPECT_LE(file.lines[i].size(), line_columns_max) << file.path << ':' << i + 1;
    }
  }
}

void expect_confined(const Confinement& rule) {
  const LinePattern pattern(rule.pattern);
  const std::regex allowed_in(rule.allowed_in);
  for (const auto& file : sources()) {
    if (!std::regex_search(file.path, allowed_in)) {
      expect_confined(file, pattern, rule.reason);
    }
  }
}

TEST(Tidy, ForeignThingsStayWhereTheyBelong) {
  for (const auto& rule : places) {
    expect_confined(rule);
  }
}

TEST(Tidy, NobodyDoesWhatTheStyleForbids) {
  for (const auto& rule : manners) {
    expect_confined(rule);
  }
}

TEST(Tidy, EveryRuleRefusesAnExample) {
  const auto examples = {"#include <rocksdb/db.h>",
                         "#include \"a.capnp.h\"",
                         "home::ChangePersonal change;",
                         "#include <sodium.h>",
                         "t = time(nullptr);",
                         "x = rand();",
                         "std::mutex m;",
                         "} catch (...) {",
                         "toml::parse_file(f)",
                         "::usleep(1);",
                         "#include <ranges>",
                         "throw x;",
                         "#include \"../a.hpp\"",
                         "[=] {}"};
  std::vector<Confinement> rules(std::begin(places), std::end(places));
  rules.insert(rules.end(), std::begin(manners), std::end(manners));
  ASSERT_EQ(rules.size(), examples.size());
  for (std::size_t i = 0; i < rules.size(); ++i) {
    EXPECT_TRUE(LinePattern(rules[i].pattern).is_in(examples.begin()[i])) << rules[i].pattern;
  }
}

/// The lines of `code`, counted from 1, that return an error for no other reason than that there is
/// one.
std::vector<std::size_t> errors_passed_on_by_hand(const std::vector<std::string>& code) {
  static const std::regex by_hand(
      R"((\bif \(|;\s*)!([\w.>-]+)(\.ok\(\))?\)\s*\{?\s*return \2\.error\(\);[\s}]*$)");
  constexpr std::size_t lines_before = 3;  // They hold the condition, and perhaps a comment.
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < code.size(); ++i) {
    if (!code[i].contains(".error();")) {
      continue;
    }
    std::string text;
    for (auto line = i - std::min(i, lines_before); line <= i; ++line) {
      text += code[line];
    }
    if (std::regex_search(text, by_hand)) {
      found.push_back(i + 1);
    }
  }
  return found;
}

/// old_files.txt names the files of release 0.1 that keep the long form. Only the history tells
/// which files are that old, and a checkout may lack it, so `./dev lint` verifies the list.
TEST(Tidy, ErrorsArePassedOnWithTheMacros) {
  std::ifstream list(std::filesystem::path(HEARTH_SOURCE_DIR) / "tests/tidy/old_files.txt");
  const std::set<std::string> old_files(std::istream_iterator<std::string>(list), {});
  const std::regex product("^(actors|messages|nodes|sim|storage)/");
  for (const auto& file : sources()) {
    if (!std::regex_search(file.path, product) || old_files.contains(file.path)) {
      continue;
    }
    for (const auto line : errors_passed_on_by_hand(file.code)) {
      ADD_FAILURE() << file.path << ':' << line << ": " << file.lines[line - 1]
                    << "\n  pass an error on with HEARTH_TRY or HEARTH_TRY_VALUE, so that an `if` "
                       "shows where one is handled; if you have moved a file of "
                       "tests/tidy/old_files.txt, correct its path there";
    }
  }
}

TEST(Tidy, AnErrorThatIsOnlyPassedOnIsFound) {
  const std::vector<std::string> examples[] = {
      {"if (!x) { return x.error(); }"},
      {"if (!x)", "  return x.error();"},
      {"if (!step.done.ok()) {", "  return step.done.error();"},
      {"} else if (const auto x = f(); !x) {", "  return x.error();"},
      {"if (const auto x = f();", "    !x) {", "  ", "  return x.error();"},
  };
  for (const auto& code : examples) {
    EXPECT_EQ(errors_passed_on_by_hand(code), std::vector{code.size()}) << code.front();
  }
}

TEST(Tidy, AnErrorThatIsHandledIsAccepted) {
  const std::vector<std::string> examples[] = {
      {"HEARTH_TRY(f());"},
      {"if (!x && x.error().code != ErrorCode::not_found) {", "  return x.error();"},
      {"if (is_needed &&", "    !x) {", "  return x.error();"},
      {"if (!x) {", "  undo();", "  return x.error();"},
      {"if (!x) {", "  return with_remedy(x.error());"},
      {"if (!may_wait) {", "  return x.error();"},
  };
  for (const auto& code : examples) {
    EXPECT_TRUE(errors_passed_on_by_hand(code).empty()) << code.front();
  }
}

TEST(Tidy, OnlyShellsAndNodesKnowCaf) {
  const LinePattern caf(R"(#include\s*[<"]caf/)");
  const std::regex places_of_actors(
      "^nodes/|^sim/world/|^bench/(accounts_bench|directory_bench|sim_bench_bare)|^tests/"
      "(actors|nodes|support)/");
  const auto shells = files_of_layer(source("actors/CMakeLists.txt"), "actors");
  for (const auto& file : sources()) {
    const bool is_shell = std::any_of(shells.begin(), shells.end(), [&file](const auto& shell) {
      return file.path == "actors/" + shell;
    });
    if (!is_shell && !std::regex_search(file.path, places_of_actors)) {
      expect_confined(file, caf, "machines stay pure and compile fast: shells are in `actors`");
    }
  }
}

TEST(Tidy, TodosSayOfWhichKindTheyAre) {
  const std::regex bare(R"(\bTODO(?!\((soon|someday|perf|security|test)\): ))");
  for (const auto& file : sources()) {
    if (file.path == "tests/tidy/tidy_test.cpp") {
      continue;
    }
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      EXPECT_FALSE(file.lines[i].find("TODO") != std::string::npos &&
                   std::regex_search(file.lines[i], bare))
          << file.path << ':' << i + 1 << ": write TODO(soon|someday|perf|security|test): text";
    }
  }
}

TEST(Tidy, SystemTestsHaveNoDeadlinesOfTheirOwn) {
  const std::regex literal(R"((\btimeout=|\bpatience=|\.(settimeout|wait|join)\()[1-9])");
  for (const auto& file : sources()) {
    const bool is_run_by_ctest =
        file.path.starts_with("tests/system/") ||
        (file.path.starts_with("tests/journeys/") && file.path.ends_with("_test.py"));
    for (std::size_t i = 0; is_run_by_ctest && i < file.lines.size(); ++i) {
      EXPECT_FALSE(std::regex_search(file.lines[i], literal))
          << file.path << ':' << i + 1 << ": a slow machine misses that; use suite.PATIENCE";
    }
  }
}

TEST(Tidy, PythonTestsNameWhatTheySleepFor) {
  const LinePattern literal(R"(\bsleep\([0-9.])");
  for (const auto& file : sources()) {
    const bool is_python_test = file.is_test() && file.path.ends_with(".py");
    for (std::size_t i = 0; is_python_test && i < file.lines.size(); ++i) {
      EXPECT_FALSE(literal.is_in(file.lines[i]))
          << file.path << ':' << i + 1 << ": wait for a condition, or name the wait";
    }
  }
}

TEST(Tidy, HeadersAreReadOnce) {
  for (const auto& file : sources()) {
    if (file.path.ends_with(".hpp")) {
      EXPECT_TRUE(std::find(file.lines.begin(), file.lines.end(), "#pragma once") !=
                  file.lines.end())
          << file.path;
    }
  }
}

/// Words that CMake files name, paths and stems alike.
std::set<std::string> words_of_cmake() {
  std::set<std::string> words;
  const std::regex word(R"([A-Za-z0-9_./-]+)");
  for (const auto& file : sources()) {
    if (!file.path.ends_with("CMakeLists.txt")) {
      continue;
    }
    for (const auto& line : file.lines) {
      for (std::sregex_iterator at(line.begin(), line.end(), word), end; at != end; ++at) {
        words.insert(at->str());
      }
    }
  }
  return words;
}

std::set<std::string> included_paths() {
  std::set<std::string> paths;
  const std::regex include("#include \"([^\"]+)\"");
  for (const auto& file : sources()) {
    for (const auto& line : file.lines) {
      std::smatch match;
      if (std::regex_search(line, match, include)) {
        paths.insert(match[1].str());
      }
    }
  }
  return paths;
}

/// CMake lists name a file from any folder above it, programs of one file by their stem.
bool is_listed(const std::string& path, const std::set<std::string>& words) {
  for (auto rest = path; !rest.empty();) {
    if (words.contains(rest)) {
      return true;
    }
    const auto slash = rest.find('/');
    rest = slash == std::string::npos ? "" : rest.substr(slash + 1);
  }
  if (!path.starts_with("bench/") && !path.starts_with("tests/fuzz/")) {
    return false;
  }
  const auto stem = std::filesystem::path(path).stem().string();
  return words.contains(stem) || words.contains(stem.substr(0, stem.rfind('_'))) ||
         (stem.starts_with("fuzz_") && words.contains(stem.substr(stem.find('_') + 1)));
}

TEST(Tidy, NoFileIsDead) {
  const auto words = words_of_cmake();
  const auto included = included_paths();
  for (const auto& file : sources()) {
    if (file.is_cpp() || file.path.ends_with(".capnp")) {
      EXPECT_TRUE(is_listed(file.path, words) || (file.is_test() && included.contains(file.path)))
          << file.path << " is in no CMake list";
    }
  }
}

TEST(Tidy, TheBraceMatcherFindsFunctions) {
  SourceFile file;
  file.path = "example.cpp";
  file.code = {"namespace a {",  "struct B {",    "  int c() const {", "    return 1;", "  }", "};",
               "int d[] = {1};", "void e(int f,", "       int g) {",   "  if (f) {",    "  }", "}",
               "}  // namespace"};
  const auto functions = functions_of(file);
  ASSERT_EQ(functions.size(), 2U);
  EXPECT_EQ(functions[0].first_line, 3U);
  EXPECT_EQ(functions[0].last_line, 5U);
  EXPECT_EQ(functions[1].first_line, 8U);
  EXPECT_EQ(functions[1].last_line, 12U);
}

}  // namespace
}  // namespace hearth::tidy
