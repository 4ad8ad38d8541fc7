#include "sim/drill/json/findings_json.hpp"

#include "actors/health/alerts.hpp"
#include "sim/drill/json/outcome_json.hpp"

#include <algorithm>

namespace hearth::drill {

Json findings_json(const RunOutcome& run) {
  if (!run.findings) {
    return nullptr;
  }
  auto list = Json::array();
  const auto alerts = run.alerts.value_or(std::vector<CriticalAlert>{});
  for (const auto& finding : *run.findings) {
    const auto& info = health::info_of(finding.check);
    const auto fired = std::ranges::find(alerts, info.alert, &CriticalAlert::name);
    const bool has_fired = fired != alerts.end() && fired->at >= finding.begin;
    list.push_back({{"check", info.name},
                    {"text", finding.text},
                    {"servers", finding.servers},
                    {"about", finding.about},
                    {"fromMs", finding.begin.count()},
                    {"toMs", finding.end.count()},
                    {"alert", info.alert.empty() ? Json(nullptr) : Json(info.alert)},
                    {"alertAtMs", has_fired ? json_of(fired->at) : Json(nullptr)}});
  }
  return list;
}

Json alerts_json(const RunOutcome& run) {
  if (!run.alerts) {
    return nullptr;
  }
  auto list = Json::array();
  for (const auto& alert : *run.alerts) {
    list.push_back({{"name", alert.name}, {"atMs", json_of(alert.at)}});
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
    std::string check;
    entry.read("check", check);
    finding.check = health::check_named(check);
    if (entry.find("about") != nullptr) {
      entry.read("about", finding.about);
    }
    entry.read("text", finding.text);
    entry.read("servers", finding.servers);
    entry.read("fromMs", finding.begin);
    entry.read("toMs", finding.end);
  });
  return findings;
}

std::optional<std::vector<CriticalAlert>> read_alerts(JsonReader& run) {
  if (const auto* found = run.find("alerts"); found == nullptr || found->is_null()) {
    return std::nullopt;
  }
  std::vector<CriticalAlert> alerts;
  run.objects("alerts", [&alerts](JsonReader entry) {
    entry.read("name", alerts.emplace_back().name);
    entry.read("atMs", alerts.back().at);
  });
  return alerts;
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
