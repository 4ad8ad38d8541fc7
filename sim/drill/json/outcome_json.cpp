#include "sim/drill/json/outcome_json.hpp"

#include "sim/drill/json/findings_json.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <functional>

namespace hearth::drill {
namespace {

constexpr Phase phases[] = {Phase::inject, Phase::detect, Phase::reroute, Phase::reconnect,
                            Phase::converge};

/// In the order of `Wait::Kind`.
constexpr std::array<std::string_view, 5> wait_kind_names{"page", "command", "opening", "gap",
                                                          "edge"};

Json json_of(const NamedWait& wait) {
  return {{"user", wait.user},
          {"for", wait_kind_names.at(static_cast<std::size_t>(wait.kind))},
          {"home", wait.home ? Json(*wait.home) : Json(nullptr)},
          {"fromMs", wait.since.count()}};
}

Json json_of(const BadMoment& moment) {
  return {{"fromMs", moment.period.begin.count()},
          {"toMs", moment.period.end.count()},
          {"last", json_of(moment.last)}};
}

Json json_of(const LostEvent& event) {
  return {{"stream", event.stream},
          {"kind", event.kind},
          {"id", event.id},
          {"atMs", event.at.count()},
          {"text", event.text}};
}

Json json_of(const Violation& violation) {
  return {{"promise", violation.promise},
          {"atMs", violation.at.count()},
          {"node", violation.node},
          {"message", violation.message}};
}

Json json_of(const FaultBand& band) {
  return {{"label", band.label},
          {"fromMs", band.begin.count()},
          {"toMs", drill::json_of(band.end)},
          {"victims", band.victims},
          {"planned", band.is_planned}};
}

Json json_of(const Period& period) {
  return {{"fromMs", period.begin.count()}, {"toMs", period.end.count()}};
}

Json json_of(const PhaseSpan& span) {
  return {
      {"phase", name_of(span.phase)}, {"fromMs", span.begin.count()}, {"toMs", span.end.count()}};
}

Json json_of(const Outage& outage) {
  return {{"probe", outage.probe},
          {"bound", outage.bound},
          {"fromMs", outage.begin.count()},
          {"toMs", drill::json_of(outage.end)}};
}

template <class Items>
Json json_list_of(const Items& items) {
  auto list = Json::array();
  for (const auto& item : items) {
    list.push_back(json_of(item));
  }
  return list;
}

std::vector<Sample> read_samples(JsonReader& reader) {
  std::vector<Sample> samples;
  if (reader.find("samples") == nullptr) {
    return samples;
  }
  const auto* list = reader.list_of("samples");
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    const auto& pair = (*list)[i];
    if (!pair.is_array() || pair.size() != 2 || !pair[0].is_number_integer() ||
        !pair[1].is_number()) {
      reader.wrong("samples", "pairs of whole milliseconds and a number");
      break;
    }
    samples.push_back({Millis(pair[0].get<std::int64_t>()), pair[1].get<double>()});
  }
  return samples;
}

void read_timeline(JsonReader timeline, RunOutcome& run) {
  timeline.objects("faults", [&run](JsonReader entry) {
    FaultBand band;
    entry.read("label", band.label);
    entry.read("fromMs", band.begin);
    entry.read("toMs", band.end);
    if (entry.find("victims") != nullptr) {
      entry.read("victims", band.victims);
    }
    band.is_planned = entry.is_true("planned");
    run.faults.push_back(std::move(band));
  });
  timeline.objects("phases", [&run](JsonReader entry) {
    PhaseSpan span;
    std::string name;
    entry.read("phase", name);
    entry.read("fromMs", span.begin);
    entry.read("toMs", span.end);
    const auto found = std::find_if(std::begin(phases), std::end(phases),
                                    [&name](Phase phase) { return name_of(phase) == name; });
    if (found == std::end(phases)) {
      entry.wrong("phase", "inject, detect, reroute, reconnect or converge");
    } else {
      span.phase = *found;
      run.phases.push_back(span);
    }
  });
}

void read_losses(JsonReader& reader, RunOutcome& run) {
  reader.objects("lostEvents", [&run](JsonReader entry) {
    LostEvent event;
    entry.read("stream", event.stream);
    entry.read("kind", event.kind);
    entry.read("id", event.id);
    entry.read("atMs", event.at);
    entry.read("text", event.text);
    run.lost_events.push_back(std::move(event));
  });
  reader.objects("violations", [&run](JsonReader entry) {
    Violation violation;
    entry.read("promise", violation.promise);
    entry.read("atMs", violation.at);
    entry.read("node", violation.node);
    entry.read("message", violation.message);
    run.violations.push_back(std::move(violation));
  });
}

/// Older reports have neither member.
void read_outages(JsonReader& reader, RunOutcome& run) {
  if (reader.find("outages") == nullptr) {
    return;
  }
  reader.objects("outages", [&run](JsonReader entry) {
    Outage outage;
    entry.read("probe", outage.probe);
    entry.read("bound", outage.bound);
    entry.read("fromMs", outage.begin);
    entry.read("toMs", outage.end);
    run.outages.push_back(std::move(outage));
  });
  reader.read("idleWorkload", run.idle_workload);
}

NamedWait read_wait(JsonReader entry) {
  NamedWait wait;
  std::string kind;
  entry.read("user", wait.user);
  entry.read("for", kind);
  entry.read("home", wait.home);
  entry.read("fromMs", wait.since);
  if (const auto* found = std::ranges::find(wait_kind_names, kind);
      found != wait_kind_names.end()) {
    wait.kind = static_cast<Wait::Kind>(found - wait_kind_names.begin());
  } else {
    entry.wrong("for", "page, command, opening, gap or edge");
  }
  return wait;
}

/// Older reports lack the member, or some of its own.
void read_users(JsonReader& reader, RunOutcome& run) {
  if (const auto* found = reader.find("users"); found == nullptr || found->is_null()) {
    return;
  }
  auto entry = reader.object("users");
  auto& users = run.users.emplace();
  entry.read("affected", users.affected);
  entry.read("total", users.total);
  entry.read("longestWaitMs", users.longest_wait);
  entry.read("medianWaitMs", users.median_wait);
  entry.read("unserved", users.unserved);
  for (std::size_t i = 0; entry.find("byKind") != nullptr && i < user_kinds.size(); ++i) {
    auto count = entry.object("byKind").object(user_kinds.at(i));
    count.read("affected", users.by_kind.at(i).affected);
    count.read("total", users.by_kind.at(i).total);
  }
  if (const auto* longest = entry.find("longest"); longest != nullptr && !longest->is_null()) {
    users.longest = read_wait(entry.object("longest"));
  }
  if (entry.find("servedBadlyMs") != nullptr) {
    entry.read("servedBadlyMs", users.served_badly);
    entry.objects("badTimes", [&users](JsonReader period) {
      period.read("fromMs", users.bad_times.emplace_back().begin);
      period.read("toMs", users.bad_times.back().end);
    });
  }
  if (entry.find("badMoments") != nullptr) {
    entry.objects("badMoments", [&users](JsonReader each) {
      auto& moment = users.bad_moments.emplace_back();
      each.read("fromMs", moment.period.begin);
      each.read("toMs", moment.period.end);
      moment.last = read_wait(each.object("last"));
    });
  }
}

void read_trace_hash(JsonReader& reader, std::uint64_t& hash) {
  std::string text;
  reader.read("traceHash", text);
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), hash, 16);
  if (failure != std::errc{} || end != text.data() + text.size() || text.size() != 16) {
    reader.wrong("traceHash", "16 hexadecimal digits");
  }
}

