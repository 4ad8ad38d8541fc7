#include "sim/program/inputs.hpp"

#include "sim/drill/catalogue.hpp"
#include "sim/drill/control.hpp"
#include "sim/program/places.hpp"
#include "sim/run/sim_driver.hpp"
#include "sim/swarm/swarm.hpp"
#include "storage/input/bounded_file.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::sim {

std::optional<std::string> read_file(const std::filesystem::path& file, std::size_t bytes_max) {
  auto text = input::read_text(file, bytes_max);
  if (!text) {
    say(text.error().code == ErrorCode::not_found
            ? fmt::format("cannot read {}: no such file", file.string())
            : text.error().detail);
    return std::nullopt;
  }
  return std::move(text.value());
}

std::string why_not_runnable(const drill::Drill& drill) {
  if (!drill.runnable()) {
    return fmt::format("cannot run yet: it waits for {}", fmt::join(drill.waits_for, ", "));
  }
  for (const auto& fault : drill.method) {
    if (!can_be_simulated(fault.action)) {
      return fmt::format("cannot run yet: {} cannot be simulated", drill::name_of(fault.action));
    }
  }
  if (drill.topology.clients == 0) {
    return "cannot run without a client: set \"clients\" in [topology] to at least 1";
  }
  if (drill.topology.homes == 0 && drill.workload.browse_per_s + drill.workload.rescans_per_s > 0) {
    return "cannot browse or rescan without a home: set \"homes\" in [topology] to at least 1";
  }
  return {};
}

Result<drill::Drill> read_runnable_drill(const std::string& name_or_file,
                                         const drill::Variation& variation) {
  if (const auto seed = swarm_seed(name_or_file)) {
    if (!variation.key.empty()) {
      return Error{ErrorCode::value_invalid,
                   "a drill of the swarm has no file to vary: `hearth drill shrink -o` writes one"};
    }
    return draw_swarm(*seed);
  }
  auto loaded = drill::load_drill(name_or_file, drill_folders(), variation);
  if (const auto why = loaded ? why_not_runnable(loaded.value()) : ""; !why.empty()) {
    return Error{ErrorCode::value_invalid, fmt::format("{} {}", name_or_file, why)};
  }
  return loaded;
}

std::optional<drill::Drill> load_drill(const std::string& name_or_file, bool needs_control,
                                       const drill::Variation& variation) {
  auto loaded = read_runnable_drill(name_or_file, variation);
  if (!loaded) {
    say(variation.key.empty() ? loaded.error().detail
                              : fmt::format("with {} = {}: {}", variation.key, variation.value,
                                            loaded.error().detail));
    return std::nullopt;
  }
  if (needs_control && !loaded.value().control) {
    say(fmt::format("{} has no negative control; add a [control] section", name_or_file));
    return std::nullopt;
  }
  const auto why = needs_control ? why_not_runnable(drill::control_of(loaded.value())) : "";
  if (!why.empty()) {
    say(fmt::format("the control of {} {}", name_or_file, why));
    return std::nullopt;
  }
  return std::move(loaded.value());
}

drill::Drill part_to_play(drill::Drill drill, bool control) {
  if (control) {
    return drill::control_of(drill);
  }
  drill.control.reset();
  return drill;
}

std::optional<drill::Profile> load_profile(const std::string& file) {
  if (file.empty()) {
    return drill::Profile{};
  }
  constexpr std::size_t profile_bytes_max = std::size_t{1} << 20U;
  const auto text = read_file(file, profile_bytes_max);
  if (!text) {
    return std::nullopt;
  }
  auto parsed = drill::parse_profile(*text, file);
  if (!parsed) {
    say(parsed.error().detail);
    return std::nullopt;
  }
  return std::move(parsed.value());
}

}  // namespace hearth::sim
