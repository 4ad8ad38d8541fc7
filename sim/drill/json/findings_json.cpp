#include "sim/drill/json/findings_json.hpp"

#include "actors/health/alerts.hpp"
#include "sim/drill/json/outcome_json.hpp"

#include <algorithm>

namespace hearth::drill {

Json findings_json(const std::optional<std::vector<Finding>>& findings) {
  if (!findings) {
    return nullptr;
  }
  auto list = Json::array();
  for (const auto& finding : *findings) {
    const auto alert = health::alert_of(finding.check).name;
    list.push_back({{"check", finding.check},
                    {"text", finding.text},
                    {"servers", finding.servers},
                    {"fromMs", finding.begin.count()},
                    {"toMs", finding.end.count()},
                    {"alert", alert.empty() ? Json(nullptr) : Json(alert)},
                    {"alertAtMs", json_of(finding.alert_at())}});
  }
  return list;
}

Json samples_json(const std::vector<ServerSample>& samples) {
  auto list = Json::array();
  for (const auto& sample : samples) {
    list.push_back({{"atMs", sample.at.count()},
                    {"name", sample.server},
                    {"state", ServerSample::state_names.at(static_cast<std::size_t>(sample.state))},
                    {"leads", sample.leads},
                    {"homes", sample.homes},
                    {"streams", sample.streams},
                    {"outOfDns", sample.is_out_of_dns}});
  }
  return list;
}

std::optional<std::vector<Finding>> read_findings(JsonReader& run) {
  if (const auto* found = run.find("findings"); found == nullptr || found->is_null()) {
    return std::nullopt;
  }
  std::vector<Finding> findings;
  run.objects("findings", [&findings](JsonReader entry) {
    auto& finding = findings.emplace_back();
    entry.read("check", finding.check);
    entry.read("text", finding.text);
    entry.read("servers", finding.servers);
    entry.read("fromMs", finding.begin);
    entry.read("toMs", finding.end);
  });
  return findings;
}

std::vector<ServerSample> read_server_samples(JsonReader& run) {
  std::vector<ServerSample> samples;
  if (run.find("serverSamples") == nullptr) {
    return samples;
  }
  run.objects("serverSamples", [&samples](JsonReader entry) {
    auto& sample = samples.emplace_back();
    std::string state;
    entry.read("atMs", sample.at);
    entry.read("name", sample.server);
    entry.read("state", state);
    entry.read("leads", sample.leads);
    entry.read("homes", sample.homes);
    entry.read("streams", sample.streams);
    const auto* is_out = entry.find("outOfDns");
    sample.is_out_of_dns = is_out != nullptr && *is_out == true;
    const auto& names = ServerSample::state_names;
    if (const auto* found = std::ranges::find(names, state); found != names.end()) {
      sample.state = static_cast<ServerSample::State>(found - names.begin());
    } else {
      entry.wrong("state", "up, troubled or down");
    }
  });
  return samples;
}

}  // namespace hearth::drill