Json server_load_json(const ServerLoad& load) {
  return {{"homes", load.homes},
          {"clients", load.clients},
          {"streams", load.streams},
          {"handshakesPerS", load.handshakes_per_s},
          {"refusedHandshakes", load.refused_handshakes},
          {"homesWithoutStandby", load.homes_without_standby},
          {"standbyRestoredAfterMs", drill::json_of(load.standby_restored_after)}};
}

/// Reports of earlier releases lack the member.
void read_server_load(JsonReader& reader, RunOutcome& run) {
  const auto found = reader.json().find("servers");
  if (found == reader.json().end() || found->is_null()) {
    return;
  }
  auto servers = reader.object("servers");
  auto& load = run.servers.emplace();
  servers.read("homes", load.homes);
  servers.read("clients", load.clients);
  servers.read("streams", load.streams);
  servers.read("handshakesPerS", load.handshakes_per_s);
  servers.read("refusedHandshakes", load.refused_handshakes);
  servers.read("homesWithoutStandby", load.homes_without_standby);
  load.standby_restored_after.reset();  // A null leaves its target as it is.
  servers.read("standbyRestoredAfterMs", load.standby_restored_after);
}

void read_counters(JsonReader counters, RunOutcome& run) {
  for (const auto& [name, count] : counters.json().items()) {
    if (count.is_number_unsigned()) {
      run.counters[name] = count.get<std::uint64_t>();
    } else {
      counters.wrong(name, "a whole number from 0");
    }
  }
}

}  // namespace

