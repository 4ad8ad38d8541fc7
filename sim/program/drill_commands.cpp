#include "sim/program/drill_commands.hpp"

#include "messages/base/outside_text.hpp"
#include "sim/drill/catalogue.hpp"
#include "sim/drill/comparison.hpp"
#include "sim/drill/report.hpp"
#include "sim/program/inputs.hpp"
#include "sim/program/places.hpp"

#include <filesystem>
#include <fmt/format.h>

namespace hearth::sim {
namespace {

std::optional<drill::Report> load_report(const std::filesystem::path& file) {
  constexpr std::size_t report_bytes_max = std::size_t{64} << 20U;
  const auto text = read_file(file, report_bytes_max);
  if (!text) {
    return std::nullopt;
  }
  auto report = drill::report_from_json(*text);
  if (!report) {
    say(fmt::format("{} is no report of a drill: {}", file.string(), report.error().detail));
    return std::nullopt;
  }
  return std::move(report.value());
}

}  // namespace

DrillExit list_drills(bool json) {
  const auto drills = drill::list_drills(drill_folders());
  if (json) {
    fmt::print("{}\n", drill::to_json(drills));
    return DrillExit::held;
  }
  for (const auto& each : drills) {
    fmt::print(
        "{:<33} {:<7} {}\n", each.name,
        each.tolerance == drill::Tolerance::within ? "within" : "beyond",
        mask_controls(each.runnable ? each.says : fmt::format("(waits for {})", each.waits_for)));
  }
  return DrillExit::held;
}

DrillExit make_page(const ReportSettings& settings) {
  const auto report = load_report(settings.file);
  if (!report) {
    return DrillExit::usage;
  }
  const auto folder = settings.output.empty() ? std::filesystem::path(settings.file).parent_path()
                                              : std::filesystem::path(settings.output);
  return write_file(folder / "report.html", drill::to_html(*report)) ? DrillExit::held
                                                                     : DrillExit::failed;
}

DrillExit compare_reports(const CompareSettings& settings) {
  const auto load = [](const std::filesystem::path& path) {
    std::error_code unknown;
    return load_report(is_directory(path, unknown) ? path / "report.json" : path);
  };
  const auto first = load(settings.first);
  const auto second = load(settings.second);
  if (!first || !second) {
    return DrillExit::usage;
  }
  const auto comparison = drill::compare(*first, *second);
  fmt::print("{}", settings.json ? drill::to_json(comparison) + "\n" : drill::to_text(comparison));
  return comparison.is_worse() ? DrillExit::failed : DrillExit::held;
}

}  // namespace hearth::sim
