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

Task<http::Response> show_dlna(dlna::PermanentServer& server) {
  const bool lacks_folders = co_await server.lacks_folders();
  co_return dlna_status(server, lacks_folders);
}

Task<http::Response> change_dlna(dlna::PermanentServer& server, const http::Request& request) {
  using Type = gateway::JsonMember::Type;
  auto body = gateway::json_body(
      request, {{"enabled", Type::flag}, {"everything", Type::flag}, {"folders", Type::texts}});
  const auto wish = co_await std::move(body);
  const bool is_on = wish.value("enabled", server.is_on());
  if (is_on != server.is_on() && !server.fixed_by().empty()) {
    co_return refuse_fixed("dlna_fixed", server.fixed_by());
  }
  if (wish.contains("everything") || wish.contains("folders")) {
    dlna::ShownFolders wanted{wish.value("everything", false)};
    for (const auto& text : wish.value("folders", std::vector<std::string>())) {
      wanted.some.push_back(ItemId::parse(text).value_or(ItemId{}));  // No folder has that id.
    }
    co_await server.household().choose(std::move(wanted));
  }
  if (wish.contains("enabled")) {
    co_await server.turn(is_on);
  }
  co_return co_await show_dlna(server);
}

http::Response networks_answer(const Result<void>& done) {
  return done ? http::Response{204, {}, {}} : http::problem_of(done.error());
}

}  // namespace

void add_dlna_routes(http::Router& router, dlna::PermanentServer& server) {
  router.add(
      {"GET", "/api/v1/manage/dlna"},
      [&server](const auto& /*exchange*/, const auto& /*values*/) { return show_dlna(server); });
  router.add({"PUT", "/api/v1/manage/dlna"},
             [&server](const auto& exchange, const auto& /*values*/) {
               return change_dlna(server, exchange->request());
             });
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