Json json_of(std::optional<double> number) {
  return number ? Json(*number) : Json(nullptr);
}

Json json_of(std::optional<Millis> duration) {
  return duration ? Json(duration->count()) : Json(nullptr);
}

Json json_of(const std::optional<Users>& users) {
  if (!users) {
    return nullptr;
  }
  Json by_kind;
  for (std::size_t i = 0; i < user_kinds.size(); ++i) {
    const auto& count = users->by_kind.at(i);
    by_kind[user_kinds.at(i)] = {{"affected", count.affected}, {"total", count.total}};
  }
  return {{"affected", users->affected},
          {"total", users->total},
          {"longestWaitMs", users->longest_wait.count()},
          {"medianWaitMs", json_of(users->median_wait)},
          {"unserved", users->unserved},
          {"byKind", by_kind},
          {"longest", users->longest ? json_of(*users->longest) : Json(nullptr)},
          {"servedBadlyMs", json_of(users->served_badly)},
          {"badTimes", json_list_of(users->bad_times)},
          {"badMoments", json_list_of(users->bad_moments)}};
}

Json json_of(const std::vector<WorkSeries>& work) {
  auto list = Json::array();
  for (const auto& series : work) {
    auto samples = Json::array();
    for (const auto& second : series.samples) {
      samples.push_back({second.at.count(), second.offered, second.useful});
    }
    list.push_back({{"role", name_of(series.role)}, {"samples", std::move(samples)}});
  }
  return list;
}

Json json_of(const std::vector<ProbeSeries>& probes, Samples samples) {
  auto list = Json::array();
  for (const auto& series : probes) {
    Json json = {{"probe", series.probe},
                 {"before", json_of(series.before)},
                 {"during", json_of(series.during)},
                 {"after", json_of(series.after)}};
    if (samples == Samples::with) {
      json["samples"] = Json::array();
      for (const auto& sample : series.samples) {
        json["samples"].push_back({sample.at.count(), sample.value});
      }
    }
    list.push_back(std::move(json));
  }
  return list;
}

Json json_of(const RunOutcome& run, Samples samples) {
  Json json;
  json["users"] = json_of(run.users);
  json["traceHash"] = fmt::format("{:016x}", run.trace_hash);
  json["rtoMs"] = json_of(run.rto);
  json["rtoFromDetectionMs"] = json_of(run.rto_from_detection);
  json["lostEvents"] = json_list_of(run.lost_events);
  json["stalenessMs"] = json_of(run.staleness);
  json["sessionsResumedRatio"] = json_of(run.sessions_resumed_ratio);
  json["commandsDelayMs"] = json_of(run.commands_delay);
  json["commandsSuccessRatio"] = json_of(run.commands_success_ratio);
  json["edgeSuccessRatio"] = json_of(run.edge_success_ratio);
  json["findings"] = findings_json(run);
  json["alerts"] = alerts_json(run);
  json["unnoticedMs"] = json_of(run.unnoticed);
  json["crashed"] = run.crashed ? Json(*run.crashed) : Json(nullptr);
  json["diverged"] = run.diverged ? Json(*run.diverged) : Json(nullptr);
  json["aborted"] = run.aborted ? Json(*run.aborted) : Json(nullptr);
  json["notMeasured"] = run.not_measured;
  json["observed"] = run.is_observed;
  json["outages"] = json_list_of(run.outages);
  json["idleWorkload"] = run.idle_workload;
  json["violations"] = json_list_of(run.violations);
  json["waitingFor"] = run.waiting_for;
  json["probes"] = json_of(run.probes, samples);
  json["timeline"] = {{"faults", json_list_of(run.faults)}, {"phases", json_list_of(run.phases)}};
  json["servers"] = run.servers ? server_load_json(*run.servers) : Json(nullptr);
  json["counters"] = Json(run.counters);
  if (samples == Samples::with) {
    json["covered"] = run.covered;
    json["work"] = json_of(run.work);
    json["serverSamples"] = samples_json(run.server_samples);
  }
  json["simulatedMs"] = run.simulated.count();
  return json;
}

