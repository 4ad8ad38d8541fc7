#include "tests/mutants/mutants.hpp"

#include "storage/input/toml_text.hpp"

#include "checkout_paths.hpp"
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <set>

namespace hearth::mutants {

namespace {

[[noreturn]] void refuse_table(const std::filesystem::path& file, std::string_view why) {
  fmt::print(stderr, "{}: {}\n", file.string(), why);
  std::exit(2);
}

void read_table(const std::filesystem::path& file, std::vector<Mutant>& mutants) {
  std::ifstream stream(file);
  const auto parsed = input::parse_toml(std::string(std::istreambuf_iterator<char>(stream), {}));
  const auto* table = std::get_if<toml::table>(&parsed);
  if (table == nullptr) {
    refuse_table(file, "this is not valid TOML");
  }
  for (const auto& entry : *table) {
    const std::string name(entry.first.str());
    const auto text_of = [&](std::string_view key) {
      const auto text = (*table)[name][key].value<std::string>();
      if (!text) {
        refuse_table(file, fmt::format("the mutant {} needs `{}`", name, key));
      }
      return *text;
    };
    mutants.push_back({name, text_of("promise"), text_of("drill"), text_of("says")});
  }
}

}  // namespace

std::string drill_file(std::string_view name) {
  const auto own = fmt::format("{}/tests/mutants/drills/{}.toml", HEARTH_SOURCE_DIR, name);
  return std::filesystem::exists(own)
             ? own
             : fmt::format("{}/sim/drills/{}.toml", HEARTH_SOURCE_DIR, name);
}

const std::vector<Mutant>& all() {
  static const auto mutants = [] {
    const std::filesystem::directory_iterator folder(HEARTH_SOURCE_DIR "/tests/mutants/table");
    std::vector<Mutant> found;
    for (const auto& file : std::set<std::filesystem::path>(begin(folder), end(folder))) {
      if (file.extension() == ".toml") {
        read_table(file, found);
      }
    }
    return found;
  }();
  return mutants;
}

}  // namespace hearth::mutants
