#pragma once

#include "sim/drill/findings.hpp"
#include "sim/run/operator_tools.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {

/// OperatorWatch records what the operator's tools show during a run, and what each server carries.
class OperatorWatch final {
 public:
  /// `scene` outlives it.
  OperatorWatch(Scene& scene, bool takes_scrapes)
      : scene_(scene), tools_(scene), takes_scrapes_(takes_scrapes) {}

  /// Call it once a second. `now` is the drill's time.
  void look(Millis now);

  /// What several servers begin to show together is one finding. Those that were too brief for a
  /// server to log them are left out.
  [[nodiscard]] std::vector<drill::Finding> findings() const;
  [[nodiscard]] const std::vector<drill::ServerSample>& samples() const { return samples_; }
  [[nodiscard]] const Scrapes& scrapes() const { return scrapes_; }

 private:
  void note(const health::Finding& finding, const std::string& server, Millis now);
  void sample(SimNode& server, drill::ServerSample::State state, Millis now);
  [[nodiscard]] std::string with_names(std::string text) const;
  [[nodiscard]] std::string first_named_in(const std::string& text) const;

  Scene& scene_;
  OperatorTools tools_;
  bool takes_scrapes_;
  Scrapes scrapes_;
  std::map<std::string, const SimNode*> servers_by_label_;  ///< Also by their former ids.
  std::vector<drill::Finding> findings_;
  /// Indexes of `findings_`, by the server and the deduplication key.
  std::map<std::pair<std::string, std::string>, std::size_t> newest_by_key_;
  std::vector<drill::ServerSample> samples_;
  std::map<const SimNode*, drill::ServerSample> last_samples_;
};

}  // namespace hearth::sim
