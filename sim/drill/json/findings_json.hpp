#pragma once
// The members of a run's JSON that findings.hpp defines. Reports of earlier releases lack them all.

#include "sim/drill/findings.hpp"
#include "sim/drill/json/json_reader.hpp"

namespace hearth::drill {

[[nodiscard]] Json findings_json(const RunOutcome& run);
[[nodiscard]] Json alerts_json(const RunOutcome& run);
[[nodiscard]] Json samples_json(const std::vector<ServerSample>& samples);

[[nodiscard]] std::optional<std::vector<Finding>> read_findings(JsonReader& run);
[[nodiscard]] std::optional<std::vector<CriticalAlert>> read_alerts(JsonReader& run);
[[nodiscard]] std::vector<ServerSample> read_server_samples(JsonReader& run);

}  // namespace hearth::drill
