#include "nodes/home/setup/dlna_routes.hpp"

#include "nodes/home/api/json_body.hpp"
#include "nodes/home/dlna/permanent_server.hpp"
#include "nodes/home/setup/folder_answers.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::setup {
namespace {

http::Response dlna_status(const dlna::PermanentServer& server, bool lacks_folders) {
  nlohmann::ordered_json json{{"enabled", server.is_on()}};
  if (!server.fixed_by().empty()) {
    json["fixedBy"] = server.fixed_by();
  }
  if (const auto problem = server.problem(); !problem.empty() || lacks_folders) {
    json["problem"] = problem.empty() ? dlna::no_folders_problem : problem;
  }
  if (server.needs_approval()) {
    json["needsApproval"] = true;
  }
  if (const auto& choice = server.household().choice()) {
    json["everything"] = choice->is_everything;
    json["folders"] = nlohmann::ordered_json::array();
    for (const auto& id : choice->some) {
      json["folders"].push_back(to_text(id));
    }
  }
  return fresh_json(json);
}

void show_dlna(dlna::PermanentServer& server, const http::ExchangePtr& exchange) {
  server.lacks_folders(
      [&server, exchange](bool lacks) { exchange->respond(dlna_status(server, lacks)); });
}

void change_dlna(dlna::PermanentServer& server, const http::ExchangePtr& exchange) {
  using Type = gateway::JsonMember::Type;
  const auto body = gateway::json_body(
      exchange->request(),
      {{"enabled", Type::flag}, {"everything", Type::flag}, {"folders", Type::texts}});
  if (!body) {
    exchange->respond(http::problem_of(body.error()));
    return;
  }
  const auto& wish = body.value();
  const bool is_switched = wish.contains("enabled");
  const bool is_on = wish.value("enabled", server.is_on());
  if (is_on != server.is_on() && !server.fixed_by().empty()) {
    exchange->respond(refuse_fixed("dlna_fixed", server.fixed_by()));
    return;
  }
  const auto turn = [&server, exchange, is_switched, is_on](const Result<void>& chosen) {
    const auto done = chosen && is_switched ? server.turn(is_on) : chosen;
    if (done) {
      show_dlna(server, exchange);
    } else {
      exchange->respond(http::problem_of(done.error()));
    }
  };
  if (!wish.contains("everything") && !wish.contains("folders")) {
    turn({});
    return;
  }
  dlna::ShownFolders wanted{wish.value("everything", false)};
  for (const auto& text : wish.value("folders", std::vector<std::string>())) {
    wanted.some.push_back(ItemId::parse(text).value_or(ItemId{}));  // No folder has that id.
  }
  server.household().choose(wanted, turn);
}

http::Response networks_answer(const Result<void>& done) {
  return done ? http::Response{204, {}, {}} : http::problem_of(done.error());
}

}  // namespace

void add_dlna_routes(http::Router& router, dlna::PermanentServer& server) {
  router.add(
      {"GET", "/api/v1/manage/dlna"},
      [&server](const auto& exchange, const auto& /*values*/) { show_dlna(server, exchange); });
  router.add(
      {"PUT", "/api/v1/manage/dlna"},
      [&server](const auto& exchange, const auto& /*values*/) { change_dlna(server, exchange); });
  router.add({"POST", "/api/v1/manage/networks"},
             [&server](const auto& exchange, const auto& /*values*/) {
               exchange->respond(networks_answer(server.approve_networks()));
             });
  router.add({"DELETE", "/api/v1/manage/networks"},
             [&server](const auto& exchange, const auto& /*values*/) {
               exchange->respond(networks_answer(server.forget_networks()));
             });
}

}  // namespace hearth::setup
