#pragma once
// The drills of sim/drills, as parameters of tests.

#include "sim/drill/catalogue.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace hearth::suite {

inline std::vector<std::filesystem::path> shipped_folders() {
  return {std::filesystem::path(HEARTH_SOURCE_DIR) / "sim/drills"};
}

/// Of the files, so that one with a problem is not left out.
inline std::vector<std::string> shipped_names() {
  std::vector<std::string> names;
  for (const auto& file : std::filesystem::directory_iterator(shipped_folders().front())) {
    names.push_back(file.path().stem().string());
  }
  std::sort(names.begin(), names.end());
  return names;
}

/// What tells faults apart: all of "disk.full", or only "disk".
enum class FaultGrain : std::uint8_t { kind, family };

/// The long run plays every drill. The quick one plays the smallest drill with each fault, and
/// leaves those that need promtool to tests/system/drills/drill_alerts_test.py.
inline std::vector<std::string> played_names(FaultGrain grain) {
  std::vector<drill::Drill> drills;
  for (const auto& name : shipped_names()) {
    auto loaded = drill::load_drill(name, shipped_folders());
    if (!loaded || is_long_run()) {
      return shipped_names();
    }
    if (!loaded.value().has_alert_objective()) {
      drills.push_back(std::move(loaded.value()));
    }
  }
  std::ranges::sort(drills, {}, [](const drill::Drill& each) {
    return std::tuple(each.topology.homes + each.topology.clients, each.name);
  });
  std::set<std::string_view> kinds;
  std::vector<std::string> names;
  for (const auto& each : drills) {
    const auto known = kinds.size();
    for (const auto& fault : each.method) {
      const auto kind = drill::name_of(fault.action);
      kinds.insert(grain == FaultGrain::kind ? kind : kind.substr(0, kind.find('.')));
    }
    if (kinds.size() > known) {
      names.push_back(each.name);
    }
  }
  return names;
}

inline std::string drill_test_name(const ::testing::TestParamInfo<std::string>& drill) {
  auto name = drill.param;
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

}  // namespace hearth::suite
