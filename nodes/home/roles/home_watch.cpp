#include "nodes/home/roles/home_watch.hpp"

#include "actors/access/access_machine.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/dlna/permanent_server.hpp"

#include <array>
#include <nlohmann/json.hpp>

namespace hearth::cli {
namespace {

constexpr Millis watch_period{1000};

nlohmann::ordered_json play_json(const home::Activity::Play& play) {
  constexpr std::array kinds{"local", "owner", "person", "friend",
                             "link"};  // As in `StreamViewer`.
  const auto& viewer = play.viewer;
  nlohmann::ordered_json json{{"kind", kinds.at(std::to_underlying(viewer.kind))}};
  for (const auto& [name, text] :
       {std::pair("person", viewer.person), {"device", viewer.device}, {"share", viewer.share}}) {
    if (!text.empty()) {
      json[name] = text;
    }
  }
  if (!play.item.is_zero()) {
    json["item"] = {{"id", to_text(play.item)}, {"title", play.title}};
  }
  return json;
}

}  // namespace

HomeWatch::HomeWatch(const Parts& parts) : parts_(parts), batch_(parts.log.last_batch()) {
  if (const auto last = parts.log.last_sequence(home::AccessMachine::stream)) {
    grants_ = last.value();
  }
  warnings_.add(std::make_shared<CheckFunction>([this] {
    HealthChecks checks;
    for (const auto& [name, problems] : problems_) {
      checks.push_back({name, problems});
    }
    return checks;
  }));
  parts_.loop.post([this] { look_for_family(); });
  look();
}

/// The log is read only after a write, so that an idle home leaves its disk alone.
bool HomeWatch::take_new_grants() {
  if (const auto batch = parts_.log.last_batch(); std::exchange(batch_, batch) == batch) {
    return false;
  }
  const auto last = parts_.log.last_sequence(home::AccessMachine::stream);
  return last && std::exchange(grants_, last.value()) != last.value();
}

void HomeWatch::look_for_family() const {
  if (parts_.dlna.is_on()) {
    parts_.dlna.household().ask(parts_.home).detach();
  }
}

void HomeWatch::look() {
  timer_ = parts_.loop.after(watch_period, [this] { look(); });
  parts_.activity.review(http::EventLoop::now(), parts_.dlna.is_on());
  const bool has_new_grants = take_new_grants();
  if (has_new_grants) {
    look_for_family();
  }
  const auto& changed = parts_.observer.changed;
  if (!changed) {
    return;
  }
  const auto home = "/api/v1/homes/" + to_text(parts_.home);
  if (const auto plays = parts_.activity.plays(); std::exchange(plays_, plays) != plays) {
    changed(home + "/activity");
  }
  if (has_new_grants) {
    changed(home + "/logins");
  }
  look_at_health();
}

void HomeWatch::look_at_health() {
  auto checks = parts_.health.checks();
  if (const auto problem = parts_.dlna.problem(); !problem.empty()) {
    checks.push_back({parts_.dlna.needs_approval() ? "network" : "dlna", {problem}});
  }
  const auto before = problems_;
  for (auto& [name, problems] : problems_) {
    problems.clear();
  }
  for (const auto& check : checks) {
    for (const auto& problem : check.problems) {
      problems_[check.name].push_back(problem);
    }
  }
  if (problems_ != before) {
    parts_.observer.changed(health_route);
  }
  for (const auto& check : warnings_.poll(http::EventLoop::now())) {
    for (const auto& problem : check.problems) {
      parts_.observer.warning(check.name, problem);
    }
  }
}

void add_activity_route(http::Router& router, const NodeId& home, const home::Activity& activity) {
  router.add({"GET", "/api/v1/homes/{home}/activity"},
             [home, &activity](const http::ExchangePtr& exchange, const http::PathValues& values) {
               if (NodeId::parse(values.at("home")) != home) {
                 exchange->respond(http::problem_of({ErrorCode::home_unknown, ""}));
                 return;
               }
               auto plays = nlohmann::ordered_json::array();
               for (const auto& play : activity.plays()) {
                 plays.push_back(play_json(play));
               }
               exchange->respond(gateway::ok({{"plays", std::move(plays)}}));
             });
}

}  // namespace hearth::cli
