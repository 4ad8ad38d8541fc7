#include "sim/run/scrapes.hpp"

#include <fmt/format.h>

namespace hearth::sim {

void Scrapes::add(std::string_view server, std::string_view metric, double value,
                  std::string_view labels) {
  series_[fmt::format(R"({}{{instance="{}"{}}})", metric, server, labels)][count_ - 1] = value;
}

std::string Scrapes::input_series() const {
  std::string text = "[";
  for (const auto& [name, samples] : series_) {
    text += fmt::format("\n      {{series: '{}', values: '", name);
    for (int scrape = 0; scrape < count_; ++scrape) {
      // Prometheus marks the series of a server that does not answer as stale.
      const auto found = samples.find(scrape);
      text += scrape == 0 ? "" : " ";
      text += found == samples.end() ? "stale" : fmt::format("{:.0f}", found->second);
    }
    text += "'},";
  }
  return text + "]";
}

}  // namespace hearth::sim