std::vector<ProbeSeries> read_probes(JsonReader& reader) {
  std::vector<ProbeSeries> probes;
  reader.objects("probes", [&probes](JsonReader entry) {
    ProbeSeries series;
    entry.read("probe", series.probe);
    entry.read("before", series.before);
    entry.read("during", series.during);
    entry.read("after", series.after);
    series.samples = read_samples(entry);
    probes.push_back(std::move(series));
  });
  return probes;
}

/// Only the worst seed of a report has the member, and none in the reports of earlier releases.
std::vector<WorkSeries> read_work(JsonReader& reader) {
  std::vector<WorkSeries> work;
  if (reader.find("work") == nullptr) {
    return work;
  }
  reader.objects("work", [&work](JsonReader entry) {
    std::string name;
    entry.read("role", name);
    const auto role = role_from(name);
    if (!role || !is_server(*role)) {
      return entry.wrong("role", "directory, super-peer or edge");
    }
    auto& samples = work.emplace_back(WorkSeries{*role, {}}).samples;
    const auto* list = entry.list_of("samples");
    for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
      const auto& row = (*list)[i];
      if (!row.is_array() || row.size() != 3 ||
          !std::all_of(row.begin(), row.end(), std::mem_fn(&Json::is_number_unsigned))) {
        return entry.wrong("samples", "lists of three whole numbers from 0");
      }
      samples.push_back({Millis(row[0].get<std::int64_t>()), row[1].get<std::uint64_t>(),
                         row[2].get<std::uint64_t>()});
    }
  });
  return work;
}

RunOutcome read_outcome(JsonReader& reader) {
  RunOutcome run;
  reader.read("seed", run.seed);
  read_trace_hash(reader, run.trace_hash);
  reader.read("rtoMs", run.rto);
  reader.read("rtoFromDetectionMs", run.rto_from_detection);
  reader.read("stalenessMs", run.staleness);
  reader.read("sessionsResumedRatio", run.sessions_resumed_ratio);
  if (reader.find("commandsDelayMs") != nullptr) {
    reader.read("commandsDelayMs", run.commands_delay);
  }
  if (reader.find("commandsSuccessRatio") != nullptr) {
    reader.read("commandsSuccessRatio", run.commands_success_ratio);
  }
  if (reader.find("unnoticedMs") != nullptr) {
    reader.read("unnoticedMs", run.unnoticed);
    reader.read("edgeSuccessRatio", run.edge_success_ratio);
  }
  reader.read("crashed", run.crashed);
  if (reader.find("diverged") != nullptr) {
    reader.read("diverged", run.diverged);
  }
  if (reader.find("notMeasured") != nullptr) {  // Reports of before live runs have neither.
    reader.read("aborted", run.aborted);
    reader.read("notMeasured", run.not_measured);
  }
  run.is_observed = reader.is_true("observed");
  reader.read("waitingFor", run.waiting_for);
  if (reader.find("covered") != nullptr) {
    reader.read("covered", run.covered);
  }
  reader.read("simulatedMs", run.simulated);
  run.probes = read_probes(reader);
  run.work = read_work(reader);
  run.findings = read_findings(reader);
  run.alerts = read_alerts(reader);
  run.server_samples = read_server_samples(reader);
  read_users(reader, run);
  read_losses(reader, run);
  read_outages(reader, run);
  read_timeline(reader.object("timeline"), run);
  read_server_load(reader, run);
  read_counters(reader.object("counters"), run);
  return run;
}

std::string to_json(const RunOutcome& run) {
  Json json;
  json["seed"] = run.seed;
  json.update(json_of(run, Samples::with));
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Result<RunOutcome> outcome_from_json(std::string_view text) {
  const auto json = Json::parse(text, nullptr, false);
  std::string problem = json.is_discarded() ? "it is no JSON" : "";
  JsonReader reader(json, "", problem);
  auto run = read_outcome(reader);
  return problem.empty() ? Result<RunOutcome>(std::move(run))
                         : Error{ErrorCode::value_invalid, std::move(problem)};
}

}  // namespace hearth::drill
