#include "nodes/cli/command.hpp"
#include "nodes/cli/embedded_files.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <sstream>

namespace hearth::cli {
namespace {

/// A command that has others below it shows the first few of their examples.
constexpr std::size_t examples_shown_max = 4;

void add_examples_below(CLI::App& command, const std::string& path) {
  // Only the help that is printed reads the file.
  command.footer([path] {
    std::istringstream lines{std::string(embedded_file("examples.txt"))};
    std::string text = "Examples:\n";
    std::size_t shown = 0;
    for (std::string line; shown < examples_shown_max && std::getline(lines, line);) {
      if ((line + " ").starts_with(path + " ")) {
        text += "  " + line + "\n";
        ++shown;
      }
    }
    return text + "\nThe manual is in share/doc/hearth/html, or in docs/ of a checkout.";
  });
  for (auto* below : command.get_subcommands([](const CLI::App*) { return true; })) {
    add_examples_below(*below, path + " " + below->get_name());
  }
}

}  // namespace

void add_examples(CLI::App& app) {
  add_examples_below(app, app.get_name());
}

}  // namespace hearth::cli
