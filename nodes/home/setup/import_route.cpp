#include "nodes/home/setup/import_route.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/common/import/database_export.hpp"
#include "nodes/common/import/subsonic_export.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/setup/folder_answers.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::setup {

namespace {

http::Response exported_part(const nlohmann::json& body, const AskOutside& ask,
                             const std::stop_token& stop) {
  std::shared_ptr<void> connection;
  const auto part = moving::export_subsonic(
      {body.value("url", ""), body.value("user", ""), body.value("password", "")},
      body.value("cursor", ""), [&](OutsideRequest request) {
        request.stop = stop;
        request.kept_connection = &connection;
        return ask(request);
      });
  // The app takes the codes of a network's failures for its own connection to the home.
  return part ? gateway::ok(part.value())
              : http::problem_of({ErrorCode::value_invalid, part.error().detail});
}

Result<http::Response> exported_database(const std::string& typed, const SetupStatus& status,
                                         bool is_rooted) {
  HEARTH_TRY_VALUE(path, is_rooted ? path_below_roots(typed, status.roots, own_folders(status.data))
                                   : typed_path(typed, user_places().home));
  // A path below the roots was checked without symlinks, and must not be resolved again.
  std::error_code unresolved;
  const auto real = is_rooted ? path : std::filesystem::canonical(path, unresolved);
  auto text = moving::export_database(unresolved ? path : real, status.data);
  if (!text) {
    return Error{ErrorCode::value_invalid, text.error().detail};
  }
  auto response = gateway::json_response(200, std::move(text.value()));
  response.fields.set("cache-control", "no-store");
  return response;
}

}  // namespace

void ImportRoute::read_server(const http::ExchangePtr& exchange) {
  constexpr auto text = gateway::JsonMember::Type::text;
  const auto body = gateway::json_body(
      exchange->request(),
      {{"url", text, true}, {"user", text, true}, {"password", text, true}, {"cursor"}});
  if (!body) {
    exchange->respond(http::problem_of(body.error()));
    return;
  }
  if (!ask_) {
    exchange->respond(http::problem_of({ErrorCode::not_found, "this home asks no other server"}));
    return;
  }
  if (!worker_) {
    constexpr std::size_t waiting_max = 4;
    worker_ = std::make_unique<WorkerQueue<Job>>(
        1, waiting_max, [](Job& job, const std::stop_token& stop) { job(stop); });
  }
  // An exchange belongs to the loop, also when it is dropped, so the job hands it back.
  Job job = [this, asker = exchange, wish = body.value()](const std::stop_token& stop) mutable {
    loop_.post([answered = std::move(asker), response = exported_part(wish, ask_, stop)]() mutable {
      answered->respond(std::move(response));
    });
  };
  if (worker_->push(job) != Enqueued::yes) {
    exchange->respond(http::problem_of({ErrorCode::overloaded, {}}));
  }
}

DatabaseRoutes::DatabaseRoutes(http::EventLoop& loop, const HomeSetup& setup)
    : setup_(setup), disk_(loop, moving::database_patience + folder_patience) {}

void DatabaseRoutes::suggest(const http::ExchangePtr& exchange) {
  read_disk<Folders>(
      disk_, exchange, [] { return moving::usual_databases(user_places().home); },
      [exchange](const Folders& found) {
        exchange->respond(fresh_json({{"paths", folders_json(found)}}));
      });
}

void DatabaseRoutes::read(const http::ExchangePtr& exchange, bool is_rooted) {
  const auto body =
      gateway::json_body(exchange->request(), {{"path", gateway::JsonMember::Type::text, true}});
  const auto work = [body, is_rooted, status = setup_.status(),
                     turn = turn_]() -> Result<http::Response> {
    const std::unique_lock lock(*turn, std::try_to_lock);
    if (!lock) {
      return Error{ErrorCode::in_use, "a database is being read already: try again in a minute"};
    }
    return body ? exported_database(body.value().value("path", ""), status, is_rooted)
                : body.error();
  };
  read_disk<http::Response>(disk_, exchange, work,
                            [exchange](const auto& response) { exchange->respond(response); });
}

}  // namespace hearth::setup
